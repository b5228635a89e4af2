// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketBase} from "./MarketBase.sol";
import {MarketRewards} from "./MarketRewards.sol";
import {Undelivered} from "./MarketState.sol";
import {Scanning} from "./Scanning.sol";
import {Answers} from "../dispute/Answers.sol";
import {Openings} from "../dispute/Openings.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IMarketDelivery} from "../interfaces/IMarketDelivery.sol";
import {IMarketWork} from "../interfaces/IMarketWork.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Ids} from "../libraries/Ids.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {Receipts} from "../libraries/Receipts.sol";
import {JobId, ResultRoot} from "../types/Types.sol";

/// @title The market where outputs are delivered: revealAndDeliver, deliver, showOutputs
/// @dev The annex makes it, and hands it what it does not know itself: it too works on the market's storage. It
/// also carries `Scanning`, for which the annex has no room.
contract MarketDelivery is IMarketDelivery, Scanning {
    using Batches for Batches.Batch;
    using Batches for Batches.State;

    address private immutable REWARDS;

    constructor(Setup memory setup_) MarketBase(setup_) {
        REWARDS = address(new MarketRewards(setup_));
    }

    /// @notice What is not here is about rewards.
    fallback() external {
        LowLevel.forward(REWARDS);
    }

    /// @inheritdoc IMarketDelivery
    function revealAndDeliver(
        JobSpec calldata spec,
        Opening[] calldata openings,
        bytes[] calldata signatures
    ) external {
        if (openings.length != signatures.length) revert ReceiptsMissing(openings.length, signatures.length);
        JobId id = _keptJob(spec);
        for (uint256 i = 0; i < openings.length; i++) {
            Opening calldata opening = openings[i];
            _revealOnce(id, opening);
            if (signatures[i].length != 0) _receive(spec, id, opening.batch, opening.resultRoot, signatures[i]);
        }
    }

    /// @inheritdoc IMarketDelivery
    function deliver(JobSpec calldata spec, Receipt[] calldata receipts) external {
        JobId id = _keptJob(spec);
        for (uint256 i = 0; i < receipts.length; i++) {
            _receive(spec, id, receipts[i].batch, receipts[i].resultRoot, receipts[i].signature);
        }
    }

    /// @inheritdoc IMarketDelivery
    function showOutputs(
        JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint64 position,
        uint32 index,
        IDemands.Answer[] calldata chunks
    ) external {
        JobId id = _keptJob(spec);
        Attempt attempt = _state.batches[id][batch].attemptAt(slot);
        if (!attempt.stands() || attempt.isDelivered()) revert NothingToDeliver(id, batch);
        Undelivered storage shown = _undelivered(id, batch, slot, attempt);
        if (position != shown.position || index != shown.index) {
            revert OutputsOutOfOrder(id, batch, slot, shown.position, shown.index);
        }
        ResultRoot root = ResultRoot.wrap(_state.batches[id][batch].vote(slot));
        uint256 tasks = Openings.tasks(spec, batch);
        for (uint256 i = 0; i < chunks.length && position < tasks; i++) {
            IDemands.Answer calldata chunk = chunks[i];
            Answers.checkOutput(spec, batch, position, index, chunk, root, attempt.steps());
            emit OutputShown(id, batch, slot, position, index, chunk);
            if (uint256(++index) * Answers.CHUNK_BYTES >= chunk.length) (position, index) = (position + 1, 0);
        }
        if (position == tasks) _deliver(id, batch, root, address(0));
        else (shown.position, shown.index) = (position, index);
    }

    /// @inheritdoc IMarketDelivery
    function delivery(JobId jobId, uint64 batch, uint8 slot) external view returns (Delivery memory) {
        Attempt attempt = _state.batches[jobId][batch].attemptAt(slot);
        Undelivered storage rest = _undelivered(jobId, batch, slot, attempt);
        return Delivery(attempt.isDelivered(), rest.position, rest.index, rest.withheld);
    }

    // ------------------------------------------------------------------ internal

    /// @dev Whoever sees a reveal wait could send it first, and so keep its receipt out.
    function _revealOnce(JobId id, Opening calldata opening) private {
        if (_state.batches[id][opening.batch].attemptAt(opening.slot).stands()) return;
        Opening[] memory one = new Opening[](1);
        one[0] = opening;
        IMarketWork(address(this)).reveal(id, one);
    }

    function _receive(
        JobSpec calldata spec,
        JobId id,
        uint64 batch,
        ResultRoot root,
        bytes calldata signature
    ) private {
        address by = msg.sender;
        address keeper = address(uint160(uint256(spec.extension)));
        if (by != keeper && by != spec.requester) {
            if (!Receipts.isSigned(keeper, id, batch, root, signature)) revert ReceiptInvalid(id, batch, keeper);
            by = keeper;
        }
        _deliver(id, batch, root, by);
    }

    /// @dev All results with the root are delivered.
    function _deliver(JobId id, uint64 index, ResultRoot root, address by) private {
        Batches.Batch memory batch_;
        Batches.State storage state = _loadBatch(batch_, id, index);
        (bool found, bool changed) = (false, false);
        for (uint256 slot = 0; slot < batch_.slots; slot++) {
            Attempt attempt = batch_.get(slot);
            if (!attempt.stands() || state.vote(slot) != ResultRoot.unwrap(root)) continue;
            found = true;
            if (attempt.isDelivered()) continue;
            changed = true;
            batch_.put(slot, attempt.delivered());
            if (attempt.status() == Attempts.PAID) _release(id, index, slot, attempt);
        }
        if (!found) revert NothingToDeliver(id, index);
        if (!changed) return;
        state.save(batch_);
        emit OutputsDelivered(id, index, root, by);
    }

    /// @dev CON calls nobody back.
    function _release(JobId id, uint64 index, uint256 slot, Attempt attempt) private {
        Undelivered storage rest = _undelivered(id, index, slot, attempt);
        uint256 amount = rest.withheld;
        (rest.withheld, rest.position, rest.index) = (0, 0, 0);
        address owner = REGISTRY.allotmentOwner(attempt.allotmentId());
        emit PayReleased(id, index, owner, uint8(slot), amount);
        _send(owner, amount);
    }

    /// @dev A job that was never posted has no result to deliver.
    function _keptJob(JobSpec calldata spec) private view returns (JobId id) {
        id = Ids.job(spec);
        if (uint160(uint256(spec.extension)) == 0) revert KeeperNone(id);
    }
}
