// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {JudgedTest} from "../helpers/JudgedTest.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";

/// @notice Audits take place whatever the audited worker does, cost nobody more than they should, and are worth taking.
contract FairAuditsTest is JudgedTest {
    function _audited(uint8 replicas) private {
        spec = _provable(replicas);
        spec.auditRate = 1_000_000;
        id = _post(spec);
    }

    /// @dev Nothing that is sent before the auditor has committed shows what it has to compute.
    function test_audit_isTakenBeforeAnythingIsShown() public {
        _audited(1);
        _result(0, 0, A);
        _draw(id, 0, true);
        _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 1));
        _show(0, A);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Committed);
        _result(1, 1, B);
        _show(0, A);
        _show(1, B);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Revealed);
    }

    /// @dev Whoever is audited need not do anything for it, nor can it keep anybody out.
    function test_audit_needsNobodyToOpenIt() public {
        _audited(1);
        _result(0, 0, A);
        _draw(id, 0, true);
        vm.expectEmit(address(market));
        emit IMarketTypes.AuditOpened(id, 0, 2);
        _claim(spec, workers[1], 0, 1);
        assertEq(market.batch(id, 0).slots, 2, "the audit's slot");
    }

    function test_audit_isOpenToNobodyWhereNoneIsDrawn() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _expect(abi.encodeWithSelector(IMarketTypes.SlotOutOfRange.selector, id, 0, 1, 1));
        _claim(spec, workers[1], 0, 1);
        _draw(id, 0, false);
        _expect(abi.encodeWithSelector(IMarketTypes.SlotOutOfRange.selector, id, 0, 1, 1));
        _claim(spec, workers[1], 0, 1);
    }

    /// @dev One of two slots, taken in the last second, is audited like any other.
    function test_audit_reachesTheLastSecond() public {
        _audited(2);
        _pass(7 days - 1);
        _claimAndCommit(spec, workers[0], 0, 0, A, 200e6);
        vm.roll(vm.getBlockNumber() + 1);
        _expect(abi.encodeWithSelector(IMarketTypes.SlotOutOfRange.selector, id, 0, 2, 2));
        _claim(spec, workers[1], 0, 2);
        _pass(1_000);
        _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 2));
        _reveal(spec, 0, 0, A, 200e6);
        _claim(spec, workers[1], 0, 2);
        assertEq(market.batch(id, 0).slots, 3, "the audit's slot");
    }

    /// @dev Friends in two slots of a batch know nothing of its draw before both have committed.
    function test_audit_isDrawnAfterTheLastCommitment() public {
        _audited(2);
        _result(0, 0, A);
        vm.roll(vm.getBlockNumber() + 1);
        (IMarketTypes.AuditStatus status, ) = market.auditStatus(id, 0);
        assertEq(uint256(status), uint256(IMarketTypes.AuditStatus.None), "nothing is drawn yet");
        _result(1, 1, A);
        (status, ) = market.auditStatus(id, 0);
        assertEq(uint256(status), uint256(IMarketTypes.AuditStatus.Waiting), "nor known");
        vm.roll(vm.getBlockNumber() + 1);
        (status, ) = market.auditStatus(id, 0);
        assertEq(uint256(status), uint256(IMarketTypes.AuditStatus.Drawn), "now it is");
    }

    /// @dev The guardian's stop holds no audit up.
    function test_audit_goesOnWhileClaimsAreStopped() public {
        _audited(1);
        _result(0, 0, A);
        market.stopClaims(30 days);
        _draw(id, 0, true);
        _claim(spec, workers[1], 0, 1);
    }

    /// @dev Whoever is first may be first because it computes nothing: its price says nothing about the work.
    function test_audit_isPaidTheHighestPrice() public {
        _audited(1);
        spec.taskFee = 0;
        id = _post(spec);
        _claimAndCommit(spec, workers[0], 0, 0, A, 200e6);
        _draw(id, 0, true);
        _claimAndCommit(spec, workers[1], 0, 1, A, 200e6);
        _reveal(spec, 0, 0, A, 200e6);
        _reveal(spec, 0, 1, A, 200e6);
        _pass(1_000);
        uint256[2] memory before = [token.balanceOf(workers[0]), token.balanceOf(workers[1])];
        _settle(spec, 0, true);
        assertEq(token.balanceOf(workers[0]) - before[0], (2e17 * 97) / 100, "0.2 CON, as it was claimed for");
        assertEq(token.balanceOf(workers[1]) - before[1], (6e17 * 97) / 100, "0.6 CON");
    }

    /// @dev Where nobody audits, or its seed is gone, the result stands by itself, for a long window.
    function test_audit_thatNobodyTakesHoldsNothingBack() public {
        _audited(1);
        _result(0, 0, A);
        _draw(id, 0, true);
        _pass(999);
        _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 1));
        _show(0, A);
        _pass(1);
        _expect(abi.encodeWithSelector(IMarketTypes.SlotOutOfRange.selector, id, 0, 1, 1));
        _claim(spec, workers[1], 0, 1);
        _show(0, A);
        assertEq(market.windowEnd(spec, 0), vm.getBlockTimestamp() + 1_000, "the long window");
    }

    /// @dev Waiting until the seed is gone costs the requester nothing, and brings nobody an audit.
    function test_audit_isNotBroughtByWaiting() public {
        uint256[2] memory cost;
        for (uint256 i = 0; i < 2; i++) {
            spec = _provable(1);
            spec.salt = bytes32(i);
            id = _post(spec);
            _result(0, 0, A);
            if (i == 0) _draw(id, 0, false);
            else vm.roll(vm.getBlockNumber() + 257);
            _show(0, A);
            _pass(1_000);
            _settle(spec, 0, true);
            cost[i] = spec.budget - market.job(id).free;
        }
        assertEq(cost[1], cost[0], "the same");
    }

    /// @dev A friend claims the second slot and lets it lapse, until the seed is older than any that a chain keeps.
    function test_audit_isNotEscapedByTime() public {
        _audited(2);
        _result(0, 0, A);
        _claim(spec, workers[1], 0, 1);
        vm.roll(vm.getBlockNumber() + 10_000);
        _pass(600 + 1_000);
        (IMarketTypes.AuditStatus status, ) = market.auditStatus(id, 0);
        assertEq(uint256(status), uint256(IMarketTypes.AuditStatus.Drawn), "to be audited");
        _claim(spec, workers[2], 0, 2);
    }

    /// @dev An auditor that leaves costs the batch no audit.
    function test_audit_canBeTakenAgain() public {
        _audited(1);
        _result(0, 0, A);
        _draw(id, 0, true);
        _claim(spec, workers[1], 0, 1);
        _pass(601);
        _claim(spec, workers[2], 0, 1);
        _expectSlot(id, 0, 1, IMarketTypes.AssignmentStatus.Claimed);
        (IMarketTypes.Assignment memory current, ) = market.assignment(id, 0, 1);
        assertEq(current.turn, 1, "an attempt of its own");
    }
}

/// @notice The same on a chain with lotteries.
contract FairAuditLotteryTest is JudgedTest {
    address private constant FRIEND = address(0xF21E);

    function _chain() internal pure virtual override returns (IMarketTypes.ChainParameters memory chain) {
        chain = super._chain();
        chain.lotteryBlocks = 128;
    }

    /// @dev Whoever knows the seed could add stake to an owner of its choice, to be the one who audits.
    function test_audit_stakeThatComesAfterTheSeedHasNoSay() public {
        vm.warp(vm.getBlockTimestamp() + 1 days);
        spec = _provable(1);
        spec.auditRate = 1_000_000;
        id = _post(spec);
        vm.roll(vm.getBlockNumber() + 129);
        _result(0, 0, A);
        _draw(id, 0, true);
        address friend = makeAddr("friend");
        (, uint256 age) = market.drawn(spec, 0, 1, friend);
        assertEq(age, 128, "without stake: when all may");
        token.approve(address(registry), 1_000_000e18);
        registry.stake(friend, 1_000_000e18);
        (, age) = market.drawn(spec, 0, 1, friend);
        assertEq(age, 128, "and so it stays");
    }

    // ------------------------------------------------------------------ beside an empty slot

    /// @dev A batch for two, of which one has committed; its seed is old, and the time to fill is over in a second.
    function _leftAlone() private {
        _start(2, IMarketTypes.NoQuorum.Refund);
        vm.roll(vm.getBlockNumber() + 129);
        _result(0, 0, A);
        vm.roll(vm.getBlockNumber() + 200);
        _pass(market.chainParameters().fillTimeout - 1);
    }

    function _stakeFor(address owner, uint256 amount) private {
        token.approve(address(registry), amount);
        registry.stake(owner, amount);
    }

    function _ageOf(address owner) private view returns (uint256 age) {
        (, age) = market.drawn(spec, 0, 2, owner);
    }

    function _expectNoLotteryToBegin() private {
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.AuditLotteryNotDue.selector, id, 0));
        market.beginAuditLottery(id, 0);
    }

    /// @dev A friend who has waited for this second, with stake that came meanwhile, is behind all who had stake.
    function test_audit_besideAnEmptySlotHasALotteryOfItsOwn() public {
        _pass(1 days);
        _leftAlone();
        _stakeFor(FRIEND, 1_000_000e18);
        vm.startPrank(FRIEND);
        registry.setMarketCap(JUDGE, 500e6);
        registry.authorise(FRIEND, JUDGE, 500e6, 0, "");
        vm.stopPrank();
        _expectNoLotteryToBegin();
        _pass(1);
        bytes memory notYet = abi.encodeWithSelector(IMarketTypes.NotDrawnYet.selector, id, 0, 2, FRIEND);
        _expect(notYet);
        _claim(spec, FRIEND, 0, 2);
        assertEq(_ageOf(workers[1]), 128, "no seed so far draws anybody");

        vm.expectEmit(address(market));
        emit IMarketTypes.AuditLotteryBegun(id, 0);
        market.beginAuditLottery(id, 0);
        _expect(notYet);
        _claim(spec, FRIEND, 0, 2);
        uint256 begun = vm.getBlockNumber();
        vm.roll(begun + 1);
        // Whoever does not like the seed gets no other.
        _expectNoLotteryToBegin();
        _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 2));
        _show(0, A);
        assertEq(_ageOf(FRIEND), 128, "when all may");
        vm.roll(begun + 127);
        _expect(notYet);
        _claim(spec, FRIEND, 0, 2);
        _claim(spec, workers[1], 0, 2);
        _expectNoLotteryToBegin();
    }

    /// @dev Who comes first follows from the hash of the block in which the lottery was begun.
    function test_audit_besideAnEmptySlotIsDrawnByANewSeed() public {
        _pass(1 days);
        _leftAlone();
        _pass(1);
        market.beginAuditLottery(id, 0);
        uint256 begun = vm.getBlockNumber();
        vm.roll(begun + 1);
        uint256 first = 0;
        for (uint256 i = 1; i <= 200; i++) {
            vm.setBlockhash(begun, keccak256(abi.encode(i)));
            if (_ageOf(workers[1]) == 0) first++;
        }
        assertGt(first, 10, "an eighth of all stake");
        assertLt(first, 45, "is first an eighth of the time");
    }

    /// @dev Nobody has to begin it, and beginning it late holds nobody up.
    function test_audit_besideAnEmptySlotEndsInItsTime() public {
        _leftAlone();
        _pass(market.chainParameters().fillTimeout);
        uint256 snapshot = vm.snapshotState();
        for (uint256 i = 0; i < 2; i++) {
            vm.revertToState(snapshot);
            if (i == 1) market.beginAuditLottery(id, 0);
            _pass(1);
            _expectNoLotteryToBegin();
            vm.expectPartialRevert(IMarketTypes.RevealStillOpen.selector);
            market.settle(spec, new uint64[](1), true);
            _show(0, A);
        }
    }

    function test_audit_ofAFullBatchGetsNoSecondSeed() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        vm.roll(vm.getBlockNumber() + 129);
        _result(0, 0, A);
        _draw(id, 0, true);
        _expectNoLotteryToBegin();
    }

    /// @dev The liar commits at the end of an hour, so that the lottery runs two hours of the registry later.
    function test_audit_besideAnEmptySlotNobodyLosesWeightToDust() public {
        vm.warp((vm.getBlockTimestamp() / 1 hours + 24) * 1 hours - 1);
        _leftAlone();
        _pass(1);
        market.beginAuditLottery(id, 0);
        vm.roll(vm.getBlockNumber() + 1);
        _pass(2);
        _stakeFor(workers[1], UNIT);
        assertLt(_ageOf(workers[1]), 33, "an eighth of all stake is drawn within three doublings");
    }
}

/// @notice With the time to fill of the public networks, which is as long as the longest lottery.
contract FairAuditPublicLotteryTest is FairAuditLotteryTest {
    function _chain() internal pure override returns (IMarketTypes.ChainParameters memory chain) {
        chain = super._chain();
        chain.fillTimeout = 1 hours;
    }
}
