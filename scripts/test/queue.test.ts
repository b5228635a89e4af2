import { expect } from "chai";
import { useFakeClock } from "../../test/lib/fake-clock.ts";
import { longestFirst } from "../suites/durations.ts";
import { runQueue } from "../suites/queue.ts";

describe("the queue of test files", () => {
  const clock = useFakeClock();

  /** The second at which each item starts; an item is its duration in seconds. */
  async function startsOf(items: number[], isIdle: boolean) {
    const [began, starts] = [Date.now(), [] as number[]];
    const ended = runQueue(items, { min: 2, max: 4, intervalMs: 1000, hasIdleCpu: () => isIdle }, (seconds) => {
      starts.push((Date.now() - began) / 1000);
      return new Promise((resolve) => setTimeout(resolve, seconds * 1000, true));
    });
    await clock.advance(100_000);
    await ended;
    return starts;
  }

  it("keeps the minimum running on a busy machine", async () => {
    expect(await startsOf([10, 3, 4, 5, 1], false)).to.deep.equal([0, 0, 3, 7, 10]);
  });

  it("adds one file at a time while processors are idle, up to the maximum", async () => {
    expect(await startsOf([20, 20, 20, 4.5, 1], true)).to.deep.equal([0, 0, 1, 2, 7]);
  });

  it("ends when there is nothing to run", async () => {
    expect(await startsOf([], true)).to.deep.equal([]);
  });

  it("starts with the longest files", () => {
    const jobs = ["new", "short", "long"].map((name) => ({ name, tier: "unit" as const }));
    const order = longestFirst(jobs, { short: { seconds: 10 }, long: { seconds: 90 } });
    expect(order.map(({ name }) => name)).to.deep.equal(["long", "short", "new"]);
  });

  it("starts an end-to-end file without a recorded duration early", () => {
    const jobs = ["short", "new", "long"].map((name) => ({ name, tier: "e2e" as const }));
    const order = longestFirst(jobs, { short: { seconds: 90 }, long: { seconds: 600 } });
    expect(order.map(({ name }) => name)).to.deep.equal(["long", "new", "short"]);
  });
});
