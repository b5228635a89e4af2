import type { JobSpec } from "@conun/sdk";
import type { ClientDeployment } from "@conun/sdk/internal";
import { MAX_CHECKPOINT_BYTES } from "@conun/vm/internal";
import { resolversOf } from "../chain/resolvers.ts";
import { parseConfig } from "../config/load.ts";
import { policyOf } from "../config/policy.ts";
import { judgeSpec, looksSegmented, policyFor } from "../strategy/policy.ts";
import type { Refusal } from "../strategy/refusal.ts";

/** Why workers with default settings leave a job alone, whatever it pays; undefined if they take it. */
export function refusedByDefault(spec: JobSpec, deployment: ClientDeployment): Refusal | undefined {
  const policy = policyOf(parseConfig({}), resolversOf(undefined, deployment));
  // The planner gives every job of segments room for the largest checkpoint.
  const isSegment = looksSegmented(spec, policy) && spec.limits.outputBytes >= MAX_CHECKPOINT_BYTES;
  return judgeSpec(spec, policyFor(policy, isSegment));
}

/** Seconds after which workers with default settings give up a task. */
export const defaultTaskSeconds = (): number => parseConfig({}).work.max_task_seconds;
