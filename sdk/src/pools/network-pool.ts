// A closed network's own pool. Load this on demand: most jobs have no pool.
import { type Directory, getDirectory } from "../access/directory.ts";
import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import { outageLimit } from "../outages/limit.ts";
import { holdRequest } from "../outages/requests.ts";
import { isOutage } from "../outages/retry.ts";
import { isInvitationRefused } from "../rpc/refusals.ts";

/** A network that was opened again serves a client whose invitation has ended, but not its directory. */
const readDirectory = (client: Client, signal?: AbortSignal): Promise<Directory | undefined> =>
  getDirectory(client, { signal }).catch((error: unknown) => {
    if (isInvitationRefused(error)) return undefined;
    signal?.throwIfAborted();
    // By this code, callers know an outage that is worth waiting out.
    throw failure("CHAIN_UNAVAILABLE", (error as Error).message, { cause: error });
  });

export function directoryIfInvited(client: Client, signal?: AbortSignal): Promise<Directory | undefined> {
  const read = (): Promise<Directory | undefined> => readDirectory(client, signal);
  return holdRequest({ probe: read, mayExplain: isOutage, seconds: outageLimit(client) }, read, signal);
}

/** The pool of container jobs and private jobs that name none. @throws ConunError `CHAIN_UNAVAILABLE` */
export async function getNetworkPool(client: Client, signal?: AbortSignal): Promise<Directory["pool"]> {
  return (await directoryIfInvited(client, signal))?.pool;
}

/** @throws ConunError `CHAIN_UNAVAILABLE` */
export async function getLabMachines(client: Client, signal?: AbortSignal): Promise<Directory["machines"]> {
  return (await directoryIfInvited(client, signal))?.machines ?? [];
}

/**
 * Owners, in lower case, that have lost their place in the network's pool. The chain lists them until the pool's manager
 * has removed them, and that validator may be down.
 */
export async function formerOwnersOf(client: Client, pool: number, signal?: AbortSignal): Promise<string[]> {
  const directory = await directoryIfInvited(client, signal);
  return directory?.pool?.id === pool ? directory.formerMachines.map(({ owner }) => owner) : [];
}
