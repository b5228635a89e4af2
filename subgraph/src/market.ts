import { BigInt, Bytes, ethereum } from "@graphprotocol/graph-ts";
import {
  AssignmentExpired,
  AssignmentPaid,
  AssignmentRefuted,
  AssignmentReleased,
  AuditLotteryBegun,
  AuditOpened,
  BatchClaimed,
  BatchRefunded,
  BatchReopened,
  BatchSettled,
  CallbackNotified,
  ClaimsStopped,
  ContestEnded,
  FeeReceiverSet,
  FeesCollected,
  JobClosed,
  JobFunded,
  JobPosted,
  JobRefunded,
  OutputsAnnounced,
  OutputsDelivered,
  OutputShown,
  PayReleased,
  PayWithheld,
  PrepaidChanged,
  ReplicaAdded,
  ResolverAdded,
  ResolverClosed,
  ResolverVoided,
  ResultCommitted,
  ResultContested,
  ResultRevealed,
  SlashOverturned,
  TermsSet,
  Withdrawn,
} from "../generated/JobMarket/JobMarket";
import { Allotment, Assignment, Job, Owner, Penalty, Reservation, Resolver, Slash, Terms } from "../generated/schema";
import { DisputeGame, JobManifest } from "../generated/templates";
import { LONGEST_CID, numberId } from "./ids";
import { eventBefore, log } from "./log";
import { accountOf, addCredit, addWithdrawal } from "./state/accounts";
import { attemptOf, endAssignment, holderOf, startAssignment } from "./state/assignments";
import { batchOf, endBatch, goOn, heldBatch, newBatch, reserve, vacate } from "./state/batches";
import { jobFrom, payerOf } from "./state/jobs";
import { fromUnits } from "./state/owners";
import { addFee, clearRecord } from "./state/records";
import { countActive, intervalsAt } from "./state/intervals";
import { totals } from "./state/totals";

// ---------------------------------------------------------------------------------------------------- jobs

export function handleJobPosted(event: JobPosted): void {
  const job = jobFrom(event);
  // Anybody may post with a manifest URI that leads nowhere, and of any length, which no index takes.
  const manifest = job.hint.split(" ")[0];
  if (manifest.length > 0 && manifest.length <= LONGEST_CID) {
    job.manifest = manifest;
    JobManifest.create(manifest);
  }
  accountOf(job.requester).save();
  pay(job, job.requester, event.params.spec.budget);
  const market = totals();
  market.jobCount++;
  market.save();
  const intervals = intervalsAt(event.block.timestamp);
  for (let i = 0; i < intervals.length; i++) {
    intervals[i].jobs++;
    intervals[i].save();
  }
  log(event, "JobPosted", job.id);
}

export function handleJobFunded(event: JobFunded): void {
  accountOf(event.params.payer).save();
  pay(Job.load(event.params.jobId)!, event.params.payer, event.params.amount);
  log(event, "JobFunded", event.params.jobId);
}

function pay(job: Job, address: Bytes, amount: BigInt): void {
  const payer = payerOf(job.id, address);
  payer.paid = payer.paid.plus(amount);
  payer.save();
  job.funded = job.funded.plus(amount);
  job.save();
  const market = totals();
  market.funded = market.funded.plus(amount);
  market.save();
}

export function handleJobClosed(event: JobClosed): void {
  const job = Job.load(event.params.jobId)!;
  job.closedAt = event.block.timestamp;
  job.save();
  log(event, "JobClosed", job.id);
}

export function handleJobRefunded(event: JobRefunded): void {
  const amount = event.params.amount;
  const job = Job.load(event.params.jobId)!;
  job.refunded = job.refunded.plus(amount);
  job.save();
  const payer = payerOf(job.id, event.params.payer);
  payer.refunded = payer.refunded.plus(amount);
  payer.save();
  const market = totals();
  market.refunded = market.refunded.plus(amount);
  market.save();
  addCredit(event.params.payer, amount);
  log(event, "JobRefunded", job.id);
}

// ---------------------------------------------------------------------------------------------------- batches

export function handleBatchClaimed(event: BatchClaimed): void {
  const job = Job.load(event.params.jobId)!;
  // The first claim of one replica begins its batch: the database need not be asked for it.
  const first = job.replicas == 1 && event.params.slot == 0 && event.params.turn == 0;
  const batch = first ? newBatch(job, event.params.batch) : batchOf(job, event.params.batch);
  startAssignment(event, job, batch);
  reserve(job, batch, event.params.reserved);
  // An audit, which takes the slot behind the last one, has a price of its own.
  if (job.resolver === null || event.params.slot < job.replicas) batch.stepPrice = event.params.stepPrice;
  batch.held++;
  batch.save();
  job.save();
  const owner = Owner.load(event.params.owner)!;
  owner.claims++;
  countActive(owner, event.block.timestamp);
  owner.save();
  log(event, "BatchClaimed", job.id);
}

export function handleResultCommitted(event: ResultCommitted): void {
  const assignment = attemptOf(event.params.jobId, event.params.batch, event.params.slot, event.params.turn);
  assignment.status = "COMMITTED";
  assignment.commitment = event.params.commitment;
  assignment.committedAt = event.block.timestamp;
  assignment.save();
  const batch = heldBatch(assignment);
  batch.unrevealed++;
  batch.save();
  log(event, "ResultCommitted", event.params.jobId);
}

export function handleResultRevealed(event: ResultRevealed): void {
  const assignment = attemptOf(event.params.jobId, event.params.batch, event.params.slot, event.params.turn);
  assignment.status = "REVEALED";
  assignment.resultRoot = event.params.resultRoot;
  assignment.steps = event.params.totalSteps;
  assignment.hint = event.params.hint;
  assignment.revealedAt = event.block.timestamp;
  assignment.save();
  const batch = heldBatch(assignment);
  batch.unrevealed--;
  batch.revealed++;
  if (batch.unrevealed == 0) batch.status = "REVEALED";
  batch.save();
  log(event, "ResultRevealed", event.params.jobId);
}

export function handleOutputsAnnounced(event: OutputsAnnounced): void {
  const assignment = attemptOf(event.params.jobId, event.params.batch, event.params.slot, event.params.turn);
  assignment.announcedHint = event.params.hint;
  assignment.save();
  log(event, "OutputsAnnounced", event.params.jobId);
}

export function handleReplicaAdded(event: ReplicaAdded): void {
  log(event, "ReplicaAdded", event.params.jobId);
}

export function handleAuditLotteryBegun(event: AuditLotteryBegun): void {
  log(event, "AuditLotteryBegun", event.params.jobId);
}

export function handleAuditOpened(event: AuditOpened): void {
  const batch = batchOf(Job.load(event.params.jobId)!, event.params.batch);
  batch.slotCount = event.params.slots;
  batch.audited = true;
  batch.save();
  log(event, "AuditOpened", event.params.jobId);
}

export function handleBatchReopened(event: BatchReopened): void {
  const batch = batchOf(Job.load(event.params.jobId)!, event.params.batch);
  batch.round = event.params.round;
  batch.save();
  log(event, "BatchReopened", event.params.jobId);
}

export function handleBatchSettled(event: BatchSettled): void {
  const result = event.params;
  const job = Job.load(result.jobId)!;
  endBatch(job, batchOf(job, result.batch), result.resultRoot, result.totalSteps, result.paid, event);
  log(event, "BatchSettled", job.id);
}

export function handleBatchRefunded(event: BatchRefunded): void {
  const job = Job.load(event.params.jobId)!;
  endBatch(job, batchOf(job, event.params.batch), null, BigInt.zero(), event.params.paid, event);
  log(event, "BatchRefunded", job.id);
}

export function handleCallbackNotified(event: CallbackNotified): void {
  log(event, "CallbackNotified", event.params.jobId);
}

// ---------------------------------------------------------------------------------------------------- assignments

export function handleAssignmentReleased(event: AssignmentReleased): void {
  const attempt = attemptOf(event.params.jobId, event.params.batch, event.params.slot, event.params.turn);
  leave(attempt, "RELEASED", event.params.batch, event.params.penaltyUnits, event);
  log(event, "AssignmentReleased", event.params.jobId);
}

export function handleAssignmentExpired(event: AssignmentExpired): void {
  const attempt = attemptOf(event.params.jobId, event.params.batch, event.params.slot, event.params.turn);
  leave(attempt, "EXPIRED", event.params.batch, event.params.penaltyUnits, event);
  log(event, "AssignmentExpired", event.params.jobId);
}

/** Ends an attempt that left its slot before it was paid, for a penalty. */
function leave(assignment: Assignment, status: string, number: BigInt, units: BigInt, event: ethereum.Event): void {
  const job = Job.load(assignment.job)!;
  const batch = batchOf(job, number);
  const owner = Owner.load(assignment.owner)!;
  endAssignment(assignment, status, batch, owner, event.block.timestamp);
  if (status == "EXPIRED") owner.expired++;
  vacate(job, batch);
  if (!units.isZero()) {
    const penalty = new Penalty(assignment.id);
    penalty.owner = owner.id;
    penalty.assignment = assignment.id;
    penalty.reason = status;
    penalty.amount = fromUnits(units);
    penalty.time = event.block.timestamp;
    penalty.transaction = event.transaction.hash;
    penalty.save();
    assignment.penalty = penalty.amount;
  }
  assignment.save();
  owner.save();
  batch.save();
  job.save();
}

export function handleAssignmentPaid(event: AssignmentPaid): void {
  const earned = event.params.earned;
  const jobId = event.params.jobId;
  const owner = Owner.load(event.params.owner)!;
  const assignment = holderOf(jobId, event.params.batch, event.params.slot);
  const batch = heldBatch(assignment);
  const allotment = endAssignment(assignment, "PAID", batch, owner, event.block.timestamp);
  assignment.earned = earned;
  assignment.save();
  batch.earned = batch.earned.plus(earned);
  batch.save();
  owner.earned = owner.earned.plus(earned);
  owner.paid++;
  // Stake for results that are voted on is allocated to the market; for those that a resolver judges, to that.
  if (allotment.scope != event.address) addFee(owner, earned, Job.load(jobId)!, event);
  owner.save();
  addCredit(owner.id, earned);
  log(event, "AssignmentPaid", jobId);
}

export function handlePayWithheld(event: PayWithheld): void {
  const assignment = holderOf(event.params.jobId, event.params.batch, event.params.slot);
  withhold(assignment, event.params.amount);
  // The market adds no pay that it withholds to a record, neither later.
  const reservation = Reservation.load(assignment.reservation)!;
  if (Allotment.load(reservation.allotment)!.scope != event.address) {
    addFee(Owner.load(assignment.owner)!, event.params.amount.neg(), Job.load(event.params.jobId)!, event);
  }
  log(event, "PayWithheld", event.params.jobId);
}

export function handlePayReleased(event: PayReleased): void {
  withhold(holderOf(event.params.jobId, event.params.batch, event.params.slot), event.params.amount.neg());
  log(event, "PayReleased", event.params.jobId);
}

/** What is withheld is no credit: it counts as one again just before the market sends it. */
function withhold(assignment: Assignment, amount: BigInt): void {
  assignment.withheld = assignment.withheld.plus(amount);
  assignment.save();
  const owner = Owner.load(assignment.owner)!;
  owner.withheld = owner.withheld.plus(amount);
  owner.save();
  addCredit(owner.id, amount.neg());
}

export function handleOutputsDelivered(event: OutputsDelivered): void {
  log(event, "OutputsDelivered", event.params.jobId);
}

export function handleOutputShown(event: OutputShown): void {
  log(event, "OutputShown", event.params.jobId);
}

export function handleAssignmentRefuted(event: AssignmentRefuted): void {
  const job = Job.load(event.params.jobId)!;
  const batch = batchOf(job, event.params.batch);
  const owner = Owner.load(event.params.owner)!;
  const assignment = holderOf(job.id, event.params.batch, event.params.slot);
  const silent = assignment.status == "COMMITTED";
  endAssignment(assignment, "REFUTED", batch, owner, event.block.timestamp);
  if (!event.params.slashedUnits.isZero()) {
    const slash = Slash.load(Allotment.load(numberId(event.params.allotmentId))!.lastSlash!)!;
    slash.assignment = assignment.id;
    slash.save();
    assignment.slash = slash.id;
  }
  assignment.save();
  owner.refuted++;
  // Who was outvoted keeps its record: it need not have lied.
  if (silent || job.resolver !== null) clearRecord(owner, job, event);
  goOn(job, batch);
  owner.save();
  batch.save();
  job.save();
  const market = totals();
  market.refutations++;
  market.save();
  const intervals = intervalsAt(event.block.timestamp);
  for (let i = 0; i < intervals.length; i++) {
    intervals[i].refutations++;
    intervals[i].save();
  }
  log(event, "AssignmentRefuted", job.id);
}

export function handleResultContested(event: ResultContested): void {
  setContests(event.params.jobId, event.params.batch, event.params.slot, event.params.turn, event.params.contests);
  log(event, "ResultContested", event.params.jobId);
}

export function handleContestEnded(event: ContestEnded): void {
  setContests(event.params.jobId, event.params.batch, event.params.slot, event.params.turn, event.params.contests);
  log(event, "ContestEnded", event.params.jobId);
}

function setContests(job: Bytes, batch: BigInt, slot: i32, turn: i32, contests: BigInt): void {
  const assignment = attemptOf(job, batch, slot, turn);
  assignment.contests = contests.toI32();
  assignment.save();
}

// ---------------------------------------------------------------------------------------------------- money

export function handleWithdrawn(event: Withdrawn): void {
  addWithdrawal(event, event.params.owner, "EARNINGS", event.params.amount);
  log(event, "Withdrawn");
}

/** What is prepaid comes out of a transfer, or of a job that is closed; it goes into one that is posted, or is sent. */
export function handlePrepaidChanged(event: PrepaidChanged): void {
  const account = accountOf(event.params.requester);
  const change = event.params.balance.minus(account.prepaid);
  const before = eventBefore(event);
  const name = before === null ? "" : before.name;
  // A job's refund counted as credit, and so does whatever the market is about to send.
  const fromJob = change.gt(BigInt.zero()) && name == "JobRefunded";
  const sent = change.lt(BigInt.zero()) && name != "JobPosted";
  if (fromJob || sent) account.credit = account.credit.minus(change);
  account.prepaid = event.params.balance;
  account.save();
  log(event, "PrepaidChanged");
}

export function handleFeesCollected(event: FeesCollected): void {
  const market = totals();
  market.feesCollected = market.feesCollected.plus(event.params.amount);
  market.save();
  addCredit(event.params.receiver, event.params.amount);
  log(event, "FeesCollected");
}

// ---------------------------------------------------------------------------------------------------- governance

export function handleTermsSet(event: TermsSet): void {
  const values = event.params.values;
  const terms = new Terms(numberId(event.params.terms));
  terms.number = event.params.terms.toI32();
  terms.requesterFee = values.requesterFee;
  terms.providerFee = values.providerFee;
  terms.expiryFloor = fromUnits(values.expiryFloor);
  terms.expiryRate = values.expiryRate;
  terms.lonelyShare = values.lonelyShare;
  terms.setAt = event.block.timestamp;
  terms.save();
  const market = totals();
  market.address = event.address;
  market.terms = terms.id;
  market.save();
  log(event, "TermsSet");
}

export function handleFeeReceiverSet(event: FeeReceiverSet): void {
  const market = totals();
  market.feeReceiver = event.params.receiver;
  market.save();
  log(event, "FeeReceiverSet");
}

export function handleClaimsStopped(event: ClaimsStopped): void {
  const market = totals();
  market.claimsStoppedUntil = event.params.until;
  market.save();
  log(event, "ClaimsStopped");
}

export function handleResolverAdded(event: ResolverAdded): void {
  const resolver = new Resolver(event.params.resolver);
  resolver.status = "ADDED";
  resolver.addedAt = event.block.timestamp;
  resolver.save();
  DisputeGame.create(event.params.resolver);
  log(event, "ResolverAdded");
}

export function handleResolverClosed(event: ResolverClosed): void {
  const resolver = Resolver.load(event.params.resolver)!;
  resolver.closedAt = event.block.timestamp;
  resolver.save();
  log(event, "ResolverClosed");
}

export function handleSlashOverturned(event: SlashOverturned): void {
  log(event, "SlashOverturned");
}

export function handleResolverVoided(event: ResolverVoided): void {
  const resolver = Resolver.load(event.params.resolver)!;
  resolver.status = "VOID";
  resolver.voidedAt = event.block.timestamp;
  resolver.save();
  log(event, "ResolverVoided");
}
