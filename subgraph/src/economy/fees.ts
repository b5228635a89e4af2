import { FeeSplit, RewardClaim } from "../../generated/schema";
import { Connected, FeesSplit, ResearchShareSet } from "../../generated/FeeSplitter/FeeSplitter";
import { RestReleased, RewardClaimed } from "../../generated/RewardDistributor/RewardDistributor";
import { eventId } from "../ids";
import { log } from "../log";

export function handleFeesSplit(event: FeesSplit): void {
  const split = new FeeSplit(eventId(event));
  split.rewards = event.params.rewards;
  split.research = event.params.research;
  split.treasury = event.params.treasury;
  split.time = event.block.timestamp;
  split.transaction = event.transaction.hash;
  split.save();
  log(event, "FeesSplit");
}

export function handleRewardClaimed(event: RewardClaimed): void {
  const claim = new RewardClaim(eventId(event));
  claim.owner = event.params.owner;
  claim.month = event.params.month.toI32();
  claim.work = event.params.work;
  claim.base = event.params.base;
  claim.time = event.block.timestamp;
  claim.transaction = event.transaction.hash;
  claim.save();
  log(event, "RewardClaimed");
}

export function handleConnected(event: Connected): void {
  log(event, "Connected");
}

export function handleResearchShareSet(event: ResearchShareSet): void {
  log(event, "ResearchShareSet");
}

export function handleRestReleased(event: RestReleased): void {
  log(event, "RestReleased");
}
