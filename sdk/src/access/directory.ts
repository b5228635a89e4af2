import type { Client } from "../client/client.ts";
import type { BlockSpan } from "../client/events/statement-spans.ts";
import { fetchWithCredentials } from "../credentials.ts";
import { failure } from "../errors/failure.ts";
import { accessHeaders } from "../http/invitations.ts";
import type { WorkerProfile } from "../pools/profile.ts";
import type { UserUsage } from "../protocol/access.ts";
import { type Address, sameAddress } from "../protocol/primitives.ts";
import { refusalIn } from "../rpc/refusals.ts";
import { shortLine } from "../short-text.ts";

/** The path at which a validator serves the directory. `?market=ADDRESS` asks for the pool's number on that market. */
export const DIRECTORY_PATH = "/access/directory";
const TIMEOUT_MS = 10_000;
const MAX_REASON = 200;

export interface DirectoryUser {
  readonly name: string;
  readonly state: UserUsage["state"];
  /** The accounts from which the user has paid for jobs. */
  readonly accounts: readonly Address[];
}

export interface DirectoryMachine {
  /** Unique in the network. */
  readonly name: string;
  /** The name of the invitation that it has joined with. */
  readonly user: string;
  readonly owner: Address;
  readonly operator: Address;
  /** Whether the administrator has told it to take no new tasks. */
  readonly isDraining?: boolean | undefined;
  /** Set in a trusted lab, whose machines need no stake, and so cannot publish a profile in the pools contract. */
  readonly profile?: WorkerProfile | undefined;
}

/** Who is who on a closed network. All addresses are in lower case. */
export interface Directory {
  /** The newest block that it reflects. */
  readonly block: number;
  /** False once the network is open again. */
  readonly closed: boolean;
  /** Whether the administrator has declared that the machines of its pool are trusted. Never true while it is open. */
  readonly trusted?: boolean;
  /** The network's own pool. */
  readonly pool?: { readonly id: number; readonly name: string; readonly manager: Address } | undefined;
  /** People. Invitations for machines cannot post jobs, and are not listed. */
  readonly users: readonly DirectoryUser[];
  readonly machines: readonly DirectoryMachine[];
  /** Machines that were removed, or whose invitation has ended. Their names may be in use again. */
  readonly formerMachines: readonly DirectoryMachine[];
  /** The ids of jobs, the keys of task streams, and the accounts of long runs, that the administrator has stopped. */
  readonly stopped?: readonly string[];
  /** The URL of the validator with the lab's scheduler. That one answers `self`, because it may be reached by another address. */
  readonly scheduler?: string | undefined;
  /** The last block in which the market was deployed, or a job was posted that is not one of the scheduler's. */
  readonly marketBlock?: number;
  /** The name of the invitation with which it was read. */
  readonly reader?: string | undefined;
  /** The blocks in which no job but the scheduler's statement jobs has an event, oldest first. */
  readonly statementSpans?: readonly BlockSpan[];
}

/** Whether a network is a lab: closed, and with a pool of its own machines. Its messages speak of time, not of money. */
export const isLab = (directory: Directory | undefined): boolean =>
  directory?.closed === true && directory.pool !== undefined;

/** Whether a job's option `pool` means the network's own pool, as it does when it is left out. */
export const isNetworkPool = (directory: Directory | undefined, pool: number | string | undefined): boolean =>
  pool === undefined || [directory?.pool?.name, String(directory?.pool?.id)].includes(String(pool));

/** The validator that answered a client last. It is asked first, so that a dead one delays only one request. */
const lastAnswered = new WeakMap<object, string>();

/**
 * The directory of the client's network. Undefined without an invitation, and if the validators' release has none.
 *
 * @throws ConunError `INVITATION_REFUSED`, `NETWORK_UNREACHABLE`.
 */
export async function getDirectory(
  client: Pick<Client, "deployment" | "rpc">,
  { signal }: { readonly signal?: AbortSignal | undefined } = {},
): Promise<Directory | undefined> {
  const preferred = lastAnswered.get(client);
  const validators = (client.rpc?.health() ?? [])
    .map(({ url }) => url.replace(/\/(rpc)?$/, ""))
    .filter((url) => accessHeaders(url).authorization !== undefined)
    .sort((a, b) => Number(b === preferred) - Number(a === preferred));
  const onAnswer = (url: string): void => void lastAnswered.set(client, url);
  return fetchDirectory(validators, { market: client.deployment.market, onAnswer, signal });
}

interface FetchOptions {
  /** The current one by default. */
  readonly market?: Address;
  readonly onAnswer?: (validator: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/** As {@link getDirectory}, from the first of these validators that serves one. */
export async function fetchDirectory(
  validators: readonly string[],
  { market, onAnswer, signal }: FetchOptions,
): Promise<Directory | undefined> {
  const query = market === undefined ? "" : `?market=${market}`;
  let hasNone = validators.length === 0;
  let refusal: Error | undefined;
  let reason = validators.join(", ");
  for (const url of validators) {
    try {
      const response = await fetchWithCredentials(`${url}${DIRECTORY_PATH}${query}`, {
        signal: AbortSignal.any([AbortSignal.timeout(TIMEOUT_MS), ...(signal ? [signal] : [])]),
      });
      const text = await response.text();
      hasNone ||= response.status === 404;
      refusal ??= refusalIn(response.status, (name) => response.headers.get(name));
      if (response.status === 503) reason = shortLine(JSON.parse(text).error.message, MAX_REASON);
      if (!response.ok) continue;
      const directory = JSON.parse(text) as Directory;
      if (![directory.users, directory.machines, directory.formerMachines].every(Array.isArray)) continue;
      onAnswer?.(url);
      return directory.scheduler === "self" ? { ...directory, scheduler: url } : directory;
    } catch {
      signal?.throwIfAborted();
    }
  }
  if (hasNone) return undefined;
  throw refusal ?? failure("NETWORK_UNREACHABLE", `No validator lists users and machines: ${reason}.`);
}

/** The first of these users who has the account. */
export const userWithAccount = (users: readonly DirectoryUser[], account: string): DirectoryUser | undefined =>
  users.find(({ accounts }) => accounts.some((one) => sameAddress(one, account)));
