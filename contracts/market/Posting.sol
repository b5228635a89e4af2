// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Resolver} from "./MarketState.sol";
import {Pooling} from "./Pooling.sol";
import {IFeeWaiver} from "../interfaces/IFeeWaiver.sol";
import {IMarketWork} from "../interfaces/IMarketWork.sol";
import {Deals} from "../libraries/Deals.sol";
import {Ids} from "../libraries/Ids.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {SpecRules} from "../libraries/SpecRules.sol";
import {TermsBook} from "../libraries/TermsBook.sol";
import {JobId} from "../types/Types.sol";

/// @title The market for requesters until a job stands: post, postWithPermit, postPrepaid
abstract contract Posting is IMarketWork, Pooling {
    using Deals for Deals.Deal;

    /// @inheritdoc IMarketWork
    function post(JobSpec calldata spec, string calldata hint) external returns (JobId jobId) {
        jobId = _post(spec, hint);
        _collect(spec.budget);
    }

    /// @inheritdoc IMarketWork
    function postWithPermit(
        JobSpec calldata spec,
        string calldata hint,
        uint256 deadline,
        uint8 v,
        bytes32 r,
        bytes32 s
    ) external returns (JobId jobId) {
        // Somebody else may have sent the permit first: then the allowance is there.
        try TOKEN.permit(msg.sender, address(this), spec.budget, deadline, v, r, s) {} catch {}
        jobId = _post(spec, hint);
        _collect(spec.budget);
    }

    /// @inheritdoc IMarketWork
    function postPrepaid(JobSpec calldata spec, string calldata hint) external returns (JobId jobId) {
        jobId = _post(spec, hint);
        _takePrepaid(spec.budget);
    }

    // ------------------------------------------------------------------ internal

    function _isAdded(address resolver) private view returns (bool) {
        if (resolver == address(0)) return false;
        Resolver storage judge = _state.resolvers[resolver];
        return judge.status == ResolverStatus.Added && judge.closedAt == 0;
    }

    /// @dev Only whoever is owed the fees can waive them.
    function _isWaived(bytes32 project) private view returns (bool) {
        address receiver = _state.feeReceiver;
        return receiver.code.length != 0 && IFeeWaiver(receiver).waives(project, msg.sender);
    }

    function _post(JobSpec calldata spec, string calldata hint) private returns (JobId id) {
        if (msg.sender != spec.requester) revert NotRequester(msg.sender, spec.requester);
        uint256 current = _state.terms.current;
        uint256 number = TermsBook.numberOf(current);
        if (spec.terms != number) revert TermsNotCurrent(spec.terms, uint32(number));
        Deals.Deal memory deal;
        deal.read(spec, current);
        bool waived = spec.project == 0 || _isWaived(spec.project);
        SpecRules.check(spec, deal, MIN_COMMIT_TIMEOUT, MIN_WINDOW, MAX_POSTING, _isAdded(deal.resolver), waived);
        _requirePoolExists(deal);
        id = Ids.job(spec);
        if (_state.jobs[id] != 0) revert JobAlreadyPosted(id);
        deal.free = spec.budget;
        deal.postedAt = block.timestamp;
        // Where no lotteries are held any number but zero will do.
        deal.seed = LOTTERY_BLOCKS == 0 ? 1 : _nextSeed();
        _state.jobs[id] = deal.toWord();
        LowLevel.logPosted(id, spec, hint);
    }
}
