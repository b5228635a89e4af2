// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {AnswerCheck} from "./AnswerCheck.sol";
import {AnswerCosts} from "./AnswerCosts.sol";
import {Entrance} from "./Entrance.sol";
import {Openings} from "./Openings.sol";
import {Requests} from "./Requests.sol";
import {IDefences} from "../interfaces/IDefences.sol";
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
contract DisputeAnnex is Requests, AnswerCosts {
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
        return _ask(IDemands.Demand(jobId, batch, slot, turn, kind, position, index), spec, DemandId.wrap(0));
    }

    /// @notice See `IDemands.demandAfter`.
    function demandAfter(
        IDemands.Demand calldata shown,
        IJobMarket.JobSpec calldata spec,
        IDemands.DemandKind kind,
        uint64 position,
        uint32 index
    ) external payable returns (DemandId id) {
        (DemandId previous, uint32 late) = _follow(shown, spec);
        IDemands.Demand memory next = IDemands.Demand(
            shown.jobId,
            shown.batch,
            shown.slot,
            shown.turn,
            kind,
            position,
            index
        );
        id = _ask(next, spec, previous);
        if (late != 0) _holds[id].late = late;
    }

    /// @notice See `IDefences.demandChunks`.
    function demandChunks(
        IDemands.Demand calldata shown,
        IJobMarket.JobSpec calldata spec,
        uint64 position,
        uint32 first,
        uint32 count
    ) external payable {
        if (count == 0 || uint256(first) + count > type(uint32).max) revert IDefences.ChunksOutOfRange(first, count);
        (, bool held) = _goOnFrom(shown, spec);
        IDemands.Demand memory asked = shown;
        (asked.kind, asked.position) = (IDemands.DemandKind.Output, position);
        _requireInRange(asked, spec);
        // One replay brings all chunks of an output.
        uint32 left = _answerTime(shown.jobId, shown.batch, shown.slot, uint256(_replay(spec)) + count);
        Stored memory each = Stored(_bundleOf(shown, msg.sender), uint32(block.timestamp) + left, _takePayment(count));
        uint64 made = 0;
        for (asked.index = first; asked.index < first + count; asked.index++) {
            DemandId id = _idOf(asked);
            if (_requests[id].until != 0) continue;
            _store(id, asked, each, DemandId.wrap(0));
            made++;
        }
        Bundle memory bundle = _bundles[each.demander];
        bool takesContest = !held && !bundle.isContest && made != 0;
        _bundles[each.demander] = Bundle(msg.sender, bundle.open + made, bundle.isContest || takesContest);
        if (!held && !takesContest) _uncontest(spec, shown.batch, shown.slot, shown.turn);
        _award(msg.sender, msg.value - uint256(made) * each.payment);
    }

    function _ask(
        IDemands.Demand memory asked,
        IJobMarket.JobSpec calldata spec,
        DemandId previous
    ) private returns (DemandId id) {
        _requireInRange(asked, spec);
        id = _idOf(asked);
        if (_requests[id].until != 0) revert IDemands.DemandMade(id);
        uint32 left = _answerTime(asked.jobId, asked.batch, asked.slot, _replay(spec));
        _store(id, asked, Stored(msg.sender, uint32(block.timestamp) + left, _takePayment(1)), previous);
    }

    function _store(DemandId id, IDemands.Demand memory asked, Stored memory stored, DemandId previous) private {
        _requests[id] = stored;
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
            stored.payment,
            stored.until,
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
        uint256 begun = gasleft();
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Open);
        _requireSpec(spec, asked.jobId);
        if (block.timestamp > stored.until) revert IDemands.DemandExpired(id, stored.until);
        (IMarketTypes.Assignment memory current, bytes32 root) = _assignment(asked.jobId, asked.batch, asked.slot);
        if (!_stands(current, asked.turn)) revert IDemands.DemandStateWrong(id, IDemands.DemandState.Over);
        LowLevel.ask(CHECK, root, current.steps);
        // A stranger that copied the answer of somebody else gains nothing.
        address payee =
            _mayMove(current.allotmentId, msg.sender) ? msg.sender : REGISTRY.allotmentOwner(current.allotmentId);
        bool isLast;
        Stored memory answered = Stored(stored.demander, uint32(block.timestamp), SHOWN);
        Bundle storage bundle = _bundles[stored.demander];
        if (bundle.demander != address(0)) {
            answered.demander = bundle.demander;
            isLast = --bundle.open == 0 && bundle.isContest;
            if (isLast) bundle.isContest = false;
        } else {
            answered.until += _followTime(spec);
            // A window of version 2 shrinks when its hold is lifted, so it guarantees no time for a follow-up.
            if (spec.version == 1) {
                uint256 windowEnd = MARKET.windowEnd(spec, asked.batch);
                isLast = windowEnd == 0 || answered.until < windowEnd;
            }
            if (!isLast) answered.payment = HELD;
        }
        _requests[id] = answered;
        if (isLast) _uncontest(spec, asked.batch, asked.slot, asked.turn);
        // All is put by for the demander before the gas is measured, which that takes too.
        bool held = answered.payment == HELD;
        if (held) _holds[id].kept = stored.payment;
        else _credits[answered.demander] += stored.payment;
        uint64 cost = _costOfAnswer(begun, shown, stored.payment);
        if (held) _holds[id].kept -= cost;
        else _credits[answered.demander] -= cost;
        emit IDemands.ChunkShown(id, payee, cost, shown, answered.until, held);
        _award(payee, cost);
    }

    /// @notice See `IDemands.timeoutDemand`.
    function timeoutDemand(IDemands.Demand calldata asked, IJobMarket.JobSpec calldata spec) external {
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Open);
        _requireSpec(spec, asked.jobId);
        if (block.timestamp <= stored.until) revert IDemands.DemandRuns(id, stored.until);
        // Refuses what was refuted otherwise: that is for `collectDemand`.
        _refute(spec, asked.batch, asked.slot, asked.turn, _demanderOf(stored), true);
        _endContest(stored);
        _end(id, stored, IDemands.DemandEnding.Unanswered);
    }

    /// @notice See `IDemands.collectDemand`.
    function collectDemand(IDemands.Demand calldata asked) external {
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Open);
        if (_isDisabled() || _stands(asked.jobId, asked.batch, asked.slot, asked.turn))
            revert IDemands.DemandNotRefuted(id);
        bool counts = _endContest(stored);
        _end(id, stored, IDemands.DemandEnding.RefutedElsewhere);
        if (counts) MARKET.shareReward(asked.jobId, asked.batch, asked.slot, asked.turn, _demanderOf(stored));
    }

    /// @notice See `IDemands.cancelDemand`.
    function cancelDemand(IDemands.Demand calldata asked) external {
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Open);
        if (!_isDisabled()) revert IDisputeGame.NotVoid();
        _end(id, stored, IDemands.DemandEnding.Cancelled);
    }

    /// @notice See `IDemands.closeDemand`.
    function closeDemand(IDemands.Demand calldata asked, IJobMarket.JobSpec calldata spec) external {
        uint256 begun = gasleft();
        (DemandId id, Stored memory stored) = _load(asked, IDemands.DemandState.Held);
        _requireSpec(spec, asked.jobId);
        if (msg.sender != stored.demander && block.timestamp <= stored.until)
            revert IDemands.DemandRuns(id, stored.until);
        uint64 kept = _holds[id].kept;
        delete _holds[id];
        _requests[id] = Stored(address(0), stored.until, 0);
        (IMarketTypes.Assignment memory current, ) = _assignment(asked.jobId, asked.batch, asked.slot);
        bool stands = _stands(current, asked.turn);
        if (stands) {
            Bundle storage bundle = _bundles[_bundleOf(asked, stored.demander)];
            // Finality goes on waiting for the chunks that were asked for beside it.
            if (bundle.open != 0 && !bundle.isContest) bundle.isContest = true;
            else _uncontest(spec, asked.batch, asked.slot, asked.turn);
        }
        uint64 cost = 0;
        if (msg.sender != stored.demander) {
            _credits[stored.demander] += kept;
            if (stands && _mayMove(current.allotmentId, msg.sender)) cost = _costOfClosing(begun, kept);
            _credits[stored.demander] -= cost;
        }
        emit IDemands.DemandEnded(id, stored.demander, IDemands.DemandEnding.Closed, kept - cost);
        _award(msg.sender, msg.sender == stored.demander ? kept : cost);
    }

    /// @dev The contest of an open demand whose result is refuted. The chunks of a bundle are one: only the first of
    /// them that ends counts.
    function _endContest(Stored memory stored) private returns (bool counts) {
        Bundle storage bundle = _bundles[stored.demander];
        if (bundle.demander == address(0)) return true;
        counts = bundle.open != 0;
        bundle.open = 0;
    }

    function _end(DemandId id, Stored memory stored, IDemands.DemandEnding ending) private {
        address demander = _demanderOf(stored);
        _requests[id] = Stored(address(0), stored.until, 0);
        emit IDemands.DemandEnded(id, demander, ending, stored.payment);
        _award(demander, stored.payment);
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
