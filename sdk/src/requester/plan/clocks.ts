/** The timing parameters of a version 2 job. See docs/design/decisions/market.md. */
import { MILLION, max, min } from "../../protocol/amounts.ts";
import type { ChainParameters } from "../../protocol/market.ts";
import { MODEST_STEPS, ORDINARY_STEPS, SLOWEST_STEPS } from "../../protocol/speeds.ts";
import type { Measurement } from "../local/measure.ts";
import { isTestChain, usualWindow } from "./judge.ts";

/** The most seconds of a window's fixed part on a test chain. */
const LONGEST_TEST_NOTICE = 30;
/** Further seconds for a segment, however short: a challenger may first have to pin the engine and download the checkpoint. */
const SEGMENT_SETUP_SECONDS = 180;
/** Chains whose minimum window is above this many seconds hold a bond for much longer than most tasks take. */
const FAST_WINDOW = 60;
/** A challenger may be this many times slower than the requester's machine. */
const REPLAY_SLOWDOWN = 3;
/** Below this many steps, a task's time is mostly start-up and says little about speed. */
export const TIMED_STEPS = 500_000_000n;
/** A batch gets a backup after this multiple of its expected time, or after so many seconds if that is unknown. */
const BACKUP = { factor: 1.25, unknownSeconds: 10 } as const;
/** Seconds of a few blocks, on the fastest and on the slowest chains. In between it is a tenth of the minimum window. */
const FEW_BLOCKS = { least: 4, most: 60 } as const;

/** Whether results can be final within a minute or so: the local network and private networks. */
export const isFastChain = ({ minWindow }: ChainParameters): boolean => minWindow <= FAST_WINDOW;

/**
 * Steps per second of this machine, if the plan may depend on them. A job with a key must not: two programs that post it at
 * the same time have to plan the same job.
 */
export function measuredSpeed(measured: Measurement | undefined, isKeyed: boolean): number | undefined {
  if (isKeyed || measured === undefined) return undefined;
  // The trial of a long task is cut short, and much of its time goes to compiling.
  if (measured.segments !== undefined) return Number(measured.segments.steps) / measured.segments.seconds;
  if (measured.meanSteps < TIMED_STEPS || !(measured.seconds > 0)) return undefined;
  // A fault is billed at the step limit, not at the steps that ran.
  if (measured.failures?.some(({ trap }) => trap !== undefined && trap !== "outOfSteps")) return undefined;
  return Number(measured.meanSteps) / measured.seconds;
}

/** Steps per second that the challenge window allows for: a power of two millions, so that noise seldom changes it. */
export function planReplaySpeed(speed: number | undefined): bigint {
  if (speed === undefined) return MODEST_STEPS;
  const millions = 2 ** Math.round(Math.log2(speed / REPLAY_SLOWDOWN / Number(MILLION)));
  return min(ORDINARY_STEPS, max(SLOWEST_STEPS, BigInt(Math.floor(millions)) * MILLION));
}

/**
 * The fixed part of the challenge window, in seconds.
 *
 * @param oldWindow The window of the same job in version 1. On a test chain, it is not exceeded.
 * @param wanted What the requester named.
 * @param segmentSeconds The expected length of a segment, if the job has them.
 */
export function planNotice(
  parameters: ChainParameters,
  oldWindow: number,
  wanted: number | undefined,
  segmentSeconds: number | undefined,
): number {
  const { minWindow } = parameters;
  if (wanted !== undefined) return Math.max(minWindow, wanted);
  if (isTestChain(parameters)) return Math.min(LONGEST_TEST_NOTICE, oldWindow);
  // The rest of the window follows the revealed steps. A forger can understate them, but its confirmer computes a whole segment.
  const confirming =
    segmentSeconds === undefined ? 0 : SEGMENT_SETUP_SECONDS + Math.ceil(REPLAY_SLOWDOWN * segmentSeconds);
  return usualWindow(parameters) + confirming;
}

/** Seconds after a claim from which another worker may deliver the batch. */
export function planBackupDelay(
  tasks: number,
  measured: Measurement | undefined,
  speed: number | undefined,
  { minWindow }: ChainParameters,
): number {
  const blocks = Math.min(FEW_BLOCKS.most, Math.max(FEW_BLOCKS.least, minWindow / 10));
  if (measured?.segments !== undefined) return Math.ceil(BACKUP.factor * measured.segments.seconds + blocks);
  if (measured === undefined || measured.cut) return Math.ceil(BACKUP.unknownSeconds + blocks);
  const seconds = (tasks * Number(measured.meanSteps)) / (speed ?? Number(ORDINARY_STEPS));
  return Math.ceil(BACKUP.factor * seconds + blocks);
}
