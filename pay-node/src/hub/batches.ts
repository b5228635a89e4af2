import { type Client, describeError, failure, type Hex, sameAddress, type TxReceipt } from "@conun/sdk";
import type { TxRecord } from "@conun/sdk/internal";
import type { PayContract } from "@conun/sdk/pay";
import { isRevert } from "../gas-limit.ts";
import type { HubEvent } from "./settings.ts";
import type { Watcher } from "./watcher.ts";

/** Milliseconds for which what has failed is left alone. */
const REST_MS = 60_000;
/** Rows of one transaction. */
const MOST_ROWS = 100;

interface Sending {
  readonly client: Client;
  readonly watcher: Pick<Watcher, "expect">;
  readonly onEvent: (event: HubEvent) => void;
  readonly signal: AbortSignal;
}

/** Sends many rows in one transaction, and keeps those that fail from holding up the others. */
export class Batches {
  readonly #failed = new Map<string, { readonly message: string; readonly until: number }>();
  readonly #hub: Sending;

  constructor(hub: Sending) {
    this.#hub = hub;
  }

  /** What has failed lately, and not succeeded since. */
  problems(): string[] {
    for (const [key, { until }] of this.#failed) if (performance.now() > until + REST_MS) this.#failed.delete(key);
    return [...this.#failed].slice(0, MOST_ROWS).map(([key, { message }]) => `${key}: ${message}`);
  }

  isResting(what: string, id = ""): boolean {
    return performance.now() < (this.#failed.get(`${what} ${id}`.trim())?.until ?? 0);
  }

  /** Has all tried again at once. */
  forget(): void {
    this.#failed.clear();
  }

  /** Runs something whose failure is told, and stops nothing else. @returns Whether it succeeded. */
  async attempt(what: string, id: string, act: () => Promise<unknown>, restMs = REST_MS): Promise<boolean> {
    const key = `${what} ${id}`.trim();
    try {
      await act();
      this.#failed.delete(key);
      return true;
    } catch (error) {
      this.#hub.signal.throwIfAborted();
      const { message } = describeError(error);
      if (this.#failed.get(key)?.message !== message) this.#hub.onEvent({ type: "problem", what: key, error });
      this.#failed.set(key, { message, until: performance.now() + restMs });
      return false;
    }
  }

  async write(
    what: string,
    count: number,
    contract: PayContract,
    name: string,
    args: unknown[],
    gasLimit?: bigint,
  ): Promise<TxReceipt> {
    // One that is stuck is still mined some time: the same work must not pile up behind it.
    const isEarlier = ({ to, kind }: TxRecord): boolean => sameAddress(to, contract.address) && kind === name;
    if (this.#hub.client.tx?.pending().some(isEarlier))
      throw failure("TX_STUCK", "An earlier transaction is not mined yet.");
    const receipt = await contract.write(name, args, { signal: this.#hub.signal, gasLimit });
    this.#hub.watcher.expect(receipt.blockNumber);
    this.#hub.onEvent({ type: "sent", what, count, hash: receipt.hash, gas: receipt.gasUsed });
    return receipt;
  }

  /**
   * Where a contract refuses, which costs nothing since it is tried out first, each half is sent by itself.
   *
   * @param calls The contract's calls for some of the rows.
   * @throws What is no fault of a row: a node that is away, too few coins.
   */
  async send<R extends { readonly id: Hex }>(
    what: string,
    contract: PayContract,
    rows: readonly R[],
    calls: (rows: readonly R[]) => Hex[],
  ): Promise<void> {
    const [first] = rows;
    if (first === undefined) return;
    if (rows.length <= MOST_ROWS) {
      const data = calls(rows);
      try {
        if (data.length > 0) await this.write(what, rows.length, contract, "multicall", [data]);
        for (const { id } of rows) this.#failed.delete(`${what} ${id}`);
        return;
      } catch (error) {
        // Nodes refuse what takes more gas than a transaction has.
        if (!isRevert(error) && describeError(error).code !== "CHAIN_REFUSED") throw error;
        if (rows.length === 1) return void (await this.attempt(what, first.id, () => Promise.reject(error)));
      }
    }
    const half = rows.length > MOST_ROWS ? MOST_ROWS : rows.length >> 1;
    await this.send(what, contract, rows.slice(0, half), calls);
    await this.send(what, contract, rows.slice(half), calls);
  }
}
