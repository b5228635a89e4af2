import { BigInt, Bytes } from "@graphprotocol/graph-ts";
import { BatchClaimed } from "../../generated/JobMarket/JobMarket";
import { Allotment, Assignment, Batch, Job, Owner, Reservation, Slot } from "../../generated/schema";
import { assignmentId, numberId, slotId } from "../ids";

/** The attempt that an event names. */
export function attemptOf(job: Bytes, batch: BigInt, slot: i32, turn: i32): Assignment {
  const id = assignmentId(job, batch, slot, turn);
  const fresh = Assignment.loadInBlock(id);
  return fresh !== null ? fresh : Assignment.load(id)!;
}

/** The attempt that holds a slot, for events that do not name it. */
export function holderOf(job: Bytes, batch: BigInt, slot: i32): Assignment {
  return Assignment.load(Slot.load(slotId(job, batch, slot))!.assignment)!;
}

/** The next attempt at a slot, with the stake that it holds. */
export function startAssignment(event: BatchClaimed, job: Job, batch: Batch): void {
  const claim = event.params;
  const id = assignmentId(job.id, claim.batch, claim.slot, claim.turn);
  const slot = new Slot(slotId(job.id, claim.batch, claim.slot));
  slot.batch = batch.id;
  slot.number = claim.slot;
  slot.assignment = id;
  slot.save();

  const allotment = Allotment.load(numberId(claim.allotmentId))!;
  allotment.reserved = allotment.reserved.plus(job.bond);
  allotment.save();
  const reservation = new Reservation(id);
  reservation.allotment = allotment.id;
  reservation.assignment = id;
  reservation.amount = job.bond;
  reservation.since = event.block.timestamp;
  reservation.save();

  const assignment = new Assignment(id);
  assignment.job = job.id;
  assignment.batch = batch.id;
  assignment.slot = slot.id;
  assignment.turn = claim.turn;
  assignment.round = batch.round;
  assignment.owner = claim.owner;
  assignment.operator = claim.operator;
  assignment.status = "CLAIMED";
  assignment.reservation = id;
  assignment.claimedAt = event.block.timestamp;
  assignment.deadline = claim.deadline;
  assignment.contests = 0;
  assignment.earned = BigInt.zero();
  assignment.withheld = BigInt.zero();
  assignment.penalty = BigInt.zero();
  assignment.save();
}

/**
 * Ends an attempt: it holds its slot no more, and what is left of its stake is free. The caller saves all three; returns
 * the allocation that the stake is of.
 */
export function endAssignment(
  assignment: Assignment,
  status: string,
  batch: Batch,
  owner: Owner,
  time: BigInt,
): Allotment {
  if (assignment.status == "COMMITTED") batch.unrevealed--;
  if (assignment.status == "REVEALED") batch.revealed--;
  batch.held--;
  assignment.status = status;
  assignment.contests = 0;
  assignment.endedAt = time;
  const reservation = Reservation.load(assignment.reservation)!;
  const allotment = Allotment.load(reservation.allotment)!;
  allotment.reserved = allotment.reserved.minus(reservation.amount);
  // What is reserved of a revoked allocation counts as allocated until then.
  if (allotment.revokedAt !== null) owner.allotted = owner.allotted.minus(reservation.amount);
  allotment.save();
  return allotment;
}
