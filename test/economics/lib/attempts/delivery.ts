import { zeroPadValue } from "ethers";
import type { Hex } from "../../../../sdk/src/protocol/primitives.ts";
import type { Reference } from "../batch.ts";
import { type Attempt, together } from "./attempt.ts";

/** What may be tried where a job names who keeps its outputs. */
export const DELIVERY: readonly Attempt[] = [
  {
    name: "a right result whose outputs are not stored",
    because: "its pay waits for the keeper's receipt",
    play: ({ proofs }) => {
      const job = kept(proofs);
      return together(job, { own: ["worker"], others: [] }, () => undelivered(job));
    },
  },
  {
    name: "outputs that were stored, and no receipt for them from the requester's keeper",
    because: "the requester pays all the same",
    play: ({ proofs }) => {
      const job = kept(proofs);
      return together(job, { own: ["requester"], others: ["worker"] }, () => undelivered(job));
    },
  },
];

const kept = (job: Reference): Reference =>
  job.with({ extension: zeroPadValue(job.stage.address("requester"), 32) as Hex });

async function undelivered(job: Reference): Promise<void> {
  await job.commit("worker", job.work.honest);
  await job.reveal("worker", job.work.honest);
  await job.settle("stranger");
}
