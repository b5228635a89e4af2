// A clock that stands still while this process computes or waits for I/O. With it, two cores can run a thousand
// threads' worth of workers; the figures leave out the cost of CPU time, and count one step for network latency.
import { subscribe } from "node:diagnostics_channel";
import { syncBuiltinESMExports } from "node:module";
import { setImmediate } from "node:timers/promises";
import { install } from "@sinonjs/fake-timers";

const STEP_MS = 25;
/** Real time after which I/O is taken to wait for a timer, such as a rate limit. */
const STUCK_MS = 20_000;
/** Turns of the event loop without I/O after which nothing more is about to start. */
const IDLE_TURNS = 3;
const FILE_REQUEST = /^(FSReq|CloseReq|FileHandleClose|GetAddrInfo)/;

const real = { setTimeout, clearTimeout, now: Date.now };
const pending = new Set<object>();
let onIdle = (): void => undefined;
let lastActivity = 0;
let stride = 1;

/**
 * From now on the clock runs through only one of so many seconds, and skips the others. Polling then costs that much less CPU
 * time, but blocks are that far apart, and everybody reacts that much more slowly.
 */
export function setStride(seconds: number): void {
  stride = seconds;
}

function begin(work: object): void {
  pending.add(work);
  lastActivity = real.now();
}

function end(work: object): void {
  pending.delete(work);
  lastActivity = real.now();
  if (pending.size === 0) onIdle();
}

/** Stops the clock until some work outside this thread has ended. */
export function holdClock<T>(work: Promise<T>): Promise<T> {
  begin(work);
  return work.finally(() => end(work));
}

function holdForIo(): void {
  const requestOf = (message: unknown) => (message as { request: NodeJS.EventEmitter }).request;
  subscribe("undici:request:create", (message) => begin(requestOf(message)));
  for (const name of ["trailers", "error"]) subscribe(`undici:request:${name}`, (message) => end(requestOf(message)));
  subscribe("http.client.request.created", (message) => {
    const request = requestOf(message);
    begin(request);
    request.once("close", () => end(request));
  });
  const holding = <Given extends unknown[], Result>(call: (...given: Given) => Promise<Result>) => {
    return (...given: Given) => holdClock(call(...given));
  };
  crypto.subtle.digest = holding(crypto.subtle.digest.bind(crypto.subtle));
  WebAssembly.compile = holding(WebAssembly.compile);
}

async function untilIdle(): Promise<void> {
  lastActivity = real.now();
  for (let turns = 0; turns < IDLE_TURNS; turns++) {
    await setImmediate();
    if (pending.size === 0 && !process.getActiveResourcesInfo().some((name) => FILE_REQUEST.test(name))) continue;
    if (real.now() > lastActivity + STUCK_MS) return pending.clear();
    turns = 0;
    const { promise, resolve } = Promise.withResolvers<void>();
    onIdle = resolve;
    const timer = real.setTimeout(resolve, pending.size === 0 ? 1 : 100);
    await promise;
    real.clearTimeout(timer);
  }
}

/**
 * Replaces this process's timers for good.
 *
 * @param from Unix seconds at which the clock starts.
 * @param everySecond Called at each full second, with the clock stopped.
 */
export async function runVirtualClock(from: number, everySecond: (time: number) => Promise<unknown>): Promise<never> {
  holdForIo();
  const clock = install({
    now: 1000 * from,
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date", "performance"],
    shouldClearNativeTimers: true,
  });
  syncBuiltinESMExports();
  // Every request has a time-out, and the fake clock searches all its timers at each step: so these are kept by step.
  const timeouts = new Map<number, AbortController[]>();
  AbortSignal.timeout = (ms) => {
    const [controller, due] = [new AbortController(), clock.now + STEP_MS * Math.max(1, Math.ceil(ms / STEP_MS))];
    timeouts.set(due, [...(timeouts.get(due) ?? []), controller]);
    return controller.signal;
  };
  const timedOut = new DOMException("The operation timed out.", "TimeoutError");
  for (;;) {
    await untilIdle();
    const before = clock.now;
    if ((before + STEP_MS) % 1000 === 0) {
      const step = STEP_MS + 1000 * (stride - 1);
      await everySecond((before + step) / 1000);
      if (step === STEP_MS) clock.tick(step);
      else clock.jump(step);
    } else clock.tick(STEP_MS);
    for (let due = before + STEP_MS; due <= clock.now; due += STEP_MS) {
      for (const controller of timeouts.get(due) ?? []) controller.abort(timedOut);
      timeouts.delete(due);
    }
  }
}
