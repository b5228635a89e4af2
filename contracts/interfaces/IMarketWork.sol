// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IConunToken} from "./IConunToken.sol";
import {IMarketTypes} from "./IMarketTypes.sol";
import {IWorkerPools} from "./IWorkerPools.sol";
import {IWorkerRegistry} from "./IWorkerRegistry.sol";
import {AllotmentId, JobId, ResultRoot} from "../types/Types.sol";

/// @title The market on the way of every job, from its posting to the payment of its workers
interface IMarketWork is IMarketTypes {
    // ------------------------------------------------------------------ work

    /// @notice Posts a job and escrows `spec.budget`; the sender is the requester and must have approved it.
    /// @param hint Where the job manifest is.
    function post(JobSpec calldata spec, string calldata hint) external returns (JobId jobId);

    /// @notice As `post`, with an EIP-2612 permit for the budget in place of an approval.
    function postWithPermit(
        JobSpec calldata spec,
        string calldata hint,
        uint256 deadline,
        uint8 v,
        bytes32 r,
        bytes32 s
    ) external returns (JobId jobId);

    /// @notice As `post`, with the budget out of the sender's prepaid balance; see `IMarketPrepaid`.
    function postPrepaid(JobSpec calldata spec, string calldata hint) external returns (JobId jobId);

    /// @notice Claims slots for the sender, an operator. By claiming it declares that it holds program and inputs.
    function claim(JobSpec calldata spec, Claim[] calldata claims) external;

    /// @notice Claims slots and commits to their results in one transaction. In an optimistic job with one replica and
    /// a `backupDelay`, it also takes slot 0 over from another owner whose claim is at least that old and has no
    /// commitment, even if the job is closed or past its posting deadline. That claim is released without a penalty.
    function claimAndCommit(JobSpec calldata spec, ClaimAndCommit[] calldata claims) external;

    /// @notice As `claim`, for several workers that claim in one block: slots that have a holder by now, batches that
    /// have ended, and those that the free budget does not hold any more are left out. `BatchClaimed` tells which the
    /// sender has. Reverts if that is none.
    function claimFree(JobSpec calldata spec, Claim[] calldata claims) external;

    /// @notice As `claimAndCommit`, with what others were faster with left out; see `claimFree`.
    function claimFreeAndCommit(JobSpec calldata spec, ClaimAndCommit[] calldata claims) external;

    /// @notice Commits to results of slots that the sender claimed.
    function commit(JobId jobId, Commit[] calldata commits) external;

    /// @notice Begins the lottery for the audit of a batch in which a slot stayed empty, with a seed that nobody knows
    /// yet. Anyone may, once, when the time to fill is over; where the chain holds lotteries nobody is drawn before.
    function beginAuditLottery(JobId jobId, uint64 batch) external;

    /// @notice Opens commitments; anyone who holds the openings. Open once all slots have committed, or when the time
    /// to fill them is over. A slot that was claimed and left can be filled for as long after its deadline.
    ///
    /// A batch of a provable job waits for its audit's draw (`auditStatus`). If it is drawn, one more slot can be
    /// claimed, and it is revealed when that has committed, or stood empty for the time to fill. Results by votes are
    /// revealed only where `replicas` slots have committed.
    function reveal(JobId jobId, Opening[] calldata openings) external;

    /// @notice Moves batches on: pays results whose window is over, ends what was withheld, reopens, or refunds.
    /// Reverts for a batch that cannot move yet.
    /// @param payOut Whether owners are paid at once or credited for `withdraw`.
    function settle(JobSpec calldata spec, uint64[] calldata batches, bool payOut) external;

    /// @notice Pays an owner what it was credited; anyone may call, the owner gets it.
    function withdraw(address owner) external;

    // ------------------------------------------------------------------ views

    /// @notice The highest `JobSpec.version` that can be posted. Markets of version 1 do not have this function.
    function version() external view returns (uint256);

    function job(JobId jobId) external view returns (Job memory);

    function batch(JobId jobId, uint64 index) external view returns (Batch memory);

    function assignment(
        JobId jobId,
        uint64 batchIndex,
        uint8 slot
    ) external view returns (Assignment memory current, bytes32 commitmentOrRoot);

    /// @notice Whether an allotment's unsettled results in an optimistic job of version 2 have the long window: while a
    /// challenge or data request is open against one of its results in the job, and for good once one was refuted.
    function isOnHold(JobId jobId, AllotmentId allotmentId) external view returns (bool);

    /// @notice The accepted result of a settled batch; zero otherwise.
    function resultRoot(JobId jobId, uint64 batchIndex) external view returns (ResultRoot);

    /// @notice The id that posting this specification gives.
    function jobIdOf(JobSpec calldata spec) external view returns (JobId);

    function currentTerms() external view returns (uint32);

    /// @notice CON.
    function token() external view returns (IConunToken);

    /// @notice Where the market reserves stake.
    function registry() external view returns (IWorkerRegistry);

    /// @notice The worker pools that jobs can name. Markets of version 1 do not have this function.
    function pools() external view returns (IWorkerPools);

    /// @notice The rest of the market's code; it runs on the market's storage, and has none of its own.
    function annex() external view returns (address);
}
