// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketDelivery} from "../../../contracts/interfaces/IMarketDelivery.sol";
import {IMarketRewards} from "../../../contracts/interfaces/IMarketRewards.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {IWorkerPools} from "../../../contracts/interfaces/IWorkerPools.sol";
import {JobId} from "../../../contracts/types/Types.sol";
import {JudgedTest} from "../helpers/JudgedTest.sol";

/// @dev Specifications of version 2: windows that follow the revealed steps, and holds.
contract HoldsTest is JudgedTest {
    /// @dev With 2 x 10^9 steps at 10^8 a second, the window is 10 + 20 seconds.
    uint64 private constant STEPS = 2e9;
    uint256 private constant SHORT = 30;
    /// @dev A hold adds 10^10 steps at 2 x 10^7 a second, the reveal floor and a minute.
    uint256 private constant LONG = SHORT + 500 + 100 + 60;

    uint256 private start;

    function setUp() public override {
        super.setUp();
        spec = _version2(_provable(1), 100, 0);
        (spec.limits.steps, spec.challengeWindow) = (1e9, 10);
        (spec.minStepPrice, spec.maxStepPrice) = (1e15, 1e15);
        id = _post(spec);
        start = vm.getBlockTimestamp();
    }

    function _invalid(IMarketTypes.JobSpec memory one, string memory field) private {
        _expect(abi.encodeWithSelector(IMarketTypes.SpecInvalid.selector, field));
        _post(one);
    }

    function _shown(uint256 worker, uint64 batch, uint64 steps) private {
        _claimAndCommit(spec, workers[worker], batch, 0, A, steps);
        _reveal(spec, batch, 0, A, steps);
    }

    /// @dev Worker 0 has the batches 0 and 1, worker 1 has batch 2.
    function _showAll() private {
        _shown(0, 0, STEPS);
        _shown(0, 1, STEPS);
        _shown(1, 2, STEPS);
    }

    function _showPair(uint64 batch, uint64 first, uint64 second) private {
        _claimAndCommit(spec, workers[0], batch, 0, A, first);
        _claimAndCommit(spec, workers[1 + batch], batch, 1, A, second);
        _reveal(spec, batch, 0, A, first);
        _reveal(spec, batch, 1, A, second);
    }

    function _postPaired() private {
        (spec.replicas, spec.maxReplicas) = (2, 2);
        id = _post(spec);
    }

    function _window(uint64 batch) private view returns (uint256) {
        return market.windowEnd(spec, batch) - start;
    }

    function _isOnHold(JobId job, uint256 worker) private view returns (bool) {
        return market.isOnHold(job, registry.allotmentOf(workers[worker], JUDGE));
    }

    function _uncontest() private {
        vm.prank(JUDGE);
        market.uncontest(spec, 0, 0, 0);
    }

    function _expectPaidAt(uint64 batch, uint256 window) private {
        vm.warp(start + window - 1);
        _expect(abi.encodeWithSelector(IMarketTypes.WindowNotOver.selector, id, batch, start + window));
        _settle(spec, batch, true);
        _pass(1);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.WindowOver.selector, id, batch, start + window));
        vm.prank(JUDGE);
        market.contest(spec, batch, 0, 0);
        _settle(spec, batch, true);
        _expectStatus(id, batch, IMarketTypes.BatchStatus.Settled);
    }

    // ------------------------------------------------------------------ posting

    function test_post_versionsAndTheirExtensions() public {
        assertEq(market.version(), 2);
        _invalid(_version2(spec, 0, 5), "extension");
        for (uint256 bit = 160; bit < 256; bit++) {
            IMarketTypes.JobSpec memory one = _version2(spec, 1, 0);
            one.extension |= bytes32(1 << bit);
            if (bit < 192) _expect(abi.encodeWithSelector(IWorkerPools.PoolUnknown.selector, 1 << (bit - 160)));
            _post(one);
            one = _provable(1);
            one.extension = bytes32(1 << bit);
            _invalid(one, "extension");
        }
    }

    function test_post_theWindowsFloorIsMinWindowAlone() public {
        IMarketTypes.JobSpec memory one = spec;
        one.challengeWindow = 9;
        _invalid(one, "challengeWindow");
        one.challengeWindow = 30 days + 1;
        _invalid(one, "challengeWindow");
        (one.version, one.extension, one.challengeWindow) = (1, 0, 10);
        _invalid(one, "challengeWindow");
    }

    function test_extension_namesNoAttesterByItsUpperBits() public {
        _shown(0, 0, STEPS);
        vm.expectRevert(abi.encodeWithSelector(IMarketDelivery.KeeperNone.selector, id));
        IMarketDelivery(address(market)).deliver(spec, new IMarketDelivery.Receipt[](0));
        _expectPaidAt(0, SHORT);
        assertGt(token.balanceOf(workers[0]), 0, "paid without a receipt");
    }

    function test_extension_withAnAttesterWithholdsPay() public {
        spec.extension |= bytes32(uint256(uint160(STRANGER)));
        id = _post(spec);
        _shown(0, 0, STEPS);
        _expectPaidAt(0, SHORT);
        assertEq(token.balanceOf(workers[0]), 0, "withheld");
    }

    // ------------------------------------------------------------------ windows

    function testFuzz_window_followsTheRevealedSteps(uint64 steps, uint32 speed) public {
        (steps, speed) = (uint64(bound(steps, 0, 1e10)), uint32(bound(speed, 1, 20_000)));
        spec = _version2(spec, speed, 1);
        id = _post(spec);
        _shown(0, 0, steps);
        _expectPaidAt(0, 10 + steps / (uint256(speed) * 1e6));
    }

    function test_window_countsNoStepsBeyondTheBatchsLimit() public {
        // The last batch has five tasks.
        _shown(0, 2, type(uint48).max);
        assertEq(_window(2), 10 + 50);
    }

    function test_window_ofDifferingResultsFollowsTheLargest() public {
        _postPaired();
        _showPair(0, 1, STEPS);
        _showPair(1, STEPS, 1);
        assertEq(_window(0), SHORT);
        assertEq(_window(1), SHORT);
        _pass(SHORT - 1);
        _expect(abi.encodeWithSelector(IMarketTypes.WindowNotOver.selector, id, 0, start + SHORT));
        _settle(spec, 0, true);
    }

    function test_window_isAtMostThirtyDaysAlsoOnHold() public {
        spec.challengeWindow = 30 days - 1;
        id = _post(spec);
        _showAll();
        assertEq(_window(1), 30 days);
        _contest(0, 0);
        assertEq(_window(1), 30 days);
    }

    // ------------------------------------------------------------------ holds

    function test_hold_coversOneAllotmentInOneJob() public {
        _showAll();
        IMarketTypes.JobSpec memory other = spec;
        other.salt = B;
        JobId otherId = _post(other);
        _contest(0, 0);
        assertTrue(_isOnHold(id, 0) && !_isOnHold(id, 1) && !_isOnHold(otherId, 0), "who is on hold");
        _expectPaidAt(2, SHORT);
        // It ends although the contest is still open.
        _expectPaidAt(1, LONG);
    }

    function test_hold_isLiftedWithTheLastContest() public {
        _showAll();
        _contest(0, 0);
        _contest(0, 0);
        _uncontest();
        assertEq(_window(1), LONG);
        _uncontest();
        assertFalse(_isOnHold(id, 0), "lifted");
        _expectPaidAt(1, SHORT);
    }

    function test_hold_reopensAResultThatNobodyHasSettled() public {
        _shown(0, 1, STEPS);
        _pass(2 * SHORT);
        _shown(0, 0, STEPS);
        _contest(0, 0);
        vm.prank(JUDGE);
        market.contest(spec, 1, 0, 0);
        assertEq(market.contests(id, 1, 0), 1);
    }

    function test_hold_staysAfterARefutationAndCoversLaterResults() public {
        _shown(0, 0, STEPS);
        _contest(0, 0);
        _refuteSlot(0, 0);
        _shown(0, 1, STEPS);
        vm.startPrank(JUDGE);
        market.contest(spec, 1, 0, 0);
        market.uncontest(spec, 1, 0, 0);
        vm.stopPrank();
        _expectPaidAt(1, LONG);
    }

    function test_hold_followsARefutationWithoutAContest() public {
        _shown(0, 0, 1e10 + 1);
        _shown(0, 1, STEPS);
        _settle(spec, 0, true);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Refuted);
        _expectPaidAt(1, LONG);
    }

    function test_hold_ofOneResultHoldsItsBatchUntilItIsRefuted() public {
        _postPaired();
        _showPair(0, STEPS, 1);
        _showPair(1, STEPS, STEPS);
        _contest(0, 0);
        assertEq(_window(1), LONG);
        _refuteSlot(0, 0);
        assertEq(_window(0), 10, "the result that is left has its own window");
        _expectPaidAt(1, LONG);
    }

    function test_hold_doesNotExistInVersionOne() public {
        spec = _provable(1);
        id = _post(spec);
        _shown(0, 0, 100);
        _shown(0, 1, 100);
        _contest(0, 0);
        _refuteSlot(0, 0);
        assertFalse(_isOnHold(id, 0), "no hold");
        _expectPaidAt(1, spec.challengeWindow);
    }

    function test_refute_aSharedRewardRestsTwoWindowsAtTheStepLimit() public {
        spec.challengeWindow = 10 days;
        id = _post(spec);
        _shown(0, 0, 0);
        _contest(0, 0);
        _contest(0, 0);
        _refuteSlot(0, 0);
        uint256 slash = IMarketRewards(address(market)).slashOf(id, 0, 0, 0);
        assertEq(registry.quarantined(slash).releaseAt, start + 2 * (10 days + 100));
    }
}
