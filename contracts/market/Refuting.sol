// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Reserving} from "./Reserving.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Ids} from "../libraries/Ids.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Windows} from "../libraries/Windows.sol";
import {AllotmentId, AssignmentId} from "../types/Types.sol";

/// @title What happens when a result is refuted, or was never shown
/// @notice The whole bond is slashed. Where the result was contested half of it is a reward (`IMarketRewards`). The
/// rest is burned.
abstract contract Refuting is Reserving {
    using Batches for Batches.Batch;

    uint256 private constant RESTING_WINDOWS = 2;

    /// @param by Who brought it about, by a challenge that is open; zero: nobody had to.
    /// @param isVacant Whether the reward is nobody's, until a pledge is opened.
    function _refute(
        Deals.Deal memory deal,
        uint64 index,
        uint8 slot,
        Batches.State storage state,
        Batches.Batch memory batch_,
        address by,
        bool isVacant
    ) internal {
        Attempt attempt = batch_.get(slot);
        AllotmentId allotmentId = attempt.allotmentId();
        address owner;
        if (attempt.status() == Attempts.REVEALED && attempt.contests() != 0) {
            // Where only pledges tell whose it is, as among several, these wait for the batch to be settled again.
            uint32 rest = isVacant || attempt.contests() > 1 ? _restingTime(deal, index) : 0;
            if (isVacant) by = address(0);
            uint256 quarantineId;
            (owner, quarantineId) = REGISTRY.slashResting(allotmentId, deal.bond, by, deal.bond / 2, rest);
            AssignmentId id = Ids.assignment(deal.id, index, slot, attempt.number());
            _state.rewards.refutations[id].quarantineId = uint48(quarantineId);
        } else {
            owner = REGISTRY.slash(allotmentId, deal.bond, deal.bond);
        }
        batch_.put(slot, attempt.ended(Attempts.REFUTED));
        state.barred[owner] = true;
        _countHold(deal, attempt, true);
        if (_state.records[owner] != 0) _state.records[owner] = 0;
        emit AssignmentRefuted(deal.id, index, owner, allotmentId, slot, deal.bond);
    }

    /// @dev After a refutation, the other results stand for themselves, and have a whole window from now on: who looked
    /// at them may have trusted the one that is gone. Where nothing is left the batch is as if it was never claimed.
    function _goOn(
        Deals.Deal memory deal,
        uint64 index,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) internal {
        if (batch_.has(Attempts.COMMITTED)) return;
        if (batch_.has(Attempts.REVEALED)) {
            batch_.beginWindow();
            return;
        }
        _expireAll(deal, index, state, batch_);
        _vacate(deal, index, batch_);
    }

    /// @dev The right result may have any number of steps up to the limit, whatever the refuted one had.
    function _restingTime(Deals.Deal memory deal, uint64 index) private pure returns (uint32) {
        return uint32(RESTING_WINDOWS * Windows.length(deal, Pricing.stepLimit(deal, index)));
    }
}
