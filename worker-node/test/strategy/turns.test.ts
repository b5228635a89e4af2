import { expect } from "chai";
import fc from "fast-check";
import { pickBatches } from "../../src/strategy/pick.ts";
import { turnsOf } from "../../src/strategy/turns.ts";
import { account, jobOf, SELF, word } from "../lib/samples.ts";

const operators = fc.uniqueArray(fc.integer({ min: 1, max: 1_000_000 }), { minLength: 1, maxLength: 17 });

const JOB = { id: word(7), postedBlock: 100 };
type Operator = ReturnType<typeof account>;

/** The turn of each operator at a batch, as each of them reckons it. @param gone Were at work before the job, and are no more. */
function turnsAt(batch: bigint, all: readonly Operator[], gone: readonly Operator[] = [], seenAt = 100): number[] {
  const atWork = new Map([...gone.map((one) => [one, 99] as const), ...all.map((one) => [one, seenAt] as const)]);
  return all.map((self) => turnsOf(JOB, self, atWork)(batch));
}

describe("turns to begin a batch", () => {
  it("are the same for all who know one another: one is first, one second, and so on", () => {
    fc.assert(
      fc.property(operators, fc.bigInt({ min: 0n, max: 2n ** 64n }), (numbers, batch) => {
        const turns = turnsAt(batch, numbers.map(account)).sort((a, b) => a - b);
        expect(turns).to.deep.equal(numbers.map((_, turn) => turn));
      }),
    );
  });

  it("are short where many have gone, and still nobody has that of another who is known to be there", () => {
    const gone = Array.from({ length: 30 }, (_, i) => account(2_000_000 + i));
    fc.assert(
      fc.property(operators, fc.bigInt({ min: 0n, max: 2n ** 64n }), (numbers, batch) => {
        const all = numbers.map(account);
        const turns = turnsAt(batch, all, gone);
        expect(new Set(turns).size).to.equal(all.length);
        expect(Math.min(...turns)).to.be.at.most(1);
        expect(Math.min(...turnsAt(batch, all, gone, 99)), "before any has shown itself").to.be.at.most(5);
      }),
    );
  });

  it("give everybody about as many batches to begin with", () => {
    const all = [11, 22, 33, 44].map(account);
    const first = [0, 0, 0, 0];
    for (let batch = 0n; batch < 1_000n; batch++) {
      const owner = turnsAt(batch, all).indexOf(0);
      first[owner] = (first[owner] ?? 0) + 1;
    }
    for (const count of first) expect(count).to.be.within(180, 320);
  });

  it("leave to others what is theirs to begin, but not what somebody holds already or an audit", () => {
    const search = { want: 20, cursor: 0n, busy: new Set<bigint>(), now: 500 };
    const odd = (batch: bigint) => batch % 2n === 1n;
    const { picks, skipped } = pickBatches(jobOf(), SELF, { ...search, isDue: odd, aside: new Set([1n]) });
    expect(picks.map(({ batch }) => batch)).to.deep.equal([3n, 5n, 7n, 9n]);
    expect(skipped).to.deep.equal({ "others-first": 5, "set-aside": 1 });
  });
});
