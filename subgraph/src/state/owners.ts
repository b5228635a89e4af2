import { BigInt, Bytes } from "@graphprotocol/graph-ts";
import { Owner } from "../../generated/schema";
import { accountOf } from "./accounts";
import { totals } from "./totals";

/** Wei of CON in one unit of the registry. */
const UNIT = BigInt.fromU64(1_000_000_000_000);

export function fromUnits(units: BigInt): BigInt {
  return units.times(UNIT);
}

export function ownerOf(address: Bytes): Owner {
  const known = Owner.load(address);
  if (known !== null) return known;
  accountOf(address).save();
  const owner = new Owner(address);
  owner.account = address;
  owner.stake = BigInt.zero();
  owner.allotted = BigInt.zero();
  owner.unbonding = BigInt.zero();
  owner.earned = BigInt.zero();
  owner.withheld = BigInt.zero();
  owner.penalties = BigInt.zero();
  owner.slashed = BigInt.zero();
  owner.claims = 0;
  owner.paid = 0;
  owner.expired = 0;
  owner.refuted = 0;
  owner.lastHour = 0;
  return owner;
}

/** Changes an owner's stake, and the sum of all. */
export function addStake(owner: Owner, amount: BigInt): void {
  owner.stake = owner.stake.plus(amount);
  const market = totals();
  market.stake = market.stake.plus(amount);
  market.save();
}
