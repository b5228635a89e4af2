// What one run of a growing network does, and what it measures.
import { runIsolated } from "../../lib/isolated.ts";
import type { BenchContext } from "../../lib/report.ts";

export interface GrowthScenario {
  /** The segments of `sampled` long tasks are audited, but not confirmed. */
  readonly tasks: "short" | "long" | "sampled";
  /** Whether the colluders also forge. They always copy right answers that they know, and agree with each other. */
  readonly forges: boolean;
  /** Honest nodes that join after the second week. */
  readonly newcomers: number;
  readonly seed: number;
  readonly trace?: boolean;
}

export interface GrowthMeasured {
  /** These three are of the second week. */
  readonly threadsPerCore: number;
  readonly coordinatorOverWorker: number;
  readonly busyShare: number;
  /** The share of nodes' answers that were checks of other nodes. */
  readonly checkShare: number;
  /** Until the nodes were half used for the first time. */
  readonly startHours: number | undefined;
  /** The colluders' earnings for their computing, over those of honest nodes. */
  readonly cheatOverHonest: number;
  readonly honestHourlyPay: number;
  readonly forgeries: number;
  /** Batches with a forgery that became final. */
  readonly wrongPaid: number;
  /** CON that the colluders forfeited. */
  readonly forfeited: number;
  readonly honestExcluded: number;
  /** Until the last newcomer was half used. */
  readonly newcomerHours: number | undefined;
}

export const measureGrowth = (scenario: GrowthScenario, context: BenchContext): Promise<GrowthMeasured> =>
  runIsolated(new URL("./main.ts", import.meta.url), scenario, context);
