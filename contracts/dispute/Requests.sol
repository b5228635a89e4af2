// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Openings} from "./Openings.sol";
import {Queues} from "./Queues.sol";
import {IDefences} from "../interfaces/IDefences.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {ResultTree} from "../libraries/ResultTree.sol";
import {Tags} from "../libraries/Tags.sol";
import {DemandId} from "../types/Types.sol";

/// @title Data requests in storage, which a game and its annex share
/// @dev One word a demand, and one more where finality waits for a follow-up.
abstract contract Requests is Queues {
    /// @dev A demand in storage. Of one that is over only the time is left.
    /// @param demander Or, for an open one of a bundle, that bundle's name.
    struct Stored {
        address demander;
        uint32 until;
        uint64 payment;
    }

    /// @dev What a demand that is held, or follows one up, has besides.
    /// @param kept Wei that its answer left of its payment: closing it is paid from them.
    /// @param late Follow-ups after the window that led to it.
    struct Hold {
        uint64 kept;
        uint32 late;
    }

    /// @dev The chunks that one demander has asked for by `demandChunks` about one result. The market takes no contest
    /// after the window: so they have one together, or else a held demand of that demander keeps finality waiting.
    /// @param open How many are not answered.
    /// @param isContest Whether they have that contest.
    struct Bundle {
        address demander;
        uint64 open;
        bool isContest;
    }

    /// @dev In place of the payment of a demand that was answered. No payment is as small.
    uint64 internal constant SHOWN = 0;
    uint64 internal constant HELD = 1;

    mapping(DemandId => Stored) internal _requests;
    mapping(DemandId => Hold) internal _holds;
    mapping(address name => Bundle) internal _bundles;

    /// @dev Ends an answered demand for the sake of its demander's next move, which is contested like the demand was.
    /// @return id The demand's.
    /// @return late Follow-ups after the window, with this one.
    function _follow(
        IDemands.Demand calldata shown,
        IJobMarket.JobSpec calldata spec
    ) internal returns (DemandId id, uint32 late) {
        bool held;
        (id, held) = _goOnFrom(shown, spec);
        _requests[id] = Stored(address(0), _requests[id].until, 0);
        if (!held) return (id, 0);
        Bundle memory bundle = _bundles[_bundleOf(shown, msg.sender)];
        if (bundle.open != 0 && !bundle.isContest) revert IDefences.ChunksOpen(id, bundle.open);
        Hold memory hold = _holds[id];
        delete _holds[id];
        _credits[msg.sender] += hold.kept;
        uint256 windowEnd = MARKET.windowEnd(spec, shown.batch);
        if (windowEnd == 0 || block.timestamp < windowEnd) return (id, 0);
        // Finality does not wait for ever. But a search in the result tree and a challenge have their rounds, however
        // long the holder's queue puts its answers off.
        uint256 rounds = ResultTree.depth(Openings.tasks(spec, shown.batch)) + 1;
        uint256 endsAt = windowEnd + rounds * 2 * _followTime(spec);
        late = hold.late + 1;
        if (late > rounds && block.timestamp >= endsAt) revert IDemands.FollowUpLate(id, endsAt);
    }

    /// @dev The sender may go on from an answered demand. Unless that is held, the result is contested once more.
    function _goOnFrom(
        IDemands.Demand calldata shown,
        IJobMarket.JobSpec calldata spec
    ) internal returns (DemandId id, bool held) {
        id = _idOf(shown);
        Stored memory stored = _requests[id];
        IDemands.DemandState state = _stateOf(stored);
        held = state == IDemands.DemandState.Held;
        if (!held && state != IDemands.DemandState.Shown) revert IDemands.DemandStateWrong(id, state);
        _requireSpec(spec, shown.jobId);
        if (msg.sender != stored.demander) revert IDemands.DemandNotYours(id, stored.demander);
        if (block.timestamp > stored.until) revert IDemands.DemandExpired(id, stored.until);
        if (!held) {
            _contest(spec, shown.batch, shown.slot, shown.turn);
        } else if (_isDisabled()) {
            revert IMarketTypes.ResolverVoid(address(this));
        } else if (!_stands(shown.jobId, shown.batch, shown.slot, shown.turn)) {
            revert IDemands.DemandStateWrong(id, IDemands.DemandState.Over);
        }
    }

    /// @dev Seconds that a demander has after an answer.
    function _followTime(IJobMarket.JobSpec calldata spec) internal view returns (uint32) {
        return ANSWER_FLOOR + _replay(spec);
    }

    /// @dev The name of a demander's bundle about a result: it stands in a demand in place of the demander, and is
    /// nobody's address.
    function _bundleOf(IDemands.Demand calldata about, address demander) internal pure returns (address) {
        bytes32 hash = keccak256(abi.encode(about.jobId, about.batch, about.slot, about.turn, demander));
        return address(bytes20(hash));
    }

    function _demanderOf(Stored memory stored) internal view returns (address demander) {
        demander = _bundles[stored.demander].demander;
        if (demander == address(0)) demander = stored.demander;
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
