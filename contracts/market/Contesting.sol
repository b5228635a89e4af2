// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Refuting} from "./Refuting.sol";
import {IMarketAnnex} from "../interfaces/IMarketAnnex.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Ids} from "../libraries/Ids.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Rewards} from "../libraries/Rewards.sol";
import {Tally} from "../libraries/Tally.sol";
import {AllotmentId, JobId, ResultRoot} from "../types/Types.sol";

/// @title The disputes' entrance: what a job's resolver may do to its assignments, and nothing else
abstract contract Contesting is IMarketAnnex, Refuting {
    using Batches for Batches.Batch;
    using Batches for Batches.State;
    using Deals for Deals.Deal;
    using Rewards for Rewards.State;

    /// @inheritdoc IMarketAnnex
    function contest(
        JobSpec calldata spec,
        uint64 index,
        uint8 slot,
        uint8 number
    ) external returns (ResultRoot root, uint256 totalSteps, AllotmentId allotmentId) {
        Deals.Deal memory deal;
        (Batches.State storage state, Batches.Batch memory batch_) = _enter(deal, spec, index, slot, number);
        uint256 endsAt = _runningWindowEnd(deal, index, state, batch_);
        if (endsAt != 0 && block.timestamp >= endsAt) revert WindowOver(deal.id, index, endsAt);
        Attempt attempt = batch_.get(slot).contested();
        batch_.put(slot, attempt);
        state.save(batch_);
        _countHold(deal, attempt, true);
        allotmentId = attempt.allotmentId();
        emit ResultContested(deal.id, index, allotmentId, slot, number, attempt.contests());
        return (ResultRoot.wrap(state.vote(slot)), attempt.steps(), allotmentId);
    }

    /// @inheritdoc IMarketAnnex
    function uncontest(JobSpec calldata spec, uint64 index, uint8 slot, uint8 number) external {
        Deals.Deal memory deal;
        (Batches.State storage state, Batches.Batch memory batch_) = _enter(deal, spec, index, slot, number);
        Attempt attempt = batch_.get(slot);
        if (attempt.contests() == 0) revert NotContested(deal.id, index, slot);
        attempt = attempt.uncontested();
        batch_.put(slot, attempt);
        state.save(batch_);
        _countHold(deal, attempt, false);
        emit ContestEnded(deal.id, index, attempt.allotmentId(), slot, number, attempt.contests());
    }

    /// @inheritdoc IMarketAnnex
    function refute(JobSpec calldata spec, uint64 index, uint8 slot, uint8 number, address by) external {
        _judge(spec, index, slot, number, by, false);
    }

    /// @inheritdoc IMarketAnnex
    function refuteWithheld(JobSpec calldata spec, uint64 index, uint8 slot, uint8 number, address by) external {
        _judge(spec, index, slot, number, by, true);
    }

    /// @inheritdoc IMarketAnnex
    function shareReward(JobId jobId, uint64 index, uint8 slot, uint8 number, address challenger) external {
        Rewards.Refutation storage refutation = _state.rewards.refutations[Ids.assignment(jobId, index, slot, number)];
        if (refutation.claim != Rewards.Claim.Sole) return;
        uint256 slash = refutation.quarantineId;
        IWorkerRegistry.Quarantined memory resting = REGISTRY.quarantined(slash);
        if (msg.sender != REGISTRY.allotmentScope(resting.allotmentId) || challenger == resting.beneficiary) return;
        // `settle` has refuted it, and this is the first who comes.
        if (resting.beneficiary == address(0)) return REGISTRY.passReward(slash, challenger);
        refutation.claim = Rewards.Claim.Vacant;
        REGISTRY.vacateReward(slash);
    }

    /// @inheritdoc IMarketAnnex
    function contests(JobId jobId, uint64 index, uint8 slot) external view returns (uint256) {
        Attempt attempt = _state.batches[jobId][index].attemptAt(slot);
        return attempt.status() == Attempts.REVEALED ? attempt.contests() : 0;
    }

    /// @inheritdoc IMarketAnnex
    function windowEnd(JobSpec calldata spec, uint64 index) external view returns (uint256) {
        Deals.Deal memory deal;
        _load(deal, spec);
        _requireBatch(deal, index);
        Batches.Batch memory batch_;
        Batches.State storage state = _loadBatch(batch_, deal.id, index);
        return _runningWindowEnd(deal, index, state, batch_);
    }

    /// @param isSilent Whether it is refuted because its holder's time is over.
    function _judge(JobSpec calldata spec, uint64 index, uint8 slot, uint8 number, address by, bool isSilent) private {
        Deals.Deal memory deal;
        (Batches.State storage state, Batches.Batch memory batch_) = _enter(deal, spec, index, slot, number);
        if (batch_.get(slot).contests() == 0) revert NotContested(deal.id, index, slot);
        bool isVacant = isSilent && _state.rewards.requirePledges[batch_.get(slot).allotmentId()];
        _refute(deal, index, slot, state, batch_, by, isVacant);
        _state.rewards.note(deal.id, index, slot, state, batch_, isVacant);
        _goOn(deal, index, state, batch_);
        _saveJob(deal);
        state.save(batch_);
    }

    /// @dev Zero while results are still to come, and after the batch's end.
    function _runningWindowEnd(
        Deals.Deal memory deal,
        uint64 index,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private view returns (uint256) {
        if (batch_.status != Batches.REVEALED_ALL) return 0;
        (bool agreed, ) = Tally.agreed(state, batch_, Pricing.stepLimit(deal, index));
        return _windowEnd(deal, index, batch_, agreed);
    }

    /// @dev The caller judges the job, and the result that it speaks of is there.
    function _enter(
        Deals.Deal memory deal,
        JobSpec calldata spec,
        uint64 index,
        uint8 slot,
        uint8 number
    ) private view returns (Batches.State storage state, Batches.Batch memory batch_) {
        _load(deal, spec);
        if (msg.sender != deal.resolver) revert NotResolver(msg.sender, deal.resolver);
        if (_isDisabled(deal)) revert ResolverVoid(deal.resolver);
        state = _loadBatch(batch_, deal.id, index);
        _requireSlot(deal.id, index, slot, batch_);
        Attempt attempt = batch_.get(slot);
        if (attempt.number() != number) revert TurnMismatch(deal.id, index, slot, number, attempt.number());
        if (attempt.status() != Attempts.REVEALED) {
            revert AssignmentNotRevealed(deal.id, index, slot, AssignmentStatus(attempt.status()));
        }
    }
}
