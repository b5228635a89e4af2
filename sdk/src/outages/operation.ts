// An operation is a call or command that takes a job forward. Its requests wait for the end of an outage, while other
// requests of the same connection fail at once. See docs/design/requester.md, "Outages".
import type { OutageListener, OutageLog } from "./log.ts";

export type Items<T> = AsyncGenerator<T, void, undefined>;

export interface Operation {
  readonly outages: OutageLog;
  readonly signal: AbortSignal | undefined;
  /** False if the caller has timeouts of its own, which a waiting request would overrun. */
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
  readonly onWarning?: ((message: string) => void) | undefined;
  /** Takes the place of `onWarning`. */
  readonly listener?: OutageListener;
}

/** Filled by `enableOperations`. Browsers have no asynchronous context, so there it stays empty. */
export const operations: {
  current?: () => Operation | undefined;
  run?: typeof asOperation;
  iterate?: typeof iterateAsOperation;
} = {};

export const asOperation = <T>(options: OperationOptions, work: () => Promise<T>): Promise<T> =>
  operations.run?.(options, work) ?? work();

/** The body of the caller's loop is not part of the operation. */
export const iterateAsOperation = <T>(options: OperationOptions, items: Items<T>): Items<T> =>
  operations.iterate?.(options, items) ?? items;
