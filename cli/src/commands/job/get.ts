import type { Conun } from "@conun/sdk/node";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { streamJob, streamScheduled } from "./get-stream.ts";
import { attachJob } from "./job-id.ts";
import { folderOf } from "./map.ts";
import type { WaitingOptions } from "./options.ts";
import { privateReader } from "./private-reader.ts";
import { latestRun, runIndex } from "./record/folder-state.ts";
import { readRecord } from "./record/record.ts";
import { joinLater } from "./record/source.ts";
import { collect } from "./results/collect.ts";
import { ResultsFolder } from "./results/folder.ts";
import { checkFolder } from "./results/results.ts";
import { refreshReused } from "./reuse/earlier-jobs.ts";
import { collectScheduled } from "./scheduler/collect.ts";
import { type FoundJob, findScheduled, requireAllTasks } from "./scheduler/find.ts";
import { watched } from "./scheduler/source.ts";
import { signerFor } from "./settle/get-signer.ts";

export interface GetOptions extends WaitingOptions {
  readonly out?: string;
  /** File that takes inputs and results as one table. */
  readonly join?: string;
  /** False: nothing is signed; the job is left as it is. */
  readonly settle: boolean;
  readonly stream?: boolean;
}

/** `conun job get JOB`: fetches, checks and writes the results of a job, waiting for those that are not there yet. */
export async function getCommand(context: Context, id: string, options: GetOptions): Promise<void> {
  if (options.revealed === true && options.confidence !== undefined)
    throw cliError("USAGE", "--confidence cannot be used with --revealed, which checks nothing.");
  const signs = options.settle && options.revealed !== true;
  // An external signer needs no password of ours.
  const isExternal = signs && context.config.signer !== undefined;
  await using reader = await connect(context, { signer: isExternal ? "required" : "optional" });
  const scheduled = await findScheduled(context, reader, id);
  if (scheduled !== undefined) return await getScheduled(context, reader, scheduled, options);
  const found = await attachJob(context, reader, id);
  const signer = isExternal ? reader : signs ? await signerFor(context, reader, found) : undefined;
  await using unlocked = signer === reader ? undefined : (signer ?? (await privateReader(context, reader, found)));
  const conun = unlocked ?? reader;
  const job = unlocked === undefined ? found : await attachJob(context, unlocked, id);
  const settings = { ...options, settle: signer !== undefined, repost: { repost: false } };
  if (options.stream === true) return await streamJob(context, conun, job, settings);
  const out = await prepareFolder(context, job.id, options);
  const earlier = await refreshReused(context, conun, out, settings, job.id);
  await collect(context, conun, job, out, { ...settings, earlier });
}

async function getScheduled(context: Context, conun: Conun, job: FoundJob, options: GetOptions): Promise<void> {
  if (options.stream === true) return await streamScheduled(context, job, options);
  requireAllTasks(job);
  const out = await prepareFolder(context, job.id, options);
  const earlier = await refreshReused(context, conun, out, { ...options, settle: false }, job.id);
  await collectScheduled(context, watched(job, options), out, { ...options, revealed: false, earlier });
}

/** @returns The folder that takes the job's results. */
async function prepareFolder({ signal }: Context, jobId: string, options: GetOptions): Promise<string> {
  const { part, folder, postedFor } = await readRecord(jobId);
  // The results of a partial job belong beside those that it reused.
  const out = options.out ?? (part && (folder ?? postedFor)) ?? folderOf(jobId);
  await checkFolder(out, true);
  if (options.join !== undefined) {
    const state = await new ResultsFolder(out).read(signal);
    const isShared = state !== undefined && runIndex(state, jobId) >= 0;
    await joinLater(isShared ? latestRun(state).id : jobId, options.join, signal, state?.tables);
  }
  return out;
}
