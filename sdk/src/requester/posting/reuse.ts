/** Whether the job that a key belongs to meets a new request with that key. */

import { getWorstCase } from "../../client/actions/market/jobs.ts";
import { failure } from "../../errors/failure.ts";
import { networkPoolOf } from "../../extensions/client.ts";
import { findPool } from "../../pools/read.ts";
import { isPrivate, taskLimitsOf } from "../../private/spec.ts";
import { formatCon, MILLION } from "../../protocol/amounts.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import { isIdOf } from "../../runtimes/describe.ts";
import type { MapOptions } from "../options.ts";
import { planSpace } from "../plan/plan.ts";
import { warn } from "../request/accept.ts";
import { usesNetworkPool } from "../request/check.ts";
import { requireConfidence } from "../verify/confidence.ts";
import type { Posted, Poster, Work } from "./poster.ts";
import { startRun } from "./submit.ts";

/**
 * Accepts a posted job for a request, and funds its later segments if the call that posted it ended before that.
 *
 * @throws ConunError `KEY_REUSED` if its work, privacy or pool is another, or it can cost more than the budget.
 */
export async function reuseJob<Job extends Posted>(
  conun: Poster<Job>,
  job: Job,
  { program, inputs, options }: Work,
): Promise<void> {
  const { id: jobId, spec, client } = job;
  const { pool, budget = spec.budget, checkpoints, signal } = options;
  const belongs = `The key belongs to job ${jobId}`;
  const reused = (why: string): Error =>
    failure("KEY_REUSED", `${belongs}, ${why}.`, {
      hint: "Use a new key for a new job, or the same program, inputs and options to find the old one.",
      details: { jobId },
    });
  if (isPrivate(spec) !== (options.private === true))
    throw reused(`which is ${isPrivate(spec) ? "private" : "public"}`);
  if (pool !== undefined && (await findPool(client, { pool, signal })).id !== decodeExtension(spec).pool)
    throw reused(`which does not run in pool ${pool}`);
  if (!(await conun.isSameWork(job, program, inputs(), options)))
    throw reused("whose program, inputs or seed differ from what is given now");
  const { confidence } = options;
  requireConfidence(confidence);
  if (confidence !== undefined && confidence > ((await job.manifest({ signal })).confidence ?? 0))
    throw reused(`which was not posted with a confidence of ${confidence}`);
  const isLong = !isPrivate(spec) && !isIdOf(program, spec.programId);
  if (budget < spec.budget) {
    const most = batchCount(spec) * (await getWorstCase(client, { spec, batch: 0n, signal }));
    if (isLong || most > budget) throw reused(`which can cost more than the budget of ${formatCon(budget)} CON`);
  }
  const features = { container: !program.traits.isDeterministic, private: isPrivate(spec), pool: pool !== undefined };
  const usual = usesNetworkPool(features) ? await networkPoolOf(client, signal) : undefined;
  const kept = differences(spec, usual?.id === decodeExtension(spec).pool ? { ...options, pool: usual.id } : options);
  if (isLong && options.budget !== undefined) {
    const run = await conun.longRun(job, { signal });
    if (run !== undefined && (await conun.balance(run.account)) > budget - spec.budget) kept.push("budget");
    await startRun(conun, job, { runBudget: budget - spec.budget, checkpoints }, signal);
  }
  if (kept.length > 0) warn(options, `${belongs}, which keeps the ${kept.join(", ")} that it was posted with.`);
}

/** The settings that the options name and the job does not have. */
function differences(spec: JobSpec, options: MapOptions): string[] {
  const { budget = spec.budget, resolver, limits = {}, price = {} } = options;
  const asked = planSpace(options);
  const own = taskLimitsOf(spec);
  const differs = <T>(given: T | undefined, posted: T): boolean => given !== undefined && given !== posted;
  const settings = {
    budget: budget < spec.budget,
    pool: options.pool === undefined && decodeExtension(spec).pool !== 0,
    verification: differs(resolver && resolver === "votes", spec.resolver === NOBODY),
    replicas: differs(options.replicas, spec.replicas),
    "audit rate": (options.auditRate ?? 0) * Number(MILLION) > spec.auditRate,
    "challenge window": (options.timeouts?.verify ?? 0) > spec.challengeWindow,
    "batch size": differs(options.batchSize, spec.batchSize),
    bond: differs(options.bond, spec.bond),
    prices: differs(price.taskFee, spec.taskFee) || differs(price.stepPrice, spec.maxStepPrice),
    "step limit": differs(limits.steps, own.steps),
    "memory limit": limits.memoryBytes !== undefined && asked.pages !== own.pages,
    "output limit": limits.outputBytes !== undefined && asked.outputBytes > own.outputBytes,
    project: differs(options.project?.toLowerCase(), spec.project),
    callback: differs(options.callback?.toLowerCase(), spec.callback.toLowerCase()),
  };
  return Object.entries(settings).flatMap(([name, isOther]) => (isOther ? [name] : []));
}
