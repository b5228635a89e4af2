/** How long batches and segments are on a busy network or a public chain. See docs/guides/pricing.md. */

import type { ChainParameters } from "../../protocol/market.ts";
import { STORAGE_TIP } from "../../protocol/own-chain.ts";
import { isFastChain } from "./clocks.ts";
import type { Quote } from "./prices.ts";

interface Conditions {
  readonly parameters: ChainParameters;
  readonly quote?: Quote | undefined;
  readonly load?: number | undefined;
}

/** Seconds of a segment: by default, at least where a small budget shortens it, and what fits a dispute at the ordinary speed. */
export const SEGMENT_SECONDS = { usual: 120, least: 15, most: 360 } as const;
/** A plan with a key assumes the ordinary speed. Default workers still take such a segment of the slowest program. */
const MOST_KEYED_SEGMENT_SECONDS = 200;
/** Thread-seconds of a batch at most. A longer one saves little more gas, and is more work to lose and to check. */
export const PUBLIC_BATCH_SECONDS: number = 3 * 3_600;

/** Thread-seconds by load. There are few levels, so that two plans of one job a moment apart are the same. */
const BUSY_LEVELS = [
  { load: 75, batch: 120, segment: SEGMENT_SECONDS.most },
  { load: 50, batch: 60, segment: 240 },
  { load: 25, batch: 30, segment: 180 },
] as const;

/**
 * The load that a job with a key is planned for. Two commands must plan the same job, and validators report different loads,
 * so it counts only once it has raised the gas price, on which the plan depends anyway.
 */
export const keyedLoad = (load: number, { gas }: Quote): number =>
  load >= BUSY_LEVELS[0].load && (gas?.gasPrice ?? 0n) >= STORAGE_TIP ? load : 0;

const levelOf = ({ load = 0 }: Conditions) => BUSY_LEVELS.find((level) => load >= level.load);

/** Thread-seconds that a batch should take because the chain grows fast; zero on a quiet one. */
export const busyBatchSeconds = (chain: Conditions): number => levelOf(chain)?.batch ?? 0;

/** Whether a job pays for gas on a chain whose finality is so slow that long batches add little to the wait. */
export const paysPublicGas = ({ parameters, quote }: Conditions): boolean =>
  !isFastChain(parameters) && (quote?.gas?.gasPrice ?? 0n) > 0n;

/** Thread-seconds that the chain's load or its gas asks of a batch. */
export const wantedBatchSeconds = (chain: Conditions): number =>
  paysPublicGas(chain) ? PUBLIC_BATCH_SECONDS : busyBatchSeconds(chain);

/** The default length of a segment with a small checkpoint. */
export function segmentSeconds(chain: Conditions, isKeyed: boolean): number {
  const seconds = isFastChain(chain.parameters)
    ? (levelOf(chain)?.segment ?? SEGMENT_SECONDS.usual)
    : SEGMENT_SECONDS.most;
  return isKeyed ? Math.min(seconds, MOST_KEYED_SEGMENT_SECONDS) : seconds;
}
