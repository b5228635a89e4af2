import { zeroPadValue } from "ethers";
import type { Hex } from "../../../../sdk/src/protocol/primitives.ts";
import type { Reference } from "../batch.ts";
import { type Attempt, together } from "./attempt.ts";

/** What may be tried where a job names who keeps its outputs. */
export const DELIVERY: readonly Attempt[] = [
  {
    name: "Submit a correct result without storing its outputs",
    because: "Payment waits for the storage attester's receipt",
    play: ({ proofs }) => {
      const job = kept(proofs);
      return together(job, { own: ["worker"], others: [] }, () => undelivered(job));
    },
  },
  {
    name: "The requester's storage attester refuses a receipt for stored outputs",
    because: "The requester still pays",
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
