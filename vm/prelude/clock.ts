/** The clocks, as `src/pack/clock.ts` describes them. */
import { CLOCK } from "../src/pack/clock.ts";
import { fail } from "./fail.ts";
import { peekRandom } from "./system.ts";
import { sleptMilliseconds } from "./timers.ts";

const readMachine = Date.now;
/** Read by the task, not into the snapshot, so that a local trial can move the machine's clock. */
let machineStart = 0;
let shift: number | undefined;
let [reads, readsBeforeSleep, lastSlept] = [0, 0, 0];

/** Milliseconds since the task began. */
export function readClock(): number {
  const slept = sleptMilliseconds();
  if (slept !== lastSlept) [readsBeforeSleep, lastSlept] = [reads, slept];
  if (++reads - readsBeforeSleep > CLOCK.mostReads) fail("timeLimit");
  return slept + (reads * CLOCK.tickNanoseconds.compiled) / 1e6;
}

/** The Unix time at which the task began, in milliseconds. It is no whole second, as most dates in data are. */
export function startTime(): number {
  if (shift === undefined) {
    machineStart = readMachine();
    const drawn = peekRandom();
    shift = (drawn % CLOCK.startSeconds) * 1000 + 1 + (drawn % 499);
  }
  return machineStart + shift;
}

/** Milliseconds since the engine started, which natively also takes a little longer in some runs than in others. */
export const readUptime = (): number => readClock() + (startTime() % 1e8) / 1e7;

export const readNanoseconds = (): bigint =>
  BigInt(startTime() - machineStart) * 1_000_000n + BigInt(Math.round(readClock() * 1e6));
