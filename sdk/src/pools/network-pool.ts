// A closed network's own pool. Load this on demand: most jobs have no pool.
import { type Directory, getDirectory } from "../access/directory.ts";
import { isInvitationRefused } from "../access/refusals.ts";
import type { Client } from "../client/client.ts";

/** A network that was opened again serves a client whose invitation has ended, but not its directory. */
const directoryIfInvited = (client: Client, signal?: AbortSignal): Promise<Directory | undefined> =>
  getDirectory(client, { signal }).catch((error: unknown) => {
    if (isInvitationRefused(error)) return undefined;
    throw error;
  });

/** The pool of container jobs and private jobs that name none. @throws ConunError `NETWORK_UNREACHABLE` */
export async function getNetworkPool(client: Client, signal?: AbortSignal): Promise<Directory["pool"]> {
  return (await directoryIfInvited(client, signal))?.pool;
}

/**
 * Owners, in lower case, that have lost their place in the network's pool. The chain lists them until the pool's manager
 * has removed them, and that validator may be down.
 */
export async function formerOwnersOf(client: Client, pool: number, signal?: AbortSignal): Promise<string[]> {
  const directory = await directoryIfInvited(client, signal);
  return directory?.pool?.id === pool ? directory.formerMachines.map(({ owner }) => owner) : [];
}

/** How messages refer to pools and their members: in the form that commands accept from every user. */
export interface PoolNames {
  /** The name of the network's pool, or another pool's number. */
  pool(id: number): string;
  /** The name of a machine of the network, or another owner's address. */
  member(owner: string): string;
}

const NAMES_KEPT_MS = 60_000;
const directories = new WeakMap<Client, { readonly at: number; readonly directory: Promise<Directory | undefined> }>();

/** Never fails: a message can do without names. */
export async function poolNamesOf(client: Client): Promise<PoolNames> {
  const at = performance.now();
  if (at > (directories.get(client)?.at ?? Number.NEGATIVE_INFINITY) + NAMES_KEPT_MS) {
    directories.set(client, { at, directory: getDirectory(client).catch(() => undefined) });
  }
  const directory = await directories.get(client)?.directory;
  return {
    pool: (id) => (directory?.pool?.id === id ? directory.pool.name : String(id)),
    member: (owner) => directory?.machines.find((machine) => machine.owner === owner.toLowerCase())?.name ?? owner,
  };
}
