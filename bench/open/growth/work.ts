// The jobs, as the real planner makes them with default options. So many tasks make a network busy.
import { expectedWindow, type JobSpec } from "@conun/sdk";
import { MAX_CHECKPOINT_BYTES, SegmentExit } from "@conun/vm/internal";
import { ORDINARY_STEPS } from "../../../sdk/src/protocol/speeds.ts";
import { segmentSeconds } from "../../../sdk/src/requester/plan/lengths.ts";
import { OWN, planOn, tasksOf } from "../../../test/lib/planned-chains.ts";
import type { Outcome, Task } from "../../../worker-node/src/runtime/execute.ts";
import { taskPay } from "../../../worker-node/src/strategy/price.ts";
import type { GrowthScenario } from "./scenario.ts";

const BUSY = { ...OWN, load: 75 };
const SHORT_SECONDS = 10;
const JOB_TASKS = { short: 2_000, long: 20, sampled: 20 } as const;
const FORGED = Uint8Array.of(1);
const RIGHT = Uint8Array.of(0);

export class Work {
  readonly spec: JobSpec;
  readonly isConfirmed: boolean;
  readonly seconds: number;
  readonly windowSeconds: number;
  readonly truth: Outcome;
  readonly forgery: Outcome;

  constructor(kind: GrowthScenario["tasks"]) {
    const isLong = kind !== "short";
    this.isConfirmed = kind === "long";
    this.seconds = isLong ? segmentSeconds(BUSY, false) : SHORT_SECONDS;
    const steps = BigInt(this.seconds) * ORDINARY_STEPS;
    const segments = { steps, seconds: this.seconds, checkpointBytes: 1024, outputBytes: MAX_CHECKPOINT_BYTES };
    const measured = { ...tasksOf(this.seconds), ...(isLong && { segments }) };
    this.spec = planOn(BUSY, JOB_TASKS[kind], measured).spec;
    this.windowSeconds = expectedWindow({ spec: this.spec, measured });
    this.truth = { kind: "halted", code: isLong ? SegmentExit.suspended : 0, steps, output: RIGHT };
    this.forgery = { ...this.truth, output: FORGED };
  }

  readonly pay = (steps: bigint): bigint => taskPay(this.spec, this.spec.minStepPrice, steps, OWN.terms.providerFee);

  /** Tasks vary by a tenth around their mean. */
  msOf({ index }: Task): number {
    return Math.round(1000 * this.seconds * (0.9 + (0.2 * Number((index * 7919n) % 101n)) / 100));
  }
}

export const isForged = ({ output }: Outcome): boolean => output[0] === FORGED[0];
