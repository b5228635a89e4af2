import { failure, type Job, type JobId, type PostedJob, sameAddress } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import { findScheduledJob, readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { COMMAND } from "../../name.ts";
import { doing } from "../../output/activity.ts";
import { argumentText } from "../../output/words.ts";
import { ownAddress } from "../wallet.ts";

/** Jobs that an error names. */
const NAMED = 5;
const ID_LENGTH = 66;

/** A job's id as lists and hints have it. */
export const shortId = (id: string): string => id.slice(0, 10);

/**
 * The job that somebody means by its id or a beginning of it, with or without `0x`. Our own jobs come first: anybody can post
 * one that begins like them. The chain is asked, for a subgraph could say anything.
 *
 * @throws ConunError `ARGUMENT_INVALID`, `JOB_UNKNOWN`; CliError `JOB_AMBIGUOUS`.
 */
export function attachJob(context: Context, conun: Conun, text: string): Promise<Job> {
  const { out, signal } = context;
  const attach = async (): Promise<Job> => {
    const { jobId, fromBlock } = await meantJob(context, conun, text);
    return conun.attach(jobId, { fromBlock, signal });
  };
  return doing(out, `looking for the job${wordsFor(context).isLab ? "" : " on the chain"}`, false, attach).catch(
    async (error: unknown) => {
      if (hasCode(error, "JOB_UNKNOWN")) await refuseScheduled(context, conun, text);
      throw error;
    },
  );
}

/** Says so if a job is not on the market because the lab's scheduler runs it. */
async function refuseScheduled({ signal }: Context, { client }: Conun, text: string): Promise<void> {
  const validator = (await readNames(client, signal)).directory?.scheduler;
  if (validator === undefined) return;
  const job = await findScheduledJob(validator, idPrefixOf(text), signal);
  if (job === undefined) return;
  throw cliError("USAGE", `The lab's scheduler runs job ${shortId(job.name)}, and this command does not apply to it.`, {
    hint: `\`${COMMAND} job describe\` shows its state.`,
  });
}

/** The beginning of an id, with `0x` and in lower case. @throws ConunError `ARGUMENT_INVALID` */
export function idPrefixOf(text: string): string {
  const digits = /^(?:0x)?([0-9a-f]{1,64})$/i.exec(text)?.[1];
  if (digits !== undefined) return `0x${digits.toLowerCase()}`;
  const hint = `Give an id prefix as printed by \`${COMMAND} job list\`, or the full id: 0x and 64 hexadecimal digits.`;
  throw failure("ARGUMENT_INVALID", `${JSON.stringify(text)} is not a job id.`, { hint });
}

/** As {@link attachJob}, but a whole id is taken as it is. */
export async function meantJob(
  context: Context,
  conun: Conun,
  text: string,
): Promise<{ readonly jobId: JobId; readonly fromBlock?: number }> {
  const beginning = idPrefixOf(text);
  if (beginning.length === ID_LENGTH) return { jobId: beginning as JobId };
  const found: PostedJob[] = [];
  for await (const job of conun.jobs({ signal: context.signal })) if (job.jobId.startsWith(beginning)) found.push(job);
  const [job, ...others] = found.length > 1 ? await oursFirst(context, conun, found) : found;
  if (job === undefined) {
    const hint = `Check the network; \`${COMMAND} job list\` lists your jobs, and --all lists everyone's.`;
    throw failure("JOB_UNKNOWN", `No job on chain ${conun.client.chainId} begins with ${beginning}.`, { hint });
  }
  if (others.length > 0)
    throw ambiguous(
      beginning,
      [job, ...others].map((one) => one.jobId),
    );
  return { jobId: job.jobId, fromBlock: job.log.blockNumber };
}

/** Our own of some jobs; all if none is. */
async function oursFirst(context: Context, conun: Conun, jobs: readonly PostedJob[]): Promise<readonly PostedJob[]> {
  const own = conun.address ?? (await ownAddress(context).catch(() => undefined)); // who only looks needs no wallet
  const ours = jobs.filter(({ spec }) => sameAddress(own, spec.requester));
  return ours.length > 0 ? ours : jobs;
}

export function ambiguous(beginning: string, jobIds: readonly JobId[]): Error {
  const named = jobIds.slice(-NAMED);
  const message = `${jobIds.length} jobs begin with ${beginning}; the newest are ${named.join(", ")}.`;
  return cliError("JOB_AMBIGUOUS", message, { details: { jobIds: named } });
}

/** The command that fetches a job's results, quoted for a message. */
export const getCommandText = (jobId: string, out: string | undefined): string =>
  `\`${COMMAND} job get ${shortId(jobId)}${out === undefined ? "" : ` --out ${argumentText(out)}`}\``;
