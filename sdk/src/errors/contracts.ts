import { formatUnits } from "ethers";
import type { ContractName } from "../protocol/abi/contracts.ts";
import { TIME_NAMES } from "../protocol/abi/types.ts";
import { ConunError, type ErrorEntry, type ErrorTable, errorTable, exitCode } from "./error.ts";

const CHANGED = "The chain state changed: read it again before retrying.";
const CORRECT = "Correct the field that the error names.";
const STEP_PROOF = "Make it with proveStep() of @conun/vm, or with `conun vm prove`.";
const WAIT = "Wait until the time that the error names, then send it again.";

/** What each custom error of the contracts means to the caller, by its name in Solidity. */
export const contractErrors = {
  ...errorTable(exitCode.usage, {
    SpecInvalid: ["A field of the specification is out of range.", CORRECT],
    ResolverUnknown: ["The market does not know this resolver.", "Leave the resolver empty, or name an adopted one."],
    ResolverNotEntrusted: ["The address did not entrust its allocations to this market.", "Name a resolver that did."],
    JobUnknown: ["No job of this specification is posted on this market.", "Check network, market and specification."],
    JobPaidByPot: [
      "Only its research project can fund a fee-exempt job.",
      "Let the project pay: `conun research sponsor`.",
    ],
    NotPot: ["Only the project's grant contract may do this.", "Ask the research fund."],
    JobNotProvable: [
      "Only the requester can fund a quorum job, because its own workers could earn the money with any result.",
      "Let the requester fund it, or fund optimistic jobs.",
    ],
    PoolUnknown: ["No pool has this number.", "`conun pool list` shows the pools."],
    PoolNameInvalid: ["The pool's name is invalid.", "Use up to 32 of a-z, 0-9 and hyphens, starting with a letter."],
    PoolNameTaken: ["The account already manages a pool of this name.", "Use that pool, or another name."],
    PoolFull: ["The pool would have too many members.", "Remove members, or create another pool."],
    PoolMemberInvalid: ["The zero address cannot be a member.", "Give the address of a stake owner."],
    ProfileTooLarge: ["The worker's profile is too large.", "Publish a shorter one."],
    TooManyProfiles: ["Too many workers of this owner have profiles.", "Revoke unused operators."],
    BatchOutOfRange: ["The batch does not exist.", "Check the batch's number; it counts from zero."],
    SlotOutOfRange: ["The slot does not exist.", "Check the slot's number; it counts from zero."],
    CommitmentZero: ["The commitment is zero.", "Commit to the hash of the result."],
    CommitmentMismatch: ["The reveal does not match the commitment.", "Reveal the committed root, steps and salt."],
    StepsOutOfRange: ["The steps exceed the batch's limit.", "Check the result; nobody earns more than the limit."],
    KeeperNone: ["The job has no storage attester.", "Reveal without a receipt: its results need none."],
    ReceiptInvalid: [
      "The storage attester did not sign this job, batch and root.",
      "Store the outputs with the job's attester again, or publish them on chain.",
    ],
    ReceiptsMissing: ["Each reveal needs one signature.", "Give an empty one where there is no receipt."],
    CallbackNone: ["The job has no callback.", "There is nothing to notify."],
    TermsOutOfBounds: ["The terms are outside the bounds written in the code.", CORRECT],
    ParametersOutOfBounds: ["A deployment parameter is outside its bounds.", CORRECT],
    AmountNotInUnits: ["The amount is not a whole number of millionths of a CON.", "Use at most six decimals."],
    AmountZero: ["The amount is zero.", "Give an amount above zero."],
    UnbondingUnknown: ["There is no such unbonding, or it was paid out.", "Check owner and number."],
    QuarantineUnknown: ["There is no such quarantine, or it was burned.", "Check the number."],
    ProgramUnknown: [
      "The proof does not match this program.",
      "Use the program that the step proof was made from. If you did, the proof is damaged: make it again.",
    ],
    StateUnknown: [
      "The proof does not match this state.",
      "Make the step proof from this very state; if it was, the proof is damaged: make it again.",
    ],
    InputUnknown: ["The proof does not match this input.", "Provide the named task's input."],
    NotEnded: ["The machine has not halted in this state.", "Provide its final state."],
    RegistersInvalid: ["The register values are invalid.", STEP_PROOF],
    TapeTooShort: ["The step proof or opening ends too early.", STEP_PROOF],
    TapeTooLong: ["The step proof or opening has trailing bytes.", STEP_PROOF],
    SiblingsUnknown: ["The step proof's siblings are not those of its leaves.", STEP_PROOF],
    LeavesTooMany: ["The step proof has more leaves than a step can need.", STEP_PROOF],
    LeafMisplaced: ["The step proof's leaves are not in order, or outside of the memory.", STEP_PROOF],
    LeafMissing: ["The step proof lacks a leaf that the step needs.", STEP_PROOF],
    GameUnknown: ["There is no such dispute.", "Check resolver, assignment, position and challenger."],
    SpecUnknown: ["The specification is not that of the dispute's job.", "Read it with getJobSpec()."],
    BondTooLarge: ["The value sent exceeds the maximum bond, or no bond is needed.", "Send less."],
    PositionOutOfTree: ["The batch's result tree has fewer positions.", "Challenge a position within it."],
    ResultMismatch: ["Leaf and path do not give the revealed root.", "Use the tree that was revealed."],
    StepsMismatch: ["The tree's steps do not add up to those revealed.", "Use the tree that was revealed."],
    LeafInvalid: [
      "The leaf is invalid for the task, or does not match the final state.",
      "Correct the field that the error names; a result that cannot be opened loses.",
    ],
    TaskUnknown: ["The input root and its path are not those of the job's task.", "Send the task's input."],
    MidpointsWrong: ["This round needs another number of midpoints.", "Post those that midpointSteps() names."],
    PartOutOfRange: ["This round has fewer parts.", "Pick one that the midpoints make."],
    PickUnknown: ["The pick is not part of the midpoints.", "Make it with pickOf() from the dispute's events."],
    PathLengthWrong: ["The path's length differs from the tree's depth.", "Send the whole path."],
    PositionOutOfRange: ["The tree has no such position.", "Name a position within it."],
    DemandOutOfRange: ["There is no such position.", "Ask for one of the batch's result tree."],
    RegionUnknown: ["The chunk and its path do not give the region's root.", "Send the region in question."],
    ChunkSizeWrong: ["The chunk has a wrong size.", "Send 4096 bytes, less at the region's end."],
    ERC20InvalidApprover: ["The zero address cannot approve.", "Check the addresses."],
    ERC20InvalidReceiver: ["CON cannot be sent to this address.", "Check the receiver."],
    ERC20InvalidSender: ["CON cannot be sent from this address.", "Check the sender."],
    ERC20InvalidSpender: ["The zero address cannot be a spender.", "Check the spender."],
    SafeCastOverflowedUintDowncast: ["A number is larger than its field.", "Check the amounts."],
    ERC5805FutureLookup: ["Votes can be read for past times only.", "Use a time in the past."],
  }),
  ...errorTable(exitCode.chain, {
    TermsNotCurrent: ["The market's terms changed before the job was posted.", "Estimate and post it again."],
    ResolverKnown: ["The resolver was added before.", "A new version is a new resolver."],
    ResolverVoid: ["The resolver is disabled for new work, or for all.", "Settle what was begun; use another one."],
    NoticeNotOver: ["A resolver is dismissed 90 days after it was closed.", "Close it with voidResolver, and wait."],
    AuditLotteryNotDue: ["The audit's lottery has begun, or needs no new seed now.", CHANGED],
    NothingToDeliver: ["No result with this root awaits delivery.", CHANGED],
    OutputsOutOfOrder: [
      "Outputs must be published in order.",
      "Continue with the task and chunk that the error names.",
    ],
    JobAlreadyPosted: ["This specification is already posted.", "Attach to the job, or use another salt."],
    JobIsClosed: ["The job is closed.", "Nothing more can be claimed or funded; refunds remain open."],
    JobNotClosed: ["The job is not closed, so there is nothing to refund yet.", "Close it first."],
    PostingStillOpen: ["Only the requester may close a job before its posting deadline.", WAIT],
    TooManyPayments: [
      "The account has reached its limit of payments into this job.",
      "Add more at once, from another account, or after nobody else has paid since.",
    ],
    NothingToRefund: ["This payer has nothing to get back now.", "More may come back as reservations end."],
    AlreadyClaimed: ["This month's reward was claimed before.", "Nothing is left to do."],
    NothingToClaim: ["The month earned this owner nothing.", "Rewards are for proven work and for stake."],
    NothingToWithdraw: ["Nothing is credited to this owner.", "Only batches settled without payout credit earnings."],
    BatchNotOpen: ["The batch can no longer be claimed or committed to.", CHANGED],
    BatchNotSettled: ["The batch has no accepted result.", "Settle it first."],
    BatchEnded: ["The batch is already settled or refunded.", CHANGED],
    SlotTaken: ["Somebody else holds the slot.", "Claim another slot or batch."],
    NothingFree: ["Other workers took these slots, or the budget, first.", "Claim other batches, or wait."],
    TurnMismatch: ["The commitment is for an older attempt at the slot.", "Commit again for the current attempt."],
    TurnsExhausted: ["The slot has reached its claim limit.", "Claim another slot or batch."],
    OwnerAlreadyInBatch: ["The owner already holds a slot of this batch.", "Claim another batch."],
    OwnerBarred: ["The owner released a slot of this batch, or let it expire.", "Claim another batch."],
    NotDrawnYet: [
      "The lottery lets others claim this slot first.",
      "Try later; an audit beside an empty slot needs beginAuditLottery first.",
    ],
    ClaimsAreStopped: ["The guardian stopped new claims for a time.", WAIT],
    AssignmentNotClaimed: ["The slot is not in the state Claimed.", CHANGED],
    AssignmentNotCommitted: ["The slot is not in the state Committed.", CHANGED],
    AssignmentNotRevealed: ["The slot is not in the state Revealed.", CHANGED],
    NotContested: ["This result has no open challenge.", CHANGED],
    AuditNotDrawn: ["Whether the batch is audited is not known yet.", "Reveal again some blocks later."],
    BatchContested: ["A challenge or data request against a result of the batch is open.", "Wait until it ends."],
    SlashNotRestorable: ["The slash stands.", "Governance has to close its resolver, and overturn it."],
    ClaimNotExpired: ["The claim's deadline is not over yet.", WAIT],
    RevealNotOpen: [
      "The batch's slots (including audit slots) can still be filled, or too few workers voted.",
      "Reveal once all slots have committed, or the time to fill them is over.",
    ],
    RevealStillOpen: ["Others may still reveal their results.", WAIT],
    WindowNotOver: ["The challenge window is still open.", WAIT],
    CallbackGasTooLow: ["The transaction leaves too little gas for the callback.", "Send it with a higher gas limit."],
    GuardianUsed: ["The guardian has used its one stop.", "There is no second one."],
    AlreadyEntrusted: ["The sender entrusted its allocations before.", "This can only be done once."],
    UnbondingNotReady: ["The stake is still unbonding.", WAIT],
    QuarantineNotOver: ["The slashed stake is still in quarantine.", WAIT],
    QuarantineOver: ["The quarantine is over: nobody can join its reward any more.", "Join during the quarantine."],
    NoRewardOpen: ["No reward for this result is open any more.", "Check batch, slot and turn."],
    TruthNotSettled: ["The batch has no accepted result yet.", "Try again when it is settled."],
    PledgeUnknown: ["No challenger commitment to this root is left.", "Check account and salt."],
    PledgeLate: ["The commitment came after the fraud proof.", "Commit before challenging."],
    RootWasPublic: ["The correct root was public: only its authors are rewarded.", "There is nothing to open."],
    ResultWasRight: ["The overturned result was correct: no fraud was found.", "Its worker can vindicate it."],
    ResultWasWrong: ["The batch was settled on another result.", "There is nothing to vindicate."],
    MonthNotClaimable: ["A month can be claimed in the two months after it.", "Claim one of the last two months."],
    TimeNotOver: ["The queried time is not in the past.", "Name an earlier second."],
    GamePlayed: [
      "This challenger challenged this position before.",
      "Continue that dispute, or name another position.",
    ],
    GameStateWrong: ["It is not time for this move.", CHANGED],
    SegmentUnknown: ["The segment is not the one in question.", "Follow the dispute's events again."],
    BondTooSmall: [
      "The value sent is less than the bond at this base fee.",
      "Send a little more than getBonds() returns; the winner gets it all back.",
    ],
    ClockRuns: ["The side to move has time left.", WAIT],
    NotLastRound: ["The segment is longer than one step.", "Pick without a proof."],
    StepUndecided: [
      "The defender is right about this step: picking it loses.",
      "Pick the first part whose end is wrong.",
    ],
    NotRefuted: ["No other dispute has overturned the result.", "Continue it."],
    NothingToChallenge: [
      "None of these results can be challenged.",
      "Check that their challenge windows are open, and that you have not challenged them already.",
    ],
    NotVoid: ["The resolver is not disabled.", "An active resolver's disputes must be completed."],
    TransferRefused: [
      "The account rejects native tokens.",
      "Make it accept them, or name a receiver with `withdrawTo`.",
    ],
    DemandMade: ["This chunk was asked for before.", "Read the answer in its event."],
    DemandStateWrong: ["The data request is not in the state for this call.", CHANGED],
    DemandsFull: ["This result has the maximum number of open data requests.", "Wait until one ends."],
    ChunksOpen: ["Finality waits for other chunks because of this data request.", "Continue once they are revealed."],
    ChunksOutOfRange: ["There are no such chunks.", "Ask for one at least, with numbers below 2^32 - 1."],
    DemandRuns: ["The data request has time left.", WAIT],
    DemandNotRefuted: ["The result has not been overturned otherwise.", "Wait for the answer."],
    SafeERC20FailedOperation: ["A transfer of CON failed.", "Check balance and approval."],
    ReentrancyGuardReentrantCall: ["A contract called back into the market.", "Do not call it from a callback."],
  }),
  ...errorTable(exitCode.wallet, {
    NotRequester: ["Only the job's requester may do this.", "Sign with the requester's account."],
    NotAssignmentHolder: ["Another operator holds this slot.", "Sign with the operator that claimed it."],
    NotResolver: ["Only the job's resolver may do this.", "Call it through the resolver."],
    NotPoolManager: ["Only the pool's manager may do this.", "Sign with the manager's account."],
    NotPoolMember: ["The owner is not a member of the pool.", "`conun pool show` lists its members."],
    PoolNotOffered: ["The pool was not offered to this account.", "Its manager can run `conun pool offer`."],
    OperatorWithoutOwner: ["The account is not an authorised operator.", "Let its owner authorise it."],
    NotGovernor: ["Only governance may do this.", "Propose it to the timelock."],
    NotGuardian: ["Only the guardian may do this.", "Sign with the guardian's account."],
    NotAllotmentHolder: ["The allocation is not yours.", "Sign with its operator or its owner."],
    NotAllotmentOwner: ["The allocation belongs to another owner.", "Sign with the owner's account."],
    OperatorNotAuthorised: ["The operator has no allocation in this market.", "Let its owner authorise it."],
    OperatorTaken: ["The operator already works for an owner.", "Use another operator key; one belongs to one owner."],
    OperatorSignatureInvalid: ["The operator signed other values.", "Sign with the operator's key on this chain."],
    NotReservingMarket: ["Only the market of the allocation may do this.", "Call it through the market."],
    MoverNotEntitled: [
      "This account may not defend the owner's results.",
      "Move as its operator or owner, or let the owner name a key with setDefender().",
    ],
    SignatureInvalid: [
      "The signature does not match the mover, the move or the dispute's state.",
      "Sign again: each move of the other side invalidates older signatures.",
    ],
    DemandNotYours: ["Another account made the data request.", "Sign with the account that asked."],
    ERC2612InvalidSigner: ["Another account signed the permit, or other values.", "Sign it with the paying account."],
    InvalidAccountNonce: ["A signature with this nonce was used already.", "Sign again."],
    ECDSAInvalidSignature: ["The signature is malformed.", "Sign again."],
    ECDSAInvalidSignatureLength: ["The signature has a wrong length.", "Sign again."],
    ECDSAInvalidSignatureS: ["The signature is malleable.", "Sign again with a current wallet."],
  }),
  ...errorTable(exitCode.timeout, {
    PostingIsOver: ["The job's posting deadline passed.", "Post the missing tasks again."],
    WindowOver: ["The challenge window has closed.", "It can be settled now."],
    ClaimExpired: ["The claim's deadline passed.", "Claim again in another batch; smaller batches take less time."],
    FillIsOver: ["The time to fill the batch's slots is over.", "Claim another batch."],
    SignatureExpired: ["The signature has expired.", "Sign again with a later deadline."],
    ClockRanOut: ["This side ran out of time.", "The dispute is lost; timeout ends it."],
    DemandExpired: ["The time to answer the data request is over.", "The result loses: timeout ends it."],
    FollowUpLate: ["The time to follow the data request up is over.", "Ask again within the challenge window."],
    ERC2612ExpiredSignature: ["The permit has expired.", "Sign a permit with a later deadline."],
    VotesExpiredSignature: ["The delegation has expired.", "Sign again with a later deadline."],
  }),
  ...errorTable(exitCode.budget, {
    BudgetTooSmall: ["The job's free budget is too small.", "Fund the job, or wait until reservations come back."],
    PrepaidTooLow: ["The account's prepaid balance is too low.", "Deposit more, or pay from the account."],
    InsufficientFreeStake: ["The owner has less free stake than is needed.", "Stake more, or lower an allocation."],
    InsufficientAllotment: ["Too little of the allocation is free.", "Raise it, or wait until assignments end."],
    MarketCapExceeded: ["The owner's cap for this market is lower.", "Raise the cap first."],
    ERC20InsufficientAllowance: [
      "The contract's CON allowance is too low.",
      "Approve it first, or post with a permit.",
    ],
    ERC20InsufficientBalance: ["The account holds less CON than is needed.", "Send CON to the account first."],
  }),
  ...errorTable(exitCode.unexpected, {
    ERC20ExceededSafeSupply: ["The supply would exceed what votes can count.", "Report this."],
    ERC6372InconsistentClock: ["The token's clock is inconsistent.", "Report this."],
    CheckpointUnorderedInsertion: ["Checkpoints are out of order.", "Report this."],
    InvalidShortString: ["A constant of a contract is malformed.", "Report this."],
    StringTooLong: ["A constant of a contract is too long.", "Report this."],
  }),
} as const;

const explained = new Map<string, ErrorEntry>(Object.entries(contractErrors));
// Which field it is says more here than the error.
explained.set("ProjectInvalid", {
  exit: exitCode.usage,
  what: "The research project is not approved, or the account does not belong to it.",
  hint: "Check with `conun research show`: governance approves projects, and their leads add members.",
});

/** Makes errors of more contracts known. */
export function explainErrors(more: ErrorTable): void {
  for (const [name, entry] of Object.entries(more)) explained.set(name, entry);
}

/** Name of a custom error of the contracts. */
export type ContractErrorName = keyof typeof contractErrors;

/** Which contract's error it is. */
export type RevertedContract = ContractName | "unknown";

/** The code of a contract's error: `CLAIM_EXPIRED` for `ClaimExpired`. */
export function contractErrorCode(name: string): string {
  return name
    .replace(/([a-z])([A-Z0-9])/g, "$1_$2")
    .replace(/([A-Z0-9])([A-Z][a-z])/g, "$1_$2")
    .toUpperCase();
}

/** A contract reverted with one of its errors. */
export class ContractError extends ConunError {
  /** The error's name in Solidity, like `ClaimExpired`. */
  readonly errorName: string;
  /** Its values by name, in the types that the SDK uses elsewhere. */
  readonly values: Readonly<Record<string, unknown>>;
  readonly contract: RevertedContract;

  constructor(contract: RevertedContract, name: string, values: Readonly<Record<string, unknown>>, cause?: unknown) {
    const known = explained.get(name === "SpecInvalid" && values.field === "project" ? "ProjectInvalid" : name);
    const shown = Object.entries(values).map(([key, value]) => shownValue(name, key, value));
    const list = shown.length === 0 ? "" : ` (${shown.join(", ")})`;
    super({
      code: contractErrorCode(name),
      message: `${known?.what ?? "A contract reverted."} [${name}${list}]`,
      hint: known?.hint ?? "Check that deployment and SDK are of the same version.",
      exitCode: known?.exit ?? exitCode.chain,
      details: values,
      cause,
    });
    this.errorName = name;
    this.values = values;
    this.contract = contract;
  }
}

/** Errors whose values are wei of CON, but for those of other types. */
const IN_WEI: ReadonlySet<string> = new Set([
  ...["BudgetTooSmall", "PrepaidTooLow", "AmountNotInUnits"],
  ...["ERC20InsufficientAllowance", "ERC20InsufficientBalance", "PotTooSmall", "PriceMoved", "RegionSoldOut"],
]);
/** Values that are times, in Unix seconds, whatever the error. */
const TIMES: ReadonlySet<string> = new Set(TIME_NAMES);
/** Errors whose values count bytes. */
const IN_BYTES: ReadonlySet<string> = new Set(["TapeTooShort", "TapeTooLong"]);
/** Later ones are no dates. */
const LATEST = 8.64e12;
const [WEI_DECIMALS, UNIT_DECIMALS] = [18, 6];

/** A value of an error for people: amounts in CON, whatever the contract counts in, and times as dates. */
function shownValue(error: string, key: string, value: unknown): string {
  if (TIMES.has(key) && Number(value) < LATEST) return `${key} ${new Date(Number(value) * 1000).toISOString()}`;
  if (typeof value !== "bigint") return `${key} ${String(value)}`;
  if (IN_BYTES.has(error)) return `${key} ${value} ${value === 1n ? "byte" : "bytes"}`;
  const con = (decimals: number) => `${formatUnits(value, decimals).replace(/\.0$/, "")} CON`;
  if (key.endsWith("Units")) return `${key.slice(0, -"Units".length)} ${con(UNIT_DECIMALS)}`;
  return `${key} ${IN_WEI.has(error) ? con(WEI_DECIMALS) : value}`;
}

/** Whether an error is one of these errors of a contract; any of a contract's errors if no name is given. */
export function isContractError(error: unknown, ...names: readonly ContractErrorName[]): error is ContractError {
  if (!(error instanceof ContractError)) return false;
  return names.length === 0 || (names as readonly string[]).includes(error.errorName);
}
