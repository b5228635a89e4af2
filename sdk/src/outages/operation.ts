// An operation is a call or command that takes a job forward. Its requests wait for the end of an outage, while other
// requests of the same connection fail at once. See docs/design/requester.md, "Outages".
import type { Client } from "../client/client.ts";
import type { OutageListener, OutageLog } from "./log.ts";

export type Items<T> = AsyncGenerator<T, void, undefined>;

export interface Operation {
  readonly outages: OutageLog;
  readonly signal: AbortSignal | undefined;
  /** False if the caller has timeouts or a deadline, which a waiting request would overrun. */
  readonly holdsRequests: boolean;
  /** The calls that run in it. Background work that outlasts them all no longer waits. */
  calls: number;
  /** Once it has aborted, no request waits any longer. */
  readonly ended: AbortController;
}

export interface OperationOptions {
  readonly signal?: AbortSignal | undefined;
  readonly timeouts?:
    | Readonly<Partial<Record<"chain" | "outputs" | "total" | "match", number | undefined>>>
    | undefined;
  /** Its requests fail during an outage, as with `timeouts`, and the caller repeats them. */
  readonly hasDeadline?: boolean;
  readonly onWarning?: ((message: string) => void) | undefined;
  /** Takes the place of `onWarning`. */
  readonly listener?: OutageListener;
}

/** Filled when a requester connects. Browsers have no asynchronous context, so there it stays empty. */
export const operations: {
  /** The current operation's log, for a wait with this limit. */
  log?: (seconds: number) => OutageLog | undefined;
  run?: typeof asOperation;
  /** Awaits a read that several callers share. One with its own timeouts gets the outage while another holds the read. */
  share?: <T>(client: Client, read: Promise<T>) => Promise<T>;
  iterate?: typeof iterateAsOperation;
} = {};

export const asOperation = <T>(options: OperationOptions, work: () => Promise<T>): Promise<T> =>
  operations.run?.(options, work) ?? work();

/** The body of the caller's loop is not part of the operation. */
export const iterateAsOperation = <T>(options: OperationOptions, items: Items<T>): Items<T> =>
  operations.iterate?.(options, items) ?? items;
