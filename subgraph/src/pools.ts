import { BigInt, store } from "@graphprotocol/graph-ts";
import { Operator, Pool, PoolMember } from "../generated/schema";
import {
  PoolAccepted,
  PoolCreated,
  PoolMemberAdded,
  PoolMemberRemoved,
  PoolOffered,
  WorkerProfileSet,
} from "../generated/WorkerPools/WorkerPools";
import { numberId, pairId } from "./ids";
import { orNull } from "./state/jobs";

export function handlePoolCreated(event: PoolCreated): void {
  const pool = new Pool(numberId(event.params.pool));
  pool.number = event.params.pool.toI32();
  pool.name = event.params.name;
  pool.manager = event.params.manager;
  pool.memberCount = 0;
  pool.createdAt = event.block.timestamp;
  pool.save();
}

export function handlePoolMemberAdded(event: PoolMemberAdded): void {
  const member = new PoolMember(pairId(numberId(event.params.pool), event.params.owner));
  member.pool = numberId(event.params.pool);
  member.owner = event.params.owner;
  member.addedAt = event.block.timestamp;
  member.save();
  countMembers(event.params.pool, 1);
}

export function handlePoolMemberRemoved(event: PoolMemberRemoved): void {
  store.remove("PoolMember", pairId(numberId(event.params.pool), event.params.owner).toHexString());
  countMembers(event.params.pool, -1);
}

function countMembers(number: BigInt, change: i32): void {
  const pool = Pool.load(numberId(number))!;
  pool.memberCount += change;
  pool.save();
}

export function handlePoolOffered(event: PoolOffered): void {
  const pool = Pool.load(numberId(event.params.pool))!;
  pool.nextManager = orNull(event.params.nextManager);
  pool.save();
}

export function handlePoolAccepted(event: PoolAccepted): void {
  const pool = Pool.load(numberId(event.params.pool))!;
  pool.manager = event.params.manager;
  pool.nextManager = null;
  pool.save();
}

export function handleWorkerProfileSet(event: WorkerProfileSet): void {
  // The operator may have been authorised before the first indexed block.
  const operator = Operator.load(event.params.operator);
  if (operator === null) return;
  operator.profile = event.params.profile.length == 0 ? null : event.params.profile;
  operator.save();
}
