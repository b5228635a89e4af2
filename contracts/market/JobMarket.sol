// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Claiming} from "./Claiming.sol";
import {Governing} from "./Governing.sol";
import {MarketAnnex} from "./MarketAnnex.sol";
import {MarketBase} from "./MarketBase.sol";
import {Posting} from "./Posting.sol";
import {Revealing} from "./Revealing.sol";
import {Settling} from "./Settling.sol";
import {IConunToken} from "../interfaces/IConunToken.sol";
import {IMarketWork} from "../interfaces/IMarketWork.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Ids} from "../libraries/Ids.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {SpecRules} from "../libraries/SpecRules.sol";
import {TermsBook} from "../libraries/TermsBook.sol";
import {AllotmentId, JobId, ResultRoot} from "../types/Types.sol";

/// @title The market
/// @dev Immutable. Its own code is the way of every job to payment; all else is in the annex and in
/// `MarketEndings`, which work on this storage. The order of the bases matters: tools expect `MarketEndings` to be the
/// first contract that the constructor deploys, and `WorkerPools` the second.
contract JobMarket is IMarketWork, Settling, Claiming, Posting, Revealing, Governing {
    using Batches for Batches.Batch;
    using Batches for Batches.State;

    /// @inheritdoc IMarketWork
    address public immutable annex;

    constructor(MarketAnnex annex_, address feeReceiver_, Terms memory terms_) MarketBase(annex_.setup()) {
        annex = address(annex_);
        _setTerms(terms_);
        _setFeeReceiver(feeReceiver_);
    }

    /// @notice What is not here is in the annex.
    fallback() external {
        LowLevel.forward(annex);
    }

    // ------------------------------------------------------------------ views

    /// @inheritdoc IMarketWork
    function version() external pure returns (uint256) {
        return SpecRules.VERSION;
    }

    /// @inheritdoc IMarketWork
    function job(JobId jobId) external view returns (Job memory) {
        return Deals.toJob(_state.jobs[jobId]);
    }

    /// @inheritdoc IMarketWork
    function batch(JobId jobId, uint64 index) external view returns (Batch memory) {
        return _state.batches[jobId][index].load().toBatch();
    }

    /// @inheritdoc IMarketWork
    function assignment(
        JobId jobId,
        uint64 batchIndex,
        uint8 slot
    ) external view returns (Assignment memory current, bytes32 commitmentOrRoot) {
        Batches.State storage state = _state.batches[jobId][batchIndex];
        if (slot >= Batches.MAX_SLOTS) return (current, 0);
        return (state.attemptAt(slot).toAssignment(), state.vote(slot));
    }

    /// @inheritdoc IMarketWork
    function isOnHold(JobId jobId, AllotmentId allotmentId) external view returns (bool) {
        return _state.holds[jobId][allotmentId] != 0;
    }

    /// @inheritdoc IMarketWork
    function currentTerms() external view returns (uint32) {
        return uint32(TermsBook.numberOf(_state.terms.current));
    }

    /// @inheritdoc IMarketWork
    function resultRoot(JobId jobId, uint64 batchIndex) external view returns (ResultRoot) {
        Batches.State storage state = _state.batches[jobId][batchIndex];
        return _accepted(state, state.load());
    }

    /// @inheritdoc IMarketWork
    function jobIdOf(JobSpec calldata spec) external view returns (JobId) {
        return Ids.job(spec);
    }

    /// @inheritdoc IMarketWork
    function token() external view returns (IConunToken) {
        return TOKEN;
    }

    /// @inheritdoc IMarketWork
    function registry() external view returns (IWorkerRegistry) {
        return REGISTRY;
    }
}
