import { BigInt, Bytes, ethereum } from "@graphprotocol/graph-ts";
import { RewardAssigned, RewardPaid } from "../../generated/WorkerRegistry/WorkerRegistry";
import { Assignment, Challenge, Demand, Reward, Slash } from "../../generated/schema";
import { numberId } from "../ids";
import { eventBefore } from "../log";
import { fromUnits } from "./owners";

/** Where the id begins in the parameters of an event that names it first, `{"id":"0x...`, and its length. */
const ID_START = 7;
const ID_LENGTH = 66;

/** Somebody is to have a part of a slash, in the place of whoever had it under that number before. */
export function startReward(event: RewardAssigned): void {
  const reward = new Reward(numberId(event.params.quarantineId));
  reward.beneficiary = event.params.beneficiary;
  reward.amount = fromUnits(event.params.units);
  reward.time = event.block.timestamp;
  const slash = Slash.load(reward.id);
  if (slash !== null) {
    slash.beneficiary = reward.beneficiary;
    slash.reward = reward.amount;
    slash.save();
    reward.slash = slash.id;
  } else {
    reward.slash = collectedSlash(event);
  }
  reward.save();
}

export function payReward(event: RewardPaid): void {
  const reward = Reward.load(numberId(event.params.quarantineId))!;
  reward.amount = fromUnits(event.params.units);
  reward.paidAt = event.block.timestamp;
  reward.save();
}

/** The slash that a part is of, where that rests under a number of its own: what was just told of, or ended, tells. */
function collectedSlash(event: ethereum.Event): Bytes | null {
  const before = eventBefore(event);
  if (before === null) return null;
  if (before.name == "RewardAssigned") {
    const slash = Slash.load(numberId(BigInt.fromString(before.parameters.split('"')[3])));
    return slash === null ? null : slash.id;
  }
  if (before.name != "GameOver" && before.name != "DemandEnded") return null;
  const id = Bytes.fromHexString(before.parameters.substr(ID_START, ID_LENGTH));
  const challenge = Challenge.load(id);
  if (challenge !== null) return slashOf(challenge.assignment);
  const request = Demand.load(id);
  return request === null ? null : slashOf(request.assignment);
}

function slashOf(id: Bytes): Bytes | null {
  const assignment = Assignment.load(id);
  return assignment === null ? null : assignment.slash;
}
