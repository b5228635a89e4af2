import { expect } from "chai";
import {
  afterReading,
  isTold,
  type Objection,
  parseObjections,
  withObjection,
  withoutObjection,
} from "../src/core/objection.ts";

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

  it("are remembered for their pledge, and told again when it can be opened", () => {
    const read = afterReading({ ...one, pledged: "sealed", end: { ...won, reward: undefined } }) ?? one;
    expect([read.isRead, isTold(read, 0)]).to.deep.equal([true, false]);
    expect(isTold({ ...read, pledged: "openable" }, 0)).to.equal(true);
  });
});
