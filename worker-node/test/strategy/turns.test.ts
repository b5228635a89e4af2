import { drawLottery } from "@conun/sdk/protocol";
import { expect } from "chai";
import * as fc from "fast-check";
import { pickBatches } from "../../src/strategy/pick.ts";
import { firstBatchOf, lotteryTurnsOf, turnsOf } from "../../src/strategy/turns.ts";
import { account, jobOf, SELF, word } from "../lib/samples.ts";

const operators = fc.uniqueArray(fc.integer({ min: 1, max: 1_000_000 }), { minLength: 1, maxLength: 17 });

const JOB = { id: word(7), postedBlock: 100 };
type Operator = ReturnType<typeof account>;

const seen = (block: number) => (operator: Operator) => ({ operator, owner: operator, block });

/** The turn of each operator at a batch, as each of them reckons it. @param gone Were at work before the job, and are no more. */
function turnsAt(batch: bigint, all: readonly Operator[], gone: readonly Operator[] = [], seenAt = 100): number[] {
  const atWork = [...gone.map(seen(99)), ...all.map(seen(seenAt))];
  return all.map((self) => turnsOf(JOB, self, atWork)(batch));
}

describe("turns to begin a batch", () => {
  it("say with which one a worker begins, whose first task is its sample", () => {
    const job = { ...jobOf({ taskCount: 12n, batchSize: 1 }), ...JOB };
    const all = [1, 2, 13].map(account);
    const atWork = all.map(seen(100));
    expect(all.map((self) => turnsOf(job, self, atWork)(firstBatchOf(job, self, atWork)))).to.deep.equal([0, 0, 0]);
  });

  it("have a few workers that know of one another begin at the start, and all others spread out", () => {
    const job = { ...jobOf({ taskCount: 100_000n, batchSize: 1 }), ...JOB };
    const crowd = Array.from({ length: 17 }, (_, i) => account(1000 * (i + 1)));
    const few = crowd.slice(0, 3);
    const starts = (known, hasLottery = false) =>
      few.map((self) => Number(firstBatchOf(job, self, known.map(seen(99)), hasLottery)));
    expect(new Set(starts(few)))
      .to.have.length(3)
      .and.to.include(0);
    expect(Math.max(...starts(few))).to.be.below(64);
    for (const spread of [starts([]), starts(crowd.slice(3)), starts(crowd), starts(few, true)])
      expect(spread.map((batch) => Math.floor(batch / 1000))).to.deep.equal([1, 2, 3]);
  });

  it("are the same for all who know one another: one is first, one second, and so on", async () => {
    await fc.assert(
      fc.property(operators, fc.bigInt({ min: 0n, max: 2n ** 64n }), (numbers, batch) => {
        const turns = turnsAt(batch, numbers.map(account)).sort((a, b) => a - b);
        expect(turns).to.deep.equal(numbers.map((_, turn) => turn));
      }),
    );
  });

  it("are short where many have gone, and still nobody has that of another who is known to be there", async () => {
    const gone = Array.from({ length: 30 }, (_, i) => account(2_000_000 + i));
    await fc.assert(
      fc.property(operators, fc.bigInt({ min: 0n, max: 2n ** 64n }), (numbers, batch) => {
        const all = numbers.map(account);
        const turns = turnsAt(batch, all, gone);
        expect(new Set(turns).size).to.equal(all.length);
        expect(Math.min(...turns)).to.be.at.most(1);
        expect(Math.min(...turnsAt(batch, all, gone, 99)), "before any has shown itself").to.be.at.most(5);
      }),
    );
  });

  it("let one alone go first of all who are drawn in a lottery, also where an owner has several workers", () => {
    const seed = word(99);
    const atWork = [1, 2, 3, 4, 5, 6].map((n) => ({
      operator: account(10 + n),
      owner: account(1 + (n % 4)),
      block: 99,
    }));
    const lottery = { jobId: JOB.id, seed, age: 1, blocks: 64, stake: 1n, total: 4n };
    let contested = 0;
    for (let batch = 0n; batch < 200n; batch++) {
      const drawn = atWork.filter(({ owner }) => drawLottery({ ...lottery, owner })(batch, 0));
      const first = drawn.filter((self) => lotteryTurnsOf(JOB, seed, self, atWork)(batch, 0) === 0);
      expect(first).to.have.length(Math.min(1, drawn.length));
      if (drawn.length > 1) contested++;
    }
    expect(contested).to.be.above(50);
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

  it("leave to others what is theirs to begin", () => {
    const search = { want: 20, cursor: 0n, busy: new Set<bigint>(), now: 500 };
    const odd = (batch: bigint) => batch % 2n === 1n;
    const { picks, skipped } = pickBatches(jobOf(), SELF, { ...search, isDue: odd, aside: new Set([1n]) });
    expect(picks.map(({ batch }) => batch)).to.deep.equal([3n, 5n, 7n, 9n]);
    expect(skipped).to.deep.equal({ "others-first": 5, "set-aside": 1 });
  });
});
