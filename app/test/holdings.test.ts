import { expect } from "chai";
import { dueOf, type Holdings, isMuch, isReady, placesOf } from "../src/core/holdings.ts";
import { refusalOf } from "../src/core/receiver.ts";
import { outcomeOf } from "../src/wallet/outcome.ts";

const NOTHING: Holdings = {
  free: 0n,
  channels: 0n,
  earned: 0n,
  prepaid: 0n,
  refutations: [],
  deposit: { whole: 0n, given: 0n, machines: [], leaving: [], wait: 60, rewards: [] },
  jobs: [],
  now: 1000,
  coins: 0n,
};
const job = { id: "0x1", block: 1, name: "Primes", back: 5n, held: 2n };

describe("what somebody holds", () => {
  it("nothing is due where there is nothing", () => {
    expect(dueOf(NOTHING)).to.deep.equal([]);
    expect(placesOf(NOTHING)).to.deep.equal({ free: 0n, channels: 0n, due: 0n, jobs: 0n, deposit: 0n });
  });

  it("counts every amount once, wherever it is", () => {
    const deposit = {
      ...NOTHING.deposit,
      whole: 100n,
      leaving: [{ id: 0n, amount: 7n, readyAt: 2000 }],
      rewards: [{ month: 3n, amount: 11n }],
    };
    const jobs = [
      { ...job, isOver: true },
      { ...job, isOver: false },
    ];
    const places = placesOf({ ...NOTHING, free: 1000n, channels: 19n, earned: 13n, prepaid: 17n, deposit, jobs });
    expect(places).to.deep.equal({
      free: 1000n,
      channels: 19n,
      due: 13n + 17n + 7n + 11n + 5n,
      jobs: 2n + 5n + 2n,
      deposit: 100n,
    });
  });

  it("counts rewards for objections, which can be had from their time on", () => {
    const refutations = [
      { id: 1n, amount: 3n, readyAt: 2000 },
      { id: 2n, amount: 4n, readyAt: 1000 },
    ];
    expect(placesOf({ ...NOTHING, refutations }).due).to.equal(7n);
    const due = dueOf({ ...NOTHING, refutations });
    expect(due.map((one) => [one.amount, isReady(one, 1000)])).to.deep.equal([
      [4n, true],
      [3n, false],
    ]);
  });

  it("what is ready comes before what has to wait, and that in the order of its time", () => {
    const leaving = [
      { id: 0n, amount: 1n, readyAt: 3000 },
      { id: 1n, amount: 1n, readyAt: 2000 },
      { id: 2n, amount: 1n, readyAt: 1000 },
    ];
    const due = dueOf({ ...NOTHING, prepaid: 1n, deposit: { ...NOTHING.deposit, leaving } });
    expect(due.map((one) => (one.kind === "leaving" ? Number(one.id) : one.kind))).to.deep.equal([2, "prepaid", 1, 0]);
    expect(due.map((one) => isReady(one, 1000))).to.deep.equal([true, true, false, false]);
  });

  it("a lot of money is too much for a browser, by its worth where that is known", () => {
    expect(isMuch(100, undefined)).to.equal(false);
    expect(isMuch(100_000, undefined)).to.equal(true);
    expect(isMuch(100_000, { USD: 0.001 })).to.equal(false);
    expect(isMuch(1_000, { KRW: 400 })).to.equal(true);
  });
});

describe("where money is sent", () => {
  const own = `0x${"aB".repeat(20)}`;
  const token = `0x${"12".repeat(20)}`;
  const vault = `0x${"34".repeat(20)}`;
  const deployer = `0x${"56".repeat(20)}`;
  const deployment = { chainId: 1, deployer, token, vaults: { team: vault } };
  const check = { own, deployment, isAddress: (text: string) => !text.endsWith("Z") };

  it("is an address of somebody else, and none of CONUN's contracts", () => {
    expect(refusalOf(deployer, check)).to.equal(undefined);
    expect(refusalOf(own.toLowerCase(), check)).to.equal("toOwn");
    expect(refusalOf(token, check)).to.equal("toContract");
    expect(refusalOf(vault, check)).to.equal("toContract");
    for (const text of ["", "0x12", "hello", `0x${"0".repeat(40)}`, `${token}0`]) {
      expect(refusalOf(text, check), text).to.equal("toWrong");
    }
    expect(refusalOf(deployer, { ...check, isAddress: () => false })).to.equal("toWrong");
  });
});

describe("what became of the money of something that failed", () => {
  it("is told by what was heard of its transactions", () => {
    const declined = { code: "WALLET_DECLINED" };
    const silent = { code: "CHAIN_UNAVAILABLE" };
    const heard = (...types: ("sent" | "confirmed" | "reverted" | "dropped")[]) => types.map((type) => ({ type }));
    expect(outcomeOf(heard(), declined, true)).to.equal("notSent");
    expect(outcomeOf(heard(), silent, false)).to.equal("notSent");
    expect(outcomeOf(heard(), silent, true), "a wallet that does not answer").to.equal("perhapsSent");
    expect(outcomeOf(heard("dropped"), silent, false), "refused by the node").to.equal("notSent");
    expect(outcomeOf(heard("sent"), silent, false)).to.equal("perhapsSent");
    expect(outcomeOf(heard("sent", "dropped"), silent, false), "replaced").to.equal("perhapsSent");
    expect(outcomeOf(heard("sent", "confirmed"), silent, false), "the last of all, perhaps").to.equal("perhapsSent");
    expect(outcomeOf(heard("sent", "confirmed"), declined, true), "the second of two").to.equal("partly");
    expect(outcomeOf(heard("sent", "reverted"), {}, true)).to.equal("refused");
  });
});
