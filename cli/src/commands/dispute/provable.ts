import type { Job } from "@conun/sdk";
import { cliError } from "../../errors.ts";

/** @param quorum What is said of a quorum job. */
export async function requireFraudProofs(job: Job, quorum: string, signal: AbortSignal | undefined): Promise<void> {
  const { kind, verification } = await job.guarantee({ signal });
  if (kind === "votes") throw cliError("USAGE", quorum);
  if (kind === "pool") throw cliError("USAGE", `Container and private jobs have no disputes. ${verification}`);
}
