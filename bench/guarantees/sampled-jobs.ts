// Jobs beside a forger, with the product's planner and sampler but without workers. Every audit is answered by an honest owner,
// and one forgery that is found corrects all of the forger's results.
import { parametersOf } from "@conun/contracts/internal/deploy";
import { MILLION } from "../../sdk/src/protocol/amounts.ts";
import { untouched } from "../../sdk/src/protocol/batch.ts";
import type { JobSpec } from "../../sdk/src/protocol/market.ts";
import { type Address, NOBODY, ZERO_HASH } from "../../sdk/src/protocol/primitives.ts";
import { batchCount } from "../../sdk/src/protocol/spec.ts";
import { ORDINARY_STEPS } from "../../sdk/src/protocol/speeds.ts";
import type { BatchState } from "../../sdk/src/protocol/state.ts";
import { planJob } from "../../sdk/src/requester/plan/plan.ts";
import type { TaskResult } from "../../sdk/src/requester/track/outputs.ts";
import type { Arrival, Drawn } from "../../sdk/src/requester/verify/arrival.ts";
import { DEFAULT_CONFIDENCE } from "../../sdk/src/requester/verify/confidence.ts";
import { ConfidenceChecks } from "../../sdk/src/requester/verify/confidence-checks.ts";
import { FORGERS, type ForgedJob, OWNERS } from "./forgers.ts";

const RESOLVER: Address = `0x${"01".repeat(20)}`;
const NEVER = new AbortController().signal;

interface Batch {
  readonly state: BatchState;
  readonly owner: number;
  readonly tasks: readonly number[];
}

const stepsOf = ({ seconds }: ForgedJob): bigint => BigInt(Math.round(seconds * Number(ORDINARY_STEPS)));

/** The job on a private network. */
function plan(job: ForgedJob): JobSpec {
  const { terms, chainParameters: parameters } = parametersOf.own;
  const measured = { tasks: 8, maxSteps: stepsOf(job), meanSteps: stepsOf(job), seconds: job.seconds, cut: false };
  const work = {
    programId: ZERO_HASH,
    tasksRoot: ZERO_HASH,
    manifestDigest: ZERO_HASH,
    taskCount: job.tasks,
    measured,
  };
  const market = { terms: { ...terms, expiryFloor: BigInt(terms.expiryFloor), number: 1 }, parameters, now: 0 };
  const chain = { ...market, resolver: RESOLVER, owners: OWNERS } as const;
  return planJob(job.isAway ? { checkedBy: "audits" } : {}, work, chain, { requester: NOBODY, salt: ZERO_HASH });
}

/** The owners take the batches in turns. Owner 0 is the forger. */
function deal(spec: JobSpec): Batch[] {
  return Array.from({ length: Number(batchCount(spec)) }, (_, batch) => {
    const state = untouched(spec, BigInt(batch));
    const tasks = Array.from({ length: state.count }, (_, at) => Number(state.firstTask) + at);
    return { state, owner: batch % OWNERS, tasks };
  });
}

function forgedTasks({ forger }: ForgedJob, batches: readonly Batch[]): Set<number> {
  const own = batches.filter(({ owner }) => owner === 0);
  const places = own.flatMap(({ tasks }, batch) => tasks.map((task) => ({ task, batch })));
  const forged = places.filter(({ batch }, result) => FORGERS[forger]({ result, batch, results: places.length }));
  return new Set(forged.map(({ task }) => task));
}

/** The tasks that the requester recomputes. Drawing them only at the end gives the fewest. */
function sample(job: ForgedJob, spec: JobSpec, batches: readonly Batch[], audited: ReadonlySet<Batch>): number[] {
  const drawn: number[] = [];
  const checks = new ConfidenceChecks({
    countsAudits: true,
    spec,
    confidence: DEFAULT_CONFIDENCE,
    signal: NEVER,
    check: ({ leaf }) => drawn.push(leaf.taskIndex),
    checkAt: ({ batch }, position) => drawn.push(Number(batch) * spec.batchSize + position),
    awaitAgreement: () => undefined,
  });
  const result = { steps: stepsOf(job) } as TaskResult;
  // The forger's sample depends on the number of honest owners, but not on their other batches.
  for (const batch of batches.filter(({ owner }, at) => owner === 0 || at < OWNERS)) {
    const { state, owner, tasks } = batch;
    const owners = new Set(audited.has(batch) ? [`${owner}`, "auditor"] : [`${owner}`]);
    const arrival = { batch: state.batch, owners } as Arrival;
    const candidates = tasks.map((taskIndex) => () => ({ arrival, leaf: { taskIndex } }) as Drawn);
    checks.add(arrival, state, Array<TaskResult>(tasks.length).fill(result), candidates);
  }
  checks.draw(1);
  return drawn;
}

/** The share of so many such jobs that end entirely right. */
export function rightShare(job: ForgedJob, jobs: number): number {
  const spec = plan(job);
  const batches = deal(spec);
  const forged = forgedTasks(job, batches);
  const isForged = (task: number): boolean => forged.has(task);
  const isRight = (): boolean => {
    const audited = batches.filter(() => Math.random() * Number(MILLION) < spec.auditRate);
    return (
      audited.some(({ tasks }) => tasks.some(isForged)) || sample(job, spec, batches, new Set(audited)).some(isForged)
    );
  };
  return Array.from({ length: jobs }, isRight).filter(Boolean).length / jobs;
}
