// A clock that stands still while this process computes or waits for I/O. Minutes of waiting then cost only the work that is
// done in them, and a busy machine makes nobody miss a deadline. A network request takes one step.
import { syncBuiltinESMExports } from "node:module";
import { type Clock, install } from "@sinonjs/fake-timers";
import { holdClock, requireOneThread, runUntilIdle } from "./idle.ts";
import { currentProcess, inCurrentProcess, outsideProcesses } from "./process.ts";

const STEP_MS = 25;
/** Longer timers are too rare to cost anything. */
const LONGEST_LATE_MS = 10_000;
/** It lies in the past, so that no file looks old because the clock has run ahead of the system's. */
const EPOCH = Date.UTC(2025, 0, 1);

type SecondListener = (unixSeconds: number) => Promise<unknown>;

const listeners = new Set<SecondListener>();
let clock: Clock | undefined;
let stride = 1;
let slackMs = 0;

/**
 * From now on the clock runs through only one of so many seconds, and skips the others. Polling then costs that much less CPU
 * time, but blocks are that far apart, and everybody reacts that much more slowly.
 */
export function setStride(seconds: number): void {
  stride = seconds;
}

/** Calls a listener just before each full second, with the clock stopped. Returns a function that removes it. */
export function everySecond(listener: SecondListener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** A process's timers of more than a step fire together, once in each period of slack, at a moment of its own. */
function withSlack(ms = 0): number {
  const owner = currentProcess();
  if (owner === undefined || slackMs === 0 || ms <= STEP_MS || ms > LONGEST_LATE_MS) return ms;
  const phase = (owner.pid * 7 * STEP_MS) % slackMs;
  return Math.ceil((Date.now() + ms - phase) / slackMs) * slackMs + phase - Date.now();
}

function replaceTimers(): Clock {
  requireOneThread();
  const fake = install({
    now: EPOCH,
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date", "performance"],
    shouldClearNativeTimers: true,
  });
  syncBuiltinESMExports();
  for (const name of ["setTimeout", "setInterval"] as const) {
    const set = fake[name] as (callback: () => void, ...rest: unknown[]) => unknown;
    const setInProcess = (callback: () => void, ms?: number, ...rest: unknown[]) =>
      set(inCurrentProcess(callback), name === "setTimeout" ? withSlack(ms) : ms, ...rest);
    Object.assign(fake, { [name]: Object.assign(setInProcess, set) });
  }
  AbortSignal.timeout = (ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new DOMException("The operation timed out.", "TimeoutError")), ms);
    return controller.signal;
  };
  const { compile } = WebAssembly;
  WebAssembly.compile = (...given) => holdClock(compile(...given));
  return fake;
}

async function advance(fake: Clock): Promise<void> {
  const isFullSecond = (fake.now + STEP_MS) % 1000 === 0;
  const step = isFullSecond ? STEP_MS + 1000 * (stride - 1) : STEP_MS;
  if (isFullSecond) for (const listener of listeners) await listener((fake.now + step) / 1000);
  await runUntilIdle(() => (step === STEP_MS ? fake.tick(step) : fake.jump(step)));
}

/**
 * Replaces this process's timers for good, and advances them until the returned function is called.
 *
 * @param timerSlackMs By how much the timers of simulated processes may be late.
 */
export function startClock(timerSlackMs: number): () => Promise<void> {
  slackMs = timerSlackMs;
  clock ??= replaceTimers();
  const fake = clock;
  let isRunning = true;
  const running = outsideProcesses(async () => {
    while (isRunning) await advance(fake);
  });
  return () => {
    isRunning = false;
    stride = 1;
    return running;
  };
}
