import type { ClientDeployment, JobSpec } from "@conun/sdk";
import { resolversOf } from "../chain/resolvers.ts";
import { parseConfig } from "../config/load.ts";
import { policyOf } from "../config/policy.ts";
import { judgeSpec } from "../strategy/policy.ts";
import type { Refusal } from "../strategy/refusal.ts";

/** Why workers with default settings leave a job alone, whatever it pays; undefined if they take it. */
export function refusedByDefault(spec: JobSpec, deployment: ClientDeployment): Refusal | undefined {
  return judgeSpec(spec, policyOf(parseConfig({}), resolversOf(undefined, deployment)));
}

/** Seconds after which workers with default settings give up a task. */
export const defaultTaskSeconds = (): number => parseConfig({}).work.max_task_seconds;
