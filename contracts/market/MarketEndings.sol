// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Differing} from "./Differing.sol";
import {MarketBase} from "./MarketBase.sol";
import {Refuting} from "./Refuting.sol";
import {Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Payouts} from "../libraries/Payouts.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Tally} from "../libraries/Tally.sol";
import {Windows} from "../libraries/Windows.sol";

/// @title What becomes of a batch that has not one result to pay
/// @notice Its results differ (`Differing`), one was withheld or cannot be (`Refuting`), too few came, or its resolver
/// was disabled.
/// @dev `JobMarket` makes this contract, and its `settle` runs it on the market's storage. Called at its own address it
/// has no jobs and no money.
contract MarketEndings is Differing, Refuting {
    using Batches for Batches.Batch;
    using Batches for Batches.State;
    using Deals for Deals.Deal;
    using Payouts for Payouts.State;

    /// @dev Times that a batch is tried again where too few came.
    uint256 private constant MAX_ROUNDS = 3;

    constructor(Setup memory setup_) MarketBase(setup_) {}

    /// @notice `settle` of one batch of the job, which `Settling` has found not to be its own.
    function end(JobSpec calldata spec, uint64 index, bool payOut) external {
        Settlement memory all;
        Deals.Deal memory deal = all.deal;
        _load(deal, spec);
        all.payouts.make(deal.maxReplicas + 1);
        Batches.Batch memory batch_;
        Batches.State storage state = _loadBatch(batch_, deal.id, index);
        if (batch_.status >= Batches.SETTLED) revert BatchEnded(deal.id, index, BatchStatus(batch_.status));
        uint256 stepLimit = Pricing.stepLimit(deal, index);
        if (_isDisabled(deal)) {
            _endDisabled(all, index, stepLimit, state, batch_);
        } else {
            _expireAll(deal, index, state, batch_);
            bool reopens = spec.onNoQuorum == NoQuorum.Reopen;
            if (batch_.status == Batches.OPEN) _endFilling(all, index, stepLimit, reopens, state, batch_);
            else _endDiffering(all, index, stepLimit, state, batch_);
        }
        state.save(batch_);
        _finish(all, payOut);
    }

    /// @dev All that will be shown is there, and it is not one result.
    function _endDiffering(
        Settlement memory all,
        uint64 index,
        uint256 stepLimit,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private {
        Deals.Deal memory deal = all.deal;
        if (deal.isProvable()) {
            if (_refuteInvalid(deal, index, stepLimit, state, batch_)) return;
            if (batch_.isContested()) revert BatchContested(deal.id, index);
        }
        uint256 endsAt = _windowEnd(deal, index, batch_, false);
        if (block.timestamp < endsAt) revert WindowNotOver(deal.id, index, endsAt);
        if (deal.isProvable()) _endUnchallenged(all, index, state, batch_);
        else _endByVotes(all, index, stepLimit, state, batch_);
    }

    /// @dev No tree has the root zero, or more steps than its tasks may take: nobody has to show that.
    function _refuteInvalid(
        Deals.Deal memory deal,
        uint64 index,
        uint256 stepLimit,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private returns (bool refuted) {
        for (uint256 i = 0; i < batch_.slots; i++) {
            if (batch_.get(i).status() != Attempts.REVEALED) continue;
            if (Tally.isValid(state, batch_, i, stepLimit)) continue;
            _refute(deal, index, uint8(i), state, batch_, address(0), false);
            refuted = true;
        }
        if (refuted) _goOn(deal, index, state, batch_);
    }

    /// @dev Slots were empty, or results withheld, for as long as the rules allow: what is there goes on without them.
    function _endFilling(
        Settlement memory all,
        uint64 index,
        uint256 stepLimit,
        bool reopens,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private {
        Deals.Deal memory deal = all.deal;
        if (!batch_.isFilled(FILL_TIMEOUT)) {
            revert RevealNotOpen(deal.id, index, uint8(batch_.committed), uint8(batch_.slots));
        }
        if (batch_.committed < batch_.quorum) {
            _endLonely(all, index, reopens, state, batch_);
            return;
        }
        uint256 deadline = batch_.fillDeadline + REVEAL_FLOOR + stepLimit / Windows.SLOWEST_STEPS;
        // Whoever waits for an audit that nobody takes can reveal at the end of the time for it.
        if (batch_.seed != 0 && batch_.audited != Batches.AUDIT_OPENED) deadline += FILL_TIMEOUT;
        if (block.timestamp <= deadline) revert RevealStillOpen(deal.id, index, deadline);
        for (uint256 i = 0; i < batch_.slots; i++) {
            if (batch_.get(i).status() != Attempts.COMMITTED) continue;
            _refute(deal, index, uint8(i), state, batch_, address(0), false);
        }
        _goOn(deal, index, state, batch_);
    }

    /// @dev Too few came for a quorum of votes. Nothing was shown, so nothing is paid, nobody loses anything, and the
    /// same workers may come again.
    function _endLonely(
        Settlement memory all,
        uint64 index,
        bool reopens,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private {
        Deals.Deal memory deal = all.deal;
        _releaseAll(deal, index, 0, state, batch_);
        if (!reopens || batch_.round == MAX_ROUNDS || deal.seed == 0 || block.timestamp >= deal.postingDeadline) {
            _endWithoutResult(all, index, 0, batch_);
            return;
        }
        _vacate(deal, index, batch_);
        batch_.round++;
        emit BatchReopened(deal.id, index, uint8(batch_.round));
    }

    /// @dev Nothing judges these results any more, so none is accepted. Any that was shown may be right, and is paid:
    /// holding a batch up until its resolver is dismissed saves nothing. All bonds go back.
    function _endDisabled(
        Settlement memory all,
        uint64 index,
        uint256 stepLimit,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private {
        if (batch_.firstClaimedAt == 0) revert ResolverVoid(all.deal.resolver);
        uint256 gross = 0;
        for (uint256 i = 0; i < batch_.slots; i++) {
            if (Tally.hasResult(state, batch_, i, stepLimit))
                gross += _pay(all, index, i, batch_.get(i).steps(), batch_);
        }
        _releaseAll(all.deal, index, 0, state, batch_);
        _endWithoutResult(all, index, gross, batch_);
    }
}
