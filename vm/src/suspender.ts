/** Stops and continues processes on a system that has no signals for that. */
export interface Suspender {
  /** @returns Whether the process was stopped. */
  suspend(pid: number): boolean;
  resume(pid: number): void;
}

/** Shared by all copies of this module, because each entry point of the package may have its own. */
const KEY = Symbol.for("conun.suspender");
const holder = globalThis as { [KEY]?: Suspender | undefined };

/** Has every pool of this thread pause its processes with `suspender`. */
export function useSuspender(suspender: Suspender | undefined): void {
  holder[KEY] = suspender;
}

export const currentSuspender = (): Suspender | undefined => holder[KEY];
