import { expect } from "chai";
import { floatJobs } from "./lib/jobs.ts";
import { describePart } from "./lib/whole.ts";

const VECTORS = 50_000;

describePart(
  "float vectors",
  () => floatJobs(VECTORS),
  (summary) => expect(summary.json().floats).to.be.at.least(VECTORS),
);
