import { Address, BigInt, Bytes, ethereum } from "@graphprotocol/graph-ts";
import {
  EIP712DomainChanged,
  LateQuorumVoteExtensionSet,
  ProposalCanceled,
  ProposalCreated,
  ProposalExecuted,
  ProposalExtended,
  ProposalQueued,
  ProposalThresholdSet,
  QuorumNumeratorUpdated,
  TimelockChange,
  VoteCast,
  VoteCastWithParams,
  VotingDelaySet,
  VotingPeriodSet,
} from "../../generated/ConunGovernor/ConunGovernor";
import { Proposal, Vote } from "../../generated/schema";
import { Vetoed } from "../../generated/Veto/Veto";
import { pairId } from "../ids";
import { log } from "../log";

const CHOICES: string[] = ["AGAINST", "FOR", "ABSTAIN"];

/** The governor's number as a word, the first byte first. */
function proposalId(number: BigInt): Bytes {
  const hex = number.toHexString().slice(2);
  return Bytes.fromHexString("0x" + hex.padStart(64, "0"));
}

export function handleProposalCreated(event: ProposalCreated): void {
  const created = event.params;
  const proposal = new Proposal(proposalId(created.proposalId));
  proposal.number = created.proposalId;
  proposal.proposer = created.proposer;
  proposal.description = created.description;
  const targets = new Array<Bytes>(created.targets.length);
  for (let i = 0; i < targets.length; i++) targets[i] = created.targets[i];
  proposal.targets = targets;
  proposal.values = created.values;
  proposal.calldatas = created.calldatas;
  proposal.proposedAt = event.block.timestamp;
  proposal.opensAt = created.voteStart;
  proposal.closesAt = created.voteEnd;
  proposal.votesFor = BigInt.zero();
  proposal.votesAgainst = BigInt.zero();
  proposal.abstentions = BigInt.zero();
  proposal.save();
  log(event, "ProposalCreated");
}

export function handleVoteCast(event: VoteCast): void {
  const cast = event.params;
  vote(event, cast.voter, cast.proposalId, cast.support, cast.weight, cast.reason);
  log(event, "VoteCast");
}

export function handleVoteCastWithParams(event: VoteCastWithParams): void {
  const cast = event.params;
  vote(event, cast.voter, cast.proposalId, cast.support, cast.weight, cast.reason);
  log(event, "VoteCastWithParams");
}

function vote(
  event: ethereum.Event,
  voter: Address,
  number: BigInt,
  support: i32,
  weight: BigInt,
  reason: string,
): void {
  const proposal = Proposal.load(proposalId(number))!;
  if (support == 0) proposal.votesAgainst = proposal.votesAgainst.plus(weight);
  else if (support == 1) proposal.votesFor = proposal.votesFor.plus(weight);
  else proposal.abstentions = proposal.abstentions.plus(weight);
  proposal.save();
  const cast = new Vote(pairId(proposal.id, voter));
  cast.proposal = proposal.id;
  cast.voter = voter;
  cast.choice = CHOICES[support];
  cast.weight = weight;
  cast.reason = reason;
  cast.time = event.block.timestamp;
  cast.transaction = event.transaction.hash;
  cast.save();
}

/** Where the quorum comes late the others have time to answer. */
export function handleProposalExtended(event: ProposalExtended): void {
  const proposal = Proposal.load(proposalId(event.params.proposalId))!;
  proposal.closesAt = event.params.extendedDeadline;
  proposal.save();
  log(event, "ProposalExtended");
}

export function handleProposalQueued(event: ProposalQueued): void {
  const proposal = Proposal.load(proposalId(event.params.proposalId))!;
  proposal.readyAt = event.params.etaSeconds;
  proposal.save();
  log(event, "ProposalQueued");
}

export function handleProposalExecuted(event: ProposalExecuted): void {
  const proposal = Proposal.load(proposalId(event.params.proposalId))!;
  proposal.executedAt = event.block.timestamp;
  proposal.save();
  log(event, "ProposalExecuted");
}

export function handleProposalCanceled(event: ProposalCanceled): void {
  const proposal = Proposal.load(proposalId(event.params.proposalId))!;
  proposal.cancelledAt = event.block.timestamp;
  proposal.save();
  log(event, "ProposalCanceled");
}

export function handleLateQuorumVoteExtensionSet(event: LateQuorumVoteExtensionSet): void {
  log(event, "LateQuorumVoteExtensionSet");
}

export function handleProposalThresholdSet(event: ProposalThresholdSet): void {
  log(event, "ProposalThresholdSet");
}

export function handleQuorumNumeratorUpdated(event: QuorumNumeratorUpdated): void {
  log(event, "QuorumNumeratorUpdated");
}

export function handleTimelockChange(event: TimelockChange): void {
  log(event, "TimelockChange");
}

export function handleVotingDelaySet(event: VotingDelaySet): void {
  log(event, "VotingDelaySet");
}

export function handleVotingPeriodSet(event: VotingPeriodSet): void {
  log(event, "VotingPeriodSet");
}

export function handleVetoed(event: Vetoed): void {
  log(event, "Vetoed");
}

export function handleGovernorDomainChanged(event: EIP712DomainChanged): void {
  log(event, "EIP712DomainChanged");
}
