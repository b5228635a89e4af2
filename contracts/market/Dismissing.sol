// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketBase} from "./MarketBase.sol";
import {Resolver} from "./MarketState.sol";
import {IMarketAnnex} from "../interfaces/IMarketAnnex.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {TermsBook} from "../libraries/TermsBook.sol";

/// @title How governance gets rid of a resolver, and undoes what it judged wrongly
/// @notice A resolver is closed first: it gets no new work, and judges what was begun by the same rules as ever. So
/// nobody gains by seeing the decision come. Its slashes stand, but for those that governance names. Only one that
/// never comes to an end has to be dismissed.
abstract contract Dismissing is IMarketAnnex, MarketBase {
    using TermsBook for TermsBook.State;

    /// @inheritdoc IMarketAnnex
    /// @dev The longest claim, the longest window, and as long again for games.
    uint256 public constant RESOLVER_NOTICE = 90 days;

    /// @inheritdoc IMarketAnnex
    function voidResolver(address resolver) external {
        Resolver storage judge = _governed(resolver);
        if (judge.closedAt != 0) revert ResolverVoid(resolver);
        judge.closedAt = uint40(block.timestamp);
        _state.terms.setDisabled();
        emit ResolverClosed(resolver);
    }

    /// @inheritdoc IMarketAnnex
    function dismissResolver(address resolver) external {
        Resolver storage judge = _governed(resolver);
        uint256 closedAt = judge.closedAt;
        if (closedAt == 0 || block.timestamp < closedAt + RESOLVER_NOTICE) revert NoticeNotOver(resolver, closedAt);
        (judge.status, judge.disabledAt) = (ResolverStatus.Void, uint40(block.timestamp));
        emit ResolverVoided(resolver);
    }

    /// @inheritdoc IMarketAnnex
    function overturn(uint256[] calldata quarantineIds) external {
        if (msg.sender != GOVERNOR) revert NotGovernor(msg.sender);
        for (uint256 i = 0; i < quarantineIds.length; i++) {
            uint256 quarantineId = quarantineIds[i];
            IWorkerRegistry.Quarantined memory resting = REGISTRY.quarantined(quarantineId);
            // Whoever burns one of them holds up none of the others.
            if (resting.releaseAt == 0) continue;
            address scope = REGISTRY.allotmentScope(resting.allotmentId);
            if (_state.resolvers[scope].closedAt == 0) revert SlashNotRestorable(quarantineId, scope);
            _state.overturned[resting.allotmentId][resting.releaseAt] = true;
            emit SlashOverturned(quarantineId);
        }
    }

    /// @inheritdoc IMarketAnnex
    function restore(uint256 quarantineId) external {
        IWorkerRegistry.Quarantined memory resting = REGISTRY.quarantined(quarantineId);
        address scope = REGISTRY.restore(quarantineId);
        if (!_state.overturned[resting.allotmentId][resting.releaseAt]) revert SlashNotRestorable(quarantineId, scope);
    }

    /// @inheritdoc IMarketAnnex
    function resolverClosedAt(address resolver) external view returns (uint256) {
        return _state.resolvers[resolver].closedAt;
    }

    /// @dev The timelock calls, about a resolver that judges.
    function _governed(address resolver) private view returns (Resolver storage judge) {
        if (msg.sender != GOVERNOR) revert NotGovernor(msg.sender);
        judge = _state.resolvers[resolver];
        if (judge.status != ResolverStatus.Added) revert ResolverUnknown(resolver);
    }
}
