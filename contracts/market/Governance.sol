// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Governing} from "./Governing.sol";
import {IMarketAnnex} from "../interfaces/IMarketAnnex.sol";
import {TermsBook} from "../libraries/TermsBook.sol";

/// @title What governance and guardian may do, and where fees go
/// @dev Both reach no user's funds and no running job: the one sets terms of jobs posted later and where fees go, the
/// other can stop claims for a while, once.
abstract contract Governance is IMarketAnnex, Governing {
    using TermsBook for TermsBook.State;

    uint256 private constant LONGEST_STOP = 30 days;

    /// @inheritdoc IMarketAnnex
    function setTerms(Terms calldata values) external {
        if (msg.sender != GOVERNOR) revert NotGovernor(msg.sender);
        _setTerms(values);
    }

    /// @inheritdoc IMarketAnnex
    function setFeeReceiver(address receiver) external {
        if (msg.sender != GOVERNOR) revert NotGovernor(msg.sender);
        _setFeeReceiver(receiver);
    }

    /// @inheritdoc IMarketAnnex
    function collectFees() external {
        (address receiver, uint256 amount) = (_state.feeReceiver, _state.terms.takeFees());
        emit FeesCollected(receiver, amount);
        _send(receiver, amount);
    }

    /// @inheritdoc IMarketAnnex
    function addResolver(address resolver) external {
        if (msg.sender != GOVERNOR) revert NotGovernor(msg.sender);
        ResolverStatus status = _state.resolvers[resolver].status;
        if (status != ResolverStatus.Unknown) revert ResolverKnown(resolver, status);
        // Otherwise no stake could be reserved for its jobs.
        if (REGISTRY.entrustedTo(resolver) != address(this)) revert ResolverNotEntrusted(resolver);
        _state.resolvers[resolver].status = ResolverStatus.Added;
        emit ResolverAdded(resolver);
    }

    /// @inheritdoc IMarketAnnex
    function stopClaims(uint32 duration) external {
        if (msg.sender != GUARDIAN) revert NotGuardian(msg.sender);
        uint256 stopped = TermsBook.stopOf(_state.terms.current);
        if (stopped != 0) revert GuardianUsed(stopped);
        if (duration == 0 || duration > LONGEST_STOP) revert ParametersOutOfBounds("duration");
        uint256 until = block.timestamp + duration;
        _state.stoppedAt = block.timestamp;
        _state.terms.stopUntil(until);
        emit ClaimsStopped(msg.sender, until);
    }
}
