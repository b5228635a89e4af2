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

/// @title The market for claims that end before a commitment: release, expire
abstract contract Leaving is IMarketAnnex, Reserving {
    using Batches for Batches.Batch;
    using Batches for Batches.State;

    /// @inheritdoc IMarketAnnex
    function release(JobSpec calldata spec, uint64 index, uint8 slot) external {
        Deals.Deal memory deal;
        _load(deal, spec);
        Batches.Batch memory batch_;
        Batches.State storage state = _loadBatch(batch_, deal.id, index);
        Attempt attempt = _requireOwnClaim(deal.id, index, slot, batch_);

        uint256 held = block.timestamp + deal.commitTimeout - attempt.deadline();
        uint256 penalty = _isExcused(deal, attempt) ? 0 : Penalty.releaseUp(deal, Pricing.worstCase(deal, index), held);
        batch_.put(slot, attempt.ended(Attempts.RELEASED));
        // Coming and leaving holds the others back no longer than the slot was held.
        batch_.vacate(block.timestamp, Math.min(held, FILL_TIMEOUT));
        emit AssignmentReleased(deal.id, index, attempt.allotmentId(), slot, attempt.number(), penalty);
        state.barred[_penalise(deal, attempt, penalty)] = true;
        _leave(deal, index, state, batch_);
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
