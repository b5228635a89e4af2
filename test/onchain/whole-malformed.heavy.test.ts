import { expect } from "chai";
import { SEED } from "../../worker-node/test/lib/seeded.ts";
import { malformedJobs } from "./lib/jobs.ts";
import { describePart } from "./lib/whole.ts";

const CALLS = 100_000;

describePart(
  "malformed proofs",
  () => malformedJobs(CALLS, SEED),
  (summary) => expect(summary.json().malformed.calls).to.equal(CALLS),
);
