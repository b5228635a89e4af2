// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {DemandTest} from "../dispute/DemandTest.sol";
import {IDefences} from "../../../contracts/interfaces/IDefences.sol";
import {IDemands} from "../../../contracts/interfaces/IDemands.sol";
import {IDisputeGame} from "../../../contracts/interfaces/IDisputeGame.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";

/// @notice Nobody keeps others from asking, and whoever pays for a result can have all of it shown.
contract AskingTest is DemandTest {
    address private constant FRIEND = address(0xF1E);
    uint32 private constant CHUNKS = 6;

    function setUp() public override {
        super.setUp();
        _stage(2, CHUNKS * CHUNK - 100, 64, 64);
    }

    function _chunks(IDemands.Demand memory shown, uint32 first, uint32 count) private {
        uint256 payment = count * disputes.demandPayment();
        vm.deal(REQUESTER, REQUESTER.balance + payment);
        vm.prank(REQUESTER);
        IDefences(address(disputes)).demandChunks{value: payment}(shown, spec, 1, first, count);
    }

    /// @notice For `expectRevert`, which needs a call.
    function chunks(IDemands.Demand memory shown, uint32 first, uint32 count) external {
        _chunks(shown, first, count);
    }

    /// @dev A call of its own has fresh memory.
    function reply(IDemands.Demand calldata asked) external {
        _answer(workers[0], asked);
    }

    function _toLastSecond(IDemands.Demand memory asked) private {
        _pass(disputes.demandStatus(disputes.demandIdOf(asked)).until - vm.getBlockTimestamp());
    }

    /// @dev The requester has learnt the length of an output, from an answer that came when the window was over.
    function _learnLate() private returns (IDemands.Demand memory first) {
        first = _output(1, 0);
        _demand(REQUESTER, first);
        _toLastSecond(first);
        this.reply(first);
        assertGt(vm.getBlockTimestamp(), market.windowEnd(spec, 0), "the window is over");
    }

    function _expectWaiting() private {
        vm.expectPartialRevert(IMarketTypes.BatchContested.selector);
        market.settle(spec, new uint64[](1), true);
    }

    function test_demand_friendsKeepNobodyFromAsking() public {
        for (uint32 i = 0; i < 20; i++) _demand(FRIEND, _output(0, i));
        _demand(WATCHER, _output(2, 0));
        _expectDemand(_output(2, 0), IDemands.DemandState.Open);
        assertEq(market.contests(id, 0, 0), 21, "finality waits for all");
    }

    /// @dev The friend makes the holder's queue long, so that each answer of a search comes days late.
    function test_search_hasItsRoundsHoweverLateAnswersCome() public {
        spec.salt = keccak256("slow");
        (spec.limits.steps, spec.challengeWindow, spec.commitTimeout) = (10_000 * 20e6, 1 days, 1 days);
        (spec.minStepPrice, spec.maxStepPrice) = (1e14, 1e14);
        id = _post(spec);
        _revealed(workers[0], 0, HONEST, HONEST);
        for (uint32 i = 0; i < 20; i++) _demand(FRIEND, _output(2, i));
        IDemands.Demand memory asked = _output(0, 0);
        _demand(WATCHER, asked);
        _toLastSecond(asked);
        assertGt(vm.getBlockTimestamp(), market.windowEnd(spec, 0) + 6 * (ANSWER + 10_000), "far beyond the window");
        uint256 payment = disputes.demandPayment();
        for (uint32 i = 1; i <= 4; i++) {
            this.reply(asked);
            // Two levels: three rounds.
            if (i == 4) vm.expectPartialRevert(IDemands.FollowUpLate.selector);
            vm.prank(WATCHER);
            disputes.demandAfter{value: payment}(asked, spec, IDemands.DemandKind.Output, 0, i);
            asked.index = i;
        }
    }

    /// @dev The holder answers each request in the last second, and its friend asks too.
    function test_demandChunks_showAWholeOutputBeforeItIsPaid() public {
        _demand(FRIEND, _output(1, 2));
        this.reply(_output(1, 2));
        vm.prank(FRIEND);
        disputes.closeDemand(_output(1, 2), spec);
        IDemands.Demand memory first = _learnLate();
        _chunks(first, 1, 2);
        assertEq(REQUESTER.balance, disputes.demandPayment(), "what was shown before is not paid for");
        // Nothing is open for a moment: the requester's time runs all the same.
        this.reply(_output(1, 1));
        _expectWaiting();
        _chunks(first, 3, CHUNKS - 3);
        assertEq(disputes.demandStatus(disputes.demandIdOf(_output(1, 3))).demander, REQUESTER, "whose it is");
        _toLastSecond(_output(1, 3));
        disputes.closeDemand(first, spec);
        for (uint32 i = 3; i < CHUNKS; i++) {
            _expectWaiting();
            this.reply(_output(1, i));
            _expectDemand(_output(1, i), IDemands.DemandState.Shown);
        }
        _settle(spec, 0, true);
        disputes.withdraw(REQUESTER);
        assertEq(address(disputes).balance, 0, "nothing stays");
    }

    function test_demandChunks_oneThatIsNotShownRefutes() public {
        IDemands.Demand memory first = _learnLate();
        _chunks(first, 1, 3);
        this.reply(_output(1, 1));
        _toLastSecond(_output(1, 2));
        _pass(1);
        disputes.timeoutDemand(_output(1, 2), spec);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Refuted);
        disputes.collectDemand(_output(1, 3));
        disputes.closeDemand(first, spec);
        assertEq(disputes.credit(REQUESTER), 4 * disputes.demandPayment(), "all that no answer cost");
        assertEq(address(disputes).balance, disputes.credit(REQUESTER), "and nothing else");
    }

    /// @dev The holder has a friend refute it when it sees that it is going to lose: that saves it nothing.
    function test_demandChunks_takeTheRewardFromAFriendOfTheHolder() public {
        IDemands.Demand memory first = _output(1, 0);
        _demand(REQUESTER, first);
        _demand(FRIEND, _output(2, 0));
        this.reply(first);
        _chunks(first, 1, 2);
        _toLastSecond(_output(2, 0));
        _pass(1);
        disputes.timeoutDemand(_output(2, 0), spec);
        assertEq(registry.quarantined(1).beneficiary, FRIEND, "who refuted it");
        disputes.collectDemand(_output(1, 2));
        disputes.collectDemand(_output(1, 1));
        assertEq(registry.quarantined(1).beneficiary, address(0), "nobody");
    }

    /// @dev Within the window they are one contest, however many calls it took.
    function test_demandChunks_withinTheWindow() public {
        (spec.salt, spec.challengeWindow) = (keccak256("long"), 1 days);
        id = _post(spec);
        _revealed(workers[0], 0, HONEST, HONEST);
        IDemands.Demand memory first = _output(1, 0);
        _demand(REQUESTER, first);
        this.reply(first);
        _chunks(first, 0, 1);
        assertEq(market.contests(id, 0, 0), 0, "nothing new was asked for");
        _chunks(first, 1, 1);
        _chunks(first, 2, 1);
        this.reply(_output(1, 1));
        assertEq(market.contests(id, 0, 0), 1, "one for all");
        this.reply(_output(1, 2));
        assertEq(market.contests(id, 0, 0), 0, "nothing open");
    }

    /// @dev Nobody keeps finality waiting for ever by them, nor takes away what keeps it waiting for them.
    function test_demandChunks_whatItRefuses() public {
        IDemands.Demand memory first = _learnLate();
        uint256 payment = disputes.demandPayment();
        IDefences defences = IDefences(address(disputes));
        vm.expectPartialRevert(IDemands.DemandNotYours.selector);
        vm.prank(WATCHER);
        defences.demandChunks{value: payment}(first, spec, 1, 1, 1);
        vm.deal(REQUESTER, 1 ether);
        vm.startPrank(REQUESTER);
        vm.expectRevert(abi.encodeWithSelector(IDisputeGame.BondTooSmall.selector, payment, 2 * payment));
        defences.demandChunks{value: payment}(first, spec, 1, 1, 2);
        vm.expectPartialRevert(IDefences.ChunksOutOfRange.selector);
        defences.demandChunks{value: payment}(first, spec, 1, 1, 0);
        vm.expectPartialRevert(IDemands.DemandOutOfRange.selector);
        defences.demandChunks{value: payment}(first, spec, 4, 1, 1);
        defences.demandChunks{value: 2 * payment}(first, spec, 1, 1, 2);
        vm.expectPartialRevert(IDefences.ChunksOpen.selector);
        disputes.demandAfter{value: payment}(first, spec, IDemands.DemandKind.Output, 0, 0);
        disputes.closeDemand(first, spec);
        vm.stopPrank();
        this.reply(_output(1, 1));
        vm.expectPartialRevert(IMarketTypes.WindowOver.selector);
        this.chunks(_output(1, 1), 3, 1);
        vm.expectPartialRevert(IDemands.DemandStateWrong.selector);
        this.chunks(first, 3, 1);
    }
}
