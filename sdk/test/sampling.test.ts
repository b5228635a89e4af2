import { expect } from "chai";
import * as fc from "fast-check";
import { Sampling } from "../src/requester/verify/sampling.ts";

/** The same numbers for the same seed. */
function seeded(seed: number): () => number {
  let state = (seed * 2_654_435_761) % 2_147_483_647;
  return () => {
    state = (state * 48_271 + 11) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

/** The drawn tasks of a job whose batches workers take in turn. */
function drawn(seed, tasks, share, { workers = 3, size = 10, isOdd = (_task) => false, seesClaims = false } = {}) {
  const sampling = new Sampling({ taskCount: BigInt(tasks), batchSize: size }, share, seeded(seed));
  return Array.from({ length: Math.ceil(tasks / size) }, (_, batch) => {
    const early = seesClaims ? sampling.started(`${batch % workers}`, batch) : [];
    const odd = Array.from({ length: Math.min(size, tasks - size * batch) }, (_, at) => isOdd(size * batch + at));
    const all = sampling.arrived(`${batch % workers}`, batch, odd);
    expect(all).to.include.members(early);
    return all;
  }).flat();
}
const SEEDS = Array.from({ length: 200 }, (_, seed) => seed + 1);

describe("which results are computed again", () => {
  it("one of each worker's first, and no more than the share beside eight, however many work and are in doubt", () => {
    for (const seed of SEEDS) {
      const batches = drawn(seed, 40, 0.02).map((task) => Math.floor(task / 10));
      expect(batches).to.include.members([0, 1, 2]);
      expect(batches.length).to.be.at.most(3 + 1);
      expect(drawn(seed, 2000, 0.02).length).to.be.within(39, 43);
      expect(drawn(seed, 2000, 0.02, { workers: 200, isOdd: () => true }).length).to.be.at.most(48);
    }
  });

  it("no result is safe, early or late, and odd ones are drawn more often", () => {
    const all = SEEDS.flatMap((seed) => drawn(seed, 2000, 0.02, { isOdd: (task) => task % 10 === 0 }));
    for (let tenth = 0; tenth < 10; tenth++) {
      const part = all.filter((task) => Math.floor(task / 200) === tenth).length / (200 * SEEDS.length);
      expect(part, `tenth ${tenth}`).to.be.above(0.008);
    }
    const [odd, usual] = [0, 5].map((place) => all.filter((task) => task % 10 === place).length);
    expect(odd).to.be.above(2.5 * usual);
  });

  it("a share of 0 draws nothing, one of 1 all", () => {
    expect(drawn(1, 40, 0)).to.deep.equal([]);
    expect(drawn(1, 45, 1)).to.have.length(45);
  });

  it("draws different tasks of the job, as many as the share says, for any shape of job", async () => {
    const whole = (max) => fc.integer({ min: 1, max });
    const shapes = fc.record({ workers: whole(40), size: whole(70), seesClaims: fc.boolean() });
    const property = fc.property(whole(1e6), whole(600), whole(100), shapes, (seed, tasks, percent, shape) => {
      const all = drawn(seed, tasks, percent / 100, shape);
      expect(new Set(all).size).to.equal(all.length);
      expect(all.every((task) => task >= 0 && task < tasks)).to.equal(true);
      expect(all.length).to.be.within(Math.floor((tasks * percent) / 100) - 1, Math.ceil((tasks * percent) / 100) + 8);
    });
    await fc.assert(property, { numRuns: 300 });
  });
});
