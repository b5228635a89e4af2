// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Reserving} from "./Reserving.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Payouts} from "../libraries/Payouts.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Records} from "../libraries/Records.sol";
import {TermsBook} from "../libraries/TermsBook.sol";
import {MILLION, ResultRoot} from "../types/Types.sol";

/// @title How results are paid: always in full, and where a job names a keeper once they are delivered
/// @dev Prices, fees and their sums are parts of a budget: nothing overflows.
abstract contract Payment is Reserving {
    using Batches for Batches.Batch;
    using Batches for Batches.State;
    using Deals for Deals.Deal;
    using Payouts for Payouts.State;
    using TermsBook for TermsBook.State;

    /// @notice What a call of `settle` works on.
    /// @param deal The job.
    /// @param payouts What owners earned.
    /// @param fees Wei of protocol fees.
    struct Settlement {
        Deals.Deal deal;
        Payouts.State payouts;
        uint256 fees;
    }

    /// @dev Pays the holder of a slot for steps, less the provider's fee; its bond is free again.
    /// @return price What leaves the budget for it, the requester's fee apart.
    function _pay(
        Settlement memory all,
        uint64 index,
        uint256 slot,
        uint256 steps,
        Batches.Batch memory batch_
    ) internal returns (uint256 price) {
        Deals.Deal memory deal = all.deal;
        Attempt attempt = batch_.get(slot);
        price = Pricing.ofResult(deal, index, steps, Pricing.stepPriceAt(deal, batch_, slot));
        uint256 fee = Pricing.share(price, TermsBook.providerFeeOf(deal.terms));
        uint256 earned;
        unchecked {
            all.fees += fee;
            earned = price - fee;
        }
        batch_.put(slot, attempt.ended(Attempts.PAID));
        address owner = _freeBond(deal, attempt);
        emit AssignmentPaid(deal.id, index, owner, attempt.allotmentId(), uint8(slot), earned);
        if (!deal.hasAttester() || attempt.isDelivered()) {
            all.payouts.add(owner, earned);
        } else {
            _undelivered(deal.id, index, slot, attempt).withheld = uint96(earned);
            emit PayWithheld(deal.id, index, owner, uint8(slot), earned);
        }
    }

    /// @dev A slot's result is the batch's.
    /// @param gross What it costs.
    function _accept(
        Settlement memory all,
        uint64 index,
        uint256 slot,
        uint256 gross,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) internal {
        uint256 paid = _spend(all, index, gross);
        batch_.status = Batches.SETTLED;
        emit BatchSettled(all.deal.id, index, ResultRoot.wrap(state.vote(slot)), batch_.get(slot).steps(), paid);
    }

    /// @dev A batch ends without a result.
    /// @param gross What it costs all the same.
    function _endWithoutResult(
        Settlement memory all,
        uint64 index,
        uint256 gross,
        Batches.Batch memory batch_
    ) internal {
        batch_.status = Batches.REFUNDED;
        emit BatchRefunded(all.deal.id, index, _spend(all, index, gross));
    }

    /// @dev What a batch costs and the requester's fee on top leave the budget; the rest of its reservation is free.
    function _spend(Settlement memory all, uint64 index, uint256 gross) private pure returns (uint256 paid) {
        Deals.Deal memory deal = all.deal;
        uint256 fee = Pricing.share(gross, TermsBook.requesterFeeOf(deal.terms));
        unchecked {
            all.fees += fee;
            paid = gross + fee;
        }
        _unreserveBudget(deal, index, paid);
    }

    /// @dev What was earned goes out and what changed is written, once for all batches of a call.
    function _finish(Settlement memory all, bool payOut) internal {
        Deals.Deal memory deal = all.deal;
        _saveJob(deal);
        if (all.fees != 0) _state.terms.addFees(all.fees);
        // In a pool a requester could pay its own workers without competition, so this work earns no record or reward.
        uint256 recorded = deal.isProvable() && deal.pool() == 0 ? TermsBook.providerFeeOf(deal.terms) : 0;
        for (uint256 i = 0; i < all.payouts.length; i++) {
            (address owner, uint256 amount) = all.payouts.get(i);
            if (recorded != 0) _recordFee(owner, amount, recorded);
            if (payOut) _send(owner, amount);
            else _state.credits[owner] += amount;
        }
    }

    /// @dev What was taken off the earnings of an owner, fractions of a wei apart, goes into its record.
    function _recordFee(address owner, uint256 earned, uint256 fee) private {
        uint256 paid = (earned * fee) / (MILLION - fee);
        _state.records[owner] = Records.add(_state.records[owner], paid, block.timestamp);
    }
}
