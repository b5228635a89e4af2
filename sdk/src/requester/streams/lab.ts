import { isNetworkPool } from "../../access/directory.ts";
import type { Client } from "../../client/client.ts";
import { readNames } from "../../status/names.ts";
import type { MapOptions } from "../options.ts";
import type { LoadedProgram } from "../plan/program.ts";

/** Whether a map may go on as a stream: only in a trusted lab, and if its options let one worker decide a result. */
export async function canAppend(client: Client, { traits }: LoadedProgram, options: MapOptions): Promise<boolean> {
  const { pool, replicas = 1, key, project, callback, auditRate, confidence, checkpoints, timeouts, signal } = options;
  const needsJob = key ?? project ?? callback ?? auditRate ?? confidence ?? timeouts?.execute ?? traits.inputBytes;
  if (needsJob !== undefined || replicas > 1 || (checkpoints && (checkpoints.seconds ?? checkpoints.steps)))
    return false;
  const { directory } = await readNames(client, signal);
  return directory?.trusted === true && isNetworkPool(directory, pool);
}
