// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IMarketTypes} from "./IMarketTypes.sol";
import {ISeed} from "./ISeed.sol";
import {AllotmentId, AssignmentId, JobId, ResultRoot} from "../types/Types.sol";

/// @title What the market does rarely, and what it tells: the code of `MarketAnnex`, called at the market's address
interface IMarketAnnex is IMarketTypes {
    // ------------------------------------------------------------------ worker

    /// @notice Gives a claimed slot back, for a quarter of the expiry penalty; operator or owner.
    function release(JobSpec calldata spec, uint64 batch, uint8 slot) external;

    /// @notice As `release`, but free if the claim is one of the first three of its slot, the owner's allowance
    /// covers its bond, and the job's posting deadline is at least `fillTimeout` away. Other workers then get that time
    /// to fill the slot. Markets of version 1 lack this function.
    function handBack(JobSpec calldata spec, uint64 batch, uint8 slot) external;

    /// @notice Units of bonds that an owner can still hand back for free in this UTC day: its stake of one second ago,
    /// less what it has handed back. Markets of version 1 lack this function.
    function handBackAllowance(address owner) external view returns (uint256 units);

    /// @notice Says where the outputs of a revealed result are; operator or owner. For who moved them, or whose result
    /// somebody else revealed with another place.
    function announce(JobId jobId, uint64 batch, uint8 slot, string calldata hint) external;

    // ------------------------------------------------------------------ anyone

    /// @notice Ends a claim whose deadline is over, without claiming the slot.
    function expire(JobSpec calldata spec, uint64 batch, uint8 slot) external;

    /// @notice Tells the job's callback of a settled batch. May be repeated.
    function notify(JobSpec calldata spec, uint64 batch) external;

    /// @notice Sends collected fees to the fee receiver; anyone may call.
    function collectFees() external;

    /// @notice Gives a slash that rests in quarantine back to its owner; only one that was overturned.
    function restore(uint256 quarantineId) external;

    // ------------------------------------------------------------------ resolvers

    /// @notice Opens a challenge or demand against a revealed result; only the job's resolver, before the result's
    /// window is over. Nothing of the batch is paid while one is open.
    /// @return root The result in question.
    /// @return totalSteps Its steps.
    /// @return allotmentId Whose it is.
    function contest(
        JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn
    ) external returns (ResultRoot root, uint256 totalSteps, AllotmentId allotmentId);

    /// @notice Ends a challenge or demand without consequences; only the job's resolver.
    function uncontest(JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn) external;

    /// @notice Refutes a contested result: the whole bond is slashed. Half of it is `by`'s reward, unless others have
    /// a claim too: see `shareReward` and `IMarketRewards`. Other assignments stay as they are. Only the job's
    /// resolver.
    function refute(JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn, address by) external;

    /// @notice As `refute`, for a move or an answer that has not come in time. That proves no lie: where the holder has
    /// called `requirePledges` the reward is nobody's, until a pledge is opened.
    function refuteWithheld(JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn, address by) external;

    /// @notice Tells of a challenger whose contest was open when a result was refuted otherwise. A reward that is
    /// another's becomes nobody's, until a pledge is opened; where `settle` refuted the result it is the first one's.
    /// Only the job's resolver; does nothing after a pledge was opened or the result vindicated, or without a slash.
    function shareReward(JobId jobId, uint64 batch, uint8 slot, uint8 turn, address challenger) external;

    // ------------------------------------------------------------------ governance

    /// @notice Adds a resolver that jobs can name; only the timelock. It has entrusted its allotments to this market.
    function addResolver(address resolver) external;

    /// @notice Closes a resolver, for good; only the timelock. No job can name it, and no batch of its jobs is begun.
    /// It judges what was begun as before, and its status stays `Added` for as long as it may.
    function voidResolver(address resolver) external;

    /// @notice Makes a resolver void that was closed `RESOLVER_NOTICE` ago or longer; only the timelock. For one that
    /// holds batches for ever: `settle` ends them, pays all results that were shown, and accepts none that was not due.
    function dismissResolver(address resolver) external;

    /// @notice Declares slashes of closed resolvers wrong; only the timelock. Anybody can then `restore` them, and the
    /// rewards that are parts of them. Slashes of one allotment in one second count as one. What is no longer in
    /// quarantine is left out.
    function overturn(uint256[] calldata quarantineIds) external;

    /// @notice Sets the terms for jobs posted from now on; only the timelock.
    function setTerms(Terms calldata values) external;

    /// @notice Sets who receives protocol fees; only the timelock.
    function setFeeReceiver(address receiver) external;

    /// @notice Stops new claims for at most 30 days; only the guardian, only once. Prices do not rise meanwhile.
    function stopClaims(uint32 duration) external;

    // ------------------------------------------------------------------ views

    function assignmentIdOf(
        JobId jobId,
        uint64 batchIndex,
        uint8 slot,
        uint8 turn
    ) external view returns (AssignmentId);

    /// @notice Wei that a claim reserves for a batch of this specification.
    function worstCase(JobSpec calldata spec, uint64 batchIndex) external view returns (uint256);

    /// @notice Wei for 10^9 steps that a batch pays if it is first claimed at `time`, the job posted at `postedAt`.
    /// Seconds in which claims were stopped, or others held the batch, are to be taken off `time`.
    function stepPriceAt(JobSpec calldata spec, uint256 postedAt, uint256 time) external pure returns (uint256);

    /// @notice Audits in a million with which a batch is drawn if this owner claims a slot of it now.
    function auditRateOf(JobSpec calldata spec, uint64 batchIndex, address owner) external view returns (uint256);

    /// @notice Where the draw of a batch's audit stands, and the rate it is drawn with; zero where nothing is drawn.
    function auditStatus(JobId jobId, uint64 batchIndex) external view returns (AuditStatus status, uint256 rate);

    /// @notice An owner's record: wei of protocol fees that were taken off what it earned with provable jobs, in this
    /// month of 30 days and the two before; nothing of what came before a refutation.
    function record(address owner) external view returns (uint256);

    /// @notice The part of an owner's record that fell into one month of 30 days, counted from 1970: this one or one of
    /// the two before; zero for any other.
    function feesOf(address owner, uint256 month) external view returns (uint256);

    /// @notice Whether an owner may claim this slot now, and if not, from which age of the seed in blocks it may.
    function drawn(
        JobSpec calldata spec,
        uint64 batchIndex,
        uint8 slot,
        address owner
    ) external view returns (bool may, uint256 atAge);

    /// @notice Challenges and demands that are open against a slot's result.
    function contests(JobId jobId, uint64 batchIndex, uint8 slot) external view returns (uint256);

    /// @notice When the results of a batch can be paid, as they stand; zero while not all are there, and after its end.
    /// A hold (`isOnHold`) moves it later, also after it has passed, and moves it back when the hold is lifted.
    function windowEnd(JobSpec calldata spec, uint64 batchIndex) external view returns (uint256);

    /// @notice Where a resolver stands.
    function resolverStatus(address resolver) external view returns (ResolverStatus);

    /// @notice Since when a resolver gets no new work; zero: it does, or was never added.
    function resolverClosedAt(address resolver) external view returns (uint256);

    /// @notice Seconds for which a closed resolver may go on judging at least.
    function RESOLVER_NOTICE() external view returns (uint256);

    /// @notice Whether an owner gave a slot of the batch back or let it expire, and may not come again.
    function barred(JobId jobId, uint64 batchIndex, address owner) external view returns (bool);

    /// @notice What an owner can withdraw, in wei.
    function credit(address owner) external view returns (uint256);

    /// @notice What a payer can get back now, in wei.
    function refundable(JobSpec calldata spec, address payer) external view returns (uint256);

    /// @notice Fees collected and not sent yet, in wei.
    function fees() external view returns (uint256);

    /// @notice Wei of fees that were paid in one month of 30 days, counted from 1970, whenever they were sent on.
    function feesIn(uint256 month) external view returns (uint256);

    function terms(uint32 number) external view returns (Terms memory);

    function chainParameters() external view returns (ChainParameters memory);

    /// @notice Gas that `notify` gives a callback.
    function CALLBACK_GAS() external view returns (uint256);

    /// @notice Where the seeds of lotteries come from.
    function seed() external view returns (ISeed);

    /// @notice The timelock that sets terms and fee receiver.
    function governor() external view returns (address);

    /// @notice Who may stop new claims, once.
    function guardian() external view returns (address);

    /// @notice Who receives protocol fees.
    function feeReceiver() external view returns (address);

    /// @notice Beginning of the guardian's stop; zero if there was none.
    function claimsStoppedAt() external view returns (uint256);

    /// @notice End of the guardian's stop; zero if there was none.
    function claimsStoppedUntil() external view returns (uint256);
}
