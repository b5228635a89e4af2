import { duration, roughCon } from "@conun/cli-kit/internal";
import type { Exposure } from "../strategy/exposure.ts";

const DAY = 86_400;

/** What can be lost, by what, and how long it takes to get stake out: one line, to follow the words "can be lost". */
export function exposureText({ now, atOnce, inAll, unbondingSeconds }: Exposure): string {
  const amounts = [
    ...(now === 0n ? [] : [`${roughCon(now, "up")} now`]),
    ...(atOnce === inAll ? [] : [`up to ${roughCon(atOnce, "up")} at a time`]),
    `${roughCon(inAll, "up")} at most`,
  ];
  const causes = "through wrong or late results, downtime while results are open, or theft of the operator's key";
  const wait = unbondingSeconds === undefined ? "time" : spanText(unbondingSeconds);
  return `${amounts.join(", ")}: ${causes}; unbonding takes ${wait} after its last result is paid`;
}

/** The same as a sentence. */
export const exposureSentence = (exposure: Exposure): string => `Can be lost: ${exposureText(exposure)}.`;

const spanText = (seconds: number): string =>
  seconds < 2 * DAY ? duration(seconds) : `${Math.ceil(seconds / DAY)} days`;
