import { expect } from "chai";
import { JobKeeper } from "../../src/services/job-keeper.ts";
import { assignmentOf, batchOf, jobOf } from "../lib/samples.ts";

const NOW = 1_000;

/** Whether a worker that has no part in a closed job goes on following it. */
function keeps(assignment) {
  const job = { ...jobOf({}, [batchOf([assignmentOf(assignment)])]), closed: true, mine: new Map() };
  const forgetful = { forget: () => undefined };
  let isKept: boolean | undefined;
  const keep = (test) => {
    isKept = test(job);
  };
  new JobKeeper({
    ...{ clock: { now: () => NOW }, config: { watch: {}, defend: { for: [] } }, market: { keep } },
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

  it("is forgotten once that claim has ended", () => {
    expect(keeps({ status: "claimed", deadline: NOW - 1 })).to.equal(false);
    expect(keeps({ status: "released", deadline: NOW + 60 })).to.equal(false);
  });
});
