import { con } from "@conun/sdk";
import { expect } from "chai";
import { gasToGive, lacking } from "../../src/page/needs.ts";

describe("what a wallet lacks for a stake", () => {
  const least = con("0.005");
  const empty = { con: 0n, coins: 0n, free: 0n, allocated: 0n };

  it("is CON alone where they pay for gas", () => {
    const network = { paysInCon: true, operatorCoins: 0n };
    expect(lacking("10", network, empty, least)).to.deep.equal({ con: con("11.01"), coins: 0n });
    expect(lacking("10", network, { ...empty, con: con("11"), coins: con("0.005") }, least).con).to.equal(0n);
  });

  it("is nothing more after a stake was broken off, with a part of the gas spent", () => {
    const network = { paysInCon: false, operatorCoins: 0n };
    const { coins } = lacking("10", network, empty, least);
    expect(coins > gasToGive(network, least)).to.equal(true);
    const halfway = { con: 0n, coins: coins - con("0.002"), free: con("4"), allocated: con("6") };
    expect(lacking("10", network, halfway, least)).to.deep.equal({ con: 0n, coins: 0n });
  });
});
