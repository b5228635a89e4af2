import { expect } from "chai";
import { ChainClock } from "../../src/chain/clock.ts";
import { JobKeeper } from "../../src/services/job-keeper.ts";
import { assignmentOf, batchOf, jobOf } from "../lib/samples.ts";

const NOW = 1_000;

/** Whether a worker that has no part in a closed job goes on following it. */
function keeps(assignment, clock = { mined: () => NOW }) {
  const job = { ...jobOf({}, [batchOf([assignmentOf(assignment)])]), closed: true, mine: new Map() };
  const forgetful = { forget: () => undefined };
  let isKept: boolean | undefined;
  const keep = (test) => {
    isKept = test(job);
  };
  new JobKeeper({
    ...{ clock, config: { watch: {}, defend: { for: [] } }, market: { keep } },
    ...{ drafts: { ...forgetful, batches: () => new Set() }, journal: { all: () => [] } },
    ...{ draws: forgetful, jobData: forgetful, preparer: forgetful, refusals: forgetful },
    ...{ commitments: { owes: () => false }, takeovers: { concerns: () => false } },
  }).round();
  return isKept;
}

describe("a closed job", () => {
  it("is followed while another worker's claim can still lead to a vote or an audit", () => {
    expect(keeps({ status: "claimed", deadline: NOW })).to.equal(true);
  });

  it("is followed after the first block that a worker sees, although its own clock is a day ahead", () => {
    const clock = new ChainClock(() => (NOW + 86_400) * 1000);
    clock.see(NOW);
    expect(keeps({ status: "claimed", deadline: NOW + 60 }, clock)).to.equal(true);
  });

  it("is forgotten once that claim has ended", () => {
    expect(keeps({ status: "claimed", deadline: NOW - 1 })).to.equal(false);
    expect(keeps({ status: "released", deadline: NOW + 60 })).to.equal(false);
  });
});

describe("an open job whose batches have all begun", () => {
  function freed(status, { drafts = [], entries = [] } = {}) {
    const job = jobOf({ taskCount: 1n }, [batchOf([], { status })]);
    const calls = [];
    const keeper = new JobKeeper({
      ...{ clock: { mined: () => NOW }, config: { watch: {}, defend: { for: [] } } },
      market: { keep: (test) => expect(test(job)).to.equal(true), isDeep: () => true },
      ...{ drafts: { batches: () => new Set(drafts) }, takeovers: { concerns: () => false } },
      journal: { all: () => entries.map(() => ({ job: job.id })) },
      jobData: { forget: () => calls.push("disk") },
      preparer: {
        known: () => ({ material: { reader: { clearCache: () => calls.push("inputs") } } }),
        forget: () => calls.push("program"),
      },
    });
    keeper.round();
    return calls;
  }

  it("keeps its inputs in memory only while one of them runs here", () => {
    expect(freed("open", { drafts: [0n] })).to.deep.equal([]);
    expect(freed("revealed")).to.deep.equal(["inputs"]);
  });

  it("leaves the disk once all are settled and no result of ours needs it", () => {
    expect(freed("settled", { entries: [0] })).to.deep.equal(["inputs"]);
    expect(freed("settled")).to.deep.equal(["inputs", "program", "disk"]);
  });
});
