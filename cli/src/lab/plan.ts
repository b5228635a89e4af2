/** The plan of a job in a lab: its tasks, their limits, the quota, and who can read the data. */
import { duration } from "@conun/cli-kit/internal";
import { weiOfThreadMicros } from "@conun/sdk/internal";
import { billedThreadsOf, checksFor } from "@conun/sdk/internal/scheduler";
import type { Names } from "@conun/sdk/internal/status";
import { SAMPLE, type TaskTerms } from "@conun/sdk/internal/streams";
import { decodeExtension } from "@conun/sdk/protocol";
import { confidenceWork, costBound, describeTasks } from "../commands/job/plan/plan-lines.ts";
import {
  checksText,
  limitsText,
  MAY_DIFFER,
  type PoolPlan,
  readersText,
  spaceText,
} from "../commands/job/plan/pool-plan.ts";
import { count, pairs, type Row } from "../output/output.ts";
import { LAB_WORDS } from "./words.ts";

export const dataText = (isPrivate: boolean): string => (isPrivate ? "private" : "readable by lab members");
export const scheduledDataText = (isPrivate: boolean): string =>
  isPrivate ? "private" : "readable only by the job's user, the administrator and the machines that run it";

function limitsRow(plan: PoolPlan): Row {
  const { spec, unknown, stepsPerSecond } = plan;
  const seconds = unknown && stepsPerSecond ? Number(spec.limits.steps) / stepsPerSecond : undefined;
  return ["limits", `${limitsText(plan)} per task${seconds === undefined ? "" : `, for at most ${duration(seconds)}`}`];
}

export function labPlan(plan: PoolPlan, names: Names): string {
  const { spec, measured, expected, guarantee } = plan;
  const { pool } = decodeExtension(spec);
  const isOfPool = guarantee?.kind === "pool";
  const isPrivate = guarantee?.isPrivate === true;
  const readers = readersText(plan, names);
  const work = confidenceWork(plan);
  return pairs([
    ["tasks", `${describeTasks(plan)}${pool === 0 ? "" : `, for pool ${names.pool(pool)}`}`],
    ...(isOfPool ? [limitsRow(plan)] : []),
    ...(plan.isDeterministic ? [] : MAY_DIFFER),
    ["quota", `${usageText(expected, costBound(measured))}; only the time used counts`],
    ["checks", work ?? checksText(plan, names)],
    ["data", isPrivate && readers !== undefined ? `private; only you and ${readers} can read it` : dataText(isPrivate)],
  ]);
}

interface ScheduledPlan extends TaskTerms, Pick<PoolPlan, "isDeterministic" | "readers"> {
  readonly tasks: number;
  /** Wei. */
  readonly budget: bigint | undefined;
  /** That of `--check`. */
  readonly share: number | undefined;
  readonly confidence?: number | undefined;
}

/** The plan of a job that the lab's scheduler runs. */
export function scheduledPlan(plan: ScheduledPlan, names: Names): string {
  const { tasks, resources, memoryBytes, outputBytes, storesFiles } = plan;
  const space = spaceText(memoryBytes, storesFiles ? undefined : outputBytes);
  const readers = readersText(plan, names);
  return pairs([
    ["tasks", `${tasks.toLocaleString("en")}, for pool ${names.pool(names.directory?.pool?.id ?? 0)}`],
    ["limits", `${space} per task, for at most ${duration(resources.seconds)}`],
    ...(plan.isDeterministic ? [] : MAY_DIFFER),
    [
      "quota",
      `${usageText(mostUsage(plan, names.directory?.machines.length ?? 0), "up to")}; only the time used counts`,
    ],
    ["checks", sampleText(plan)],
    ["data", readers === undefined ? scheduledDataText(false) : `private; only you and ${readers} can read it`],
  ]);
}

/** The wei that the tasks and their planned checks use if each reaches its time limit, within the budget. */
function mostUsage({ tasks, share, confidence, resources, budget }: ScheduledPlan, machines: number): bigint {
  const ofShare = share === undefined ? Math.floor(tasks / SAMPLE.tasks) : Math.ceil(share * tasks);
  const checks = Math.min(tasks, ofShare + (confidence === undefined ? 0 : machines * checksFor(confidence)));
  const most = BigInt(tasks + checks) * weiOfThreadMicros(billedThreadsOf(resources) * resources.seconds * 1e6);
  return budget !== undefined && budget < most ? budget : most;
}

function sampleText({ tasks, share, confidence }: ScheduledPlan): string {
  if (share === 0) return "spot checks are off";
  if (confidence !== undefined)
    return `results wait until other machines have repeated enough tasks for a confidence of ${confidence}`;
  if (share !== undefined) return `another machine repeats at least ${count(Math.ceil(share * tasks), "task")}`;
  if (tasks < SAMPLE.tasks) return `a job of fewer than ${SAMPLE.tasks} tasks gets no spot checks`;
  return `another machine repeats up to ${count(Math.floor(tasks / SAMPLE.tasks), "task")}`;
}

/** An amount after its bound, such as "up to". An amount too small to show is a bound itself. */
function usageText(wei: bigint, bound: string): string {
  const hours = LAB_WORDS.amount(wei);
  return hours.startsWith("less") ? (bound === "at least" ? "not known yet" : hours) : `${bound} ${hours}`;
}
