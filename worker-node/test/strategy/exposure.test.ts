import { con } from "@conun/sdk";
import { expect } from "chai";
import { exposureText } from "../../src/cli/exposure.ts";
import { parseConfig } from "../../src/config/load.ts";
import { exposureOf } from "../../src/strategy/exposure.ts";

const WEEK = 604_800;

describe("what can be lost", () => {
  const of = (allocated: number, max_at_risk?: string, reserved = 0) =>
    exposureOf({
      ...{ allocated: con(allocated), reserved: con(reserved), unbondingSeconds: WEEK },
      limit: parseConfig(max_at_risk === undefined ? {} : { stake: { max_at_risk } }).stake.riskLimit,
    });

  it("at a time is half of the stake unless it is small, or as the owner says", () => {
    expect([1, 100, 150, 1000].map((stake) => of(stake).atOnce)).to.deep.equal([1, 100, 100, 500].map((n) => con(n)));
    expect(of(1000, "unlimited").atOnce).to.equal(con(1000));
    expect(of(1000, "20").atOnce).to.equal(con(20));
    expect(of(10, "20").atOnce).to.equal(con(10));
    expect(() => of(10, "most")).to.throw(/stake\.max_at_risk/);
  });

  it("is never less than what is reserved", () => {
    expect(of(1000, "20", 30)).to.include({ now: con(30), atOnce: con(30), inAll: con(1000) });
    expect(of(0, "20", 30)).to.include({ atOnce: con(30), inAll: con(30) });
  });

  it("is one line: how much, by what, and how long it takes to get it out", () => {
    expect(exposureText(of(1000, undefined, 3))).to.match(
      /^3 CON now, up to 500 CON at a time, 1000 CON at most: through wrong .*; unbonding takes 7 days after [^\n]*$/,
    );
    expect(exposureText(of(1))).to.match(/^1 CON at most: /);
  });
});
