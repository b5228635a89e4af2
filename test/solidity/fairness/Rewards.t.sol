// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {DisputeTest} from "../dispute/DisputeTest.sol";
import {IDemands} from "../../../contracts/interfaces/IDemands.sol";
import {IDisputeGame} from "../../../contracts/interfaces/IDisputeGame.sol";
import {IMarketRewards} from "../../../contracts/interfaces/IMarketRewards.sol";
import {IWorkerRegistry} from "../../../contracts/interfaces/IWorkerRegistry.sol";
import {AllotmentId} from "../../../contracts/types/Types.sol";

/// @notice Who has the reward for a refuted result: half of a bond of 20 CON.
contract RewardsTest is DisputeTest {
    uint256 private constant REWARD = 10e18;
    uint160 private constant NAMES = 49;
    address private constant FRIEND = address(0xF1E);
    bytes32 private constant PLEDGE_SALT = "of a pledge";

    IDisputeGame.Segment private none;
    IMarketRewards private rewards;
    bytes32 private truth;

    /// @dev The window outlasts the time for an answer, as on public chains.
    function setUp() public override {
        super.setUp();
        spec.challengeWindow = 1_850;
        id = _post(spec);
        rewards = IMarketRewards(address(market));
        vm.deal(address(this), 100 ether);
        (lieTask, lieFrom) = (HONEST, HONEST);
        truth = _root();
    }

    // ------------------------------------------------------------------ without pledges

    /// @dev A demand and a game of one account are one claim. Whoever was there and has left counts for nothing.
    function test_collect_whoeverContestedAloneHasIt() public {
        _revealed(workers[0], 0, 0, 0);
        _doubt(FRIEND);
        IDemands.Demand memory asked = _ask(WATCHER);
        _doubt(WATCHER);
        vm.prank(FRIEND);
        disputes.concede(_game(0, FRIEND), spec, none, FRIEND, "");
        _giveUpTo(WATCHER);
        disputes.collectDemand(asked);
        _payOut();
        assertEq(token.balanceOf(WATCHER), REWARD, "all of it");
    }

    /// @dev A bot copies a challenge and is mined before or after it. Either game refutes, and nobody does the batch
    /// again. Collecting under further names does not bring the reward back.
    function testFuzz_collect_aCopiedChallengeEarnsNothing(bool isAhead, bool refutes) public {
        _revealed(workers[0], 0, 0, 0);
        _doubt(isAhead ? _name(0) : WATCHER);
        _doubt(isAhead ? WATCHER : _name(0));
        _doubt(_name(1));
        _pass(ANSWER + 100);
        disputes.timeout(_game(0, refutes ? _name(0) : WATCHER), spec, none);
        disputes.collect(_game(0, refutes ? WATCHER : _name(0)));
        disputes.collect(_game(0, _name(1)));
        assertEq(_payOut(), 2 * REWARD, "all is burned");
    }

    function test_collectDemand_takesItFromTheFriendOfALiar() public {
        _revealed(workers[0], 0, 0, 0);
        IDemands.Demand memory asked = _ask(WATCHER);
        _doubt(FRIEND);
        _giveUpTo(FRIEND);
        disputes.collectDemand(asked);
        assertEq(_payOut(), 2 * REWARD, "all is burned");
    }

    // ------------------------------------------------------------------ pledges

    /// @dev When the liar's clock is over a bot challenges under many names, ends the finder's game, and collects
    /// before and after the pledge is opened.
    function test_openPledge_lateContestsHaveNothing() public {
        _revealed(workers[0], 0, 0, 0);
        _pledge(WATCHER, truth, 0);
        _doubt(WATCHER);
        _pass(ANSWER + 100);
        for (uint160 i = 0; i < NAMES; i++) _doubt(_name(i));
        disputes.timeout(_game(0, WATCHER), spec, none);
        for (uint160 i = 1; i < NAMES; i++) disputes.collect(_game(0, _name(i)));
        _redo(1);
        _openFor(WATCHER, 0);
        disputes.collect(_game(0, _name(0)));
        _payOut();
        assertEq(token.balanceOf(WATCHER), REWARD, "all of it");
    }

    function test_openPledge_hasTheTimeForAWindowLongerThanTheQuarantine() public {
        spec.challengeWindow = uint32(registry.QUARANTINE()) + 1 days;
        id = _post(spec);
        _revealed(workers[0], 0, 0, 0);
        _pledge(WATCHER, truth, 0);
        _doubt(FRIEND);
        _doubt(WATCHER);
        _giveUpTo(FRIEND);
        _redo(1);
        vm.expectPartialRevert(IWorkerRegistry.QuarantineNotOver.selector);
        registry.burnQuarantined(1);
        _openFor(WATCHER, 0);
        _pass(1 days);
        _payOut();
        assertEq(token.balanceOf(WATCHER), REWARD, "all of it");
    }

    /// @dev A bot sees the challenge wait and comes first, with the same position and pledges of what it has seen.
    function test_openPledge_takesItFromWhoeverDidNotKnow() public {
        _revealed(workers[0], 0, 0, 0);
        bytes32 lie = _root();
        _pledge(_name(0), lie, 0);
        _pledge(WATCHER, truth, 0);
        _doubt(_name(0));
        _doubt(_name(1));
        _doubt(WATCHER);
        _giveUpTo(_name(1));
        _refused(IMarketRewards.TruthNotSettled.selector, WATCHER, 0);
        _redo(1);
        _refused(IMarketRewards.PledgeUnknown.selector, _name(0), 0);
        _openFor(WATCHER, 0);
        _refused(IMarketRewards.PledgeUnknown.selector, WATCHER, 0);
        disputes.collect(_game(0, _name(0)));
        _payOut();
        assertEq(token.balanceOf(WATCHER), REWARD, "all of it");
    }

    /// @dev The liar gives up to a friend before the challenge is mined.
    function test_openPledge_needsNoGame() public {
        _revealed(workers[0], 0, 0, 0);
        _pledge(WATCHER, truth, 0);
        _doubt(FRIEND);
        _giveUpTo(FRIEND);
        _redo(1);
        _openFor(WATCHER, 0);
        _payOut();
        assertEq(token.balanceOf(WATCHER), REWARD, "all of it");
    }

    /// @dev Whoever computes the task after it saw the challenge knows, but later. The order of opening says nothing.
    function testFuzz_openPledge_halfForTheEarliestAndHalfForAll(uint8 others, uint8 place) public {
        others = uint8(bound(others, 1, 6));
        place = uint8(bound(place, 0, others));
        _revealed(workers[0], 0, 0, 0);
        _pledge(WATCHER, truth, 0);
        for (uint160 i = 0; i < others; i++) _pledge(_name(i), truth, 0);
        // Sending a pledge again does not make it younger.
        _pledge(WATCHER, truth, 0);
        _doubt(FRIEND);
        _giveUpTo(FRIEND);
        _redo(1);
        for (uint160 i = 0; i <= others; i++) {
            if (i == place) _openFor(WATCHER, 0);
            if (i < others) _openFor(_name(others - 1 - i), 0);
        }
        assertEq(_payOut(), REWARD, "half of the bond is burned");
        uint256 each = (REWARD / UNIT / 2 / (others + 1)) * UNIT;
        assertEq(token.balanceOf(WATCHER), REWARD / 2 + each, "the earliest");
        for (uint160 i = 0; i < others; i++) {
            uint256 part = token.balanceOf(_name(i));
            assertTrue(part == each || part == each + UNIT, "an equal part");
        }
        assertEq(token.balanceOf(FRIEND), 0, "who did not know");
    }

    function test_openPledge_onlyFromBeforeTheRefutationAndInQuarantine() public {
        _revealed(workers[0], 0, 0, 0);
        _pledge(FRIEND, truth, 0);
        _doubt(WATCHER);
        _giveUpTo(WATCHER);
        _pledge(_name(0), truth, 0);
        _redo(1);
        _refused(IMarketRewards.PledgeLate.selector, _name(0), 0);
        vm.warp(registry.quarantined(1).releaseAt);
        _refused(IMarketRewards.NoRewardOpen.selector, FRIEND, 0);
        _payOut();
        assertEq(token.balanceOf(WATCHER), REWARD, "all of it");
    }

    /// @dev Beside a lie stands the right result: anybody can pledge its root.
    function test_openPledge_aPublicRootCountsForItsMakersAlone() public {
        spec.replicas = 2;
        spec.maxReplicas = 2;
        id = _post(spec);
        (lieTask, lieFrom) = (0, 0);
        bytes32 lie = _root();
        _claimAndCommit(spec, workers[0], 0, 0, lie, 3 * LENGTH);
        _claimAndCommit(spec, workers[1], 0, 1, truth, 3 * LENGTH);
        _reveal(spec, 0, 0, lie, 3 * LENGTH);
        _reveal(spec, 0, 1, truth, 3 * LENGTH);
        _pledge(FRIEND, truth, 0);
        _pledge(workers[1], truth, 0);
        _doubt(FRIEND);
        _giveUpTo(FRIEND);
        _pass(spec.challengeWindow);
        _settle(spec, 0, true);
        _refused(IMarketRewards.RootWasPublic.selector, FRIEND, 0);
        _openFor(workers[1], 0);
        uint256 before = token.balanceOf(workers[1]);
        _payOut();
        assertEq(token.balanceOf(workers[1]) - before, REWARD, "all of it");
    }

    /// @dev A right result was silenced, and a lie came after it.
    function test_openPledge_aRootOfAnEarlierTurnIsPublic() public {
        _silenced();
        _revealed(workers[1], 0, 0, 0);
        _pledge(FRIEND, truth, 1);
        disputes.challenge{value: disputes.challengerBond()}(spec, 0, 0, 1, 0, WATCHER);
        vm.prank(workers[1]);
        disputes.concede(IDisputeGame.Game(id, 0, 0, 1, 0, WATCHER), spec, none, workers[1], "");
        _redo(2);
        _refused(IMarketRewards.RootWasPublic.selector, FRIEND, 1);
    }

    // ------------------------------------------------------------------ silence

    /// @dev A bot asks, challenges or does both while the maker of a right result is away. Nobody does the batch again.
    function testFuzz_requirePledges_silenceRewardsNobodyWhoDidNotKnow(bool asks, bool doubts, bool asksFirst) public {
        _requirePledges();
        _revealed(workers[0], 0, HONEST, HONEST);
        asks = asks || !doubts;
        IDemands.Demand memory asked;
        if (asks) asked = _ask(WATCHER);
        if (doubts) _doubt(WATCHER);
        _pass(ANSWER + 100);
        if (asks && (asksFirst || !doubts)) {
            disputes.timeoutDemand(asked, spec);
            if (doubts) disputes.collect(_game(0, WATCHER));
        } else {
            disputes.timeout(_game(0, WATCHER), spec, none);
            if (asks) disputes.collectDemand(asked);
        }
        assertEq(_payOut(), 2 * REWARD, "all is burned");
    }

    /// @dev The window is longer than the quarantine, too.
    function test_requirePledges_aSilentLiarRewardsWhoeverKnew() public {
        spec.challengeWindow = uint32(registry.QUARANTINE()) + 1 days;
        id = _post(spec);
        _requirePledges();
        _revealed(workers[0], 0, 0, 0);
        _pledge(WATCHER, truth, 0);
        _doubt(WATCHER);
        _pass(ANSWER + 100);
        disputes.timeout(_game(0, WATCHER), spec, none);
        _redo(1);
        _openFor(WATCHER, 0);
        _pass(1 days);
        _payOut();
        assertEq(token.balanceOf(WATCHER), REWARD, "all of it");
    }

    function test_requirePledges_leavesTheRewardOfAGameThatWasGivenUp() public {
        _requirePledges();
        _revealed(workers[0], 0, 0, 0);
        _doubt(WATCHER);
        _giveUpTo(WATCHER);
        _payOut();
        assertEq(token.balanceOf(WATCHER), REWARD, "all of it");
    }

    function test_requirePledges_isForTheHoldersOfAnAllotment() public {
        AllotmentId allotment = registry.allotmentOf(workers[0], address(disputes));
        vm.expectRevert(abi.encodeWithSelector(IMarketRewards.NotAllotmentHolder.selector, allotment, workers[1]));
        vm.prank(workers[1]);
        rewards.requirePledges(allotment);
        assertFalse(rewards.requiresPledges(allotment), "a stranger has no say");
        _requirePledges();
        assertTrue(rewards.requiresPledges(allotment), "its holder has");
        assertFalse(rewards.requiresPledges(registry.allotmentOf(workers[1], address(disputes))), "for its own alone");
    }

    // ------------------------------------------------------------------ right after all

    /// @dev The maker of a right result was away, and somebody copied what it had shown.
    function test_vindicate_paysTheFirstMakerAndNoFinder() public {
        _pledge(WATCHER, truth, 0);
        _silenced();
        vm.expectPartialRevert(IMarketRewards.TruthNotSettled.selector);
        rewards.vindicate(spec, 0, 0, 0);
        _redo(1);
        _refused(IMarketRewards.ResultWasRight.selector, WATCHER, 0);
        rewards.vindicate(spec, 0, 0, 0);
        vm.expectPartialRevert(IMarketRewards.NoRewardOpen.selector);
        rewards.vindicate(spec, 0, 0, 0);
        uint256 before = token.balanceOf(workers[0]);
        assertEq(_payOut(), 2 * REWARD - _batchPrice(), "all else is burned");
        assertEq(token.balanceOf(workers[0]) - before, _batchPrice(), "the price of its work");
        assertEq(token.balanceOf(WATCHER), 0, "there was nothing to find");
    }

    function test_vindicate_leavesNothingToWhoeverAskedInVain() public {
        _revealed(workers[0], 0, HONEST, HONEST);
        IDemands.Demand memory asked = _ask(WATCHER);
        _pass(ANSWER + 100);
        disputes.timeoutDemand(asked, spec);
        _redo(1);
        rewards.vindicate(spec, 0, 0, 0);
        assertEq(_payOut(), 2 * REWARD - _batchPrice(), "all but the price is burned");
    }

    function test_vindicate_paysAMakerThatRequiresPledges() public {
        _requirePledges();
        _silenced();
        _redo(1);
        rewards.vindicate(spec, 0, 0, 0);
        uint256 before = token.balanceOf(workers[0]);
        _payOut();
        assertEq(token.balanceOf(workers[0]) - before, _batchPrice(), "the price of its work");
    }

    function test_vindicate_noLie() public {
        _revealed(workers[0], 0, 0, 0);
        _doubt(WATCHER);
        _giveUpTo(WATCHER);
        _redo(1);
        vm.expectPartialRevert(IMarketRewards.ResultWasWrong.selector);
        rewards.vindicate(spec, 0, 0, 0);
    }

    // ------------------------------------------------------------------ steps

    function _name(uint160 i) private pure returns (address) {
        return address(0xB07000 + i);
    }

    function _doubt(address challenger) private {
        disputes.challenge{value: disputes.challengerBond()}(spec, 0, 0, 0, 0, challenger);
    }

    function _ask(address demander) private returns (IDemands.Demand memory) {
        uint256 payment = disputes.demandPayment();
        vm.prank(demander);
        disputes.demand{value: payment}(spec, 0, 0, 0, IDemands.DemandKind.Output, 0, 0);
        return IDemands.Demand(id, 0, 0, 0, IDemands.DemandKind.Output, 0, 0);
    }

    function _giveUpTo(address challenger) private {
        vm.prank(workers[0]);
        disputes.concede(_game(0, challenger), spec, none, workers[0], "");
    }

    function _requirePledges() private {
        AllotmentId allotment = registry.allotmentOf(workers[0], address(disputes));
        vm.prank(workers[0]);
        rewards.requirePledges(allotment);
    }

    function _silenced() private {
        _revealed(workers[0], 0, HONEST, HONEST);
        _doubt(WATCHER);
        _pass(ANSWER + 100);
        disputes.timeout(_game(0, WATCHER), spec, none);
    }

    /// @dev Another worker brings the right result, and is paid.
    function _redo(uint256 worker) private {
        _revealed(workers[worker], 0, HONEST, HONEST);
        _pass(spec.challengeWindow);
        _settle(spec, 0, true);
    }

    /// @dev The commitment as docs/design/formats.md has it, written out once more.
    function _pledge(address account, bytes32 root, uint8 turn) private {
        bytes32 tag = keccak256("conun/v1/pledge");
        rewards.pledge(keccak256(abi.encode(tag, market.assignmentIdOf(id, 0, 0, turn), account, root, PLEDGE_SALT)));
    }

    function _openFor(address account, uint8 turn) private {
        rewards.openPledge(id, 0, 0, turn, account, PLEDGE_SALT);
    }

    function _refused(bytes4 reason, address account, uint8 turn) private {
        vm.expectPartialRevert(reason);
        _openFor(account, turn);
    }

    /// @dev In whole units of stake, at the price that the job begins with and keeps.
    function _batchPrice() private view returns (uint256) {
        return ((3 * spec.taskFee + (3 * uint256(LENGTH) * spec.minStepPrice) / 1e9) / UNIT) * UNIT;
    }

    /// @dev Ends all of the quarantine.
    function _payOut() private returns (uint256 burned) {
        _pass(14 days);
        uint256 supply = token.totalSupply();
        for (uint256 i = 1; registry.quarantined(i).releaseAt != 0; i++) registry.burnQuarantined(i);
        assertEq(registry.liabilities(), registry.totalStake() * UNIT, "nothing stays in quarantine");
        assertEq(token.balanceOf(address(registry)), registry.liabilities(), "what is owed is there");
        return supply - token.totalSupply();
    }
}
