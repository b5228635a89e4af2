// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {DemandTest} from "./DemandTest.sol";
import {IDemands} from "../../../contracts/interfaces/IDemands.sol";
import {IDisputeGame} from "../../../contracts/interfaces/IDisputeGame.sol";
import {IMarketRewards} from "../../../contracts/interfaces/IMarketRewards.sol";

/// @dev Many challenges and pledges in one transaction, and data requests in a job of version 2.
contract ManyTest is DemandTest {
    IDisputeGame.Target[] private targets;
    uint256 private bond;

    function setUp() public override {
        super.setUp();
        _stage(1, 10, 10, 10);
        bond = disputes.challengerBond();
    }

    function _challengeMany(uint256 value) private returns (uint256) {
        vm.prank(WATCHER);
        return disputes.challengeMany{value: value}(spec, targets, WATCHER);
    }

    function test_challengeMany_leavesOutWhatCannotBeChallengedAndRefundsIt() public {
        _challenge(0, WATCHER);
        targets.push(IDisputeGame.Target(0, 0, 0, 0));
        targets.push(IDisputeGame.Target(0, 0, 0, 1));
        targets.push(IDisputeGame.Target(0, 0, 0, 1));
        targets.push(IDisputeGame.Target(0, 0, 1, 2));
        targets.push(IDisputeGame.Target(1, 0, 0, 2));
        targets.push(IDisputeGame.Target(0, 0, 0, 2));
        uint256 before = WATCHER.balance;
        assertEq(_challengeMany(6 * (bond + 7) + 5), 2, "opened");
        assertEq(before - WATCHER.balance, 2 * (bond + 7), "what the sender has paid");
        assertEq(address(disputes).balance, bond + 2 * (bond + 7), "what the resolver holds");
        assertEq(market.contests(id, 0, 0), 3, "contests");
        for (uint64 position = 1; position < 3; position++) {
            _expectState(_game(position, WATCHER), IDisputeGame.GameState.Challenged);
            assertEq(disputes.clock(disputes.gameIdOf(_game(position, WATCHER))).challengerBond, bond + 7);
        }
    }

    function test_challengeMany_needsABondForEachAndOneThatOpens() public {
        vm.expectRevert(abi.encodeWithSelector(IDisputeGame.NothingToChallenge.selector));
        _challengeMany(bond);
        targets.push(IDisputeGame.Target(0, 0, 0, 0));
        targets.push(IDisputeGame.Target(0, 0, 0, 1));
        vm.expectRevert(abi.encodeWithSelector(IDisputeGame.BondTooSmall.selector, bond - 1, bond));
        _challengeMany(2 * bond - 1);
        _pass(spec.challengeWindow);
        vm.expectRevert(abi.encodeWithSelector(IDisputeGame.NothingToChallenge.selector));
        _challengeMany(2 * bond);
    }

    /// @dev A gas estimate looks for the least gas at which the call succeeds.
    function test_challengeMany_leavesNothingOutForWantOfGas() public {
        targets.push(IDisputeGame.Target(0, 0, 0, 0));
        targets.push(IDisputeGame.Target(0, 0, 0, 1));
        bytes memory data = abi.encodeCall(disputes.challengeMany, (spec, targets, WATCHER));
        vm.deal(address(this), 2 * bond);
        bool success = false;
        for (uint256 gas = 50_000; !success; gas += 1_000) {
            (success, ) = address(disputes).call{value: 2 * bond, gas: gas}(data);
        }
        assertEq(market.contests(id, 0, 0), 2);
    }

    function test_pledgeMany_numbersThemInOrderAndOnce() public {
        IMarketRewards rewards = IMarketRewards(address(market));
        bytes32[] memory pledges = new bytes32[](3);
        (pledges[0], pledges[1], pledges[2]) = (OUTPUT, INPUT, OUTPUT);
        rewards.pledgeMany(pledges);
        assertEq(rewards.pledgeNumber(OUTPUT), 1);
        assertEq(rewards.pledgeNumber(INPUT), 2);
    }

    /// @dev Otherwise the answer would lift the hold, and with it end the time that the window seemed to leave.
    function test_demand_inVersionTwoHoldsUntilItIsFollowedUpOrClosed() public {
        spec = _version2(spec, 1, 0);
        spec.challengeWindow = 10 * ANSWER;
        id = _post(spec);
        _revealed(workers[0], 0, HONEST, HONEST);
        uint256 usual = market.windowEnd(spec, 0);
        IDemands.Demand memory asked = _output(1, 0);
        _demand(WATCHER, asked);
        _answer(workers[0], asked);
        _expectDemand(asked, IDemands.DemandState.Held);
        assertGt(market.windowEnd(spec, 0), usual, "on hold");
        vm.prank(WATCHER);
        disputes.closeDemand(asked, spec);
        assertEq(market.windowEnd(spec, 0), usual, "lifted");
    }
}
