import { type Job, sameAddress } from "@conun/sdk";
import { readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { decodeExtension } from "@conun/sdk/protocol";
import type { Context } from "../../globals.ts";
import { ownAddress } from "../wallet.ts";
import { readRecord } from "./record/record.ts";
import { guaranteeText } from "./results/guarantee.ts";
import { tellEnd } from "./scheduled.ts";
import type { FoundJob } from "./scheduler/find.ts";
import { awaitEnd, type Follower, trustText, watched } from "./scheduler/source.ts";
import { tellResults } from "./stream.ts";
import { tell, tellResult } from "./stream-events.ts";
import { type SaveOptions, savingFolder } from "./stream-files.ts";
import { watchReader } from "./stream-reader.ts";
import type { RunSettings } from "./track/run.ts";

/** `conun job get --stream`: the events of `job map --stream`. The job keeps running if standard input closes. */
export async function streamJob(
  given: Context,
  conun: Conun,
  job: Job,
  options: RunSettings & SaveOptions,
): Promise<void> {
  using reader = watchReader();
  const context = { ...given, signal: AbortSignal.any([given.signal, reader.gone]) };
  const { imports = [] } = await readRecord(job.id);
  const names = await readNames(job.client, context.signal);
  const guarantee = guaranteeText(await job.guarantee(context), job.spec, names);
  const { pool } = decodeExtension(job.spec);
  const own = conun.address ?? (await ownAddress(context).catch(() => undefined));
  const ours = sameAddress(own, job.spec.requester);
  await tell(context, { event: "attached", jobId: job.id, imports, guarantee, pool, ours });
  const saveIn = ours ? savingFolder(options, job.spec, names.directory?.trusted === true) : undefined;
  await tellResults(context, conun, job, options, saveIn);
}

/** The same for a job of a lab's scheduler. */
export async function streamScheduled(
  given: Context,
  job: FoundJob,
  options: RunSettings & SaveOptions,
): Promise<void> {
  using reader = watchReader();
  const context = { ...given, signal: AbortSignal.any([given.signal, reader.gone]) };
  const { id: jobId, names, isOwn: ours } = job;
  const { imports = [] } = await readRecord(jobId);
  const pool = names.directory?.pool?.id;
  await tell(context, { event: "attached", jobId, imports, guarantee: trustText(names, job.isPrivate), pool, ours });
  let micros = 0;
  const onResult: Follower["onResult"] = (result) => {
    micros += result.micros;
    return tellResult(context, result, ours ? options.saveFiles : undefined);
  };
  const source = watched(job, options);
  const cause = await awaitEnd(context, source, options, { onResult });
  if (cause !== undefined) throw cause;
  await tellEnd(context, micros, true, source.checks?.());
}
