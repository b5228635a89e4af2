// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Attempts} from "./Attempts.sol";
import {Batches} from "./Batches.sol";
import {Ids} from "./Ids.sol";
import {AllotmentId, AssignmentId, JobId} from "../types/Types.sol";

/// @title What the market remembers to tell who knew the truth about a refuted result: pledges, and what was public
library Rewards {
    using Batches for Batches.Batch;
    using Batches for Batches.State;

    /// @notice What decides whose a reward is.
    enum Claim {
        /// Nobody else is known to have contested the result: it is its challenger's.
        Sole,
        /// It is nobody's: several did, and any may have copied another, or a holder that requires pledges was silent.
        Vacant,
        /// Pledges were opened.
        Pledged,
        /// The result was right, and its maker was paid for it after all.
        Vindicated
    }

    /// @notice A result that was refuted while it was contested.
    /// @param quarantineId Where its slash rests.
    /// @param lastPledge The last pledge that came before.
    /// @param firstPledge The earliest pledge that was opened; zero: none was.
    /// @param claim Whose its reward is.
    /// @param result As `fingerprint`; zero for what no tree can have.
    struct Refutation {
        uint48 quarantineId;
        uint40 lastPledge;
        uint40 firstPledge;
        Claim claim;
        bytes14 result;
    }

    /// @param lastPledge Pledges are counted as they come, from one.
    /// @param pledges The number of each that was made and not opened.
    /// @param shownAt The first slash of a batch at which a root stood revealed in it.
    /// @param requirePledges Allotments whose silence rewards nobody else than who has pledged.
    struct State {
        uint40 lastPledge;
        mapping(bytes32 commitment => uint40 number) pledges;
        mapping(AssignmentId => Refutation) refutations;
        mapping(bytes32 rootInBatch => uint256 quarantineId) shownAt;
        mapping(AllotmentId => bool) requirePledges;
    }

    bytes32 private constant TAG = keccak256("conun/v1/pledge");

    /// @notice Remembers how things stand at the refutation of a slot's result, whose slash is known already.
    function note(
        State storage self,
        JobId jobId,
        uint64 index,
        uint256 slot,
        Batches.State storage state,
        Batches.Batch memory batch,
        bool isVacant
    ) internal {
        Refutation storage refutation = self.refutations[Ids.assignment(jobId, index, slot, batch.get(slot).number())];
        refutation.lastPledge = self.lastPledge;
        refutation.claim = isVacant ? Claim.Vacant : Claim.Sole;
        refutation.result = fingerprint(state.vote(slot), batch.get(slot).steps());
        for (uint256 i = 0; i < batch.slots; i++) {
            if (i != slot && batch.get(i).status() != Attempts.REVEALED) continue;
            bytes32 key = _rootInBatch(jobId, index, state.vote(i));
            if (self.shownAt[key] == 0) self.shownAt[key] = refutation.quarantineId;
        }
    }

    /// @notice Whether anybody could read a root in a batch by the time of a slash.
    function wasPublic(
        State storage self,
        JobId jobId,
        uint64 index,
        bytes32 root,
        uint256 quarantineId
    ) internal view returns (bool) {
        uint256 shownAt = self.shownAt[_rootInBatch(jobId, index, root)];
        return shownAt != 0 && shownAt <= quarantineId;
    }

    /// @notice Enough of a result to know it again: nobody finds another one that fits a given one.
    function fingerprint(bytes32 root, uint256 steps) internal pure returns (bytes14) {
        return bytes14(keccak256(abi.encode(root, steps)));
    }

    /// @notice What an account pledges against a result; see docs/design/formats.md, section 2.
    function commitment(AssignmentId id, address account, bytes32 root, bytes32 salt) internal pure returns (bytes32) {
        return keccak256(abi.encode(TAG, id, account, root, salt));
    }

    function _rootInBatch(JobId jobId, uint64 index, bytes32 root) private pure returns (bytes32) {
        return keccak256(abi.encode(jobId, index, root));
    }
}
