import { sleep } from "./system.ts";

interface Timer {
  readonly id: number;
  readonly due: number;
  readonly every: number | undefined;
  readonly run: () => void;
}

const timers = new Map<number, Timer>();
let last = 0;
/** Milliseconds that the program has slept: the clock stands still but for that. */
let now = 0;

type Callback = (...values: unknown[]) => void;

function start(callback: Callback, delay: unknown, every: boolean, values: readonly unknown[]): number {
  const wait = Math.max(0, Number(delay) || 0);
  last++;
  timers.set(last, {
    id: last,
    due: now + wait,
    every: every ? Math.max(1, wait) : undefined,
    run: () => callback(...values),
  });
  return last;
}

export const setTimeout = (callback: Callback, delay?: number, ...values: unknown[]): number =>
  start(callback, delay, false, values);
export const setInterval = (callback: Callback, delay?: number, ...values: unknown[]): number =>
  start(callback, delay, true, values);
export const setImmediate = (callback: Callback, ...values: unknown[]): number => start(callback, 0, false, values);
export const clearTimeout = (id: number): void => {
  timers.delete(id);
};

export const sleptMilliseconds = (): number => now;

const ticks: (() => void)[] = [];

export function nextTick(callback: Callback, ...values: unknown[]): void {
  ticks.push(() => callback(...values));
}

/** False if there were none. */
export function runTicks(): boolean {
  const hadSome = ticks.length > 0;
  while (ticks.length > 0) ticks.shift()?.();
  return hadSome;
}

/** Runs the timer that is due next, moving the clock there; false if there is none. */
export function runNext(): boolean {
  let next: Timer | undefined;
  for (const timer of timers.values()) if (!next || timer.due < next.due) next = timer;
  if (!next) return false;
  if (next.due > now) {
    sleep(next.due - now);
    now = next.due;
  }
  timers.delete(next.id);
  if (next.every !== undefined) timers.set(next.id, { ...next, due: now + next.every });
  next.run();
  runTicks();
  return true;
}
