import { BigInt, Bytes, ethereum } from "@graphprotocol/graph-ts";
import { Assignment, Batch, Job, Settlement } from "../../generated/schema";
import { batchId } from "../ids";
import { addPrice, intervalsAt } from "./intervals";
import { totals } from "./totals";

/** A batch; one that nobody has touched yet is open. */
export function batchOf(job: Job, number: BigInt): Batch {
  const known = Batch.load(batchId(job.id, number));
  return known !== null ? known : newBatch(job, number);
}

/** The batch of an assignment. Often the same block touched it before, and then the database need not be asked. */
export function heldBatch(assignment: Assignment): Batch {
  const fresh = Batch.loadInBlock(assignment.batch);
  return fresh !== null ? fresh : Batch.load(assignment.batch)!;
}

export function newBatch(job: Job, number: BigInt): Batch {
  const batch = new Batch(batchId(job.id, number));
  batch.job = job.id;
  batch.number = number;
  batch.firstTask = number.times(job.batchSize);
  const left = job.taskCount.minus(batch.firstTask);
  batch.taskCount = left.lt(job.batchSize) ? left : job.batchSize;
  batch.status = "OPEN";
  batch.round = 0;
  batch.slotCount = firstSlots(job);
  batch.audited = false;
  batch.reserved = BigInt.zero();
  batch.held = 0;
  batch.unrevealed = 0;
  batch.revealed = 0;
  batch.earned = BigInt.zero();
  return batch;
}

/** Sets what a batch has reserved in its job's budget. */
export function reserve(job: Job, batch: Batch, amount: BigInt): void {
  job.reserved = job.reserved.plus(amount).minus(batch.reserved);
  batch.reserved = amount;
}

/** A batch that nobody holds any more is as if it was never claimed: its reservation ends, its price is open. */
export function vacate(job: Job, batch: Batch): void {
  if (batch.status != "OPEN" || batch.held > 0) return;
  reserve(job, batch, BigInt.zero());
  batch.stepPrice = null;
  batch.slotCount = firstSlots(job);
}

/** Slots that a batch begins with: where workers vote, so many that two opinions bring a quorum, if the job allows it. */
function firstSlots(job: Job): i32 {
  if (job.resolver !== null) return job.replicas;
  return min<i32>(job.maxReplicas, 2 * job.replicas - 1);
}

/**
 * Goes on once an attempt was refuted. When all that committed have revealed the window of those that are left runs; where
 * none is left the batch is as if it was never claimed.
 */
export function goOn(job: Job, batch: Batch): void {
  if (batch.unrevealed > 0) return;
  batch.status = batch.revealed > 0 ? "REVEALED" : "OPEN";
  vacate(job, batch);
}

/** Ends a batch, with a result or, where `root` is null, without one. `paid` left the budget. */
export function endBatch(
  job: Job,
  batch: Batch,
  root: Bytes | null,
  steps: BigInt,
  paid: BigInt,
  event: ethereum.Event,
): void {
  const settlement = new Settlement(batch.id);
  const fees = paid.minus(batch.earned);
  // A price in a pool faces no competition, so it is not a market price.
  const price = job.pool == 0 ? batch.stepPrice : null;
  settlement.job = job.id;
  settlement.batch = batch.id;
  settlement.resultRoot = root;
  settlement.steps = steps;
  settlement.stepPrice = price;
  settlement.paid = paid;
  settlement.earned = batch.earned;
  settlement.fees = fees;
  settlement.time = event.block.timestamp;
  settlement.transaction = event.transaction.hash;
  settlement.save();
  batch.settlement = settlement.id;
  reserve(job, batch, BigInt.zero());
  job.spent = job.spent.plus(paid);

  const one = BigInt.fromI32(1);
  const market = totals();
  market.spent = market.spent.plus(paid);
  market.earned = market.earned.plus(batch.earned);
  market.fees = market.fees.plus(fees);
  const intervals = intervalsAt(event.block.timestamp);
  for (let i = 0; i < intervals.length; i++) {
    intervals[i].payouts = intervals[i].payouts.plus(batch.earned);
    intervals[i].fees = intervals[i].fees.plus(fees);
  }
  if (root === null) {
    batch.status = "REFUNDED";
    job.refundedBatches = job.refundedBatches.plus(one);
    market.refundedBatches = market.refundedBatches.plus(one);
  } else {
    batch.status = "SETTLED";
    job.settledBatches = job.settledBatches.plus(one);
    job.tasks = job.tasks.plus(batch.taskCount);
    job.steps = job.steps.plus(steps);
    market.settledBatches = market.settledBatches.plus(one);
    market.tasks = market.tasks.plus(batch.taskCount);
    market.steps = market.steps.plus(steps);
    for (let i = 0; i < intervals.length; i++) {
      intervals[i].batches++;
      intervals[i].tasks = intervals[i].tasks.plus(batch.taskCount);
      intervals[i].steps = intervals[i].steps.plus(steps);
      if (price !== null) addPrice(intervals[i], price);
    }
  }
  for (let i = 0; i < intervals.length; i++) intervals[i].save();
  market.save();
  batch.save();
  job.save();
}
