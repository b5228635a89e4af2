import { duration, roughCon } from "@conun/cli-kit/internal";
import type { PhoneStatus } from "../services/status/extension-status.ts";

/** All phones in a line. */
export function phonesText(crew: readonly PhoneStatus[]): string {
  const here = crew.filter((one) => one.here).length;
  const earned = crew.reduce((sum, one) => sum + BigInt(one.earned), 0n);
  return `${here} of ${crew.length} compute, ${roughCon(earned)} earned by them`;
}

/** One phone in a few lines. @param now Unix seconds. */
export function phoneText(
  { name, since, seen, tasks, earned, awaited, here, checked, dropped }: PhoneStatus,
  now: number,
): string {
  const state = here ? "computes" : `last seen ${duration(now - seen)} ago`;
  const share = checked === 1 ? "each answer" : `${Math.ceil(checked * 100)} % of its answers`;
  return [
    `${name}: ${dropped === undefined ? state : `dropped, ${dropped}`}`,
    `  since ${duration(now - since)}, ${tasks} tasks, ${roughCon(BigInt(earned))} earned, ${roughCon(BigInt(awaited))} pending`,
    ...(dropped === undefined ? [`  trust: ${share} computed again by this worker`] : []),
  ].join("\n");
}
