/** Plain groups of events, and which belong to each. */
export const KINDS = {
  jobs: [
    ...["JobPosted", "JobFunded", "JobClosed", "JobRefunded", "CallbackNotified"],
    ...["SponsorshipAnnounced", "SponsorshipCancelled", "JobSponsored"],
  ],
  results: [
    ...["BatchClaimed", "ResultCommitted", "ResultRevealed", "OutputsAnnounced", "AssignmentPaid", "BatchSettled"],
    ...["BatchRefunded", "BatchReopened", "AssignmentReleased", "AssignmentExpired", "AuditOpened", "ReplicaAdded"],
    "AuditLotteryBegun",
    ...["OutputsDelivered", "OutputShown", "PayWithheld", "PayReleased"],
  ],
  disputes: [
    ...["AssignmentRefuted", "ResultContested", "ContestEnded", "PositionChallenged", "PositionOpened"],
    ...["SegmentDivided", "PartPicked", "GameOver", "ChunkDemanded", "ChunkShown", "DemandEnded", "DemandFollowed"],
    "DefenderSet",
  ],
  stake: [
    ...[
      "Staked",
      "UnbondingStarted",
      "UnbondingWithdrawn",
      "OperatorAuthorised",
      "OperatorRevoked",
      "AllotmentChanged",
    ],
    ...["MarketCapSet", "AllotmentsEntrusted", "Penalised", "Slashed", "RewardAssigned", "RewardPaid"],
    ...["QuarantineBurned", "QuarantineRestored"],
  ],
  money: [
    ...["Transfer", "Approval", "PrepaidChanged", "Withdrawn", "FeesCollected", "FeesSplit", "RewardClaimed"],
    ...["RestReleased", "Bought", "Claimed", "Refunded", "Collected", "UnsoldReleased", "Donated", "GrantPaid"],
    ...["BudgetOpened", "BudgetClosed", "PaymentAnnounced", "PaymentMade", "PaymentCancelled"],
    ...["ERC20Released", "EtherReleased", "OwnershipTransferred"],
  ],
  votes: [
    ...["ProposalCreated", "VoteCast", "VoteCastWithParams", "ProposalExtended", "ProposalQueued", "ProposalExecuted"],
    ...["ProposalCanceled", "Vetoed", "DelegateChanged", "DelegateVotesChanged", "CallScheduled", "CallExecuted"],
    ...["CallSalt", "Cancelled", "ProjectRegistered", "ProjectApproved", "ProjectSuspended", "ProjectEnded"],
    ...["MemberSet", "WeightsSet", "TermsSet", "FeeReceiverSet", "ResolverAdded", "ResolverVoided", "ClaimsStopped"],
    ...["ResolverClosed", "SlashOverturned"],
    ...["ResearchShareSet", "Connected", "HighestStepPriceSet", "ListingSet", "SignerSet", "VotingDelaySet"],
    ...["VotingPeriodSet", "ProposalThresholdSet", "QuorumNumeratorUpdated", "LateQuorumVoteExtensionSet"],
    ...["CouncilSet", "PermitsRevoked", "SuccessorSet"],
    ...["TimelockChange", "MinDelayChange", "RoleGranted", "RoleRevoked", "RoleAdminChanged", "EIP712DomainChanged"],
  ],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type Kind = keyof typeof KINDS;
export const KIND_NAMES = Object.keys(KINDS) as readonly Kind[];

const kinds = new Map<string, Kind>(KIND_NAMES.flatMap((kind) => KINDS[kind].map((name) => [name, kind] as const)));

/** To which group an event belongs, by its name. */
export const kindOf = (name: string): Kind | undefined => kinds.get(name);
