/** Which streams send tasks straight to workers, and to which ones. */
import { hexlify, randomBytes } from "ethers";
import { isNetworkPool } from "../../access/directory.ts";
import type { Client } from "../../client/client.ts";
import { getPoolWorkers } from "../../pools/workers.ts";
import { type Address, sameAddress } from "../../protocol/primitives.ts";
import { readNames } from "../../status/names.ts";
import type { MapOptions } from "../options.ts";
import type { LoadedProgram } from "../plan/program.ts";
import type { StreamLink } from "../track/stream-link.ts";

const randomDigits = (count: number): string => hexlify(randomBytes(count / 2)).slice(2);

/** The link of a new stream's jobs. It has a channel only in a trusted lab, and if the options let one worker decide a result. */
export async function linkFor(
  client: Client,
  { traits }: LoadedProgram,
  options: MapOptions,
  id: string = randomDigits(20),
): Promise<StreamLink> {
  const { pool, replicas = 1, key, project, callback, auditRate, confidence, checkpoints, timeouts, signal } = options;
  const needsJob = key ?? project ?? callback ?? auditRate ?? confidence ?? timeouts?.execute ?? traits.inputBytes;
  // An external signer would be asked for each message.
  const hasKey = client.signer !== undefined && "signingKey" in client.signer;
  if (needsJob !== undefined || replicas > 1 || !hasKey || (checkpoints && (checkpoints.seconds ?? checkpoints.steps)))
    return { id };
  const { directory } = await readNames(client, signal);
  return directory?.trusted === true && isNetworkPool(directory, pool) ? { id, channel: randomDigits(8) } : { id };
}

/** The owners of a trusted lab's workers, by operator in lower case. Undefined while the directory cannot be read. */
export async function labWorkers(client: Client, signal: AbortSignal): Promise<Map<string, Address> | undefined> {
  const { directory } = await readNames(client, signal);
  if (directory === undefined) return undefined;
  const { trusted, pool, formerMachines } = directory;
  const workers = trusted === true && pool !== undefined ? await getPoolWorkers(client, { pool: pool.id, signal }) : [];
  const current = workers.filter(({ operator }) => !formerMachines.some((one) => sameAddress(one.operator, operator)));
  return new Map(current.map(({ operator, owner }) => [operator.toLowerCase(), owner]));
}
