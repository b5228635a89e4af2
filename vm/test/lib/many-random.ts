import { SEED } from "../../../worker-node/test/lib/seeded.ts";
import { comparePinned } from "./compare-pinned.ts";

const PROGRAMS = 5_000;

/** Compares one share of the random programs that follow from the run's seed. @param part Counted from 1. */
export function describeManyRandom(part: number): void {
  describe(`instrument: many random programs, part ${part} (seed ${SEED})`, () => {
    it("pinned and plain agree", function () {
      this.timeout(1_200_000);
      const first = SEED + (part - 1) * PROGRAMS;
      for (let seed = first; seed < first + PROGRAMS; seed++) comparePinned(seed);
    });
  });
}
