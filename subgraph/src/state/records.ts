import { BigInt, Bytes, ethereum } from "@graphprotocol/graph-ts";
import { Job, Owner, Record, Terms } from "../../generated/schema";

/** Seconds of a month, as the market counts them. */
const MONTH = 2_592_000;
const MILLION = BigInt.fromI32(1_000_000);

/**
 * Adds to an owner's record the fee that was taken off an earning. The market reckons it once for each call, from all that
 * the call paid the owner: so does this, and the sum is the same to the wei.
 */
export function addFee(owner: Owner, earned: BigInt, job: Job, event: ethereum.Event): void {
  const rate = feeRate(job);
  if (rate.isZero() || job.pool != 0) return;
  const record = recordAt(owner, event.block.timestamp);
  const call = event.transaction.hash.concat(job.id);
  const before = record.lastCall.equals(call) ? record.lastCallEarned : BigInt.zero();
  const after = before.plus(earned);
  const fees = record.fees;
  fees[0] = fees[0].plus(feeOf(after, rate)).minus(feeOf(before, rate));
  record.fees = fees;
  record.lastCall = call;
  record.lastCallEarned = after;
  record.save();
  owner.record = record.id;
}

/** What a job takes off earnings, in millionths: one that a research project pays for alone pays no fees. */
function feeRate(job: Job): BigInt {
  return job.project !== null && job.budget.isZero() ? BigInt.zero() : Terms.load(job.terms)!.providerFee;
}

function feeOf(earned: BigInt, rate: BigInt): BigInt {
  return earned.times(rate).div(MILLION.minus(rate));
}

/** After a refutation nothing counts that came before, but what the same call pays: the market adds that at its end. */
export function clearRecord(owner: Owner, job: Job, event: ethereum.Event): void {
  const record = Record.load(owner.id);
  if (record === null) return;
  const same = record.lastCall.equals(event.transaction.hash.concat(job.id));
  const paid = same ? feeOf(record.lastCallEarned, feeRate(job)) : BigInt.zero();
  record.fees = [paid, BigInt.zero(), BigInt.zero()];
  record.refutedAt = event.block.timestamp;
  record.save();
}

/** An owner's record, its months moved on to the one of a time. */
function recordAt(owner: Owner, time: BigInt): Record {
  const month = (time.toU64() / MONTH) as i32;
  const known = Record.load(owner.id);
  if (known !== null) {
    const fees = known.fees;
    for (let i = known.month; i < month && i < known.month + 3; i++) {
      fees.pop();
      fees.unshift(BigInt.zero());
    }
    known.fees = fees;
    known.month = month;
    return known;
  }
  const record = new Record(owner.id);
  record.owner = owner.id;
  record.month = month;
  record.fees = [BigInt.zero(), BigInt.zero(), BigInt.zero()];
  record.lastCall = Bytes.empty();
  record.lastCallEarned = BigInt.zero();
  return record;
}
