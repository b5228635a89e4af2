import { expect } from "chai";
import { echo } from "../../../vm/test/lib/programs.ts";
import { ReplayLoad } from "../../src/services/disputes/replay-load.ts";
import { Drafts } from "../../src/services/work/drafts.ts";
import { RefusalBook } from "../../src/services/work/refusal-book.ts";
import type { Refusal } from "../../src/strategy/refusal.ts";
import type { JobView } from "../../src/strategy/view.ts";

const RESOLVER = `0x${"d1".repeat(20)}`;
const VOTES = `0x${"00".repeat(20)}`;
const STEPS = 30_000_000_000n;

/** A job of single tasks of ten seconds, of which so many are held: ten minutes of replays each. */
function jobOf(id: string, held: number, resolver = RESOLVER): JobView {
  const spec = { resolver, batchSize: 1, taskCount: 1000n, limits: { steps: STEPS } };
  const mine = new Map(Array.from({ length: held }, (_, batch) => [BigInt(batch), 0]));
  return { id, spec, mine, batches: new Map() } as unknown as JobView;
}

/** One core, and a resolver that gives it the time for ten such results. */
function loadOf(
  jobs: readonly JobView[],
  { busy = 0, enabled = false, program = new Uint8Array() as Uint8Array } = {},
) {
  const [drafts, refusals] = [new Drafts(), new RefusalBook()];
  const load = new ReplayLoad({
    ...{ drafts, refusals, market: { jobs }, traces: { size: 1, busy }, config: { fleet: { enabled } } },
    preparer: {
      known: () => ({
        taskSeconds: 10,
        inputBytes: 0,
        sample: { steps: STEPS, outputBytes: 0 },
        material: { program },
      }),
    },
    timeOf: () => ({ floor: 9_000, longestQueue: 1_500 }),
  } as never);
  return { load, drafts, refusals };
}

describe("the load of replays", () => {
  it("leaves room for as many batches as could be defended beside all that is held or in hand, and says why not more", () => {
    const [job, other, voted] = [jobOf("0x01", 3), jobOf("0x02", 4), jobOf("0x03", 500, VOTES)] as const;
    const { load, drafts, refusals } = loadOf([job, other, voted]);
    expect([load.room(job, 2), load.room(job, 16)]).to.deep.equal([{ count: 2 }, { count: 3 }]);
    for (const batch of [3n, 4n, 5n, 6n]) drafts.add({ job: other, batch, tasks: 1, mode: "run-first" });
    const refusal = load.room(job, 16) as Refusal;
    expect(refusal).to.deep.equal({
      reason: "too-much-to-defend",
      detail: "with one more result replays could take 110 min, disputes allow 100 min",
    });
    expect(load.room(voted, 16)).to.deep.equal({ count: 16 });
    refusals.refused(job.id, refusal);
    expect(load.status()).to.deep.equal({ results: 10, seconds: 6_000, full: true });
  });

  it("counts the time in which a job's program is lowered", () => {
    const job = jobOf("0x01", 0);
    expect(loadOf([job]).load.room(job, 16)).to.deep.equal({ count: 10 });
    expect(loadOf([job], { program: echo }).load.room(job, 16)).to.deep.equal({ count: 9 });
  });

  it("leaves none while all cores replay, unless seats compute", () => {
    const job = jobOf("0x01", 0);
    expect(loadOf([job], { busy: 1 }).load.room(job, 1)).to.include({ reason: "replaying" });
    expect(loadOf([job], { busy: 1, enabled: true }).load.room(job, 1)).to.deep.equal({ count: 1 });
  });
});
