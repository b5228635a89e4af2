import { type Address, sameAddress } from "@conun/sdk";
import { ordinarySteps } from "@conun/sdk/protocol";
import type { PaidWork } from "./paid-work.ts";

export const HOUR = 3600;

/** When a machine has nothing else to do. */
export interface FreeTime {
  /** Of the hour that begins then, in unix seconds: 0 to 1. */
  readonly shareOf: (start: number) => number;
  /** Where this is from, as a sentence. */
  readonly source: string;
}

/** For where nothing says when the machine is used. */
export const ALWAYS_FREE: FreeTime = { shareOf: () => 1, source: "The machine counts as free all the time." };

/** What of an hour's work would have been this machine's. */
export interface HourShare {
  /** Unix seconds. */
  readonly start: number;
  /** Wei of CON, protocol fee taken off. */
  readonly pay: bigint;
  readonly results: number;
  /** Seconds of all cores together. */
  readonly busySeconds: number;
  /** Part of all work of this hour that suited this machine, 0 to 1. */
  readonly share: number;
}

/** Parts of a million: shares are multiplied with amounts. */
const MILLION = 1_000_000;

/** Results from which on it is known who was there: of few results, most who wait for work get none. */
const TELLING = 100;

/**
 * Shares the work of each hour among those who were there and this machine, in equal parts, as far as it has time for its
 * part. Who was there is told by the results of that hour, where these are few by those next to it as well.
 *
 * @param suited Work that this machine would have taken, of whatever hours.
 * @param stepsPerSecond Of the whole machine.
 * @param self The machine's own operator.
 */
export function shareHours(options: {
  readonly from: number;
  readonly hours: number;
  readonly suited: readonly PaidWork[];
  readonly stepsPerSecond: number;
  readonly free: FreeTime;
  readonly self: Address | undefined;
}): readonly HourShare[] {
  const { from, hours, suited, stepsPerSecond, free, self } = options;
  const byHour = Map.groupBy(suited, ({ at }) => Math.floor((at - from) / HOUR));
  return Array.from({ length: hours }, (_, hour) => {
    const start = from + hour * HOUR;
    const work = byHour.get(hour) ?? [];
    const freely = free.shareOf(start);
    const steps = work.reduce((sum, one) => sum + Number(ordinarySteps(one.steps, one.stepPrice)), 0);
    const rivals = [...operatorsAround(byHour, hour, hours)].filter((one) => !sameAddress(one, self));
    const part = freely / (rivals.length + freely);
    const possible = (freely * stepsPerSecond * HOUR) / steps;
    const share = work.length === 0 || freely === 0 ? 0 : Math.min(part, possible);
    const pay = work.reduce((sum, one) => sum + one.pay, 0n);
    return {
      start,
      pay: (pay * BigInt(Math.round(share * MILLION))) / BigInt(MILLION),
      results: share * work.length,
      busySeconds: (share * steps) / stepsPerSecond,
      share,
    };
  });
}

/** Who worked in an hour, and in those next to it as far as is needed for {@link TELLING} results. */
function operatorsAround(
  byHour: ReadonlyMap<number, readonly PaidWork[]>,
  hour: number,
  hours: number,
): ReadonlySet<Address> {
  const operators = new Set<Address>();
  let results = 0;
  for (let distance = 0; distance < hours && results < TELLING; distance++) {
    for (const near of new Set([hour - distance, hour + distance])) {
      const work = byHour.get(near) ?? [];
      for (const { operator } of work) operators.add(operator);
      results += work.length;
    }
  }
  return operators;
}
