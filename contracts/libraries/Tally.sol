// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Attempts} from "./Attempts.sol";
import {Batches} from "./Batches.sol";

/// @title What the results of a batch say together
/// @notice A result is a root with its total steps: a worker who names other steps for the same root says something
/// else. A root of zero is no hash, and more steps than the batch's limits allow cannot be: neither is a result.
library Tally {
    using Batches for Batches.Batch;
    using Batches for Batches.State;

    /// @notice What most agree on.
    /// @param votes How many do.
    /// @param slot One of them; only where there is a vote.
    /// @param tied Whether as many agree on something else.
    struct Majority {
        uint256 votes;
        uint256 slot;
        bool tied;
    }

    /// @notice Whether what a slot revealed can be a result.
    function isValid(
        Batches.State storage state,
        Batches.Batch memory batch,
        uint256 slot,
        uint256 stepLimit
    ) internal view returns (bool) {
        return batch.get(slot).steps() <= stepLimit && state.vote(slot) != 0;
    }

    /// @notice Whether a slot has revealed something that can be a result, and has not ended.
    function hasResult(
        Batches.State storage state,
        Batches.Batch memory batch,
        uint256 slot,
        uint256 stepLimit
    ) internal view returns (bool) {
        return batch.get(slot).status() == Attempts.REVEALED && isValid(state, batch, slot, stepLimit);
    }

    /// @notice Whether all that stands revealed is one result, and the first slot that has it.
    function agreed(
        Batches.State storage state,
        Batches.Batch memory batch,
        uint256 stepLimit
    ) internal view returns (bool same, uint256 first) {
        first = batch.slots;
        for (uint256 i = 0; i < batch.slots; i++) {
            if (batch.get(i).status() != Attempts.REVEALED) continue;
            if (first == batch.slots) {
                if (!isValid(state, batch, i, stepLimit)) return (false, i);
                first = i;
            } else if (!_areEqual(state, batch, first, i)) {
                return (false, first);
            }
        }
        return (first != batch.slots, first);
    }

    /// @notice Counts the votes of all slots that have revealed.
    function count(
        Batches.State storage state,
        Batches.Batch memory batch,
        uint256 stepLimit
    ) internal view returns (Majority memory most) {
        for (uint256 i = 0; i < batch.slots; i++) {
            if (!hasResult(state, batch, i, stepLimit)) continue;
            uint256 votes = 0;
            for (uint256 j = 0; j < batch.slots; j++) {
                if (agree(state, batch, i, j)) votes++;
            }
            if (votes > most.votes) most = Majority(votes, i, false);
            else if (votes == most.votes && !_areEqual(state, batch, i, most.slot)) most.tied = true;
        }
    }

    /// @notice Whether another slot has revealed the same as this one, which is valid.
    function agree(
        Batches.State storage state,
        Batches.Batch memory batch,
        uint256 slot,
        uint256 other
    ) internal view returns (bool) {
        return batch.get(other).status() == Attempts.REVEALED && _areEqual(state, batch, slot, other);
    }

    function _areEqual(
        Batches.State storage state,
        Batches.Batch memory batch,
        uint256 a,
        uint256 b
    ) private view returns (bool) {
        return batch.get(a).steps() == batch.get(b).steps() && state.vote(a) == state.vote(b);
    }
}
