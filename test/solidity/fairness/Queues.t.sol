// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {DisputeTest} from "../dispute/DisputeTest.sol";
import {IDefences} from "../../../contracts/interfaces/IDefences.sol";
import {IDemands} from "../../../contracts/interfaces/IDemands.sol";
import {IDisputeGame} from "../../../contracts/interfaces/IDisputeGame.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {DemandId, JobId} from "../../../contracts/types/Types.sol";

/// @notice Time for a defence grows with all that its owner has to defend, up to a bound.
contract QueuesTest is DisputeTest {
    uint256 private constant RESULTS = 6;
    /// @dev Longer than either floor: who has the time of one replay cannot make two.
    uint32 private constant REPLAY = 3_000;

    JobId[] private ids;
    IDisputeGame.Segment[RESULTS] private segments;
    IDisputeGame.Segment private none;

    /// @dev One more job, with a result of the worker that is wrong in task `wrong`.
    function _next(address worker, uint256 wrong) private {
        spec.salt = bytes32(ids.length + 1);
        spec.limits.steps = REPLAY * uint64(20e6);
        (spec.challengeWindow, spec.commitTimeout) = (1 days, 1 days);
        (spec.budget, spec.minStepPrice, spec.maxStepPrice) = (10e18, 1e14, 1e14);
        id = _post(spec);
        ids.push(id);
        _revealed(worker, 0, wrong, 5_000);
    }

    function _select(uint256 result) private {
        (spec.salt, id) = (bytes32(result + 1), ids[result]);
    }

    function _left(uint64 position, address challenger) private view returns (uint256) {
        return disputes.clock(disputes.gameIdOf(_game(position, challenger))).defenderLeft;
    }

    /// @dev One game against each result. The worker is the slowest machine there is, and keeps no trace: each of its
    /// moves takes a replay. It takes what is due first; the challenger picks at once.
    function test_queue_oneMachineDefendsAllItsResults() public {
        for (uint256 i = 0; i < RESULTS; i++) _next(workers[0], HONEST);
        for (uint256 i = 0; i < RESULTS; i++) {
            _select(i);
            _challenge(0, WATCHER);
        }
        for (uint256 i = 0; i < RESULTS; i++) {
            _pass(REPLAY);
            this.open(i);
        }
        for (uint256 i = 0; i < RESULTS; i++) this.pick(i, TRACE, 0);
        for (uint256 move = 0; move < RESULTS * ROUNDS; move++) {
            (uint256 result, uint256 round) = this.dueFirst();
            uint256 length = TRACE;
            for (uint256 i = 0; i < round; i++) length >>= _bits(i);
            _pass(REPLAY);
            this.reply(result, length, round);
            if (round != ROUNDS) this.pick(result, length, round);
        }
        assertEq(_stake(workers[0]), STAKE / UNIT, "no stake is lost");
        assertEq(workers[0].balance - 100 ether, RESULTS * disputes.challengerBond(), "and all bonds are won");
    }

    // Calls of their own have fresh memory.

    function dueFirst() external returns (uint256 result, uint256 round) {
        uint256 first = type(uint256).max;
        for (uint256 i = 0; i < RESULTS; i++) {
            _select(i);
            IDisputeGame.Clock memory clock = disputes.clock(disputes.gameIdOf(_game(0, WATCHER)));
            uint256 due = clock.movedAt + clock.defenderLeft;
            if (clock.state == IDisputeGame.GameState.Over || due >= first) continue;
            (first, result, round) = (due, i, clock.round);
        }
    }

    function open(uint256 result) external {
        _select(result);
        segments[result] = _open(_game(0, WATCHER), workers[0]);
    }

    function pick(uint256 result, uint256 length, uint256 round) external {
        _select(result);
        IDisputeGame.Segment storage segment = segments[result];
        IDisputeGame.Pick memory choice = _choice(segment, _midpoints(0, 0, length, round), 0);
        vm.prank(WATCHER);
        disputes.pick(_game(0, WATCHER), segment, choice, "");
        (segment.end, segment.midpoints) = (choice.end, 0);
    }

    function reply(uint256 result, uint256 length, uint256 round) external {
        _select(result);
        IDisputeGame.Segment storage segment = segments[result];
        if (round == ROUNDS) {
            vm.prank(workers[0]);
            disputes.prove(_game(0, WATCHER), spec, segment, abi.encode(segment.before));
            return;
        }
        bytes32[] memory midpoints = _midpoints(0, 0, length, round);
        vm.prank(workers[0]);
        disputes.divide(_game(0, WATCHER), segment, midpoints, workers[0], "");
        segment.midpoints = _treeRoot(midpoints, segment.end);
    }

    /// @dev Games, their later moves and data requests stand in their owner's queue, which runs empty by itself.
    function test_queue_isOneForEachOwner() public {
        _next(workers[0], HONEST);
        _next(workers[1], HONEST);
        _next(workers[0], HONEST);
        _select(0);
        _challenge(0, WATCHER);
        assertEq(_left(0, WATCHER), ANSWER + REPLAY, "the first game");
        _open(_game(0, WATCHER), workers[0]);
        assertEq(_left(0, WATCHER), GAME + 8 * REPLAY, "its later moves");
        _select(1);
        _challenge(0, WATCHER);
        _challenge(1, WATCHER);
        assertEq(_left(1, WATCHER), ANSWER + 2 * REPLAY, "of another owner");
        _pass(100);
        _select(2);
        uint256 payment = disputes.demandPayment();
        vm.prank(WATCHER);
        DemandId asked = disputes.demand{value: payment}(spec, 0, 0, 0, IDemands.DemandKind.Output, 0, 0);
        uint256 done = vm.getBlockTimestamp() + 9 * REPLAY - 100;
        assertEq(disputes.demandStatus(asked).until, done + ANSWER, "a data request about another result");
        assertEq(IDefences(address(disputes)).busyUntil(workers[0]), done, "busy");
        _pass(9 * REPLAY);
        _select(1);
        _challenge(2, WATCHER);
        assertEq(_left(2, WATCHER), ANSWER + REPLAY, "when a queue has run empty");
        _select(2);
        _challenge(0, WATCHER);
        _challenge(1, WATCHER);
        assertEq(_left(1, WATCHER), ANSWER + 2 * REPLAY, "and the other one");
    }

    /// @dev A liar's friend challenges a right result of it again and again.
    function test_queue_putsNoRefutationOffForLongerThanItsBound() public {
        _next(workers[0], HONEST);
        for (uint160 i = 0; i < 110; i++) this.stall(address(0xF000 + i));
        _next(workers[0], 1);
        _challenge(1, WATCHER);
        assertEq(_left(1, WATCHER), ANSWER + 30 days, "the bound");
        _pass(ANSWER + 30 days + 1);
        disputes.timeout(_game(1, WATCHER), spec, none);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Refuted);
    }

    function stall(address friend) external {
        vm.deal(friend, 1 ether);
        _challenge(0, friend);
        IDisputeGame.Opening memory opening = _opening(0);
        vm.prank(workers[0]);
        disputes.open(_game(0, friend), spec, opening, workers[0], "");
    }
}
