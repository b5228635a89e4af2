// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Drawing} from "./Drawing.sol";
import {IMarketAnnex} from "../interfaces/IMarketAnnex.sol";
import {ISeed} from "../interfaces/ISeed.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Funding} from "../libraries/Funding.sol";
import {Ids} from "../libraries/Ids.sol";
import {Lottery} from "../libraries/Lottery.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Records} from "../libraries/Records.sol";
import {TermsBook} from "../libraries/TermsBook.sol";
import {AssignmentId, JobId} from "../types/Types.sol";

/// @title What the market tells
abstract contract Views is IMarketAnnex, Drawing {
    using Batches for Batches.Batch;
    using Batches for Batches.State;
    using Deals for Deals.Deal;
    using Funding for Funding.State;
    using Lottery for Lottery.State;
    using TermsBook for TermsBook.State;

    // ------------------------------------------------------------------ views of jobs

    /// @inheritdoc IMarketAnnex
    function assignmentIdOf(
        JobId jobId,
        uint64 batchIndex,
        uint8 slot,
        uint8 turn
    ) external view returns (AssignmentId) {
        return Ids.assignment(jobId, batchIndex, slot, turn);
    }

    /// @inheritdoc IMarketAnnex
    function worstCase(JobSpec calldata spec, uint64 batchIndex) external view returns (uint256) {
        Deals.Deal memory deal;
        deal.read(spec, _state.terms.wordOf(spec.terms));
        deal.id = Ids.job(spec);
        _requireBatch(deal, batchIndex);
        return Pricing.worstCase(deal, batchIndex);
    }

    /// @inheritdoc IMarketAnnex
    function stepPriceAt(JobSpec calldata spec, uint256 postedAt, uint256 time) external pure returns (uint256) {
        uint256 elapsed = time > postedAt ? time - postedAt : 0;
        return Pricing.ramp(spec.minStepPrice, spec.maxStepPrice, spec.rampSeconds, elapsed);
    }

    /// @inheritdoc IMarketAnnex
    function auditRateOf(JobSpec calldata spec, uint64 batchIndex, address owner) external view returns (uint256) {
        Deals.Deal memory deal;
        deal.read(spec, _state.terms.wordOf(spec.terms));
        deal.id = Ids.job(spec);
        deal.setWord(_state.jobs[deal.id]);
        _requireBatch(deal, batchIndex);
        if (deal.resolver == address(0)) return 0;
        // Before it is posted: as if it was claimed right after.
        if (deal.postedAt == 0) deal.postedAt = block.timestamp;
        Batches.Batch memory batch_ = _state.batches[deal.id][batchIndex].load();
        if (batch_.firstClaimedAt == 0) batch_.firstClaimedAt = _rampClock(deal) - batch_.heldFor;
        uint256 stepPrice = Pricing.stepPrice(deal, batch_);
        return _auditRate(deal, batchIndex, owner, spec.auditRate, stepPrice);
    }

    /// @inheritdoc IMarketAnnex
    function auditStatus(JobId jobId, uint64 batchIndex) external view returns (AuditStatus status, uint256 rate) {
        return _auditStatus(jobId, batchIndex, _state.batches[jobId][batchIndex].load());
    }

    /// @inheritdoc IMarketAnnex
    function record(address owner) external view returns (uint256) {
        return Records.sum(_state.records[owner], block.timestamp);
    }

    /// @inheritdoc IMarketAnnex
    function feesOf(address owner, uint256 month) external view returns (uint256) {
        return Records.ofMonth(_state.records[owner], month, block.timestamp);
    }

    /// @inheritdoc IMarketAnnex
    function drawn(
        JobSpec calldata spec,
        uint64 batchIndex,
        uint8 slot,
        address owner
    ) external view returns (bool may, uint256 atAge) {
        Deals.Deal memory deal;
        _load(deal, spec);
        Lottery.State memory lottery;
        Batches.Batch memory batch_ = _state.batches[deal.id][batchIndex].load();
        if (slot == batch_.slots && batch_.auditRate(FILL_TIMEOUT) != 0) lottery = _auditLottery(deal, batch_, owner);
        else _readLottery(lottery, deal, owner);
        may = lottery.mayClaim(deal.id, batchIndex, slot, owner);
        if (lottery.open) return (may, 0);
        if (!lottery.known) return (may, LOTTERY_BLOCKS);
        uint256 ticket = Lottery.ticket(lottery.seed, deal.id, batchIndex, slot, owner);
        atAge = Lottery.ageOf(ticket, lottery.stake, lottery.total, LOTTERY_BLOCKS);
    }

    /// @inheritdoc IMarketAnnex
    function barred(JobId jobId, uint64 batchIndex, address owner) external view returns (bool) {
        return _state.batches[jobId][batchIndex].barred[owner];
    }

    // ------------------------------------------------------------------ views of money and rules

    /// @inheritdoc IMarketAnnex
    function credit(address owner) external view returns (uint256) {
        return _state.credits[owner];
    }

    /// @inheritdoc IMarketAnnex
    function refundable(JobSpec calldata spec, address payer) external view returns (uint256) {
        Deals.Deal memory deal;
        _load(deal, spec);
        if (deal.seed != 0) return 0;
        uint256 share = payer == spec.requester ? spec.budget : 0;
        return _state.funding[deal.id].refundable(deal, spec.budget, share, payer);
    }

    /// @inheritdoc IMarketAnnex
    function fees() external view returns (uint256) {
        return TermsBook.feesOf(_state.terms.current);
    }

    /// @inheritdoc IMarketAnnex
    function feesIn(uint256 month) external view returns (uint256) {
        return _state.terms.feesIn(month);
    }

    /// @inheritdoc IMarketAnnex
    function terms(uint32 number) external view returns (Terms memory) {
        return TermsBook.toTerms(_state.terms.wordOf(number));
    }

    /// @inheritdoc IMarketAnnex
    function chainParameters() external view returns (ChainParameters memory) {
        return _chainParameters();
    }

    /// @inheritdoc IMarketAnnex
    function feeReceiver() external view returns (address) {
        return _state.feeReceiver;
    }

    /// @inheritdoc IMarketAnnex
    function resolverStatus(address resolver) external view returns (ResolverStatus) {
        return _state.resolvers[resolver].status;
    }

    /// @inheritdoc IMarketAnnex
    function claimsStoppedAt() external view returns (uint256) {
        return _state.stoppedAt;
    }

    /// @inheritdoc IMarketAnnex
    function claimsStoppedUntil() external view returns (uint256) {
        return TermsBook.stopOf(_state.terms.current);
    }

    /// @inheritdoc IMarketAnnex
    function seed() external view returns (ISeed) {
        return SEED;
    }

    /// @inheritdoc IMarketAnnex
    function governor() external view returns (address) {
        return GOVERNOR;
    }

    /// @inheritdoc IMarketAnnex
    function guardian() external view returns (address) {
        return GUARDIAN;
    }
}
