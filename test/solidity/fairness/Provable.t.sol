// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {JudgedTest} from "../helpers/JudgedTest.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {ResultRoot, Timestamp} from "../../../contracts/types/Types.sol";

/// @notice Provable jobs: who waits, leaves or copies takes nothing from whoever computes.
contract FairProvableTest is JudgedTest {
    function _stake(uint256 worker) private view returns (uint256) {
        return registry.account(workers[worker]).stake;
    }

    function _settledFor(uint256 worker) private returns (uint256 earned) {
        uint256 before = token.balanceOf(workers[worker]);
        _settle(spec, 0, true);
        return token.balanceOf(workers[worker]) - before;
    }

    // ------------------------------------------------------------------ what can be seen

    /// @dev One of two results is refuted: its slot stays empty, because the other one can be seen.
    function test_provable_nobodyIsLetInOnceOneIsShown() public {
        _start(2, IMarketTypes.NoQuorum.Reopen);
        _result(0, 0, A);
        _result(1, 1, B);
        _show(0, A);
        _show(1, B);
        _contest(1, 0);
        _refuteSlot(1, 0);
        _expect(abi.encodeWithSelector(IMarketTypes.BatchNotOpen.selector, id, 0, IMarketTypes.BatchStatus.Revealed));
        _claim(spec, workers[2], 0, 1);
        _expect(abi.encodeWithSelector(IMarketTypes.WindowNotOver.selector, id, 0, vm.getBlockTimestamp() + 1_000));
        _settle(spec, 0, true);
        _pass(1_000);
        assertGt(_settledFor(0), 0, "what stands is paid");
        assertEq(ResultRoot.unwrap(market.resultRoot(id, 0)), A, "and is the result");
    }

    /// @dev A stranger sends the worker's reveal first, with another place for the outputs: the worker says where they
    /// are.
    function test_provable_theHolderSaysWhereOutputsAre() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _show(0, A);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.NotAssignmentHolder.selector, id, 0, 0, STRANGER));
        vm.prank(STRANGER);
        market.announce(id, 0, 0, "nowhere");
        vm.expectEmit(address(market));
        emit IMarketTypes.OutputsAnnounced(id, 0, registry.allotmentOf(workers[0], JUDGE), 0, 0, "here");
        vm.prank(workers[0]);
        market.announce(id, 0, 0, "here");
    }

    // ------------------------------------------------------------------ waiting

    /// @dev The price rests while somebody holds a batch, so giving it back runs nothing up.
    function test_provable_holdingABatchDoesNotRaiseItsPrice() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _pass(100);
        _claim(spec, workers[0], 0, 0);
        _pass(599);
        _release(spec, workers[0], 0, 0);
        _pass(50);
        uint256 postedAt = vm.getBlockTimestamp() - 749;
        vm.recordLogs();
        _claim(spec, workers[1], 0, 0);
        assertEq(
            market.stepPriceAt(spec, postedAt, postedAt + 150),
            _claimedPrice(),
            "the time in which anybody could have taken it"
        );
    }

    function _expectPriceAfter(uint256 rising, uint256 worker, uint64 batch) private {
        vm.recordLogs();
        _claim(spec, workers[worker], batch, 0);
        assertEq(_claimedPrice(), market.stepPriceAt(spec, 0, rising), "the time in which anybody could have taken it");
    }

    /// @dev Nobody can take a batch during the guardian's stop, whether the job came before it or in it.
    function test_provable_aStopDoesNotRaiseThePrice() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        IMarketTypes.JobSpec memory before = spec;
        _pass(100);
        market.stopClaims(2_000);
        assertEq(market.claimsStoppedAt(), vm.getBlockTimestamp(), "its beginning");
        _pass(500);
        spec.salt = "in the stop";
        _post(spec);
        _pass(1_500 + 30);
        _expectPriceAfter(30, 0, 0);
        spec = before;
        _expectPriceAfter(130, 1, 0);
        spec.salt = "after it";
        _post(spec);
        _pass(7);
        _expectPriceAfter(7, 2, 0);
    }

    /// @dev Seconds in which the batch was held and claims were stopped rest once, not twice; and what is paid is what
    /// was claimed for.
    function test_provable_aStopAndAClaimThatOverlapRestOnce() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _pass(100);
        _claim(spec, workers[0], 0, 0);
        _pass(200);
        market.stopClaims(2_000);
        _pass(300);
        _release(spec, workers[0], 0, 0);
        _pass(1_700 + 150);
        _expectPriceAfter(250, 1, 0);
        _commit(spec, workers[1], 0, 0, A, 200e6);
        _reveal(spec, 0, 0, A, 200e6);
        _pass(1_000);
        assertEq(_settledFor(1), ((0.1e18 + 0.3e18) * 97) / 100, "ten tasks, and their steps at 1.5 CON");
    }

    function _claimedPrice() private returns (uint256 stepPrice) {
        (, , , , , stepPrice, ) = abi.decode(
            vm.getRecordedLogs()[0].data,
            (address, uint32, uint8, uint8, uint256, uint256, uint256)
        );
    }

    /// @dev A claim that is left gives others as much time as the first commitment did, whoever ends it and whether
    /// anybody does; and whoever waits for that has all of its time to reveal.
    function testFuzz_provable_aLapsedClaimTakesNoTime(uint16 claimedAfter, bool isEnded) public {
        _start(2, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _draw(id, 0, false);
        claimedAfter = uint16(bound(claimedAfter, 0, 999));
        _pass(claimedAfter);
        _claim(spec, workers[1], 0, 1);
        _pass(601);
        if (isEnded) _expire(spec, 0, 1);
        _pass(998);
        _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 2));
        _show(0, A);
        uint256 snapshot = vm.snapshotState();
        _claim(spec, workers[2], 0, 1);
        vm.revertToState(snapshot);
        // Nobody fills it, nor audits what is there; then it has its time to reveal.
        _pass(1 + 1_000 + 100 + 10);
        vm.expectPartialRevert(IMarketTypes.RevealStillOpen.selector);
        market.settle(spec, new uint64[](1), true);
        _show(0, A);
        _pass(1_000);
        assertGt(_settledFor(0), 0, "paid");
        assertEq(_stake(0), STAKE / UNIT, "and nothing lost");
    }

    /// @dev Others come and leave a second before the time to fill is over: that costs no less than holding the slot.
    function test_provable_comingAndLeavingHoldsNothingBack() public {
        _start(2, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _draw(id, 0, false);
        _pass(999);
        _claim(spec, workers[1], 0, 1);
        _release(spec, workers[1], 0, 1);
        assertEq(Timestamp.unwrap(market.batch(id, 0).fillDeadline), vm.getBlockTimestamp() + 1, "as it was");
    }
}

/// @notice With the clocks of ignition/parameters/sepolia.json5, where the time to reveal is shorter than that to fill.
contract FairSepoliaTest is JudgedTest {
    function _chain() internal pure override returns (IMarketTypes.ChainParameters memory) {
        return IMarketTypes.ChainParameters(60, 600, 1_800, 3_600, 90 days, 0);
    }

    /// @dev Slot 1 is claimed just before the time to fill is over, and left. Whoever holds slot 0 does nothing but try
    /// to reveal.
    function test_provable_whoOnlyRevealsLosesNothing() public {
        _start(2, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _pass(3_599);
        _claim(spec, workers[1], 0, 1);
        _pass(601);
        uint256 stake = registry.account(workers[0]).stake;
        uint256 tries = 0;
        while (_slotStatus(id, 0, 0) == IMarketTypes.AssignmentStatus.Committed) {
            _pass(101);
            assertLt(tries++, 72, "in the time to fill, and that for an audit");
            try market.reveal(id, _openings(0, 0, A, 100)) {} catch {
                vm.expectRevert();
                market.settle(spec, new uint64[](1), true);
            }
        }
        _pass(1_001);
        _settle(spec, 0, true);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Paid);
        assertEq(registry.account(workers[0]).stake, stake, "nothing");
    }
}
