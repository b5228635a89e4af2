import type { GasTariff } from "@conun/sdk/internal";
import { ordinarySteps } from "@conun/sdk/protocol";
import type { Config } from "../config/schema.ts";
import { judgeReckoning } from "../strategy/loss.ts";
import { judgeSample, judgeSpec, looksSegmented, type Policy, policyFor } from "../strategy/policy.ts";
import { type CostBasis, countsCosts, reckonFewest } from "../strategy/reckoning.ts";
import type { Refusal } from "../strategy/refusal.ts";
import { batchSeconds, chooseMode, judgeTime } from "../strategy/timing.ts";
import type { PaidWork } from "./paid-work.ts";
import type { Speed } from "./speed.ts";

/**
 * Why this worker would not have taken what another did; undefined if it would have. How much a task writes is not on chain:
 * it counts as nothing.
 */
export function judgeWork(
  { job, batch, steps, stepPrice, providerFee }: PaidWork,
  general: Policy,
  { short_batch_seconds: short }: Pick<Config["work"], "short_batch_seconds">,
  { cores, stepsPerSecond }: Pick<Speed, "cores" | "stepsPerSecond">,
  { basis, tariff }: { readonly basis: CostBasis; readonly tariff: GasTariff | undefined },
): Refusal | undefined {
  const { spec } = job;
  const policy = policyFor(general, looksSegmented(spec, general));
  const taskSteps = steps / BigInt(batch.count);
  const taskSeconds = Number(ordinarySteps(taskSteps, stepPrice)) / stepsPerSecond;
  const sample = { seconds: taskSeconds, steps: taskSteps, outputBytes: 0 };
  const seconds = batchSeconds(batch.count, taskSeconds, cores);
  // Somebody was in time for it, so there was time until postings ended.
  const posting = { from: 0, to: Number.POSITIVE_INFINITY };
  const times = { ahead: 0, seconds, commitTimeout: spec.commitTimeout, posting };
  const mode = chooseMode(seconds, short, []);
  const deal = { spec, providerFee, claimsFirst: mode === "claim-first" };
  const load = { tasks: batch.count, steps, seconds: taskSeconds * batch.count, stepPrice };
  return (
    judgeSpec(spec, policy) ??
    judgeSample(spec, policy, { sample, stepPrice, providerFee }) ??
    (countsCosts(basis) ? judgeReckoning(reckonFewest(deal, load, basis, tariff)) : undefined) ??
    judgeTime({ ...times, mode, now: 0 })
  );
}
