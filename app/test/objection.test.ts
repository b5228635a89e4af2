import { expect } from "chai";
import {
  afterReading,
  countChallenges,
  isTold,
  type Objection,
  parseObjections,
  withObjection,
  withoutObjection,
} from "../src/core/objection.ts";
import { termsOf } from "../src/core/objection-terms.ts";

const one: Objection = {
  network: "local",
  account: "0x01",
  resolver: "0x02",
  job: "0x03",
  ...{ task: 5, batch: 1, slot: 0, turn: 0, position: 1, fromBlock: 7 },
} as never;
const won = { how: "step", won: true, back: "5", reward: { id: "1", amount: "9", paidAt: 100 } } as const;

describe("objections to wrong results", () => {
  it("are kept as text, once for each result and account", () => {
    const other = { ...one, slot: 1 };
    const all = withObjection(withObjection([one], other), { ...one, game: "0x04" });
    expect(all.map(({ game }) => game)).to.deep.equal(["0x04", undefined]);
    expect(parseObjections(JSON.stringify(all))).to.deep.equal([{ ...one, game: "0x04" }, other]);
    expect(withoutObjection(all, one)).to.deep.equal([other]);
    for (const text of [undefined, "", "nonsense", "{}"]) expect(parseObjections(text)).to.deep.equal([]);
  });

  it("are told until their end was read, and once more when the reward can be had", () => {
    expect(isTold(one, 0)).to.equal(true);
    const over = { ...one, end: won };
    expect(isTold(over, 0)).to.equal(true);
    const read = afterReading(over) ?? one;
    expect([99, 100].map((now) => isTold(read, now))).to.deep.equal([false, true]);
    expect(afterReading({ ...one, end: { ...won, reward: undefined } })).to.equal(undefined);
  });

  it("cost fees even if they are won, and are as many as the account can play to their end", () => {
    const known = { wrong: 5, held: 10_000n, bond: 400n, price: 2n, own: 70n, theirs: 150n, pledging: 30n };
    expect(termsOf(known)).to.deep.equal({ games: 5, needed: 600n, cost: 2_500n });
    expect(termsOf({ ...known, held: 1_799n })).to.include({ games: 2, cost: 1_000n });
    expect(termsOf({ ...known, held: 599n }).games).to.equal(0);
    expect(termsOf({ ...known, wrong: 1, theirs: 900n }).cost, "no more than the bond pays the other side").to.equal(
      600n,
    );
    expect(termsOf({ ...known, held: 0n, bond: 0n, price: 0n }).games, "where gas is free").to.equal(5);
  });

  it("are remembered for their pledge, and told again when it can be opened", () => {
    const read = afterReading({ ...one, pledged: "sealed", end: { ...won, reward: undefined } }) ?? one;
    expect([read.isRead, isTold(read, 0)]).to.deep.equal([true, false]);
    expect(isTold({ ...read, pledged: "openable" }, 0)).to.equal(true);
  });
});

describe("the challenges that count against a job's limit", () => {
  it("are those on the chain and those on their way, each once", () => {
    const dispute = (id, wasRight, challenger = "0xab") => ({ id, wasRight, challenger });
    const disputes = [dispute("a", false), dispute("b", undefined), dispute("c", true, "0xcd")];
    const kept = (batch, more) => ({ job: "j", account: "0xAB", batch, slot: 0, turn: 0, ...more });
    const all = [
      kept(0, { game: "b", end: { how: "step", won: true } }),
      kept(1, {}),
      kept(2, { end: { how: "missed", won: false } }),
      kept(3, { job: "other" }),
    ];
    expect(countChallenges({ id: "j", disputes }, all, "0xAB")).to.deep.equal({ running: 1, won: 1, lost: 1 });
  });
});
