// Operations, by Node's asynchronous context.
import { hasCode } from "../errors/has-code.ts";
import { OutageLog } from "./log.ts";
import { type Items, type Operation, type OperationOptions, operations } from "./operation.ts";

const hooks = globalThis.process?.getBuiltinModule?.("node:async_hooks");
const context = hooks && new hooks.AsyncLocalStorage<Operation>();

export function enableOperations(): void {
  if (context !== undefined) Object.assign(operations, { log, run: runOperation, iterate });
}

export function currentOperation(): Operation | undefined {
  const operation = context?.getStore();
  return operation?.calls === 0 ? undefined : operation;
}

/** A wait without a limit may repeat other failures too, which must not use up the limits of other waits. */
const log = (seconds: number): OutageLog | undefined => (seconds < Infinity ? currentOperation()?.outages : undefined);

/** Ends the waits of the current operation at a further signal. Its requests then fail with their outage. */
export function stopWaitingOn(signal: AbortSignal): void {
  const operation = currentOperation();
  signal.addEventListener("abort", () => operation?.ended.abort(), { once: true });
}

// biome-ignore lint/suspicious/noConsole: the caller has given no other place for it
const warnOnConsole = (message: string): void => console.warn(`CONUN: ${message}`);

/** A call within an operation becomes part of it, unless it brings timeouts, a deadline or a listener. */
function operationFor(options: OperationOptions): Operation {
  const { signal, timeouts, hasDeadline, onWarning = warnOnConsole, listener } = options;
  const holdsRequests = !hasDeadline && (timeouts?.chain ?? timeouts?.outputs ?? timeouts?.total) === undefined;
  const outer = listener === undefined ? currentOperation() : undefined;
  if (outer !== undefined && holdsRequests) return outer;
  const outages = outer?.outages ?? new OutageLog(listener ?? { onWait: onWarning });
  return { outages, signal, holdsRequests, calls: 0, ended: new AbortController() };
}

const runIn = <T>(operation: Operation, work: () => T): T => (context ? context.run(operation, work) : work());

export async function runOperation<T>(options: OperationOptions, work: () => Promise<T>): Promise<T> {
  const operation = operationFor(options);
  operation.calls++;
  try {
    return await runIn(operation, work);
  } catch (error) {
    // A request whose wait was aborted fails with its outage. A job's id must reach the caller in any case.
    if (hasCode(error, "CHAIN_UNAVAILABLE") && error.details.jobId === undefined) options.signal?.throwIfAborted();
    throw error;
  } finally {
    if (--operation.calls === 0) operation.ended.abort();
  }
}

async function* iterate<T>(options: OperationOptions, items: Items<T>): Items<T> {
  const operation = operationFor(options);
  const iterator: AsyncIterator<T, void, undefined> = {
    next: () => runIn(operation, () => items.next()),
    return: () => items.return(),
  };
  operation.calls++;
  try {
    for await (const item of { [Symbol.asyncIterator]: () => iterator }) yield item;
  } finally {
    if (--operation.calls === 0) operation.ended.abort();
  }
}
