import { ceilDiv, MILLION, max, PRICED_STEPS, UNIT } from "../../protocol/amounts.ts";
import { auditRateFor, mostAuditRate } from "../../protocol/audits.ts";
import type { ChainParameters, JobSpec, TaskLimits, Terms } from "../../protocol/market.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { replaySeconds } from "../../protocol/revealing.ts";
import { batchRange } from "../../protocol/spec.ts";
import { SLOWEST_STEPS } from "../../protocol/speeds.ts";
import { windowSeconds } from "../../protocol/windows.ts";
import type { Measurement } from "../local/measure.ts";

/** Bonds in most that a batch can pay: the burned half is fifty times that, so that few batches need an audit. */
const BOND_MULTIPLE = 100n;
/** Audits asked for, in hundredths of the rate at which a lie breaks even. A record never lowers it. */
const AUDIT_HUNDREDTHS = 125n;
/** What any market takes at least where the owner has the longest record, likewise: newer ones take 125. */
const LONGEST_RECORD_HUNDREDTHS = 15n;
/** Seconds in which a watcher finds a result and fetches what it needs, on a chain where nothing takes long. */
const FETCH_SECONDS = 2;
/** Seconds in which a loaded machine or a browser notices a wrong result and challenges it, despite a short RPC outage. */
const NOTICE_SECONDS = 60;
/** A chain whose minimum window is below this many seconds was set up for tests, which must not wait that long. */
const TEST_WINDOW = 5;
/** Seconds of replay that a window should have room for, in times the chain's least window. */
const REPLAYS = 4;

/** Steps that a slow machine takes once more without making the window much longer than the chain's least. */
export const stepsInWindow = ({ minWindow }: ChainParameters): bigint => BigInt(REPLAYS * minWindow) * SLOWEST_STEPS;

/** Tasks of a batch whose steps are {@link stepsInWindow}, one at least. */
export function provableBatchSize({ steps }: TaskLimits, parameters: ChainParameters): bigint {
  return max(stepsInWindow(parameters) / steps, 1n);
}

export const isTestChain = ({ minWindow }: ChainParameters): boolean => minWindow < TEST_WINDOW;

/** Seconds of a default window before any time for replay. */
export function usualWindow(parameters: ChainParameters): number {
  return Math.max(2 * parameters.minWindow + FETCH_SECONDS, isTestChain(parameters) ? 0 : NOTICE_SECONDS);
}

/** Seconds from the last result to payment in a version 1 job, which must allow a replay of the batch's step limit. */
export function planWindow(
  spec: Pick<JobSpec, "taskCount" | "batchSize" | "limits">,
  parameters: ChainParameters,
  wanted: number | undefined,
): number {
  const replay = replaySeconds(BigInt(batchRange(spec, 0n).count) * spec.limits.steps);
  return replay + Math.max(parameters.minWindow, wanted === undefined ? usualWindow(parameters) : wanted - replay);
}

/** Seconds of a full batch's challenge window, by the measured steps; at the step limit if nothing was measured. */
export function expectedWindow({ spec, measured }: { spec: JobSpec; measured: Measurement | undefined }): number {
  return windowSeconds(spec, measured && measured.meanSteps * BigInt(batchRange(spec, 0n).count));
}

/** The most that a batch can pay one worker, in wei. */
export function mostPaid(
  spec: Pick<JobSpec, "taskFee" | "maxStepPrice" | "taskCount" | "batchSize" | "limits">,
): bigint {
  const tasks = BigInt(batchRange(spec, 0n).count);
  return spec.taskFee * tasks + (spec.limits.steps * tasks * spec.maxStepPrice) / PRICED_STEPS;
}

/** Bond of a provable job in wei: an even number of units, many times what a lie can win. */
export function planProvableBond(most: bigint, { expiryFloor }: Terms): bigint {
  return max(ceilDiv(BOND_MULTIPLE * most, 2n * UNIT), 5n * expiryFloor) * 2n * UNIT;
}

/** Parts of a million with which batches are audited whatever their workers' records. */
export const planAuditRate = (most: bigint, bond: bigint): number => auditRateFor(AUDIT_HUNDREDTHS, most, bond);

/** Parts of a million with which a full batch is audited, by the record of its worker's owner. */
export function auditRateOf(spec: JobSpec, record: "none" | "longest" = "none"): number {
  if (spec.resolver === NOBODY) return 0;
  if (record === "none") return mostAuditRate(spec, { ...batchRange(spec, 0n), stepPrice: undefined });
  return Math.max(spec.auditRate, auditRateFor(LONGEST_RECORD_HUNDREDTHS, mostPaid(spec), spec.bond));
}

/** The share of a job's batches that is audited, if that is more than deterrence needs; otherwise 0. */
export function extraAuditShare(spec: JobSpec): number {
  const isRaised = spec.resolver !== NOBODY && spec.auditRate > planAuditRate(mostPaid(spec), spec.bond);
  return isRaised ? spec.auditRate / Number(MILLION) : 0;
}
