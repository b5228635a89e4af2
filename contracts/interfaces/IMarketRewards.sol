// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IMarketTypes} from "./IMarketTypes.sol";
import {AllotmentId, JobId} from "../types/Types.sol";

/// @title Who has the reward for a refuted result: whoever knew the right one
/// @notice Whoever has computed a batch and found a result wrong pledges the right root before it challenges. Once the
/// batch is settled on that root, and while the slash rests in quarantine, the pledge is opened. Half of the reward is
/// for the earliest pledge that was opened, the other half for all of them in equal parts. Where none is opened the
/// reward is the challenger's or demander's who was the only one at the refutation. It is burned where there were
/// several, and where a holder that requires pledges was silent: then the slash rests for two of the job's windows at
/// least.
///
/// What comes of these calls is told by the registry's `RewardAssigned`, and paid by its `burnQuarantined`.
interface IMarketRewards is IMarketTypes {
    error PledgeUnknown(bytes32 commitment);
    error PledgeLate(bytes32 commitment);
    error RootWasPublic(JobId jobId, uint64 batch, address account);
    error NoRewardOpen(JobId jobId, uint64 batch, uint8 slot, uint8 turn);
    error TruthNotSettled(JobId jobId, uint64 batch);
    error ResultWasRight(JobId jobId, uint64 batch, uint8 slot, uint8 turn);
    error ResultWasWrong(JobId jobId, uint64 batch, uint8 slot, uint8 turn);
    error NotAllotmentHolder(AllotmentId id, address caller);

    /// @notice Commits an account to the right root of a batch, against one of its results. It tells nobody which
    /// result that is. Whoever sends it again changes nothing.
    /// @param commitment Hash of assignment, account, root and a salt.
    function pledge(bytes32 commitment) external;

    /// @notice As `pledge`, for each commitment in turn. Markets of version 1 do not have this function.
    function pledgeMany(bytes32[] calldata commitments) external;

    /// @notice Opens a pledge that is older than the refutation of a result and has the root on which the batch was
    /// settled; anyone who has the salt may. A root that stood revealed in the batch by then counts only for operators
    /// and owners of results that were paid.
    function openPledge(JobId jobId, uint64 batch, uint8 slot, uint8 turn, address account, bytes32 salt) external;

    /// @notice Pays the maker of a refuted result on which the batch was then settled: the price of the batch, out of
    /// the reward, when the quarantine is over. What is left of the reward is burned. Anyone may call, once, while the
    /// slash rests.
    function vindicate(JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn) external;

    /// @notice From now on only pledges earn the reward for a result of an allotment that is refuted for silence: so
    /// nobody gains by asking its holder for answers until it is away. Only its operator or owner; it is for good.
    function requirePledges(AllotmentId id) external;

    /// @notice Whether `requirePledges` was called for an allotment.
    function requiresPledges(AllotmentId id) external view returns (bool);

    /// @notice The place of a pledge among all pledges, from one; zero if it was not made, or is opened.
    function pledgeNumber(bytes32 commitment) external view returns (uint256);

    /// @notice Where the slash of a result rests that was refuted while it was contested; zero for any other.
    function slashOf(JobId jobId, uint64 batch, uint8 slot, uint8 turn) external view returns (uint256 quarantineId);
}
