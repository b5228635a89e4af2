// The run of `pnpm test:onchain` in parts, one for each whole-*.heavy.test.ts file.
import { expect } from "chai";
import { SEED } from "../../../worker-node/test/lib/seeded.ts";
import { Catalogue } from "../catalogue/all.ts";
import type { Job } from "./jobs.ts";
import { reporter } from "./reporter.ts";
import { Summary } from "./summary.ts";
import { useVerifier } from "./verifier.ts";

/** Groups of programs, and the steps that the verifier must take of them: a million in all. */
const PARTS = {
  instructions: { groups: ["vectors", "numbers", "soup", "edges", "faults"], steps: 330_000 },
  c: { groups: ["C"], steps: 240_000 },
  /** Whatever no other part names. */
  compiled: { groups: [], steps: 240_000 },
  random: { groups: ["random"], steps: 190_000 },
};

type Jobs = (summary: Summary) => Iterable<Job>;

/** A test that the verifier agrees with the interpreter in all of these jobs; `check` asserts what they must cover. */
export function describePart(title: string, jobs: Jobs, check: (summary: Summary) => void): void {
  describe(`machine on chain: the whole run (seed ${SEED})`, function () {
    this.timeout(30 * 60_000);
    const verifier = useVerifier();

    it(title, async () => {
      const report = reporter(verifier, SEED);
      const summary = new Summary(SEED);
      const failures: string[] = [];
      const queue = Iterator.from(jobs(summary));
      const work = async () => {
        for (const job of queue) {
          const done = await report(job);
          summary.add(done);
          if (done.failure !== undefined) failures.push(`${done.group}, ${done.name}: ${done.failure}`);
        }
      };
      // The interpreter works on one job while the EVM works on the other.
      await Promise.all([work(), work()]);
      expect(failures).to.deep.equal([]);
      check(summary);
    });
  });
}

const partOf = (group: string) =>
  Object.values(PARTS).find(({ groups }) => groups.some((one) => one === group)) ?? PARTS.compiled;

/** As {@link describePart}, for a part of the catalogue. `gaps` lists what else its programs fail to cover. */
export function describePrograms(title: string, name: keyof typeof PARTS, gaps?: (summary: Summary) => string[]): void {
  const part = PARTS[name];
  function* jobs(summary: Summary): Iterable<Job> {
    const catalogue = new Catalogue(SEED);
    const needsMore = () => part === PARTS.random && summary.steps < part.steps && summary.problems().length === 0;
    for (let number = 0; number < catalogue.fixed || needsMore(); number++) {
      if (partOf(catalogue.at(number).group) === part) yield { kind: "program", number };
    }
  }
  describePart(title, jobs, (summary) => {
    expect(summary.steps).to.be.at.least(part.steps);
    expect([...summary.oversized(), ...(gaps?.(summary) ?? [])]).to.deep.equal([]);
  });
}
