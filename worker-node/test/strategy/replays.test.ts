import { expect } from "chai";
import { type Exposure, replaysOf, shortfallOf } from "../../src/strategy/replays.ts";

const HOUR = 3_600;
const DAY = 24 * HOUR;
const SHORT_QUEUE = { floor: 13 * HOUR, longestQueue: 1_500 };
const BY_OWNER = { floor: 13 * HOUR, longestQueue: 30 * DAY };

/** Results of one task of ten seconds, at 3 * 10^9 steps a second: a game about it takes ten minutes at worst. */
function open(results: number, changes: Partial<Exposure> = {}): Exposure {
  return { results, tasks: 1, taskSteps: 3e10, taskSeconds: 10, time: SHORT_QUEUE, ...changes };
}

/** The most results that are taken. */
function most(cores: number, changes: Partial<Exposure> = {}, beside: readonly Exposure[] = []): number {
  let results = 0;
  while (shortfallOf([...beside, open(results + 1, changes)], cores) === undefined) results++;
  return results;
}

describe("what a worker can defend", () => {
  it("is reckoned by the time that tasks take here, and by the slowest machine's where that says nothing", () => {
    expect(replaysOf(open(3, { tasks: 2 }))).to.equal(6 * 600);
    for (const taskSeconds of [undefined, 100]) expect(replaysOf(open(1, { taskSeconds }))).to.equal(1_500);
  });

  it("is bounded by steps for a SIMD program, whose run says little about its replay", () => {
    expect(replaysOf(open(1, { taskSteps: 5.6e10, taskSeconds: 1 }))).to.equal(8 * 56);
  });

  it("is what all cores replay in half the floor and the longest queue", () => {
    expect([most(1), most(16)]).to.deep.equal([41, 664]);
    expect(shortfallOf([open(42)], 1)).to.deep.equal({ needed: 42 * 600, given: 6.5 * HOUR + 1_500 });
  });

  it("counts a game about every task of a result, and the results of all jobs", () => {
    expect(most(1, { tasks: 10 })).to.equal(4);
    expect(most(1, {}, [open(30)])).to.equal(11);
  });

  it("where clocks grow with all games against an owner, is bounded by their longest", () => {
    expect(most(1, { time: BY_OWNER })).to.equal((30 * DAY + 6.5 * HOUR) / 600);
  });

  it("counts the lowering of each program once, however many cores there are", () => {
    const time = { floor: 300, longestQueue: 30 * DAY };
    const jobs = (ids: string) => [...ids].map((id) => open(1, { time, program: { id, seconds: 25 } }));
    expect(shortfallOf(jobs("abcdefabc"), 1)).to.equal(undefined);
    expect(shortfallOf(jobs("abcdefg"), 16)).to.deep.equal({ needed: 175, given: 150 });
  });

  it("counts the hashing of each result's inputs and outputs, however many cores there are", () => {
    const large = { time: { floor: 300, longestQueue: 30 * DAY }, bytes: 2 ** 30 };
    expect([most(1, large), most(16, large)]).to.deep.equal([5, 5]);
  });

  it("has no bound with the clocks of the local chain", () => {
    expect(shortfallOf([open(1e6, { time: { floor: 10, longestQueue: 0 } })], 1)).to.equal(undefined);
  });
});
