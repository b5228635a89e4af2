// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Payment} from "./Payment.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Penalty} from "../libraries/Penalty.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Tally} from "../libraries/Tally.sol";
import {AllotmentId, STAKE_UNIT} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title What happens when results differ, and their window is over
/// @notice Whatever happens, the batch ends: its results are public, so whoever came now could copy one. A small
/// output can be found from its root, so a vote that was shown costs the requester its price even where no worker gets
/// it: then it is a fee of the protocol. Whoever brings that about loses as much, up to its bond.
abstract contract Differing is Payment {
    using Batches for Batches.Batch;
    using Deals for Deals.Deal;

    /// @dev Votes: what a quorum says is the result. A worker who committed and showed nothing counts for whatever most
    /// others say: silence cannot take a quorum from them.
    function _endByVotes(
        Settlement memory all,
        uint64 index,
        uint256 stepLimit,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) internal {
        Deals.Deal memory deal = all.deal;
        Tally.Majority memory most = Tally.count(state, batch_, stepLimit);
        uint256 silent = batch_.committed - batch_.count(Attempts.REVEALED);
        if (most.votes == 0 || most.tied || most.votes + silent < deal.replicas) {
            _endWithoutQuorum(all, index, stepLimit, state, batch_);
            return;
        }
        uint256 steps = batch_.get(most.slot).steps();
        uint256 price = _priceOf(deal, index, steps, batch_);
        uint256 gross = 0;
        // The winner is paid last: until then the others are compared with it.
        for (uint256 i = 0; i < batch_.slots; i++) {
            if (i == most.slot || batch_.get(i).status() != Attempts.REVEALED) continue;
            if (Tally.agree(state, batch_, most.slot, i)) {
                gross += _pay(all, index, i, steps, batch_);
                continue;
            }
            // The quorum may be the requester's own, and this the one result that was computed.
            uint256 own =
                Tally.isValid(state, batch_, i, stepLimit) ? _priceOf(deal, index, batch_.get(i).steps(), batch_) : 0;
            gross += own;
            all.fees += own;
            _outvote(deal, index, i, Math.max(price, own), batch_);
        }
        gross += _pay(all, index, most.slot, steps, batch_);
        _accept(all, index, most.slot, gross, state, batch_);
    }

    /// @dev Votes without a quorum: nobody can tell who spoiled it, so each who showed something loses the price of the
    /// dearest result. The requester pays for a quorum of that, unless nothing that was shown can be a result.
    function _endWithoutQuorum(
        Settlement memory all,
        uint64 index,
        uint256 stepLimit,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private {
        Deals.Deal memory deal = all.deal;
        (bool shown, uint256 steps) = (false, 0);
        for (uint256 i = 0; i < batch_.slots; i++) {
            if (Tally.hasResult(state, batch_, i, stepLimit))
                (shown, steps) = (true, Math.max(steps, batch_.get(i).steps()));
        }
        uint256 price = _priceOf(deal, index, shown ? steps : stepLimit, batch_);
        _releaseAll(deal, index, Math.min(deal.bond, price / STAKE_UNIT), state, batch_);
        uint256 gross = shown ? deal.replicas * price : 0;
        all.fees += gross;
        _endWithoutResult(all, index, gross, batch_);
    }

    function _priceOf(
        Deals.Deal memory deal,
        uint64 index,
        uint256 steps,
        Batches.Batch memory batch_
    ) private pure returns (uint256) {
        return Pricing.ofResult(deal, index, steps, Pricing.stepPrice(deal, batch_));
    }

    /// @dev Provable results: one of them at least is wrong, and everybody had the time to refute it. Who knew and said
    /// nothing is not paid, nor is anybody else; it costs all of them what an expired claim does.
    function _endUnchallenged(
        Settlement memory all,
        uint64 index,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) internal {
        Deals.Deal memory deal = all.deal;
        uint256 penalty = Penalty.expiryUp(deal, Pricing.worstCase(deal, index), deal.commitTimeout);
        _releaseAll(deal, index, penalty, state, batch_);
        _endWithoutResult(all, index, 0, batch_);
    }

    /// @dev Ends all attempts that are held, their bonds back less a penalty.
    function _releaseAll(
        Deals.Deal memory deal,
        uint64 index,
        uint256 penalty,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) internal {
        for (uint256 i = 0; i < batch_.slots; i++) {
            Attempt attempt = batch_.get(i);
            if (!attempt.isHeld()) continue;
            batch_.put(i, attempt.ended(Attempts.RELEASED));
            address owner = _penalise(deal, attempt, penalty);
            if (penalty != 0) state.barred[owner] = true;
            emit AssignmentReleased(deal.id, index, attempt.allotmentId(), uint8(i), attempt.number(), penalty);
        }
    }

    /// @dev A worker that was outvoted loses a price, at most its bond.
    function _outvote(
        Deals.Deal memory deal,
        uint64 index,
        uint256 slot,
        uint256 price,
        Batches.Batch memory batch_
    ) private {
        Attempt attempt = batch_.get(slot);
        batch_.put(slot, attempt.ended(Attempts.REFUTED));
        uint256 lost = Math.min(deal.bond, price / STAKE_UNIT);
        AllotmentId allotmentId = attempt.allotmentId();
        address owner = lost == 0 ? _freeBond(deal, attempt) : REGISTRY.slash(allotmentId, deal.bond, lost);
        emit AssignmentRefuted(deal.id, index, owner, allotmentId, uint8(slot), lost);
    }
}
