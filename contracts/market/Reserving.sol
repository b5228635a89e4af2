// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketBase} from "./MarketBase.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Penalty} from "../libraries/Penalty.sol";
import {Pricing} from "../libraries/Pricing.sol";

/// @title What a claim ties up, and how it is freed: budget and bond
abstract contract Reserving is MarketBase {
    using Batches for Batches.Batch;
    using Deals for Deals.Deal;

    // ------------------------------------------------------------------ budget

    /// @dev The first claim of a batch fixes its price and reserves the most that it can cost. The ramp has
    /// rested while others held it.
    function _reserveBudget(Deals.Deal memory deal, uint256 worst, Batches.Batch memory batch_) internal view {
        if (deal.free < worst) revert BudgetTooSmall(deal.id, deal.free, worst);
        unchecked {
            deal.free -= worst;
            deal.reserved += worst;
            batch_.firstClaimedAt = _rampClock(deal) - batch_.heldFor;
        }
    }

    /// @dev Ends a batch's reservation, less what was paid of it: all are parts of the budget.
    function _unreserveBudget(Deals.Deal memory deal, uint64 index, uint256 paid) internal pure {
        uint256 reserved = Pricing.worstCase(deal, index);
        unchecked {
            deal.reserved -= reserved;
            deal.free += reserved - paid;
        }
    }

    /// @dev Nobody holds a slot of a batch any more, and no result of it stands: it is as if it was never claimed.
    function _vacate(Deals.Deal memory deal, uint64 index, Batches.Batch memory batch_) internal view {
        batch_.heldFor = _rampClock(deal) - batch_.firstClaimedAt;
        batch_.firstClaimedAt = 0;
        batch_.fillDeadline = 0;
        batch_.status = Batches.OPEN;
        batch_.committed = 0;
        // Without the one that an audit may have opened.
        batch_.audited = 0;
        batch_.slots = deal.firstSlots();
        _unreserveBudget(deal, index, 0);
    }

    // ------------------------------------------------------------------ bonds

    /// @dev Gives the bond of an attempt back.
    function _freeBond(Deals.Deal memory deal, Attempt attempt) internal returns (address owner) {
        return REGISTRY.release(attempt.allotmentId(), deal.bond);
    }

    /// @dev Whether a claim was made before the job's resolver was closed, or nobody judges any more: then its holder
    /// may leave for nothing. Whoever came later knew, and could otherwise hold a batch up at no cost.
    function _isExcused(Deals.Deal memory deal, Attempt attempt) internal view returns (bool) {
        return attempt.deadline() <= _closedAt(deal) + deal.commitTimeout || _isDisabled(deal);
    }

    /// @dev Gives the bond of an attempt back, less a penalty.
    function _penalise(Deals.Deal memory deal, Attempt attempt, uint256 penalty) internal returns (address owner) {
        if (penalty == 0) return _freeBond(deal, attempt);
        return REGISTRY.penalise(attempt.allotmentId(), deal.bond, penalty);
    }

    /// @dev A claim's time ran out: it ends at its deadline, whoever comes along later.
    function _expire(
        Deals.Deal memory deal,
        uint64 index,
        uint256 slot,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) internal {
        Attempt attempt = batch_.get(slot);
        batch_.put(slot, attempt.ended(Attempts.EXPIRED));
        batch_.vacate(attempt.deadline(), FILL_TIMEOUT);
        uint256 penalty =
            _isExcused(deal, attempt) ? 0 : Penalty.expiryUp(deal, Pricing.worstCase(deal, index), deal.commitTimeout);
        emit AssignmentExpired(deal.id, index, attempt.allotmentId(), uint8(slot), attempt.number(), penalty);
        state.barred[_penalise(deal, attempt, penalty)] = true;
    }

    /// @dev Ends all claims of a batch whose time is over. Where every slot has committed there are none.
    function _expireAll(
        Deals.Deal memory deal,
        uint64 index,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) internal {
        if (batch_.committed == batch_.slots) return;
        for (uint256 i = 0; i < batch_.slots; i++) {
            Attempt attempt = batch_.get(i);
            if (attempt.status() == Attempts.CLAIMED && block.timestamp > attempt.deadline()) {
                _expire(deal, index, i, state, batch_);
            }
        }
    }
}
