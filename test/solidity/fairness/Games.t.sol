// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {DisputeTest} from "../dispute/DisputeTest.sol";
import {IDisputeGame} from "../../../contracts/interfaces/IDisputeGame.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";

/// @notice Many challengers, of whom some are friends.
contract FairGamesTest is DisputeTest {
    IDisputeGame.Segment private none;

    /// @dev An honest worker has the coins of a few moves. Whoever challenges it, how often and under what names, pays
    /// for its defence as it goes on.
    function testFuzz_games_aFewMovesDefendAgainstAnyNumber(uint8 games) public {
        games = uint8(bound(games, 1, 24));
        _revealed(workers[0], 0, 0, HONEST);
        vm.txGasPrice(1 gwei);
        // The test takes no gas from anybody: what comes in is what the moves are paid.
        vm.deal(workers[0], 0);
        uint256 bond = disputes.challengerBond();
        IDisputeGame.Game[] memory played = new IDisputeGame.Game[](games);
        IDisputeGame.Segment[] memory segments = new IDisputeGame.Segment[](games);
        for (uint256 i = 0; i < games; i++) {
            played[i] = _game(uint64(i % 3), address(uint160(0xC0FFEE + i)));
            vm.prank(WATCHER);
            disputes.challenge{value: bond}(spec, 0, 0, 0, uint64(i % 3), played[i].challenger);
        }
        for (uint256 i = 0; i < games; i++) {
            uint256 before = workers[0].balance;
            segments[i] = _open(played[i], workers[0]);
            uint256 paid = workers[0].balance - before;
            assertTrue(paid >= 120_000 gwei && paid <= 230_000 gwei, "the gas of an opening, and no more");
        }
        _pass(GAME + REPLAYS * uint256(games) + 1);
        for (uint256 i = 0; i < games; i++) disputes.timeout(played[i], spec, segments[i]);
        assertEq(_stake(workers[0]), STAKE / UNIT, "no stake is lost");
        assertEq(workers[0].balance + disputes.credit(workers[0]), games * bond, "and all bonds are won");
    }

    /// @dev To the last step: each side's moves of a whole game, paid out of the challenger's bond.
    function test_games_movesArePaidAsTheyAreMade() public {
        _revealed(workers[0], 0, 0, HONEST);
        vm.txGasPrice(1 gwei);
        vm.deal(workers[0], 0);
        _challenge(0, WATCHER);
        IDisputeGame.Segment memory segment = _open(_game(0, WATCHER), workers[0]);
        uint256 opened = workers[0].balance;
        _play(_game(0, WATCHER), segment, 1);
        uint256 divided = workers[0].balance - opened;
        assertTrue(divided >= 3 * 60_000 gwei && divided <= 3 * 104_000 gwei, "the first three divisions");
        assertGe(disputes.challengerBond(), 3 * workers[0].balance, "a third of the bond at most");
    }

    /// @dev A liar that opens and gives up has spent what it was paid.
    function test_games_noLiarLivesOnItsChallengers() public {
        _revealed(workers[0], 0, 0, 0);
        vm.txGasPrice(1);
        vm.deal(workers[0], 0);
        _challenge(0, WATCHER);
        IDisputeGame.Segment memory segment = _open(_game(0, WATCHER), workers[0]);
        assertLe(workers[0].balance, 230_000, "at the price that it paid itself");
        vm.prank(workers[0]);
        disputes.concede(_game(0, WATCHER), spec, segment, workers[0], "");
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Refuted);
    }

    /// @dev A liar lets a friend refute it at once, so that the watcher that found the lie comes too late: the friend
    /// has no reward for that.
    function test_games_aLiarSavesNothingByLosingToAFriend() public {
        _revealed(workers[0], 0, 0, 0);
        _challenge(0, WATCHER);
        address friend = address(0xF1E);
        _dispute(friend);
        vm.prank(workers[0]);
        disputes.concede(_game(0, friend), spec, none, workers[0], "");
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Refuted);
        uint256 coins = WATCHER.balance;
        disputes.collect(_game(0, WATCHER));
        assertEq(WATCHER.balance + disputes.credit(WATCHER) - coins, disputes.challengerBond(), "its bond");
        _pass(14 days);
        registry.burnQuarantined(1);
        assertEq(token.balanceOf(friend), 0, "no reward");
        assertEq(_stake(workers[0]), STAKE / UNIT - 20e6, "the whole bond");
    }

    /// @dev Whoever was refuted by its friend gives up the other games too: that keeps nobody from laying claim
    /// to the reward.
    function test_games_aRefutedLiarCannotTakeTheRewardBack() public {
        _revealed(workers[0], 0, 0, 0);
        _challenge(0, WATCHER);
        address friend = address(0xF1E);
        _dispute(friend);
        vm.startPrank(workers[0]);
        disputes.concede(_game(0, friend), spec, none, workers[0], "");
        disputes.concede(_game(0, WATCHER), spec, none, workers[0], "");
        vm.stopPrank();
        _pass(14 days);
        registry.burnQuarantined(1);
        assertEq(token.balanceOf(friend), 0, "no reward");
    }

    function _dispute(address challenger) private {
        vm.deal(challenger, 1 ether);
        uint256 bond = disputes.challengerBond();
        vm.prank(challenger);
        disputes.challenge{value: bond}(spec, 0, 0, 0, challenger == address(0xF1E) ? 0 : 1, challenger);
    }
}
