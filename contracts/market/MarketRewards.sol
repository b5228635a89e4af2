// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketBase} from "./MarketBase.sol";
import {IMarketRewards} from "../interfaces/IMarketRewards.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Ids} from "../libraries/Ids.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Rewards} from "../libraries/Rewards.sol";
import {AllotmentId, JobId, ResultRoot, STAKE_UNIT} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title What a settled batch tells of its refuted results: who knew the truth, and whose result was right after all
/// @dev The last contract that calls are handed on to: it too works on the market's storage.
contract MarketRewards is IMarketRewards, MarketBase {
    using Batches for Batches.Batch;
    using Rewards for Rewards.State;

    /// @notice A refuted result of a settled batch, while a call works on it.
    /// @param resting Its slash.
    /// @param batch The batch.
    /// @param root What the batch was settled on.
    /// @param steps The steps of that.
    /// @param wasRight Whether the refuted result is the same.
    struct Hindsight {
        IWorkerRegistry.Quarantined resting;
        Batches.Batch batch;
        bytes32 root;
        uint256 steps;
        bool wasRight;
    }

    constructor(Setup memory setup_) MarketBase(setup_) {}

    /// @inheritdoc IMarketRewards
    function pledgeMany(bytes32[] calldata commitments) external {
        for (uint256 i = 0; i < commitments.length; i++) pledge(commitments[i]);
    }

    /// @inheritdoc IMarketRewards
    function pledge(bytes32 commitment) public {
        Rewards.State storage rewards = _state.rewards;
        if (rewards.pledges[commitment] == 0) rewards.pledges[commitment] = ++rewards.lastPledge;
    }

    /// @inheritdoc IMarketRewards
    function openPledge(JobId jobId, uint64 index, uint8 slot, uint8 turn, address account, bytes32 salt) external {
        (Rewards.Refutation storage refutation, Hindsight memory known) = _lookBack(jobId, index, slot, turn);
        if (block.timestamp >= known.resting.releaseAt) revert NoRewardOpen(jobId, index, slot, turn);
        if (known.wasRight) revert ResultWasRight(jobId, index, slot, turn);
        bytes32 commitment = Rewards.commitment(Ids.assignment(jobId, index, slot, turn), account, known.root, salt);
        uint40 number = _state.rewards.pledges[commitment];
        if (number == 0) revert PledgeUnknown(commitment);
        if (number > refutation.lastPledge) revert PledgeLate(commitment);
        uint256 slash = refutation.quarantineId;
        if (_state.rewards.wasPublic(jobId, index, known.root, slash) && !_wasPaid(account, known.batch)) {
            revert RootWasPublic(jobId, index, account);
        }
        delete _state.rewards.pledges[commitment];

        uint256 first = refutation.firstPledge;
        if (first != 0 && first < number) return REGISTRY.joinReward(slash, account);
        (refutation.firstPledge, refutation.claim) = (number, Rewards.Claim.Pledged);
        REGISTRY.passReward(slash, account);
        // Whoever was the earliest so far knew it too; whoever had the reward for a contest alone did not show that.
        if (first != 0) REGISTRY.joinReward(slash, known.resting.beneficiary);
    }

    /// @inheritdoc IMarketRewards
    function vindicate(JobSpec calldata spec, uint64 index, uint8 slot, uint8 turn) external {
        Deals.Deal memory deal;
        _load(deal, spec);
        (Rewards.Refutation storage refutation, Hindsight memory known) = _lookBack(deal.id, index, slot, turn);
        if (!known.wasRight) revert ResultWasWrong(deal.id, index, slot, turn);
        refutation.claim = Rewards.Claim.Vindicated;
        uint256 price = Pricing.ofResult(deal, index, known.steps, Pricing.stepPrice(deal, known.batch));
        uint256 paid = Math.min(price / STAKE_UNIT, known.resting.reward);
        REGISTRY.cutReward(refutation.quarantineId, known.resting.reward);
        REGISTRY.shareReward(refutation.quarantineId, REGISTRY.allotmentOwner(known.resting.allotmentId), paid);
    }

    /// @inheritdoc IMarketRewards
    function requirePledges(AllotmentId id) external {
        if (!_holds(msg.sender, id)) revert NotAllotmentHolder(id, msg.sender);
        _state.rewards.requirePledges[id] = true;
    }

    /// @inheritdoc IMarketRewards
    function requiresPledges(AllotmentId id) external view returns (bool) {
        return _state.rewards.requirePledges[id];
    }

    /// @inheritdoc IMarketRewards
    function pledgeNumber(bytes32 commitment) external view returns (uint256) {
        return _state.rewards.pledges[commitment];
    }

    /// @inheritdoc IMarketRewards
    function slashOf(JobId jobId, uint64 index, uint8 slot, uint8 turn) external view returns (uint256) {
        return _state.rewards.refutations[Ids.assignment(jobId, index, slot, turn)].quarantineId;
    }

    /// @dev The result was refuted, its reward still rests, and its batch is settled.
    function _lookBack(
        JobId jobId,
        uint64 index,
        uint8 slot,
        uint8 turn
    ) private view returns (Rewards.Refutation storage refutation, Hindsight memory known) {
        refutation = _state.rewards.refutations[Ids.assignment(jobId, index, slot, turn)];
        known.resting = REGISTRY.quarantined(refutation.quarantineId);
        if (known.resting.releaseAt == 0 || refutation.claim == Rewards.Claim.Vindicated) {
            revert NoRewardOpen(jobId, index, slot, turn);
        }
        Batches.State storage state = _loadBatch(known.batch, jobId, index);
        if (known.batch.status != Batches.SETTLED) revert TruthNotSettled(jobId, index);
        known.root = ResultRoot.unwrap(_accepted(state, known.batch));
        uint256 paid = 0;
        while (known.batch.get(paid).status() != Attempts.PAID) paid++;
        known.steps = known.batch.get(paid).steps();
        known.wasRight = refutation.result == Rewards.fingerprint(known.root, known.steps);
    }

    /// @dev Whether an account is operator or owner of a result that was paid.
    function _wasPaid(address account, Batches.Batch memory batch_) private view returns (bool) {
        for (uint256 i = 0; i < batch_.slots; i++) {
            Attempt attempt = batch_.get(i);
            if (attempt.status() == Attempts.PAID && _holds(account, attempt.allotmentId())) return true;
        }
        return false;
    }

    function _holds(address account, AllotmentId id) private view returns (bool) {
        return account == REGISTRY.allotmentOperator(id) || account == REGISTRY.allotmentOwner(id);
    }
}
