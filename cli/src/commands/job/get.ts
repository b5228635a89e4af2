import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { streamJob } from "./get-stream.ts";
import { attachJob } from "./job-id.ts";
import { folderOf } from "./map.ts";
import type { WaitingOptions } from "./options.ts";
import { privateReader } from "./private-reader.ts";
import { joinLater } from "./record/source.ts";
import { collect } from "./results/collect.ts";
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
  const signs = options.settle && options.revealed !== true;
  // An external signer needs no password of ours.
  const isExternal = signs && context.config.signer !== undefined;
  await using reader = await connect(context, { signer: isExternal ? "required" : "optional" });
  const found = await attachJob(context, reader, id);
  const signer = isExternal ? reader : signs ? await signerFor(context, reader, found) : undefined;
  await using unlocked = signer === reader ? undefined : (signer ?? (await privateReader(context, reader, found)));
  const conun = unlocked ?? reader;
  const job = unlocked === undefined ? found : await attachJob(context, unlocked, id);
  const settings = { ...options, settle: signer !== undefined, repost: { repost: false } };
  if (options.stream === true) return await streamJob(context, conun, job, settings);
  if (options.join !== undefined) await joinLater(job.id, options.join, context.signal);
  await collect(context, conun, job, options.out ?? folderOf(job.id), settings);
}
