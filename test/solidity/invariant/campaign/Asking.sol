// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Moves} from "./Moves.sol";
import {Results} from "./Results.sol";
import {IDemands} from "../../../../contracts/interfaces/IDemands.sol";
import {IDisputeGame} from "../../../../contracts/interfaces/IDisputeGame.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {ResultTree} from "../../../../contracts/libraries/ResultTree.sol";

/// @dev Demands: asked for by anybody, answered by those who can, followed up, closed, or left unanswered.
abstract contract Asking is Moves {
    struct Ask {
        IDemands.Demand asked;
        uint8 job;
        uint8 scope;
        uint8 state;
        address demander;
        uint32 until;
        /// What was put down; once it is held, what its answer left of that.
        uint64 payment;
        /// Follow-ups after the window that led to it.
        uint32 late;
        /// Whether the holder answers in time if it can.
        bool willing;
    }

    uint8 internal constant OPEN = uint8(IDemands.DemandState.Open);
    uint8 internal constant SHOWN = uint8(IDemands.DemandState.Shown);
    uint8 internal constant HELD = uint8(IDemands.DemandState.Held);
    uint8 internal constant DONE = uint8(IDemands.DemandState.Over);

    Ask[] internal asks;
    /// @dev Demands that are not over, by number.
    uint256[] internal asking;

    // ------------------------------------------------------------------ looks

    function _slotOfAsk(Ask storage ask) internal view returns (SlotBook storage) {
        return slots[ask.job][ask.asked.batch][ask.asked.slot];
    }

    function _askStands(Ask storage ask) internal view returns (bool) {
        SlotBook storage place = _slotOfAsk(ask);
        return place.current.turn == ask.asked.turn && place.current.status == IMarketTypes.AssignmentStatus.Revealed;
    }

    function _judgeOf(Ask storage ask) internal view returns (IDisputeGame) {
        return resolvers[ask.scope - 1];
    }

    /// @dev Whether the holder has what is asked for.
    function _canAnswer(Ask storage ask) internal view returns (bool) {
        if (ask.asked.kind != IDemands.DemandKind.Output) return true;
        return Results.canOpen(_slotOfAsk(ask).plan, ask.asked.position);
    }

    function _checkAsk(Ask storage ask) internal view {
        IDisputeGame judge = _judgeOf(ask);
        IDemands.DemandStatus memory status = judge.demandStatus(judge.demandIdOf(ask.asked));
        _require(uint8(status.state) == ask.state, "state of a demand");
        if (ask.state == DONE) return;
        _require(status.demander == ask.demander && status.until == ask.until, "demander and time of a demand");
        _require(status.payment == ask.payment, "payment of a demand");
    }

    // ------------------------------------------------------------------ asking

    function _demand(uint256 job, uint256 batch, uint256 slot) internal returns (bool) {
        if (!_isOpenToChallenge(job, batch, slot)) return false;
        JobBook storage book = jobs[job];
        SlotBook storage place = slots[job][batch][slot];
        address demander =
            _chance(25)
                ? REQUESTER
                : _chance(50)
                    ? watcher
                    : _chance(50)
                        ? troll
                        : REFUSER;
        IDemands.Demand memory asked;
        (asked.jobId, asked.batch, asked.slot, asked.turn) = (book.id, uint64(batch), uint8(slot), place.current.turn);
        (asked.kind, asked.position, asked.index) = _pickChunk(place.plan);
        if (!_isFree(resolvers[book.scope - 1], asked)) return false;
        uint256 payment = _payment(resolvers[book.scope - 1]);
        bytes memory data = abi.encodeCall(
            IDemands.demand,
            (book.spec, asked.batch, asked.slot, asked.turn, asked.kind, asked.position, asked.index)
        );
        bool success = _call(demander, address(resolvers[book.scope - 1]), payment, data);
        _require(success, "a chunk of a result in its window can be demanded");
        place.contests++;
        _bookAsk(job, asked, demander, payment);
        return true;
    }

    function _pickChunk(
        Results.Plan memory plan
    ) private returns (IDemands.DemandKind kind, uint64 position, uint32 index) {
        kind = IDemands.DemandKind(_below(3));
        uint256 width = plan.count;
        if (kind == IDemands.DemandKind.Output) width = 1 << ResultTree.depth(plan.count);
        if (kind != IDemands.DemandKind.Code) position = uint64(_below(width));
        index = _chance(80) ? 0 : uint32(_between(1, 1e6));
    }

    function _payment(IDisputeGame judge) private returns (uint256) {
        return judge.demandPayment() + (_chance(20) ? _below(1e12) : 0);
    }

    /// @dev Whether a chunk was not demanded yet: nothing else keeps anybody from asking.
    function _isFree(IDisputeGame judge, IDemands.Demand memory asked) private view returns (bool) {
        return judge.demandStatus(judge.demandIdOf(asked)).state == IDemands.DemandState.None;
    }

    function _bookAsk(uint256 job, IDemands.Demand memory asked, address demander, uint256 payment) private {
        Ask storage ask = asks.push();
        ask.asked = asked;
        (ask.job, ask.scope, ask.state) = (uint8(job), jobs[job].scope, OPEN);
        (ask.demander, ask.payment) = (demander, uint64(payment));
        ask.until = uint32(time + ANSWER + _enqueue(_slotOfAsk(ask), ask.scope, 1));
        Nature nature = _natureOf(_ownerOf(_slotOfAsk(ask)));
        ask.willing = nature == Nature.Honest || _chance(60);
        coins[demander] -= payment;
        inGames[ask.scope - 1] += payment;
        asking.push(asks.length - 1);
        _book(job, asked.batch, Kind.Other);
        _checkAsk(ask);
    }

    // ------------------------------------------------------------------ answering

    function _answer(uint256 number) internal {
        Ask storage ask = asks[number];
        uint256 owner = _ownerOf(_slotOfAsk(ask));
        address sender =
            _chance(60)
                ? operators[owner]
                : _chance(50)
                    ? owners[owner]
                    : STRANGER;
        bool entitled = sender != STRANGER;
        bytes memory data = abi.encodeCall(IDemands.answer, (ask.asked, jobs[ask.job].spec, _shownBy(ask)));
        address payee = entitled ? sender : owners[owner];
        uint256 before = _coinsAt(ask, payee);
        _require(_call(sender, address(_judgeOf(ask)), 0, data), "what a result speaks of can be shown");
        _count(Count.DemandShown);
        _bookCost(ask, payee, _coinsAt(ask, payee) - before);
        ask.until = uint32(time + ANSWER + 1);
        uint256 end = _windowEnd(ask.job, ask.asked.batch);
        bool held = jobs[ask.job].replaySpeed != 0 || (end != 0 && ask.until >= end);
        ask.state = held ? HELD : SHOWN;
        if (!held) {
            _slotOfAsk(ask).contests--;
            _giveBack(ask);
        }
        _book(ask.job, ask.asked.batch, Kind.Other);
        _checkAsk(ask);
    }

    function _coinsAt(Ask storage ask, address account) private view returns (uint256) {
        return account.balance + _judgeOf(ask).credit(account);
    }

    /// @dev The holder's side is paid out of what was put down, and never more than its transaction cost.
    function _bookCost(Ask storage ask, address payee, uint256 paid) private {
        _require(paid <= ask.payment && paid <= gasUsed * gasPrice, "being asked earns nothing");
        ask.payment -= uint64(paid);
        inGames[ask.scope - 1] -= paid;
        coins[payee] += paid;
    }

    function _giveBack(Ask storage ask) private {
        inGames[ask.scope - 1] -= ask.payment;
        coins[ask.demander] += ask.payment;
        ask.payment = 0;
    }

    function _shownBy(Ask storage ask) internal view returns (IDemands.Answer memory shown) {
        Results.Plan memory plan = _slotOfAsk(ask).plan;
        JobBook storage job = jobs[ask.job];
        uint256 position = ask.asked.position;
        bytes32 word = Results.CODE_WORD;
        if (ask.asked.kind == IDemands.DemandKind.Output) {
            shown.path = Results.pathOf(plan, position);
            if (position >= plan.count) return shown;
            shown.leaf = Results.leafOf(plan, position);
            bytes32 input = Results.inputOf(plan.salt, plan.first + position);
            word = Results.stateAt(input, Results.TRACE, Results.liesFrom(plan, position));
        } else if (ask.asked.kind == IDemands.DemandKind.Input) {
            word = Results.wordOf(plan.salt, plan.first + position);
            shown.taskPath = Results.tasksPath(plan.salt, job.spec.taskCount, plan.first + position);
        } else {
            shown.program = abi.encode(Results.regionOf(Results.CODE, word));
        }
        shown.length = 32;
        if (ask.asked.index == 0) {
            shown.data = abi.encode(word);
            return shown;
        }
        shown.siblings = new bytes32[](1);
        shown.siblings[0] = word;
    }

    // ------------------------------------------------------------------ following up

    /// @dev The demander goes on, with another chunk or a challenge, in the place of what it was shown.
    function _followUp(uint256 number) internal returns (bool) {
        Ask storage ask = asks[number];
        if (time > ask.until || isVoid[ask.scope] || !_askStands(ask)) return false;
        bool held = ask.state == HELD;
        uint256 end = _windowEnd(ask.job, ask.asked.batch);
        uint256 rounds = ResultTree.depth(_slotOfAsk(ask).plan.count) + 1;
        uint32 late = end != 0 && time >= end ? ask.late + 1 : 0;
        if (late != 0 && (!held || (late > rounds && time >= end + rounds * 2 * (ANSWER + 1)))) return false;
        IDemands.Demand memory next = ask.asked;
        (next.kind, next.position, next.index) = _pickChunk(_slotOfAsk(ask).plan);
        if (!_isFree(_judgeOf(ask), next)) return false;
        uint256 payment = _payment(_judgeOf(ask));
        bytes memory data = abi.encodeCall(
            IDemands.demandAfter,
            (ask.asked, jobs[ask.job].spec, next.kind, next.position, next.index)
        );
        _require(_call(ask.demander, address(_judgeOf(ask)), payment, data), "a demander may go on");
        _count(Count.DemandFollowed);
        if (!held) _slotOfAsk(ask).contests++;
        _payBack(number);
        _bookAsk(ask.job, next, ask.demander, payment);
        asks[asks.length - 1].late = late;
        return true;
    }

    // ------------------------------------------------------------------ ends

    /// @dev Nobody answered: the result is refuted.
    function _endUnanswered(uint256 number) internal {
        Ask storage ask = asks[number];
        bytes memory data = abi.encodeCall(IDemands.timeoutDemand, (ask.asked, jobs[ask.job].spec));
        _require(_call(STRANGER, address(_judgeOf(ask)), 0, data), "a demand that was not answered refutes");
        _count(Count.DemandUnanswered);
        _require(finale || !ask.willing || !_canAnswer(ask), "3: whoever can answer, and does, is not refuted");
        SlotBook storage place = _slotOfAsk(ask);
        uint256 owner = _ownerOf(place);
        uint256 stake = stakes[owner];
        accuser = ask.demander;
        _book(ask.job, ask.asked.batch, Kind.Judge);
        _require(stake - stakes[owner] == jobs[ask.job].spec.bond / UNIT, "a refuted result costs its bond, once");
        _payBack(number);
    }

    function _collectDemand(uint256 number) internal {
        Ask storage ask = asks[number];
        bytes memory data = abi.encodeCall(IDemands.collectDemand, (ask.asked));
        _require(_call(STRANGER, address(_judgeOf(ask)), 0, data), "a demand about nothing is paid back");
        _count(Count.DemandElsewhere);
        _bookShare(ask.job, ask.asked.batch, ask.asked.slot, ask.asked.turn, ask.demander);
        _payBack(number);
    }

    function _cancelDemand(uint256 number) internal {
        Ask storage ask = asks[number];
        bytes memory data = abi.encodeCall(IDemands.timeoutDemand, (ask.asked, jobs[ask.job].spec));
        if (_chance(30)) _require(!_call(STRANGER, address(_judgeOf(ask)), 0, data), "8: a void resolver judges");
        data = abi.encodeCall(IDemands.cancelDemand, (ask.asked));
        _require(_call(STRANGER, address(_judgeOf(ask)), 0, data), "a void resolver's demands are cancelled");
        _count(Count.DemandCancelled);
        _payBack(number);
    }

    function _payBack(uint256 number) private {
        _giveBack(asks[number]);
        _dropAsk(number);
    }

    /// @dev Ends the wait for a follow-up.
    function _closeDemand(uint256 number) internal {
        Ask storage ask = asks[number];
        address sender = time > ask.until ? STRANGER : ask.demander;
        bytes memory data = abi.encodeCall(IDemands.closeDemand, (ask.asked, jobs[ask.job].spec));
        _require(_call(sender, address(_judgeOf(ask)), 0, data), "a wait that is over is ended");
        _count(Count.DemandClosed);
        if (_askStands(ask)) {
            _slotOfAsk(ask).contests--;
            _book(ask.job, ask.asked.batch, Kind.Other);
        }
        _payBack(number);
    }

    function _dropAsk(uint256 number) internal {
        Ask storage ask = asks[number];
        ask.state = DONE;
        for (uint256 i = 0; i < asking.length; i++) {
            if (asking[i] != number) continue;
            asking[i] = asking[asking.length - 1];
            asking.pop();
            break;
        }
        _checkAsk(ask);
    }

    /// @dev What can be done about a demand now; false where nothing can.
    function _goOn(uint256 number) internal returns (bool) {
        Ask storage ask = asks[number];
        bool late = time > ask.until;
        if (ask.state == SHOWN) {
            if (!late) return _chance(20) && _followUp(number);
            // Nothing waits for it any more, and nothing of it is stored but its time.
            _forget(number);
            return false;
        }
        if (ask.state == HELD) {
            if (!late && _chance(40) && _followUp(number)) return true;
            if ((!late && _chance(60)) || (isVoid[ask.scope] && _askStands(ask))) return false;
            _closeDemand(number);
            return true;
        }
        if (isVoid[ask.scope]) _cancelDemand(number);
        else if (!_askStands(ask)) _collectDemand(number);
        else if (late) _endUnanswered(number);
        else if (_canAnswer(ask) && (ask.willing || _chance(10))) _answer(number);
        else return false;
        return true;
    }

    /// @dev One that was shown and not followed up stays as it is.
    function _forget(uint256 number) internal {
        for (uint256 i = 0; i < asking.length; i++) {
            if (asking[i] != number) continue;
            asking[i] = asking[asking.length - 1];
            asking.pop();
            return;
        }
    }
}
