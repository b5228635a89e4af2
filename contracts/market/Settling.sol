// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketEndings} from "./MarketEndings.sol";
import {Payment} from "./Payment.sol";
import {IMarketWork} from "../interfaces/IMarketWork.sol";
import {Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {Payouts} from "../libraries/Payouts.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Tally} from "../libraries/Tally.sol";

/// @title The market from the last reveal to payment: settle, withdraw
/// @notice What stands unrefuted when its window is over, and is one result, is paid. What else can become of a batch
/// is in `MarketEndings`.
abstract contract Settling is IMarketWork, Payment {
    using Batches for Batches.Batch;
    using Batches for Batches.State;
    using Deals for Deals.Deal;
    using Payouts for Payouts.State;

    address private immutable ENDINGS;

    constructor() {
        ENDINGS = address(new MarketEndings(Setup(TOKEN, REGISTRY, SEED, GOVERNOR, GUARDIAN, _chainParameters())));
    }

    /// @inheritdoc IMarketWork
    function settle(JobSpec calldata spec, uint64[] calldata batches, bool payOut) external {
        Settlement memory all;
        Deals.Deal memory deal = all.deal;
        _load(deal, spec);
        // One slot more than votes can open, for an audit.
        all.payouts.make(batches.length * (deal.maxReplicas + 1));
        Batches.Batch memory batch_;
        for (uint256 i = 0; i < batches.length; i++) {
            uint64 index = batches[i];
            if (_settleAgreed(all, index, batch_)) continue;
            // The other contract finds the job's word in storage, and leaves it there.
            _saveJob(deal);
            LowLevel.delegateWithSpec(ENDINGS, MarketEndings.end.selector, spec, index, payOut);
            deal.setWord(_state.jobs[deal.id]);
        }
        _finish(all, payOut);
    }

    /// @inheritdoc IMarketWork
    function withdraw(address owner) external {
        uint256 amount = _state.credits[owner];
        if (amount == 0) revert NothingToWithdraw(owner);
        _state.credits[owner] = 0;
        emit Withdrawn(owner, amount);
        _send(owner, amount);
    }

    // ------------------------------------------------------------------ internal

    /// @dev Pays a batch of which all that will be shown is there, and is one result.
    /// @param batch_ Memory for the batch.
    /// @return Whether it is such a batch; any other is left as it is.
    function _settleAgreed(Settlement memory all, uint64 index, Batches.Batch memory batch_) private returns (bool) {
        Deals.Deal memory deal = all.deal;
        _requireBatch(deal, index);
        Batches.State storage state = _loadBatch(batch_, deal.id, index);
        if (batch_.status != Batches.REVEALED_ALL) return false;
        (bool agreed, uint256 first) = Tally.agreed(state, batch_, Pricing.stepLimit(deal, index));
        if (!agreed) return false;
        bool contested = deal.isProvable() && batch_.isContested();
        uint256 endsAt = _windowEnd(deal, index, batch_, true);
        // What could have been paid before the job's resolver was disabled still is.
        if (_isDisabled(deal) && (contested || endsAt > _state.resolvers[deal.resolver].disabledAt)) return false;
        if (contested) revert BatchContested(deal.id, index);
        if (block.timestamp < endsAt) revert WindowNotOver(deal.id, index, endsAt);

        _expireAll(deal, index, state, batch_);
        uint256 gross = 0;
        uint256 steps = batch_.get(first).steps();
        for (uint256 i = first; i < batch_.slots; i++) {
            if (batch_.get(i).status() == Attempts.REVEALED) gross += _pay(all, index, i, steps, batch_);
        }
        _accept(all, index, first, gross, state, batch_);
        state.save(batch_);
        return true;
    }
}
