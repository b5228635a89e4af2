// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Openings} from "./Openings.sol";
import {Places} from "./Places.sol";
import {Seniority} from "./Seniority.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {ResultTree} from "../libraries/ResultTree.sol";
import {Tags} from "../libraries/Tags.sol";
import {DemandId} from "../types/Types.sol";

/// @title Data requests in storage, which a game and its annex share
/// @dev One word a demand, and one for the places of an assignment.
abstract contract Requests is Seniority {
    /// @dev A demand in storage. Of one that is over only the time is left.
    struct Stored {
        address demander;
        uint32 until;
        uint64 payment;
    }

    /// @dev In place of the payment of a demand that was answered. No payment is as small.
    uint64 internal constant SHOWN = 0;
    uint64 internal constant HELD = 1;

    mapping(DemandId => Stored) internal _requests;
    mapping(bytes32 assignment => Places) internal _places;

    /// @dev Ends an answered demand for the sake of its demander's next move, which is contested like the demand was.
    /// @return id The demand's.
    /// @return freed The time of its place.
    function _follow(
        IDemands.Demand calldata shown,
        IJobMarket.JobSpec calldata spec
    ) internal returns (DemandId id, uint256 freed) {
        id = _idOf(shown);
        Stored memory stored = _requests[id];
        IDemands.DemandState state = _stateOf(stored);
        if (state != IDemands.DemandState.Shown && state != IDemands.DemandState.Held)
            revert IDemands.DemandStateWrong(id, state);
        _requireSpec(spec, shown.jobId);
        if (msg.sender != stored.demander) revert IDemands.DemandNotYours(id, stored.demander);
        freed = stored.until;
        if (block.timestamp > freed) revert IDemands.DemandExpired(id, freed);
        _requests[id] = Stored(address(0), stored.until, 0);
        if (state == IDemands.DemandState.Shown) {
            _contest(spec, shown.batch, shown.slot, shown.turn);
            return (id, freed);
        }
        if (_isDisabled()) revert IMarketTypes.ResolverVoid(address(this));
        if (!_stands(shown.jobId, shown.batch, shown.slot, shown.turn))
            revert IDemands.DemandStateWrong(id, IDemands.DemandState.Over);
        // As many rounds as a search in the result tree takes, and a challenge: finality does not wait for ever.
        uint256 rounds = ResultTree.depth(Openings.tasks(spec, shown.batch)) + 1;
        uint256 windowEnd = MARKET.windowEnd(spec, shown.batch);
        uint256 endsAt = windowEnd + rounds * 2 * _answerTime(spec, 1);
        if (windowEnd != 0 && block.timestamp >= endsAt) revert IDemands.FollowUpLate(id, endsAt);
    }

    function _stateOf(Stored memory stored) internal pure returns (IDemands.DemandState) {
        if (stored.until == 0) return IDemands.DemandState.None;
        if (stored.demander == address(0)) return IDemands.DemandState.Over;
        if (stored.payment > HELD) return IDemands.DemandState.Open;
        return stored.payment == HELD ? IDemands.DemandState.Held : IDemands.DemandState.Shown;
    }

    function _idOf(IDemands.Demand memory asked) internal view returns (DemandId) {
        return DemandId.wrap(keccak256(abi.encode(Tags.DEMAND, block.chainid, address(this), asked)));
    }
}
