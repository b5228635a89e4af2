import type { Conun } from "@conun/sdk";
import type { TxStatusEvent } from "@conun/sdk/internal";
import { watchSending } from "./connected.ts";
import { connection } from "./connection.ts";
import { Failure, inWords } from "./failure.ts";
import { type Outcome, outcomeOf } from "./outcome.ts";

/** A payment that did not work, in the reader's words, with what became of the money. */
export class Broken extends Error {
  override readonly name = "Broken";
  readonly outcome: Outcome;

  constructor(cause: unknown, outcome: Outcome) {
    super("A payment did not work.", { cause: inWords(cause) });
    this.outcome = outcome;
  }
}

/** What was done, and wei of the chain's own coin that the network took for it. */
export interface Success<T> {
  readonly result: T;
  readonly fee: bigint;
  /** Hash of the last of its transactions; undefined if it took none. */
  readonly hash: string | undefined;
}

/**
 * Runs what was agreed to, and listens to its transactions.
 *
 * @param onSent Called once the first one is with the network.
 * @throws Broken
 */
export async function attempt<T>(
  conun: Conun,
  run: (conun: Conun) => Promise<T>,
  onSent: () => void,
): Promise<Success<T>> {
  const events: TxStatusEvent[] = [];
  const unwatch = watchSending((event) => {
    events.push(event);
    if (event.type === "sent") onSent();
  });
  try {
    // Somebody may have switched accounts in the wallet since the dialog opened.
    if (connection.value?.address.toLowerCase() !== conun.address?.toLowerCase()) throw new Failure("ACCOUNT_CHANGED");
    const result = await run(conun);
    const costs = events.map(({ type, record }) => (type === "confirmed" ? (record.receipt?.cost ?? 0n) : 0n));
    const hash = events.findLast(({ type }) => type === "confirmed")?.record.receipt?.hash;
    return { result, fee: costs.reduce((sum, one) => sum + one, 0n), hash };
  } catch (error) {
    throw new Broken(error, outcomeOf(events, error, connection.value?.kind === "browser"));
  } finally {
    unwatch();
  }
}
