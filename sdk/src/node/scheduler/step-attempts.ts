// The ids of a pipeline's jobs. The first half of each follows from its step's key, and the second from the pipeline's inputs.
import { createHash } from "node:crypto";
import type { JobId } from "../../protocol/primitives.ts";
import { readTask, type TaskInputs, toTask } from "../../requester/plan/inputs.ts";
import type { JobSummary } from "../../scheduler/job-list.ts";
import { findOwnJob } from "./submit-job.ts";

const HALF_DIGITS = 32;

const halfOf = (...parts: readonly (string | number)[]): string =>
  createHash("sha256").update(JSON.stringify(parts)).digest("hex").slice(0, HALF_DIGITS);

const prefixOf = (key: string, attempt: number): string => `0x${halfOf("conun/v1/step", key, attempt)}`;

/** @param attempt Counts a step's jobs from 0. @param stamp Identifies the work. */
export const attemptId = (key: string, attempt: number, stamp: string): JobId =>
  (prefixOf(key, attempt) + halfOf(key, stamp)) as JobId;

export async function stampOf(
  inputs: TaskInputs,
  signal: AbortSignal | undefined,
): Promise<{ readonly digest: string; readonly tasks: number }> {
  let tasks = 0;
  const digest = createHash("sha256");
  for await (const input of inputs) {
    signal?.throwIfAborted();
    tasks++;
    const { stdin, args = [], seed = "" } = await readTask(toTask(input));
    const seedText = typeof seed === "string" ? seed.slice(2).toLowerCase() : Buffer.from(seed).toString("hex");
    digest.update(JSON.stringify([args, seedText, stdin.length])).update(stdin);
  }
  return { digest: digest.digest("hex"), tasks };
}

/** The jobs of a step, oldest first. Only a cancelled one has a successor. */
export async function findAttempts(
  validator: string,
  key: string,
  signal: AbortSignal | undefined,
): Promise<JobSummary[]> {
  const attempts: JobSummary[] = [];
  for (;;) {
    const job = await findOwnJob(validator, prefixOf(key, attempts.length), signal);
    if (job !== undefined) attempts.push(job);
    if (job?.status !== "cancelled") return attempts;
  }
}
