import type { Client } from "@conun/sdk";
import { loadParties, type NetworkLookup } from "@conun/sdk/internal/pools";
import { storageError, within } from "@conun/sdk/internal/storage";
import type { CheckpointCopies } from "./copies.ts";

/** For how long a pool's list of operators admits those on it, and refuses the others. */
const OPERATORS_SECONDS = { admits: 60, refuses: 2 } as const;
const CHAIN_TIMEOUT_MS = 10_000;

const seconds = (): number => performance.now() / 1000;

/** The checkpoints of container tasks at a service. Only the workers of a job's pool can store or free them. */
export class Checkpoints {
  readonly copies: CheckpointCopies;
  readonly #chain: Pick<NetworkLookup, "client">;
  readonly #isClosedNetwork: () => boolean;
  readonly #pools = new Map<number, { readonly at: number; readonly operators: Promise<Set<string>> }>();

  constructor(chain: Pick<NetworkLookup, "client">, isClosedNetwork: () => boolean, copies: CheckpointCopies) {
    this.copies = copies;
    this.#chain = chain;
    this.#isClosedNetwork = isClosedNetwork;
  }

  get isOffered(): boolean {
    return this.#isClosedNetwork();
  }

  /**
   * @param posting The job's block or, if a lab's scheduler has the job, its requester.
   * @returns The job's requester, if the operator is in its pool.
   * @throws StorageError `STORAGE_DENIED`; others if the chain does not answer.
   */
  async admit(jobId: string, posting: number | string, operator: string | undefined): Promise<string> {
    if (operator === undefined) throw notAMember();
    const { pool, requester } =
      typeof posting === "number"
        ? await this.#ask((chain, ...to) => chain.partiesOf(...to, jobId, posting))
        : { pool: await this.#ask((chain, ...to) => chain.scheduledPool(...to)), requester: posting };
    if (!(await this.#isInPool(pool, operator))) throw notAMember();
    return requester;
  }

  async #isInPool(pool: number, operator: string): Promise<boolean> {
    const { admits, refuses } = OPERATORS_SECONDS;
    return (await this.#operators(pool, admits)).has(operator) || (await this.#operators(pool, refuses)).has(operator);
  }

  #operators(pool: number, maxAge: number): Promise<Set<string>> {
    const known = this.#pools.get(pool);
    if (known !== undefined && seconds() < known.at + maxAge) return known.operators;
    const operators = this.#ask((chain, ...to) => chain.operatorsOf(...to, pool));
    this.#pools.set(pool, { at: seconds(), operators });
    operators.catch(() => this.#pools.delete(pool));
    return operators;
  }

  #ask<T>(
    question: (chain: Awaited<ReturnType<typeof loadParties>>, client: Client, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    return within("The chain", CHAIN_TIMEOUT_MS, undefined, async (signal) =>
      question(await loadParties(), await this.#chain.client(signal), signal),
    );
  }
}

function notAMember(): Error {
  const hint = "Sign with the key of an operator that has published its profile.";
  return storageError("STORAGE_DENIED", "Only the workers of a job's pool store checkpoints.", undefined, hint);
}
