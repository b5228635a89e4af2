// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Reserving} from "./Reserving.sol";
import {IMarketAnnex} from "../interfaces/IMarketAnnex.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Penalty} from "../libraries/Penalty.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title The market for claims that end before a commitment: release, handBack, expire
abstract contract Leaving is IMarketAnnex, Reserving {
    using Batches for Batches.Batch;
    using Batches for Batches.State;

    /// @dev Claims of a slot that can be handed back for free. It bounds the delay, however many owners take part.
    uint256 private constant FREE_TURNS = 3;

    /// @inheritdoc IMarketAnnex
    function release(JobSpec calldata spec, uint64 index, uint8 slot) external {
        _release(spec, index, slot, false);
    }

    /// @inheritdoc IMarketAnnex
    function handBack(JobSpec calldata spec, uint64 index, uint8 slot) external {
        _release(spec, index, slot, true);
    }

    /// @inheritdoc IMarketAnnex
    function expire(JobSpec calldata spec, uint64 index, uint8 slot) external {
        Deals.Deal memory deal;
        _load(deal, spec);
        Batches.Batch memory batch_;
        Batches.State storage state = _loadBatch(batch_, deal.id, index);
        uint256 deadline = _requireClaimed(deal.id, index, slot, batch_).deadline();
        if (block.timestamp <= deadline) revert ClaimNotExpired(deal.id, index, slot, deadline);
        _expire(deal, index, slot, state, batch_);
        _leave(deal, index, state, batch_);
    }

    /// @inheritdoc IMarketAnnex
    function handBackAllowance(address owner) public view returns (uint256 units) {
        unchecked {
            uint256 stake = REGISTRY.stakeAt(owner, block.timestamp - 1);
            uint256 used = _state.handedBack[owner][block.timestamp / 1 days];
            return stake > used ? stake - used : 0;
        }
    }

    /// @param usesAllowance Whether the owner's allowance replaces the penalty where it can.
    function _release(JobSpec calldata spec, uint64 index, uint8 slot, bool usesAllowance) private {
        Deals.Deal memory deal;
        _load(deal, spec);
        Batches.Batch memory batch_;
        Batches.State storage state = _loadBatch(batch_, deal.id, index);
        Attempt attempt = _requireOwnClaim(deal.id, index, slot, batch_);

        uint256 held = block.timestamp + deal.commitTimeout - attempt.deadline();
        uint256 penalty = _isExcused(deal, attempt) ? 0 : Penalty.releaseUp(deal, Pricing.worstCase(deal, index), held);
        // Coming and leaving holds the others back no longer than the slot was held.
        uint256 refill = Math.min(held, FILL_TIMEOUT);
        if (usesAllowance && penalty != 0 && _spendAllowance(deal, attempt)) {
            // A free release must not use up the time in which another voter or auditor can take the slot.
            (penalty, refill) = (0, FILL_TIMEOUT);
        }
        batch_.put(slot, attempt.ended(Attempts.RELEASED));
        batch_.vacate(block.timestamp, refill);
        emit AssignmentReleased(deal.id, index, attempt.allotmentId(), slot, attempt.number(), penalty);
        state.barred[_penalise(deal, attempt, penalty)] = true;
        _leave(deal, index, state, batch_);
    }

    /// @dev Takes a claim's bond from its owner's allowance. False, and nothing is taken, if the claim is not covered.
    function _spendAllowance(Deals.Deal memory deal, Attempt attempt) private returns (bool) {
        // Otherwise a batch could be held until nobody can claim it any more, at no cost.
        if (block.timestamp + FILL_TIMEOUT > deal.postingDeadline) return false;
        if (attempt.number() >= FREE_TURNS) return false;
        address owner = REGISTRY.allotmentOwner(attempt.allotmentId());
        if (handBackAllowance(owner) < deal.bond) return false;
        unchecked {
            // At most the owner's stake.
            _state.handedBack[owner][block.timestamp / 1 days] += deal.bond;
        }
        return true;
    }

    /// @dev Writes a batch that somebody left. Where nobody holds it any more it is as if it was never claimed: its
    /// reservation ends, its price is open.
    function _leave(
        Deals.Deal memory deal,
        uint64 index,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private {
        if (batch_.committed == 0 && !batch_.has(Attempts.CLAIMED)) {
            _vacate(deal, index, batch_);
            _saveJob(deal);
        }
        state.save(batch_);
    }
}
