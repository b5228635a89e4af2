/** The scheduler's job of a command's `--key`. */
import type { JobId, TaskInputs } from "@conun/sdk";
import { directoryIfInvited } from "@conun/sdk/internal/pools";
import { skipStatements } from "@conun/sdk/internal/status";
import {
  findKeyedJob,
  type KeyedJob,
  keyedJobFor,
  keyReused,
  schedulerOf,
  type Work,
} from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";

/** Undefined if the key has no such job. It may then have one on the market. */
export async function scheduledIdOf({ client }: Conun, key: string, signal: AbortSignal): Promise<JobId | undefined> {
  const directory = await directoryIfInvited(client, signal);
  skipStatements(client, directory);
  const job = directory?.scheduler === undefined ? undefined : await findKeyedJob(directory.scheduler, key, signal);
  return job?.name as JobId | undefined;
}

/** Undefined where there is no scheduler. @throws ConunError `KEY_REUSED` */
export async function keyedFor({ client }: Conun, work: Work, read: () => TaskInputs): Promise<KeyedJob | undefined> {
  const { pool, signal } = work.options;
  const directory = await directoryIfInvited(client, signal);
  const validator = directory?.scheduler;
  if (validator === undefined) return undefined;
  const keyed = await keyedJobFor({ client, validator }, work, read());
  if (keyed.found === undefined || schedulerOf(directory, pool) !== undefined) return keyed;
  throw keyReused(keyed.found, `which does not run in pool ${pool}`);
}
