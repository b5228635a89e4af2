import { formatCon, type JobSpec } from "@conun/sdk";
import type { Resources } from "@conun/sdk/internal";
import { mayHaveSegments } from "@conun/sdk/internal";
import { taskLimitsOf } from "@conun/sdk/private";
import {
  begins,
  canBeJoined,
  decodeExtension,
  isProvable,
  PROVABLE_STEPS,
  shareOf,
  windowSeconds,
} from "@conun/sdk/protocol";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import { taskPay } from "./price.ts";
import { type Refusal, refuse } from "./refusal.ts";
import type { JobAnnotations, JobView } from "./view.ts";

const BILLION = 10n ** 9n;

/** What a worker takes. Amounts in wei, sizes in bytes, addresses and ids in lower case. */
export interface Policy {
  /** Of a core. */
  readonly minPerHour: bigint;
  readonly minPerBillionSteps: bigint;
  readonly minPerTask: bigint;
  readonly maxTaskSeconds: number;
  readonly maxMemoryBytes: number;
  readonly maxOutputBytes: number;
  /** The limits that differ for segments of long tasks. */
  readonly segments: Pick<Policy, "maxTaskSeconds" | "maxOutputBytes">;
  /** What differs for programs that are billed by time. */
  readonly timed: { readonly minPerGpuHour: bigint; readonly maxMemoryBytes: number };
  /** Pools whose members may outvote this worker. */
  readonly quorumPools: readonly number[];
  /** Managers for whom those numbers hold although they were others' before a market upgrade. */
  readonly poolManagers: readonly string[];
  readonly maxBatchOutputBytes: number;
  readonly maxBondPerBatch: bigint | undefined;
  /** Takes jobs where several results have to agree, and none may be added where they do not. */
  readonly withoutSpare: boolean;
  /** Contracts that may judge results; lower case. */
  readonly resolvers: readonly string[];
  /** Longest time that a bond may be bound after the reveal. */
  readonly maxWindowSeconds: number;
  readonly acceptRequesters: readonly string[];
  readonly acceptPrograms: readonly string[];
  readonly refuseRequesters: readonly string[];
  readonly refusePrograms: readonly string[];
}

/** The policy for a job whose tasks are segments, or are not. */
export const policyFor = (policy: Policy, isSegment: boolean): Policy =>
  isSegment ? { ...policy, ...policy.segments } : policy;

/** The policy for a program that is billed by time. Its runtime checks the time limit, and its steps are no instructions. */
export const policyForTimed = (policy: Policy, { threads, gpus }: Resources): Policy => ({
  ...policy,
  minPerHour: policy.minPerHour * BigInt(threads) + policy.timed.minPerGpuHour * BigInt(gpus),
  minPerBillionSteps: 0n,
  maxTaskSeconds: Number.POSITIVE_INFINITY,
  maxMemoryBytes: policy.timed.maxMemoryBytes,
  maxOutputBytes: policy.maxBatchOutputBytes,
});

/** Whether a job's results rest on trust in its pool alone. Only such a job may have a program that is not deterministic. */
export const restsOnPool = (spec: JobSpec): boolean =>
  decodeExtension(spec).pool !== 0 && !isProvable(spec) && spec.replicas === 1;

/** Why an owner may not claim a pool's job; undefined for a member, and for a job without a pool. */
export function judgeMembership({ spec, members }: JobView, owner: string | undefined): Refusal | undefined {
  const { pool } = decodeExtension(spec);
  if (pool === 0 || owner === undefined || members?.has(owner.toLowerCase())) return undefined;
  if (members === undefined) return refuse("preparing", `the members of pool ${pool} are being read`);
  return refuse("not-in-pool", `pool ${pool}, owner ${owner}`);
}

/** Whether a job is taken for one of segments while its program is not known: single tasks that may write more than others. */
export const looksSegmented = ({ batchSize, limits }: JobSpec, policy: Policy): boolean =>
  batchSize === 1 && limits.outputBytes > policy.maxOutputBytes;

/** Whether the lists of requesters cannot be applied to a job yet: a long run posts its segments from an account of its own. */
export function needsRunOwner({ spec, runOwner }: JobView, policy: Policy): boolean {
  if (runOwner !== undefined || !mayHaveSegments(spec)) return false;
  const listed = [...policy.acceptRequesters, ...policy.refuseRequesters];
  return listed.length > 0 && !listed.includes(spec.requester.toLowerCase());
}

/** What running one task showed. */
export interface Sample {
  readonly seconds: number;
  readonly steps: bigint;
  readonly outputBytes: number;
}

/**
 * Whether a job is worth a look, from its specification alone; undefined if it is.
 *
 * @param stepPrice What a batch pays now for 10^9 steps, in wei.
 * @param providerFee Protocol fee off the worker's pay, parts of a million.
 * @param now Unix seconds on chain.
 */
export function judgeJob(
  job: JobView,
  policy: Policy,
  { now, stepPrice, providerFee }: { now: number; stepPrice: bigint; providerFee: number },
): Refusal | undefined {
  const { spec } = job;
  const isOpen = !job.isStoppedByAdministrator && begins(spec, { closed: job.closed, now });
  if (!isOpen && ![...job.batches.values()].some(canBeJoined)) {
    if (job.isStoppedByAdministrator) return refuse("job-stopped", "stopped");
    if (job.closed) return refuse("job-closed", "closed");
    return refuse("posting-over", `over since ${now - spec.postingDeadline} s`);
  }
  if (needsRunOwner(job, policy)) return refuse("preparing", "the owner of its long run is being looked up");
  // Only its program tells which sizes and prices apply.
  if (restsOnPool(spec)) return judgeTerms(spec, policy, job);
  return (
    judgeSpec(spec, policyFor(policy, looksSegmented(spec, policy)), job) ??
    judgeCeiling(spec, policy, stepPrice, providerFee)
  );
}

/** What of a specification is against the policy, whatever time it is and whatever is paid; undefined if nothing. */
export function judgeSpec(spec: JobSpec, policy: Policy, known: JobAnnotations = {}): Refusal | undefined {
  const limits = { ...spec.limits, outputBytes: taskLimitsOf(spec).outputBytes };
  return judgeTerms(spec, policy, known) ?? judgeLimits(limits, policy) ?? judgeBond(spec, policy);
}

/** Whether a job is open to an owner, and on terms that it accepts, whatever its program and its price are. */
export const mayTake = (job: JobView, owner: string, policy: Policy): boolean =>
  (judgeMembership(job, owner) ?? judgeTerms(job.spec, policy, job)) === undefined;

function judgeTerms(spec: JobSpec, policy: Policy, known: JobAnnotations): Refusal | undefined {
  if (spec.version !== 1 && spec.version !== 2) return refuse("spec-unknown", `version ${spec.version}`);
  const judged = isProvable(spec) ? judgeProvable(spec, policy) : judgeVotes(spec, policy, known);
  const accounts = known.runOwner ? [known.runOwner, spec.requester] : [spec.requester];
  return judged ?? judgeLists(accounts, spec.programId, policy);
}

function judgeVotes(spec: JobSpec, policy: Policy, { newManager }: JobAnnotations): Refusal | undefined {
  const { pool } = decodeExtension(spec);
  // Anybody can put an owner into a pool whose other members agree on a wrong result, and being outvoted costs stake.
  if (pool !== 0 && spec.replicas > 1 && !policy.quorumPools.includes(pool)) {
    return refuse("pool-not-accepted", `pool ${pool}`);
  }
  if (spec.replicas > 1 && newManager !== undefined && !policy.poolManagers.includes(newManager)) {
    const change = `pool ${pool} had another manager before the market was upgraded`;
    return refuse("pool-not-accepted", `${change}; add ${newManager} to accept.pool_managers if you trust it`);
  }
  if (policy.withoutSpare || spec.replicas === 1 || spec.maxReplicas > spec.replicas) return undefined;
  return refuse("no-spare-replica", `${spec.replicas} equal results of ${spec.maxReplicas}`);
}

/** Results that are judged: by whom, whether a game about them can be won, and for how long the bond is bound. */
function judgeProvable(spec: JobSpec, policy: Policy): Refusal | undefined {
  if (!policy.resolvers.includes(spec.resolver.toLowerCase())) return refuse("resolver-not-accepted", spec.resolver);
  if (spec.limits.steps > PROVABLE_STEPS) {
    return refuse("spec-unknown", `${spec.limits.steps} steps: a trace has 2^40`);
  }
  const window = windowSeconds(spec);
  if (window > policy.maxWindowSeconds) {
    const [asked, most] = [window, policy.maxWindowSeconds].map((one) => (one / 3600).toFixed(1));
    return refuse("window-too-long", `${asked} h of ${most} h`);
  }
  return undefined;
}

/** Whether a job pays enough and is fast enough, now that one of its tasks was run; undefined if so. */
export function judgeSample(
  spec: JobSpec,
  policy: Policy,
  { sample, stepPrice, providerFee }: { sample: Sample; stepPrice: bigint; providerFee: number },
): Refusal | undefined {
  if (sample.seconds > policy.maxTaskSeconds) {
    return refuse("task-too-long", `a task took ${sample.seconds.toFixed(1)} s of ${policy.maxTaskSeconds} s`);
  }
  const outputs = sample.outputBytes * spec.batchSize;
  if (outputs > policy.maxBatchOutputBytes) {
    return refuse("output-too-large", `about ${mib(BigInt(outputs))} MiB a batch`);
  }
  return judgePrice(spec, policy, { ...sample, stepPrice, providerFee });
}

/** @param accounts Those of the job's requester. */
export function judgeLists(accounts: readonly string[], programId: string, policy: Policy): Refusal | undefined {
  const isRequester = (listed: string): boolean => accounts.some((account) => account.toLowerCase() === listed);
  const program = programId.toLowerCase();
  if (policy.refuseRequesters.some(isRequester)) return refuse("requester-refused", accounts[0] ?? "");
  if (policy.refusePrograms.includes(program)) return refuse("program-refused", programId);
  if (policy.acceptRequesters.length > 0 && !policy.acceptRequesters.some(isRequester)) {
    return refuse("requester-not-accepted", accounts.at(-1) ?? "");
  }
  if (policy.acceptPrograms.length > 0 && !policy.acceptPrograms.includes(program)) {
    return refuse("program-not-accepted", programId);
  }
  return undefined;
}

export function judgeLimits({ pages, outputBytes }: JobSpec["limits"], policy: Policy): Refusal | undefined {
  const memory = pages * BigInt(WASM_PAGE_BYTES);
  if (memory > BigInt(policy.maxMemoryBytes)) {
    return refuse("memory-too-large", `${mib(memory)} MiB of ${mib(BigInt(policy.maxMemoryBytes))} MiB`);
  }
  if (outputBytes > BigInt(policy.maxOutputBytes)) {
    return refuse("output-too-large", `${mib(outputBytes)} MiB a task of ${mib(BigInt(policy.maxOutputBytes))} MiB`);
  }
  return undefined;
}

function judgeBond(spec: JobSpec, policy: Policy): Refusal | undefined {
  if (policy.maxBondPerBatch !== undefined && spec.bond > policy.maxBondPerBatch) {
    return refuse("bond-too-high", `${formatCon(spec.bond)} CON of ${formatCon(policy.maxBondPerBatch)} CON`);
  }
  return undefined;
}

/**
 * Pay and floor both grow with the steps in a straight line, so a job that is too cheap for a task of no steps and for
 * one of all steps is too cheap for every task.
 */
function judgeCeiling(spec: JobSpec, policy: Policy, stepPrice: bigint, providerFee: number): Refusal | undefined {
  const none = judgePrice(spec, policy, { steps: 0n, stepPrice, providerFee });
  return none && judgePrice(spec, policy, { steps: spec.limits.steps, stepPrice, providerFee });
}

function judgePrice(
  spec: JobSpec,
  policy: Policy,
  {
    steps,
    seconds = 0,
    stepPrice,
    providerFee,
  }: { steps: bigint; seconds?: number; stepPrice: bigint; providerFee: number },
): Refusal | undefined {
  const pay = taskPay(spec, stepPrice, steps, providerFee);
  const forTime = shareOf(policy.minPerHour, seconds) / 3600n;
  const floor = policy.minPerTask + (policy.minPerBillionSteps * steps) / BILLION + forTime;
  if (pay >= floor) return undefined;
  return refuse(
    "too-cheap",
    `${formatCon(pay)} CON for a task of ${steps} steps, your floor is ${formatCon(floor)} CON`,
  );
}

function mib(bytes: bigint): string {
  return (Number(bytes) / 2 ** 20).toFixed(bytes < 2n ** 20n ? 2 : 0);
}
