import { type Directory, getDirectory, userWithAccount } from "../access/directory.ts";
import { isStoppedByAdministrator } from "../access/stopped-jobs.ts";
import type { Client } from "../client/client.ts";
import { type Address, sameAddress } from "../protocol/primitives.ts";
import type { JobState } from "../protocol/state.ts";
import { shortLine, someNames } from "../short-text.ts";

const MAX_NAME = 80;

/** What a network's directory calls its users and machines. */
export class Names {
  readonly directory: Directory | undefined;
  readonly #machines: Directory["machines"];

  constructor(directory: Directory | undefined) {
    this.directory = directory;
    this.#machines = directory === undefined ? [] : [...directory.machines, ...directory.formerMachines];
  }

  /** The address itself if it has no name. */
  user(account: string): string {
    const user = userWithAccount(this.directory?.users ?? [], account);
    return shortLine(user?.name ?? account, MAX_NAME);
  }

  /** An account, and the others of its user. */
  accountsLike(account: Address): readonly Address[] {
    return userWithAccount(this.directory?.users ?? [], account)?.accounts ?? [account];
  }

  isOneUser(account: Address, other: Address): boolean {
    return this.accountsLike(account).some((one) => sameAddress(one, other));
  }

  machine(operator: Address): string | undefined {
    const machine = this.#machines.find((one) => sameAddress(one.operator, operator));
    return machine && shortLine(machine.name, MAX_NAME);
  }

  isDraining(operator: Address): boolean {
    return this.#machines.some((one) => sameAddress(one.operator, operator) && one.isDraining);
  }

  /** Whether a pool is that of a trusted lab. */
  isTrusted(pool: number): boolean {
    return this.directory?.trusted === true && this.directory.pool?.id === pool;
  }

  isStopped(job: { readonly id: JobState["jobId"]; readonly spec: JobState["spec"] }): boolean {
    return isStoppedByAdministrator(this.directory, job);
  }

  /** Counts a job that the administrator has stopped as closed. On chain, only its requester can close it. */
  withStop(state: JobState): JobState {
    return this.isStopped({ id: state.jobId, spec: state.spec }) ? { ...state, closed: true } : state;
  }

  /** A machine's name, or else the beginning of its address. */
  label(operator: Address): string {
    return this.machine(operator) ?? operator.slice(0, 10);
  }

  /** The name of the network's pool, or another pool's number: what commands accept from every user. */
  pool(id: number): string {
    return this.directory?.pool?.id === id ? shortLine(this.directory.pool.name, MAX_NAME) : String(id);
  }

  /** A pool's member by its machines, or else by its address. */
  member(owner: Address): string {
    const machines = this.#machines.filter((one) => sameAddress(one.owner, owner));
    return someNames(machines.map(({ name }) => shortLine(name, MAX_NAME))) || owner;
  }
}

/** For messages, which are worth having with addresses if the directory cannot be read. */
export async function readNames(client: Client, signal: AbortSignal | undefined): Promise<Names> {
  const directory = await getDirectory(client, { signal }).catch(() => undefined);
  signal?.throwIfAborted();
  return new Names(directory);
}
