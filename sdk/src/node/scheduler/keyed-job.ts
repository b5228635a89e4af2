// A map with a `key`. Its job's id follows from the key and from its work, as that of a pipeline's step does.
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { formatCon } from "../../protocol/amounts.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { TaskInputs } from "../../requester/plan/inputs.ts";
import { workIdOf } from "../../runtimes/describe.ts";
import { hasEnded, type JobSummary } from "../../scheduler/job-list.ts";
import { attemptId, findAttempts, stampOf } from "./step-attempts.ts";
import { budgetOf, type Work } from "./task-terms.ts";

export interface KeyedJob {
  readonly id: JobId;
  /** Set if the server has it with all its tasks. Otherwise they must be sent. */
  readonly found?: JobSummary;
}

const namespaced = (key: string): string => JSON.stringify(["map", key]);

/** A job that was refused or cancelled before it had cost anything does not use up its key. */
const isVoid = ({ status, results, isPaused }: JobSummary): boolean =>
  status === "cancelled" && results === 0 && !isPaused;

/** The user's job with a key, whatever its work. */
export async function findKeyedJob(
  validator: string,
  key: string,
  signal: AbortSignal | undefined,
): Promise<JobSummary | undefined> {
  const last = (await findAttempts(validator, namespaced(key), signal)).at(-1);
  return last === undefined || isVoid(last) ? undefined : last;
}

/**
 * The job for a request with a key.
 *
 * @param work With its seed.
 * @param inputs They are read to their end.
 * @throws ConunError `KEY_REUSED` if the key's job has other work, or can cost more than the budget.
 */
export async function keyedJobFor(
  { client, validator }: { readonly client: Client; readonly validator: string },
  work: Work,
  inputs: TaskInputs,
): Promise<KeyedJob> {
  const { program, options } = work;
  const key = namespaced(options.key as string);
  const { digest, tasks } = await stampOf(inputs, options.signal);
  const plain = JSON.stringify([workIdOf(program), String(options.seed), digest]);
  // Every user sees the id, and could test a guess of the inputs against it.
  const stamp = options.private ? await (await import("../../private/scheduled.ts")).secretOf(client, plain) : plain;
  const attempts = await findAttempts(validator, key, options.signal);
  const last = attempts.at(-1);
  const next = { id: attemptId(key, attempts.length, stamp) };
  if (last === undefined || isVoid(last)) return next;
  const id = attemptId(key, attempts.length - 1, stamp);
  if (last.name !== id) throw keyReused(last, "whose program, inputs, seed or privacy differ from what is given now");
  if (last.status === "cancelled" && last.tasks < tasks) return next;
  const most = hasEnded(last) && !last.isPaused ? Math.min(last.micros, last.budget ?? last.micros) : last.budget;
  if ((most ?? Number.POSITIVE_INFINITY) > (budgetOf(options) ?? Number.POSITIVE_INFINITY))
    throw keyReused(last, `which can cost more than the budget of ${formatCon(options.budget as bigint)} CON`);
  return last.status === "open" ? { id } : { id, found: last };
}

export const keyReused = ({ name }: JobSummary, why: string): Error =>
  failure("KEY_REUSED", `The key belongs to job ${name}, ${why}.`, {
    hint: "Use a new key for a new job, or the same program, inputs and options to find the old one.",
    details: { jobId: name },
  });
