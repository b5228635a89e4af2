import { toHex } from "@conun/vm";
import { concat, keccak, TAGS, toBytes } from "@conun/vm/internal";
import { ceilDiv, MILLION, min, PRICED_STEPS } from "./amounts.ts";
import { isFilling } from "./filling.ts";
import type { AuditStatus, JobSpec } from "./market.ts";
import type { Hex, JobId } from "./primitives.ts";
import { isProvable } from "./slots.ts";
import type { BatchState } from "./state.ts";

/** A batch is drawn at least so often where its owner has no record, in hundredths of the rate at which a lie breaks even. */
const LEAST_HUNDREDTHS = 150n;
/** The same where its owner has the longest record. */
const LOWEST_HUNDREDTHS = 125n;
const WORD = 32;

/** Workers ask for every batch at each look, and a draw takes a hash. */
const draws = new WeakMap<BatchState, { readonly seed: Hex; readonly jobId: JobId; readonly draw: number }>();

/** Whether a seed decides about an audit of a batch, and nobody has taken its slot. */
export function hasSeed(spec: JobSpec, batch: BatchState): boolean {
  return isProvable(spec) && batch.committed > 0 && batch.slots === spec.replicas && mostAuditRate(spec, batch) > 0;
}

/** Whether a batch may still be audited: nothing of it is public. */
export function awaitsAudit(spec: JobSpec, batch: BatchState): boolean {
  return hasSeed(spec, batch) && isFilling(batch);
}

/**
 * Whether a batch is drawn for an audit once its slots are filled, as far as can be said without a request: only then the
 * market has to be asked.
 *
 * @param seed Hash of the block of its last commitment.
 */
export function mayBeDrawn(spec: JobSpec, jobId: JobId, batch: BatchState, seed: Hex): boolean {
  if (!awaitsAudit(spec, batch)) return false;
  // Where a slot stays empty the batch is audited whatever its seed says.
  if (batch.committed < batch.slots) return true;
  const known = draws.get(batch);
  const draw = known?.seed === seed && known.jobId === jobId ? known.draw : drawOf(seed, jobId, batch.batch);
  draws.set(batch, { seed, jobId, draw });
  return draw < mostAuditRate(spec, batch);
}

/**
 * Whether a batch is to be audited, as the market answers. Until another block comes the chain does not know the seed, which
 * stands in the log of the last commitment already.
 */
export function isAudited(
  { status, rate }: { readonly status: AuditStatus; readonly rate: number },
  jobId: JobId,
  batch: bigint,
  seed: Hex,
): boolean {
  return status === "drawn" || (status === "waiting" && isDrawn(seed, jobId, batch, rate));
}

/**
 * Parts of a million with which a batch is drawn for an audit at most: the market's rate for an owner without a record.
 * What this does not draw nothing does.
 */
export function mostAuditRate(spec: JobSpec, batch: Pick<BatchState, "count" | "stepPrice">): number {
  return rateOf(spec, batch, LEAST_HUNDREDTHS);
}

/** Parts of a million with which a batch is drawn for an audit, whatever its owner's record. */
export function leastAuditRate(spec: JobSpec, batch: Pick<BatchState, "count" | "stepPrice">): number {
  return rateOf(spec, batch, LOWEST_HUNDREDTHS);
}

function rateOf(
  spec: JobSpec,
  { count, stepPrice }: Pick<BatchState, "count" | "stepPrice">,
  hundredths: bigint,
): number {
  if (!isProvable(spec)) return 0;
  const tasks = BigInt(count);
  const gain = spec.taskFee * tasks + (spec.limits.steps * tasks * (stepPrice ?? spec.maxStepPrice)) / PRICED_STEPS;
  return Math.max(spec.auditRate, auditRateFor(hundredths, gain, spec.bond));
}

/**
 * Parts of a million with which batches have to be audited so that lies do not pay.
 *
 * @param hundredths Of the rate at which a lie breaks even.
 * @param gain Wei that a lie brings.
 */
export function auditRateFor(hundredths: bigint, gain: bigint, bond: bigint): number {
  return gain === 0n ? 0 : Number(min(ceilDiv(hundredths * MILLION * gain, 100n * (gain + bond / 2n)), MILLION));
}

/** Whether a seed draws a batch at a rate in parts of a million. */
export function isDrawn(seed: Hex, jobId: JobId, batch: bigint, rate: number): boolean {
  return drawOf(seed, jobId, batch) < rate;
}

/** A number below a million. */
function drawOf(seed: Hex, jobId: JobId, batch: bigint): number {
  const number = new Uint8Array(WORD);
  new DataView(number.buffer).setBigUint64(WORD - 8, batch);
  const draw = keccak(concat([TAGS.audit, toBytes(seed), toBytes(jobId), number]));
  return Number(BigInt(toHex(draw)) % MILLION);
}
