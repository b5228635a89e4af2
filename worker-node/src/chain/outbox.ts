import { type Client, ContractError, type TxReceipt } from "@conun/sdk";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import type { Follower } from "./follower.ts";

/** What an action gives that sends a transaction. */
interface Sent {
  readonly receipt: TxReceipt;
}

export interface OutboxParts {
  readonly client: Client;
  readonly follower: Pick<Follower, "caughtUpWith">;
  /** Resolves when whoever takes over would know what is promised. */
  readonly confirmed: () => Promise<void>;
  readonly log: Logger;
  readonly signal: AbortSignal;
}

/** Sends the operator's transactions. One is done when the view of the market has its events. */
export class Outbox extends Component<OutboxParts> {
  /** @param done What the log says once it is on chain, with facts. */
  async send<P extends object, R extends Sent>(
    action: (client: Client, parameters: P) => Promise<R>,
    parameters: P,
    done: string,
    facts: Readonly<Record<string, unknown>>,
    level: "info" | "warn" = "info",
  ): Promise<R> {
    const { client, confirmed, follower, log, signal } = this.parts;
    await confirmed(); // Some signers send by themselves.
    // Others want the same slots, and settle the same batches: what they have just sent is seen in the pool.
    const sent = await action(client, { ...parameters, signal, onPending: true });
    const { hash, gasUsed } = sent.receipt;
    log[level]({ ...facts, tx: hash, gas: `${gasUsed}` }, done);
    await follower.caughtUpWith(sent.receipt, signal);
    return sent;
  }
}

/** The batch that a contract's error names. */
export function batchOf(error: unknown): bigint | undefined {
  if (!(error instanceof ContractError)) return undefined;
  const { batch } = error.values;
  return batch === undefined ? undefined : BigInt(batch as bigint | number);
}
