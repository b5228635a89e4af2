/** Finds the job of a lab's scheduler that a command's argument means. */
import { type Client, failure, type JobId } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import {
  type JobSummary,
  listScheduledJobs,
  type Names,
  ownScheduledJobs,
  readNames,
  skipStatements,
} from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../../../connect.ts";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { ambiguous, idPrefixOf, meantJob, shortId } from "../job-id.ts";
import { type JobRecord, readRecord } from "../record/record.ts";

export interface FoundJob extends JobSummary {
  readonly id: JobId;
  readonly client: Client;
  /** The one with the scheduler. */
  readonly validator: string;
  readonly names: Names;
}

/** A retry as the first job's record has it, with that job's numbers of its tasks. */
export type RetryLink = NonNullable<JobRecord["retries"]>[number];

const CANDIDATES = 6;

/** Undefined if the network has no scheduler, or that has no such job. The user's own jobs come first. Throws as `meantJob`. */
export async function findScheduled(context: Context, conun: Conun, text: string): Promise<FoundJob | undefined> {
  const prefix = idPrefixOf(text);
  const names = await readNames(conun.client, context.signal);
  const validator = names.directory?.scheduler;
  if (validator === undefined) return undefined;
  skipStatements(conun.client, names.directory);
  const all = await listScheduledJobs(validator, { prefix, limit: CANDIDATES }, context.signal);
  const [job] = all;
  if (job === undefined) return undefined;
  const ids = all.filter(({ isOwn }) => isOwn === job.isOwn).map(({ name }) => name as JobId);
  const isShort = prefix.length < shortId(job.name).length;
  const ofMarket = isShort || !job.isOwn ? await onMarket(context, conun, text) : [];
  // Users name their own jobs, so another user's must not hide one of the market.
  if (!isShort && ofMarket.length > 0) return undefined;
  ids.push(...ofMarket);
  if (ids.length > 1) throw ambiguous(prefix, ids.toReversed());
  return { ...job, id: job.name as JobId, client: conun.client, validator, names };
}

/** A client that can read the job's results and logs. For a private job, that takes the wallet. */
export async function readerOf(context: Context, job: FoundJob): Promise<Pick<Conun, "client"> & AsyncDisposable> {
  const { client, isPrivate, isOwn } = job;
  if (isPrivate && !isOwn)
    throw failure("JOB_PRIVATE", `Job ${shortId(job.id)} is private: only ${job.user} can read it.`);
  if (isPrivate && client.signer === undefined) return connect(context, { signer: "required" });
  return { client, [Symbol.asyncDispose]: async () => undefined };
}

/** The retries that this machine has posted, oldest first. One that lacks tasks, or was cancelled without a result, is left out. */
export async function findRetries(
  { id, validator }: FoundJob,
  signal: AbortSignal,
): Promise<(RetryLink & { readonly job: JobSummary })[]> {
  const { retries = [] } = await readRecord(id);
  const names = retries.map(({ jobId }) => jobId);
  const jobs = await ownScheduledJobs(validator, names, signal);
  return retries.flatMap((retry) => {
    const job = jobs.find(({ name }) => name === retry.jobId);
    const isVoid = job === undefined || job.status === "open" || (job.status === "cancelled" && job.results === 0);
    return isVoid ? [] : { ...retry, job };
  });
}

/** A results folder needs the number of a job's tasks. */
export function requireAllTasks({ id, status }: FoundJob): void {
  if (status !== "open") return;
  const hint = "Repeat this command when it has all its tasks, or cancel it first.";
  throw cliError("USAGE", `Job ${shortId(id)} is still getting tasks from the program that began it.`, { hint });
}

function onMarket(context: Context, conun: Conun, text: string): Promise<JobId[]> {
  const { signal } = context;
  return meantJob(context, conun, text)
    .then(({ jobId, fromBlock }) => conun.attach(jobId, { fromBlock, signal }))
    .then(
      ({ id }) => [id],
      (error: unknown) => (hasCode(error, "JOB_UNKNOWN") ? [] : Promise.reject(error)),
    );
}
