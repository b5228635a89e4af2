import { getTerms } from "../../client/actions/market/rules.ts";
import type { Client } from "../../client/client.ts";
import { PRICED_STEPS, sum } from "../../protocol/amounts.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { MILLION } from "../../protocol/units.ts";
import type { Job } from "../job.ts";
import type { TaskResult } from "../track/outputs.ts";
import { countForgeries } from "./challenges.ts";
import { type JobOutcome, JobRun } from "./job-run.ts";
import { type JobPart, jobParts } from "./parts.ts";
import type { RunConnection, RunNews, RunOptions, RunSummary } from "./types.ts";

const [SUCCEEDED, FAILED] = [1, 2];

/** Runs a job and its retries as one. See `runJob`. */
export async function run(conun: RunConnection, job: Job, options: RunOptions = {}): Promise<RunSummary> {
  const { policy = {}, onEvent } = options;
  const parts = await jobParts(conun, job, options);
  const endings = new Uint8Array(Number(job.spec.taskCount));
  const steps = new Float32Array(endings.length);
  const count = (ending: number): number => endings.reduce((all, one) => all + Number(one === ending), 0);
  const dishonest = new Set<Address>();
  const record = (index: number, result: TaskResult): TaskResult => {
    endings[index] = result.kind === "halted" && result.code === 0 ? SUCCEEDED : FAILED;
    steps[index] = Number(result.steps);
    return { ...result, index };
  };
  const runPart = ({ job, place }: JobPart, isLast: boolean): Promise<JobOutcome> => {
    const emit = (news: RunNews): unknown => {
      if (!isLast && (news.type === "complete" || news.type === "released")) return undefined;
      if (news.type !== "result") return onEvent?.({ ...news, job });
      const index = place(news.result.index);
      return index === undefined ? undefined : onEvent?.({ type: "result", result: record(index, news.result), job });
    };
    const own = { ...options, policy: isLast ? policy : { ...policy, until: "checked" as const } };
    return new JobRun(conun, job, { ...own, emit, dishonest, failed: () => count(FAILED) }).run();
  };

  // Only the last part is awaited to its end at first, so that no result waits for another job's challenge window.
  const outcomes: JobOutcome[] = [];
  for (const part of parts) outcomes.push(await runPart(part, part === parts.at(-1)));
  for (const [at, part] of parts.entries()) {
    if (policy.until !== "checked" && outcomes[at]?.windowEnd !== undefined) outcomes[at] = await runPart(part, true);
  }

  const total = (of: (outcome: JobOutcome) => number | undefined): number =>
    outcomes.reduce((all, outcome) => all + (of(outcome) ?? 0), 0);
  const states = outcomes.flatMap((outcome) => outcome.states);
  const bought = outcomes.flatMap((outcome) => outcome.bought);
  const bills = outcomes.flatMap(({ settled, bought }) => {
    const checks = sum(bought.map(({ spent }) => spent));
    return settled ? { ...settled, spent: settled.spent + checks, refunded: settled.refunded - checks } : [];
  });
  const timedSteps = total(({ checks }) => Number(checks?.timed?.steps ?? 0n));
  const secondsPerStep = total(({ checks }) => checks?.timed?.seconds) / timedSteps;
  return {
    results: endings.length - count(0),
    failed: count(FAILED),
    workers: new Set(states.flatMap(revealers)).size,
    localSeconds: timedSteps === 0 ? undefined : steps.reduce((all, one) => all + one, 0) * secondsPerStep,
    checked: {
      recomputed: total(({ checks }) => checks?.recomputed),
      corrected: total(({ checks }) => checks?.corrected),
      unchecked: total(({ checks }) => checks?.unchecked),
      liars: [...dishonest],
    },
    bought: total(({ checks }) => checks?.bought),
    forgeries: countForgeries(
      outcomes.flatMap(({ wrong }) => wrong),
      [...states, ...bought],
    ),
    cost: sum(await Promise.all([...states, ...bought].map((state) => costOf(job.client, state, options.signal)))),
    settled:
      bills[0] === undefined || bills.length < outcomes.length
        ? undefined
        : {
            ...bills[0],
            spent: sum(bills.map(({ spent }) => spent)),
            refunded: sum(bills.map(({ refunded }) => refunded)),
          },
    unfinished: total(({ unfinished }) => unfinished),
    windowEnd: Math.max(...outcomes.map(({ windowEnd = 0 }) => windowEnd)) || undefined,
  };
}

function revealers({ batches }: JobState): Address[] {
  return [...batches.values()].flatMap(({ assignments }) =>
    assignments.flatMap(({ resultRoot, operator }) => (resultRoot === undefined ? [] : [operator])),
  );
}

async function costOf(client: Client, { spec, spent, batches }: JobState, signal?: AbortSignal): Promise<bigint> {
  const prices = [...batches.values()].flatMap(({ assignments, count, stepPrice = spec.maxStepPrice }) =>
    assignments
      .filter(({ status }) => status === "revealed")
      .map(({ totalSteps = 0n }) => BigInt(count) * spec.taskFee + (totalSteps * stepPrice) / PRICED_STEPS),
  );
  if (prices.length === 0) return spent;
  const { requesterFee } = await getTerms(client, { number: spec.terms, signal });
  return spent + (sum(prices) * (MILLION + BigInt(requesterFee))) / MILLION;
}
