specVersion: 1.3.0
description: "CONUN: jobs, workers, stake, payments and disputes of the market for computing power"
repository: https://github.com/conun/conun
schema:
  file: ./schema.graphql
indexerHints:
  prune: never
dataSources:
  - kind: ethereum/contract
    name: ConunToken
    network: local
    source:
      address: "0x0000000000000000000000000000000000000001"
      abi: ConunToken
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/token.ts
      entities: []
      abis:
        - name: ConunToken
          file: ../contracts/src/generated/abi/ConunToken.json
      eventHandlers:
        - event: Approval(indexed address,indexed address,uint256)
          handler: handleApproval
        - event: DelegateChanged(indexed address,indexed address,indexed address)
          handler: handleDelegateChanged
        - event: DelegateVotesChanged(indexed address,uint256,uint256)
          handler: handleDelegateVotesChanged
        - event: EIP712DomainChanged()
          handler: handleTokenDomainChanged
        - event: Transfer(indexed address,indexed address,uint256)
          handler: handleTransfer
  - kind: ethereum/contract
    name: ConunTimelock
    network: local
    source:
      address: "0x0000000000000000000000000000000000000002"
      abi: ConunTimelock
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/timelock.ts
      entities: []
      abis:
        - name: ConunTimelock
          file: ../contracts/src/generated/abi/ConunTimelock.json
      eventHandlers:
        - event: CallExecuted(indexed bytes32,indexed uint256,address,uint256,bytes)
          handler: handleCallExecuted
        - event: CallSalt(indexed bytes32,bytes32)
          handler: handleCallSalt
        - event: CallScheduled(indexed bytes32,indexed uint256,address,uint256,bytes,bytes32,uint256)
          handler: handleCallScheduled
        - event: Cancelled(indexed bytes32)
          handler: handleCancelled
        - event: MinDelayChange(uint256,uint256)
          handler: handleMinDelayChange
        - event: RoleAdminChanged(indexed bytes32,indexed bytes32,indexed bytes32)
          handler: handleRoleAdminChanged
        - event: RoleGranted(indexed bytes32,indexed address,indexed address)
          handler: handleRoleGranted
        - event: RoleRevoked(indexed bytes32,indexed address,indexed address)
          handler: handleRoleRevoked
  - kind: ethereum/contract
    name: WorkerRegistry
    network: local
    source:
      address: "0x0000000000000000000000000000000000000003"
      abi: WorkerRegistry
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/registry.ts
      entities: []
      abis:
        - name: WorkerRegistry
          file: ../contracts/src/generated/abi/WorkerRegistry.json
      eventHandlers:
        - event: AllotmentChanged(indexed uint32,indexed address,indexed address,uint256)
          handler: handleAllotmentChanged
        - event: AllotmentsEntrusted(indexed address,indexed address)
          handler: handleAllotmentsEntrusted
        - event: EIP712DomainChanged()
          handler: handleRegistryDomainChanged
        - event: MarketCapSet(indexed address,indexed address,uint256)
          handler: handleMarketCapSet
        - event: OperatorAuthorised(indexed address,indexed address,indexed address,uint32,uint256)
          handler: handleOperatorAuthorised
        - event: OperatorRevoked(indexed uint32,indexed address,indexed address)
          handler: handleOperatorRevoked
        - event: Penalised(indexed uint32,indexed address,indexed address,uint256)
          handler: handlePenalised
        - event: QuarantineBurned(indexed uint256,uint256)
          handler: handleQuarantineBurned
        - event: QuarantineRestored(indexed uint256,indexed address,uint256)
          handler: handleQuarantineRestored
        - event: RewardAssigned(indexed uint256,indexed address,uint256)
          handler: handleRewardAssigned
        - event: RewardPaid(indexed uint256,indexed address,uint256)
          handler: handleRewardPaid
        - event: Slashed(indexed uint32,indexed address,indexed address,uint256,uint256,uint256)
          handler: handleSlashed
        - event: Staked(indexed address,indexed address,uint256)
          handler: handleStaked
        - event: UnbondingStarted(indexed address,indexed uint256,uint256,uint256)
          handler: handleUnbondingStarted
        - event: UnbondingWithdrawn(indexed address,indexed uint256,uint256)
          handler: handleUnbondingWithdrawn
  - kind: ethereum/contract
    name: JobMarket
    network: local
    source:
      address: "0x0000000000000000000000000000000000000004"
      abi: JobMarket
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/market.ts
      entities: []
      abis:
        - name: JobMarket
          file: ../contracts/src/generated/abi/JobMarket.json
      eventHandlers:
        - event: AssignmentExpired(indexed bytes32,indexed uint64,indexed uint32,uint8,uint8,uint256)
          handler: handleAssignmentExpired
        - event: AssignmentPaid(indexed bytes32,indexed uint64,indexed address,uint32,uint8,uint256)
          handler: handleAssignmentPaid
        - event: AssignmentRefuted(indexed bytes32,indexed uint64,indexed address,uint32,uint8,uint256)
          handler: handleAssignmentRefuted
        - event: AssignmentReleased(indexed bytes32,indexed uint64,indexed uint32,uint8,uint8,uint256)
          handler: handleAssignmentReleased
        - event: AuditLotteryBegun(indexed bytes32,indexed uint64)
          handler: handleAuditLotteryBegun
        - event: AuditOpened(indexed bytes32,indexed uint64,uint8)
          handler: handleAuditOpened
        - event: BatchClaimed(indexed bytes32,indexed uint64,indexed address,address,uint32,uint8,uint8,uint256,uint256,uint256)
          handler: handleBatchClaimed
        - event: BatchRefunded(indexed bytes32,indexed uint64,uint256)
          handler: handleBatchRefunded
        - event: BatchReopened(indexed bytes32,indexed uint64,uint8)
          handler: handleBatchReopened
        - event: BatchSettled(indexed bytes32,indexed uint64,bytes32,uint256,uint256)
          handler: handleBatchSettled
        - event: CallbackNotified(indexed bytes32,indexed uint64,indexed address,bool)
          handler: handleCallbackNotified
        - event: ClaimsStopped(indexed address,uint256)
          handler: handleClaimsStopped
        - event: ContestEnded(indexed bytes32,indexed uint64,indexed uint32,uint8,uint8,uint256)
          handler: handleContestEnded
        - event: FeeReceiverSet(indexed address)
          handler: handleFeeReceiverSet
        - event: FeesCollected(indexed address,uint256)
          handler: handleFeesCollected
        - event: JobClosed(indexed bytes32,indexed address,uint256)
          handler: handleJobClosed
        - event: JobFunded(indexed bytes32,indexed address,uint256)
          handler: handleJobFunded
        - event: JobPosted(indexed bytes32,indexed address,indexed bytes32,(uint16,address,bytes32,bytes32,bytes32,uint64,uint32,(uint64,uint64,uint64),uint96,uint96,uint96,uint96,uint32,uint8,uint8,uint8,address,uint96,uint32,uint32,uint32,uint32,uint32,bytes32,address,bytes32,bytes32),string)
          handler: handleJobPosted
        - event: JobRefunded(indexed bytes32,indexed address,uint256)
          handler: handleJobRefunded
        - event: OutputsAnnounced(indexed bytes32,indexed uint64,indexed uint32,uint8,uint8,string)
          handler: handleOutputsAnnounced
        - event: OutputsDelivered(indexed bytes32,indexed uint64,bytes32,address)
          handler: handleOutputsDelivered
        - event: OutputShown(indexed bytes32,indexed uint64,uint8,uint64,uint32,((uint64,uint8,uint32,bytes32,uint64,uint64),(bytes32,uint64)[],bytes32[],bytes,uint64,bytes,bytes32[]))
          handler: handleOutputShown
        - event: PayWithheld(indexed bytes32,indexed uint64,indexed address,uint8,uint256)
          handler: handlePayWithheld
        - event: PayReleased(indexed bytes32,indexed uint64,indexed address,uint8,uint256)
          handler: handlePayReleased
        - event: PrepaidChanged(indexed address,uint256)
          handler: handlePrepaidChanged
        - event: ReplicaAdded(indexed bytes32,indexed uint64,uint8)
          handler: handleReplicaAdded
        - event: ResolverAdded(indexed address)
          handler: handleResolverAdded
        - event: ResolverClosed(indexed address)
          handler: handleResolverClosed
        - event: ResolverVoided(indexed address)
          handler: handleResolverVoided
        - event: ResultCommitted(indexed bytes32,indexed uint64,indexed uint32,uint8,uint8,bytes32)
          handler: handleResultCommitted
        - event: ResultContested(indexed bytes32,indexed uint64,indexed uint32,uint8,uint8,uint256)
          handler: handleResultContested
        - event: ResultRevealed(indexed bytes32,indexed uint64,indexed uint32,uint8,uint8,bytes32,uint256,string)
          handler: handleResultRevealed
        - event: SlashOverturned(indexed uint256)
          handler: handleSlashOverturned
        - event: TermsSet(indexed uint32,(uint32,uint32,uint56,uint32,uint32))
          handler: handleTermsSet
        - event: Withdrawn(indexed address,uint256)
          handler: handleWithdrawn
  - kind: ethereum/contract
    name: WorkerPools
    network: local
    source:
      address: "0x0000000000000000000000000000000000000006"
      abi: WorkerPools
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/pools.ts
      entities: []
      abis:
        - name: WorkerPools
          file: ../contracts/src/generated/abi/WorkerPools.json
      eventHandlers:
        - event: PoolAccepted(indexed uint32,indexed address)
          handler: handlePoolAccepted
        - event: PoolCreated(indexed uint32,indexed address,string)
          handler: handlePoolCreated
        - event: PoolMemberAdded(indexed uint32,indexed address)
          handler: handlePoolMemberAdded
        - event: PoolMemberRemoved(indexed uint32,indexed address)
          handler: handlePoolMemberRemoved
        - event: PoolOffered(indexed uint32,indexed address)
          handler: handlePoolOffered
        - event: WorkerProfileSet(indexed address,indexed address,bytes)
          handler: handleWorkerProfileSet
  - kind: ethereum/contract
    name: TokenSale
    network: local
    source:
      address: "0x0000000000000000000000000000000000000010"
      abi: TokenSale
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/sale.ts
      entities: []
      abis:
        - name: TokenSale
          file: ../contracts/src/generated/abi/TokenSale.json
      eventHandlers:
        - event: Bought(indexed address,indexed uint8,address,uint256,uint256,uint256)
          handler: handleBought
        - event: Claimed(indexed address,address,uint256)
          handler: handleClaimed
        - event: Collected(indexed address,uint256)
          handler: handleCollected
        - event: EIP712DomainChanged()
          handler: handleSaleDomainChanged
        - event: ListingSet(uint256)
          handler: handleListingSet
        - event: PermitsRevoked(indexed address,uint256)
          handler: handlePermitsRevoked
        - event: Refunded(indexed address,indexed address,address,uint256)
          handler: handleRefunded
        - event: SignerSet(address)
          handler: handleSignerSet
        - event: SuccessorSet(address)
          handler: handleSuccessorSet
        - event: UnsoldReleased(address,uint256)
          handler: handleUnsoldReleased
  - kind: ethereum/contract
    name: FeeSplitter
    network: local
    source:
      address: "0x0000000000000000000000000000000000000011"
      abi: FeeSplitter
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/fees.ts
      entities: []
      abis:
        - name: FeeSplitter
          file: ../contracts/src/generated/abi/FeeSplitter.json
      eventHandlers:
        - event: Connected(indexed address,indexed address)
          handler: handleConnected
        - event: FeesSplit(uint256,uint256,uint256)
          handler: handleFeesSplit
        - event: ResearchShareSet(uint32)
          handler: handleResearchShareSet
  - kind: ethereum/contract
    name: RewardDistributor
    network: local
    source:
      address: "0x0000000000000000000000000000000000000012"
      abi: RewardDistributor
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/fees.ts
      entities: []
      abis:
        - name: RewardDistributor
          file: ../contracts/src/generated/abi/RewardDistributor.json
      eventHandlers:
        - event: RestReleased(uint256)
          handler: handleRestReleased
        - event: RewardClaimed(indexed address,indexed uint256,uint256,uint256)
          handler: handleRewardClaimed
  - kind: ethereum/contract
    name: ResearchFund
    network: local
    source:
      address: "0x0000000000000000000000000000000000000013"
      abi: ResearchFund
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/research.ts
      entities: []
      abis:
        - name: ResearchFund
          file: ../contracts/src/generated/abi/ResearchFund.json
      eventHandlers:
        - event: CouncilSet(address,uint256)
          handler: handleCouncilSet
        - event: Donated(indexed bytes32,indexed address,uint256)
          handler: handleDonated
        - event: GrantPaid(indexed bytes32,uint256)
          handler: handleGrantPaid
        - event: HighestStepPriceSet(uint96)
          handler: handleHighestStepPriceSet
        - event: JobSponsored(indexed bytes32,indexed bytes32,indexed address,uint256)
          handler: handleJobSponsored
        - event: MemberSet(indexed bytes32,indexed address,bool)
          handler: handleMemberSet
        - event: ProjectApproved(indexed bytes32,uint40)
          handler: handleProjectApproved
        - event: ProjectEnded(indexed bytes32,uint256)
          handler: handleProjectEnded
        - event: ProjectRegistered(indexed bytes32,indexed address,address,string)
          handler: handleProjectRegistered
        - event: ProjectSuspended(indexed bytes32,indexed address)
          handler: handleProjectSuspended
        - event: SponsorshipAnnounced(indexed bytes32,indexed bytes32,indexed address,uint256,uint256)
          handler: handleSponsorshipAnnounced
        - event: SponsorshipCancelled(indexed bytes32,indexed bytes32,indexed address,uint256)
          handler: handleSponsorshipCancelled
        - event: WeightsSet(bytes32[],uint32[])
          handler: handleWeightsSet
  - kind: ethereum/contract
    name: Treasury
    network: local
    source:
      address: "0x0000000000000000000000000000000000000014"
      abi: Treasury
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/treasury.ts
      entities: []
      abis:
        - name: Treasury
          file: ../contracts/src/generated/abi/Treasury.json
      eventHandlers:
        - event: BudgetClosed(indexed uint256,indexed address)
          handler: handleBudgetClosed
        - event: BudgetOpened(indexed uint256,(address,address,uint8,uint40,uint40,uint128,uint128))
          handler: handleBudgetOpened
        - event: CouncilSet(address,uint256)
          handler: handleCouncilSet
        - event: PaymentAnnounced(indexed uint256,indexed uint256,address,uint256,bytes32,string)
          handler: handlePaymentAnnounced
        - event: PaymentCancelled(indexed uint256,indexed address)
          handler: handlePaymentCancelled
        - event: PaymentMade(indexed uint256)
          handler: handlePaymentMade
  - kind: ethereum/contract
    name: ConunGovernor
    network: local
    source:
      address: "0x0000000000000000000000000000000000000015"
      abi: ConunGovernor
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/governor.ts
      entities: []
      abis:
        - name: ConunGovernor
          file: ../contracts/src/generated/abi/ConunGovernor.json
      eventHandlers:
        - event: EIP712DomainChanged()
          handler: handleGovernorDomainChanged
        - event: LateQuorumVoteExtensionSet(uint64,uint64)
          handler: handleLateQuorumVoteExtensionSet
        - event: ProposalCanceled(uint256)
          handler: handleProposalCanceled
        - event: ProposalCreated(uint256,address,address[],uint256[],string[],bytes[],uint256,uint256,string)
          handler: handleProposalCreated
        - event: ProposalExecuted(uint256)
          handler: handleProposalExecuted
        - event: ProposalExtended(indexed uint256,uint64)
          handler: handleProposalExtended
        - event: ProposalQueued(uint256,uint256)
          handler: handleProposalQueued
        - event: ProposalThresholdSet(uint256,uint256)
          handler: handleProposalThresholdSet
        - event: QuorumNumeratorUpdated(uint256,uint256)
          handler: handleQuorumNumeratorUpdated
        - event: TimelockChange(address,address)
          handler: handleTimelockChange
        - event: VoteCast(indexed address,uint256,uint8,uint256,string)
          handler: handleVoteCast
        - event: VoteCastWithParams(indexed address,uint256,uint8,uint256,string,bytes)
          handler: handleVoteCastWithParams
        - event: VotingDelaySet(uint256,uint256)
          handler: handleVotingDelaySet
        - event: VotingPeriodSet(uint256,uint256)
          handler: handleVotingPeriodSet
  - kind: ethereum/contract
    name: Veto
    network: local
    source:
      address: "0x0000000000000000000000000000000000000016"
      abi: Veto
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/governor.ts
      entities: []
      abis:
        - name: Veto
          file: ../contracts/src/generated/abi/Veto.json
      eventHandlers:
        - event: Vetoed(indexed bytes32,string)
          handler: handleVetoed
  - kind: ethereum/contract
    name: OperationVault
    network: local
    source:
      address: "0x0000000000000000000000000000000000000017"
      abi: VestingVault
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/vesting.ts
      entities: []
      abis:
        - name: VestingVault
          file: ../contracts/src/generated/abi/VestingVault.json
      eventHandlers:
        - event: ERC20Released(indexed address,uint256)
          handler: handleERC20Released
        - event: EtherReleased(uint256)
          handler: handleEtherReleased
        - event: OwnershipTransferred(indexed address,indexed address)
          handler: handleOwnershipTransferred
  - kind: ethereum/contract
    name: TeamVault
    network: local
    source:
      address: "0x0000000000000000000000000000000000000018"
      abi: VestingVault
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/vesting.ts
      entities: []
      abis:
        - name: VestingVault
          file: ../contracts/src/generated/abi/VestingVault.json
      eventHandlers:
        - event: ERC20Released(indexed address,uint256)
          handler: handleERC20Released
        - event: EtherReleased(uint256)
          handler: handleEtherReleased
        - event: OwnershipTransferred(indexed address,indexed address)
          handler: handleOwnershipTransferred
  - kind: ethereum/contract
    name: DevelopmentVault
    network: local
    source:
      address: "0x0000000000000000000000000000000000000019"
      abi: VestingVault
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/vesting.ts
      entities: []
      abis:
        - name: VestingVault
          file: ../contracts/src/generated/abi/VestingVault.json
      eventHandlers:
        - event: ERC20Released(indexed address,uint256)
          handler: handleERC20Released
        - event: EtherReleased(uint256)
          handler: handleEtherReleased
        - event: OwnershipTransferred(indexed address,indexed address)
          handler: handleOwnershipTransferred
  - kind: ethereum/contract
    name: ReserveVault
    network: local
    source:
      address: "0x000000000000000000000000000000000000001a"
      abi: VestingVault
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/vesting.ts
      entities: []
      abis:
        - name: VestingVault
          file: ../contracts/src/generated/abi/VestingVault.json
      eventHandlers:
        - event: ERC20Released(indexed address,uint256)
          handler: handleERC20Released
        - event: EtherReleased(uint256)
          handler: handleEtherReleased
        - event: OwnershipTransferred(indexed address,indexed address)
          handler: handleOwnershipTransferred
  - kind: ethereum/contract
    name: AdvisorsVault
    network: local
    source:
      address: "0x000000000000000000000000000000000000001b"
      abi: VestingVault
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/economy/vesting.ts
      entities: []
      abis:
        - name: VestingVault
          file: ../contracts/src/generated/abi/VestingVault.json
      eventHandlers:
        - event: ERC20Released(indexed address,uint256)
          handler: handleERC20Released
        - event: EtherReleased(uint256)
          handler: handleEtherReleased
        - event: OwnershipTransferred(indexed address,indexed address)
          handler: handleOwnershipTransferred
templates:
  - kind: ethereum/contract
    name: DisputeGame
    network: local
    source:
      abi: DisputeGame
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/dispute-game.ts
      entities: []
      abis:
        - name: DisputeGame
          file: ../contracts/src/generated/abi/DisputeGame.json
      eventHandlers:
        - event: ChunkDemanded(indexed bytes32,indexed bytes32,indexed address,uint64,uint8,uint8,uint8,uint64,uint32,uint256,uint256,bytes32)
          handler: handleChunkDemanded
        - event: ChunkShown(indexed bytes32,indexed address,uint256,((uint64,uint8,uint32,bytes32,uint64,uint64),(bytes32,uint64)[],bytes32[],bytes,uint64,bytes,bytes32[]),uint256,bool)
          handler: handleChunkShown
        - event: DemandEnded(indexed bytes32,indexed address,uint8,uint256)
          handler: handleDemandEnded
        - event: DemandFollowed(indexed bytes32,indexed bytes32)
          handler: handleDemandFollowed
        - event: EIP712DomainChanged()
          handler: handleGameDomainChanged
        - event: GameOver(indexed bytes32,indexed address,uint8,uint256)
          handler: handleGameOver
        - event: PartPicked(indexed bytes32,uint8,uint256,bytes32,bytes32)
          handler: handlePartPicked
        - event: PositionChallenged(indexed bytes32,indexed bytes32,indexed address,uint64,uint8,uint8,uint64,uint256,uint256)
          handler: handlePositionChallenged
        - event: PositionOpened(indexed bytes32,indexed address,address,(uint64,uint8,uint32,bytes32,uint64,uint64),(bytes32,uint64)[],bytes32,bytes32,uint256)
          handler: handlePositionOpened
        - event: SegmentDivided(indexed bytes32,uint8,bytes32[])
          handler: handleSegmentDivided
        - event: Withdrawn(indexed address,uint256)
          handler: handleCoinsWithdrawn
  - kind: ethereum/contract
    name: Defenders
    network: local
    source:
      abi: DisputeGame
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/dispute-game.ts
      entities: []
      abis:
        - name: DisputeGame
          file: ../contracts/src/generated/abi/DisputeGame.json
      eventHandlers:
        - event: DefenderSet(indexed address,indexed address)
          handler: handleDefenderSet
  - kind: file/ipfs
    name: JobManifest
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ./src/job-manifest.ts
      handler: handleJobManifest
      entities:
        - JobManifest
      abis:
        - name: JobMarket
          file: ../contracts/src/generated/abi/JobMarket.json
