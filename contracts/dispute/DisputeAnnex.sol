// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {AnswerCheck} from "./AnswerCheck.sol";
import {Entrance} from "./Entrance.sol";
import {Openings} from "./Openings.sol";
import {Requests} from "./Requests.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {IDisputeGas} from "../interfaces/IDisputeGas.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {IStateMachine} from "../interfaces/IStateMachine.sol";
import {Ids} from "../libraries/Ids.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {ResultTree} from "../libraries/ResultTree.sol";
import {DemandId, JobId} from "../types/Types.sol";

/// @title Chunks of outputs, inputs and code, shown to whoever pays for it
/// @dev One contract cannot hold the whole game. The game makes this one with its own numbers, and has data requests
/// carried out by its code, on the game's storage. Called at its own address it judges no job.
contract DisputeAnnex is Requests {
    address private immutable CHECK;

    constructor(
        IJobMarket market_,
        IStateMachine machine_,
        IDisputeGame.Parameters memory values,
        IDisputeGas.GasParameters memory gas
    ) Entrance(market_, machine_, values, gas) {
        CHECK = address(new AnswerCheck(machine_));
    }

    // ------------------------------------------------------------------ asking

    /// @notice See `IDemands.demand`.
    function demand(
        IJobMarket.JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn,
        IDemands.DemandKind kind,
        uint64 position,
        uint32 index
    ) external payable returns (DemandId id) {
        // Refuses what is no revealed result of this job, batch and turn.
        _contest(spec, batch, slot, turn);
        JobId jobId = Ids.jobOf(spec, address(MARKET));
        return _ask(IDemands.Demand(jobId, batch, slot, turn, kind, position, index), spec, DemandId.wrap(0), 0);
    }

    /// @notice See `IDemands.demandAfter`.
    function demandAfter(
        IDemands.Demand calldata shown,
        IJobMarket.JobSpec calldata spec,
        IDemands.DemandKind kind,
        uint64 position,
        uint32 index
    ) external payable returns (DemandId id) {
        (DemandId previous, uint256 freed) = _follow(shown, spec);
        IDemands.Demand memory next = IDemands.Demand(
            shown.jobId,
            shown.batch,
            shown.slot,
            shown.turn,
            kind,
            position,
            index
        );
        id = _ask(next, spec, previous, freed);
        _succeed(DemandId.unwrap(id), DemandId.unwrap(previous));
    }

    function _ask(
        IDemands.Demand memory asked,
        IJobMarket.JobSpec calldata spec,
        DemandId previous,
        uint256 freed
    ) private returns (DemandId id) {
        _requireInRange(asked, spec);
        id = _idOf(asked);
        if (_requests[id].until != 0) revert IDemands.DemandMade(id);
        uint64 payment = _takePayment();
        uint32 until = uint32(block.timestamp) + _answerTime(spec, 1);
        _requests[id] = Stored(msg.sender, until, payment);
        bytes32 key = _keyOf(asked.jobId, asked.batch, asked.slot, asked.turn);
        _places[key] = _places[key].take(msg.sender == spec.requester, freed, until);
        _enlist(key, DemandId.unwrap(id), false);
        emit IDemands.ChunkDemanded(
            id,
            asked.jobId,
            msg.sender,
            asked.batch,
            asked.slot,
            asked.turn,
            asked.kind,
            asked.position,
            asked.index,
            payment,
            until,
            previous
        );
    }

    // ------------------------------------------------------------------ ends

    /// @notice See `IDemands.answer`.
    function answer(
        IDemands.Demand calldata asked,
        IJobMarket.JobSpec calldata spec,
        IDemands.Answer calldata shown
    ) external {
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Open);
        _requireSpec(spec, asked.jobId);
        if (block.timestamp > stored.until) revert IDemands.DemandExpired(id, stored.until);
        (IMarketTypes.Assignment memory current, bytes32 root) = _assignment(asked.jobId, asked.batch, asked.slot);
        if (!_stands(current, asked.turn)) revert IDemands.DemandStateWrong(id, IDemands.DemandState.Over);
        LowLevel.ask(CHECK, root, current.steps);
        // A stranger that copied the answer of somebody else gains nothing.
        address payee =
            _mayMove(current.allotmentId, msg.sender) ? msg.sender : REGISTRY.allotmentOwner(current.allotmentId);
        uint32 until = uint32(block.timestamp) + _answerTime(spec, 1);
        uint256 windowEnd = MARKET.windowEnd(spec, asked.batch);
        bool held = windowEnd != 0 && until >= windowEnd;
        _requests[id] = Stored(stored.demander, until, held ? HELD : SHOWN);
        bytes32 key = _keyOf(asked.jobId, asked.batch, asked.slot, asked.turn);
        _places[key] = _places[key].move(stored.demander == spec.requester, stored.until, until);
        emit IDemands.ChunkShown(id, payee, stored.payment, shown, until, held);
        if (!held) _uncontest(spec, asked.batch, asked.slot, asked.turn);
        _award(payee, stored.payment);
    }

    /// @notice See `IDemands.timeoutDemand`.
    function timeoutDemand(IDemands.Demand calldata asked, IJobMarket.JobSpec calldata spec) external {
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Open);
        _requireSpec(spec, asked.jobId);
        if (block.timestamp <= stored.until) revert IDemands.DemandRuns(id, stored.until);
        // Refuses what was refuted otherwise: that is for `collectDemand`.
        _refuteWithheld(spec, asked.batch, asked.slot, asked.turn, stored.demander);
        _lead(_keyOf(asked.jobId, asked.batch, asked.slot, asked.turn), DemandId.unwrap(id));
        _end(id, stored, IDemands.DemandEnding.Unanswered);
    }

    /// @notice See `IDemands.collectDemand`.
    function collectDemand(IDemands.Demand calldata asked) external {
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Open);
        if (_isDisabled() || _stands(asked.jobId, asked.batch, asked.slot, asked.turn))
            revert IDemands.DemandNotRefuted(id);
        _end(id, stored, IDemands.DemandEnding.RefutedElsewhere);
        _shareReward(asked.jobId, asked.batch, asked.slot, asked.turn, DemandId.unwrap(id), stored.demander);
    }

    /// @notice See `IDemands.cancelDemand`.
    function cancelDemand(IDemands.Demand calldata asked) external {
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Open);
        if (!_isDisabled()) revert IDisputeGame.NotVoid();
        _end(id, stored, IDemands.DemandEnding.Cancelled);
    }

    /// @notice See `IDemands.closeDemand`.
    function closeDemand(IDemands.Demand calldata asked, IJobMarket.JobSpec calldata spec) external {
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Held);
        _requireSpec(spec, asked.jobId);
        if (msg.sender != stored.demander && block.timestamp <= stored.until)
            revert IDemands.DemandRuns(id, stored.until);
        stored.payment = 0;
        _end(id, stored, IDemands.DemandEnding.Closed);
        if (_stands(asked.jobId, asked.batch, asked.slot, asked.turn)) {
            _uncontest(spec, asked.batch, asked.slot, asked.turn);
        }
    }

    function _end(DemandId id, Stored memory stored, IDemands.DemandEnding ending) private {
        _requests[id] = Stored(address(0), stored.until, 0);
        emit IDemands.DemandEnded(id, stored.demander, ending, stored.payment);
        _award(stored.demander, stored.payment);
    }

    // ------------------------------------------------------------------ internal

    /// @dev Beyond what a batch's tree can have, and what its tasks are, nothing can be asked for.
    function _requireInRange(IDemands.Demand memory asked, IJobMarket.JobSpec calldata spec) private pure {
        uint256 count = 1;
        if (asked.kind != IDemands.DemandKind.Code) count = Openings.tasks(spec, asked.batch);
        if (asked.kind == IDemands.DemandKind.Output) count = 1 << ResultTree.depth(count);
        if (asked.position >= count) revert IDemands.DemandOutOfRange(asked.position, count);
    }

    function _load(
        IDemands.Demand calldata asked,
        IDemands.DemandState expected
    ) private view returns (DemandId id, Stored memory stored) {
        id = _idOf(asked);
        stored = _requests[id];
        IDemands.DemandState state = _stateOf(stored);
        if (state != expected) revert IDemands.DemandStateWrong(id, state);
    }
}
