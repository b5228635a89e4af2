import { Address, BigInt, Bytes, ethereum } from "@graphprotocol/graph-ts";
import { JobPosted } from "../../generated/JobMarket/JobMarket";
import { Job, Payer } from "../../generated/schema";
import { numberId, pairId } from "../ids";

/** A job as it was posted. */
export function jobFrom(event: JobPosted): Job {
  const spec = event.params.spec;
  const job = new Job(event.params.jobId);
  job.requester = event.params.requester;
  job.programId = spec.programId;
  job.tasksRoot = spec.tasksRoot;
  job.taskCount = spec.taskCount;
  job.batchSize = spec.batchSize;
  job.batchCount = spec.taskCount.plus(spec.batchSize).minus(BigInt.fromI32(1)).div(spec.batchSize);
  job.stepLimit = spec.limits.steps;
  job.pageLimit = spec.limits.pages;
  job.outputLimit = spec.limits.outputBytes;
  job.taskFee = spec.taskFee;
  job.minStepPrice = spec.minStepPrice;
  job.maxStepPrice = spec.maxStepPrice;
  job.rampSeconds = spec.rampSeconds;
  job.replicas = spec.replicas;
  job.maxReplicas = spec.maxReplicas;
  job.onNoQuorum = spec.onNoQuorum == 0 ? "REOPEN" : "REFUND";
  job.resolver = orNull(spec.resolver);
  job.bond = spec.bond;
  job.auditRate = spec.auditRate.toI32();
  job.commitTimeout = spec.commitTimeout;
  job.challengeWindow = spec.challengeWindow;
  job.postingDeadline = spec.postingDeadline;
  job.terms = numberId(spec.terms);
  job.manifestDigest = spec.manifestDigest;
  job.callback = orNull(spec.callback);
  job.project = spec.project == Bytes.fromHexString("0x" + "00".repeat(32)) ? null : spec.project;
  job.keeper = orNull(Address.fromBytes(Bytes.fromUint8Array(spec.extension.slice(12))));
  job.pool = poolIn(spec.extension);
  job.hint = event.params.hint;
  job.block = event.block.number;
  job.postedAt = event.block.timestamp;
  job.transaction = event.transaction.hash;
  job.budget = spec.budget;
  job.funded = BigInt.zero();
  job.reserved = BigInt.zero();
  job.spent = BigInt.zero();
  job.refunded = BigInt.zero();
  job.settledBatches = BigInt.zero();
  job.refundedBatches = BigInt.zero();
  job.tasks = BigInt.zero();
  job.steps = BigInt.zero();
  return job;
}

/** Bits 160 to 191 of an extension. */
function poolIn(extension: Bytes): i32 {
  let pool = 0;
  for (let i = 8; i < 12; i++) pool = (pool << 8) | (extension[i] as i32);
  return pool;
}

export function orNull(address: Address): Bytes | null {
  return address.equals(Address.zero()) ? null : address;
}

export function payerOf(job: Bytes, address: Bytes): Payer {
  const id = pairId(job, address);
  const known = Payer.load(id);
  if (known !== null) return known;
  const payer = new Payer(id);
  payer.job = job;
  payer.account = address;
  payer.paid = BigInt.zero();
  payer.refunded = BigInt.zero();
  return payer;
}
