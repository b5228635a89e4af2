// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketBase} from "./MarketBase.sol";
import {IMarketPaying} from "../interfaces/IMarketPaying.sol";
import {IPots} from "../interfaces/IPots.sol";
import {Deals} from "../libraries/Deals.sol";
import {Funding} from "../libraries/Funding.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {JobId} from "../types/Types.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

/// @title The market for those who pay: fund, close, refund, and what a project's pot does
abstract contract Paying is IMarketPaying, MarketBase {
    using Deals for Deals.Deal;
    using Funding for Funding.State;

    /// @inheritdoc IMarketPaying
    function fund(JobSpec calldata spec, uint96 amount) external {
        Deals.Deal memory deal;
        _load(deal, spec);
        if (Deals.isWaived(LowLevel.words(spec))) revert JobPaidByPot(deal.id);
        _fund(deal, spec, amount);
    }

    /// @inheritdoc IMarketPaying
    function fundByPot(JobSpec calldata spec, uint96 amount) external {
        Deals.Deal memory deal;
        _load(deal, spec);
        address receiver = _state.feeReceiver;
        if (spec.project == 0 || receiver.code.length == 0 || IPots(receiver).potOf(spec.project) != msg.sender) {
            revert NotPot(deal.id, msg.sender);
        }
        _state.funding[deal.id].payers[msg.sender].isPot = true;
        _fund(deal, spec, amount);
    }

    /// @inheritdoc IMarketPaying
    function closeByPot(JobId jobId) external {
        if (!_state.funding[jobId].payers[msg.sender].isPot) revert NotPot(jobId, msg.sender);
        Deals.Deal memory deal;
        deal.id = jobId;
        deal.setWord(_state.jobs[jobId]);
        if (deal.seed == 0) revert JobIsClosed(jobId);
        _shut(deal);
        _saveJob(deal);
    }

    /// @inheritdoc IMarketPaying
    function close(JobSpec calldata spec) external {
        Deals.Deal memory deal;
        _load(deal, spec);
        _close(deal, spec);
        uint256 amount = _takeRefund(deal, spec, spec.requester);
        if (amount != 0) _send(spec.requester, amount);
    }

    /// @inheritdoc IMarketPaying
    function refund(JobSpec calldata spec, address payer) external {
        Deals.Deal memory deal;
        _load(deal, spec);
        if (deal.seed != 0) revert JobNotClosed(deal.id);
        uint256 amount = _takeRefund(deal, spec, payer);
        if (amount == 0) revert NothingToRefund(deal.id, payer);
        _send(payer, amount);
    }

    function _close(Deals.Deal memory deal, JobSpec calldata spec) internal {
        if (deal.seed == 0) revert JobIsClosed(deal.id);
        if (msg.sender != spec.requester && block.timestamp < deal.postingDeadline) {
            revert PostingStillOpen(deal.id, deal.postingDeadline);
        }
        _shut(deal);
    }

    /// @dev Takes out what a payer can get back now, and writes the job.
    function _takeRefund(
        Deals.Deal memory deal,
        JobSpec calldata spec,
        address payer
    ) internal returns (uint256 amount) {
        uint256 own = payer == spec.requester ? spec.budget : 0;
        amount = _state.funding[deal.id].take(deal, spec.budget, own, payer);
        _saveJob(deal);
        if (amount != 0) emit JobRefunded(deal.id, payer, amount);
    }

    function _fund(Deals.Deal memory deal, JobSpec calldata spec, uint96 amount) private {
        if (deal.seed == 0) revert JobIsClosed(deal.id);
        if (block.timestamp >= deal.postingDeadline) revert PostingIsOver(deal.id, deal.postingDeadline);
        // Where nothing is proved the requester's own workers could earn what others add, with any result.
        if (!deal.isProvable() && msg.sender != spec.requester) revert JobNotProvable(deal.id);
        deal.free = SafeCast.toUint96(deal.free + amount);
        _saveJob(deal);
        _state.funding[deal.id].add(spec.budget, msg.sender, amount);
        emit JobFunded(deal.id, msg.sender, amount);
        _collect(amount);
    }

    function _shut(Deals.Deal memory deal) private {
        deal.seed = 0;
        emit JobClosed(deal.id, msg.sender, deal.free);
    }
}
