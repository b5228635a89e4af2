// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketScan} from "../../../contracts/interfaces/IMarketScan.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {Timestamp} from "../../../contracts/types/Types.sol";
import {JudgedTest} from "../helpers/JudgedTest.sol";

/// @dev Taking a claim over with a finished result, and finding batches to take. The chain has a lottery of 64 blocks.
contract BackupsTest is JudgedTest {
    uint32 private constant DELAY = 40;

    function _chain() internal pure override returns (IMarketTypes.ChainParameters memory chain) {
        chain = super._chain();
        chain.lotteryBlocks = 64;
    }

    function setUp() public override {
        super.setUp();
        _pass(1 hours);
        _begin(_version2(_provable(1), 100, DELAY));
    }

    /// @dev Worker 0 claims batch 0 once the lottery is over.
    function _begin(IMarketTypes.JobSpec memory one) private {
        spec = one;
        id = _post(spec);
        vm.roll(vm.getBlockNumber() + 300);
        _claim(spec, workers[0], 0, 0);
    }

    function _refused(uint256 worker, bytes memory reason) private {
        _expect(reason);
        _result(worker, 0, A);
    }

    function _taken(uint8 slot, IMarketTypes.AssignmentStatus status) private view returns (bytes memory) {
        return abi.encodeWithSelector(IMarketTypes.SlotTaken.selector, id, 0, slot, status);
    }

    function _claimed() private view returns (bytes memory) {
        return _taken(0, IMarketTypes.AssignmentStatus.Claimed);
    }

    /// @dev Asks for batch 0 with a turn, and for the untouched batch 1.
    function _claimFree(uint256 worker, uint8 turn) private {
        IMarketTypes.ClaimAndCommit[] memory claims = new IMarketTypes.ClaimAndCommit[](2);
        claims[0] = IMarketTypes.ClaimAndCommit(0, 0, turn, A);
        claims[1] = IMarketTypes.ClaimAndCommit(1, 0, 0, A);
        vm.prank(workers[worker]);
        market.claimFreeAndCommit(spec, claims);
    }

    function _expectScan(uint64 from, uint256 untouched, uint256 claimable) private view {
        (uint256 first, uint256 second, uint256 overdue) = IMarketScan(address(market)).scanBatches(spec, from);
        assertEq(first, untouched, "untouched");
        assertEq(second, claimable, "claimable");
        assertEq(overdue, 0, "overdue");
    }

    function test_backup_takesOverFromTheDelayOnAndIsPaid() public {
        uint256 reserved = market.job(id).reserved;
        uint256 priced = Timestamp.unwrap(market.batch(id, 0).firstClaimedAt);
        _pass(DELAY - 1);
        _refused(1, _claimed());
        _pass(1);
        _result(1, 0, A);
        assertEq(_reserved(workers[0]), 0, "the displaced bond is free");
        assertEq(registry.account(workers[0]).stake, STAKE / UNIT, "and whole");
        assertEq(_reserved(workers[1]), spec.bond / UNIT, "the backup's bond");
        assertEq(market.job(id).reserved, reserved, "one reservation");
        assertEq(Timestamp.unwrap(market.batch(id, 0).firstClaimedAt), priced, "the same price");
        _show(0, A);
        _pass(spec.challengeWindow);
        _settle(spec, 0, true);
        assertGt(token.balanceOf(workers[1]), 0, "the backup is paid");
        assertEq(token.balanceOf(workers[0]), 0, "the displaced worker is not");
    }

    function test_backup_isToldAsAReleaseWithoutPenalty() public {
        _pass(DELAY);
        vm.expectEmit(true, true, true, true);
        emit IMarketTypes.AssignmentReleased(id, 0, registry.allotmentOf(workers[0], JUDGE), 0, 0, 0);
        _claimFree(1, 1);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Committed);
        assertEq(_reserved(workers[1]), (2 * spec.bond) / UNIT, "both batches");
    }

    function test_backup_theFirstToCommitWins() public {
        IMarketTypes.AssignmentStatus committed = IMarketTypes.AssignmentStatus.Committed;
        _claim(spec, workers[0], 1, 0);
        _pass(DELAY);
        _commit(spec, workers[0], 0, 0, A, 100);
        _refused(1, _taken(0, committed));
        _claimAndCommit(spec, workers[1], 1, 0, A, 100);
        _expect(abi.encodeWithSelector(IMarketTypes.AssignmentNotClaimed.selector, id, 1, 0, committed));
        _commitTo(id, workers[0], 1, 0, A);
    }

    function test_backup_needsAResultAnotherOwnerAndTheNextTurn() public {
        _pass(DELAY);
        _expect(_claimed());
        _claim(spec, workers[1], 0, 0);
        _refused(0, _claimed());
        _expect(abi.encodeWithSelector(IMarketTypes.CommitmentZero.selector));
        _claimAndCommitTo(spec, workers[1], 0, 0, 1, 0);
        _expect(_claimed());
        _claimAndCommitTo(spec, workers[1], 0, 0, 2, A);
        // A worker that has not seen the claim keeps the rest of its transaction.
        _claimFree(1, 0);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Claimed);
        assertEq(_reserved(workers[1]), spec.bond / UNIT, "batch 1 only");
    }

    function test_backup_existsOnlyWithADelayAndOneReplica() public {
        IMarketTypes.JobSpec[3] memory specs = [
            _provable(1),
            _version2(_provable(1), 100, 0),
            _version2(_provable(2), 100, DELAY)
        ];
        for (uint256 i = 0; i < specs.length; i++) {
            _begin(specs[i]);
            _pass(spec.commitTimeout);
            _refused(1, _claimed());
        }
    }

    function test_quorumJob_hasNoBackupsAndAFixedWindow() public {
        for (uint256 i = 0; i < 2; i++) {
            vm.startPrank(workers[i]);
            registry.setAllotment(registry.allotmentOf(workers[i], address(market)), 100e6);
            vm.stopPrank();
        }
        _post(_version2(_spec(1, 1), 0, 0));
        _begin(_version2(_spec(1, 1), 1, DELAY));
        _pass(DELAY);
        _refused(1, _claimed());
        _commit(spec, workers[0], 0, 0, A, 1e9);
        _reveal(spec, 0, 0, A, 1e9);
        assertEq(market.windowEnd(spec, 0), vm.getBlockTimestamp() + spec.challengeWindow);
    }

    function test_backup_cannotTakeAnAuditSlot() public {
        _commit(spec, workers[0], 0, 0, A, 100);
        _expectScan(0, 6, 0);
        _draw(id, 0, true);
        _expectScan(0, 6, 1);
        _pass(900);
        vm.roll(vm.getBlockNumber() + 64);
        _claim(spec, workers[1], 0, 1);
        _pass(DELAY);
        _expectScan(0, 6, 0);
        _expect(_taken(1, IMarketTypes.AssignmentStatus.Claimed));
        _result(2, 1, A);
    }

    function test_backup_afterTheDeadlineExpiresTheClaim() public {
        _pass(spec.commitTimeout + 1);
        _result(1, 0, A);
        assertLt(registry.account(workers[0]).stake, STAKE / UNIT, "the penalty");
        assertTrue(market.barred(id, 0, workers[0]), "barred");
    }

    function test_backup_ofABarredOwnerIsRefused() public {
        _release(spec, workers[0], 0, 0);
        _claim(spec, workers[1], 0, 0);
        _pass(DELAY);
        _refused(0, abi.encodeWithSelector(IMarketTypes.OwnerBarred.selector, id, 0, workers[0]));
    }

    function test_backup_thatIsRefutedLetsTheDisplacedWorkerReturn() public {
        _pass(DELAY);
        _result(1, 0, B);
        _show(0, B);
        _contest(0, 1);
        _refuteSlot(0, 1);
        _result(0, 0, A);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Committed);
    }

    function test_backup_respectsTheLottery() public {
        spec.salt = B;
        id = _post(spec);
        uint256 postedIn = vm.getBlockNumber();
        vm.roll(postedIn + 1);
        (bool first, bool second) = (false, false);
        for (uint256 i = 1; !first || second; i++) {
            vm.setBlockhash(postedIn, bytes32(i));
            (first, ) = market.drawn(spec, 0, 0, workers[0]);
            (second, ) = market.drawn(spec, 0, 0, workers[1]);
        }
        _claim(spec, workers[0], 0, 0);
        _pass(DELAY);
        _refused(1, abi.encodeWithSelector(IMarketTypes.NotDrawnYet.selector, id, 0, 0, workers[1]));
    }

    function test_backup_finishesABatchOfAJobThatBeginsNoMore() public {
        spec.postingDeadline = uint32(vm.getBlockTimestamp() + 1);
        _begin(spec);
        _claim(spec, workers[0], 1, 0);
        _pass(DELAY);
        _result(1, 0, A);
        _close(spec, REQUESTER);
        _claimAndCommit(spec, workers[1], 1, 0, A, 100);
        _expectSlot(id, 1, 0, IMarketTypes.AssignmentStatus.Committed);
        _expect(abi.encodeWithSelector(IMarketTypes.JobIsClosed.selector, id));
        _claimAndCommit(spec, workers[1], 2, 0, A, 100);
    }

    function test_backup_isRefusedUnderAPauseOrAClosedResolver() public {
        market.stopClaims(100);
        _pass(DELAY);
        _refused(1, abi.encodeWithSelector(IMarketTypes.ClaimsAreStopped.selector, market.claimsStoppedUntil()));
        _pass(100);
        market.voidResolver(JUDGE);
        _refused(1, abi.encodeWithSelector(IMarketTypes.ResolverVoid.selector, JUDGE));
    }

    function test_scan_findsWhatCanBeTaken() public {
        _pass(DELAY - 1);
        _expectScan(0, 6, 0);
        _pass(1);
        (, uint256 claimable, uint256 overdue) = IMarketScan(address(market)).scanBatches(spec, 0);
        assertTrue(claimable == 0 && overdue == 1, "open to a backup only");
        _claim(spec, workers[0], 2, 0);
        _release(spec, workers[0], 2, 0);
        _expectScan(1, 1, 2);
        _result(1, 0, A);
        _show(0, A);
        _expectScan(0, 2, 4);
        _expectScan(type(uint64).max, 0, 0);

        IMarketTypes.JobSpec memory large = _provable(1);
        large.taskCount = 3_000;
        _begin(large);
        _pass(spec.commitTimeout);
        _expectScan(0, type(uint256).max - 1, 0);
        _pass(1);
        _expectScan(0, type(uint256).max - 1, 1);
        _expectScan(256, (1 << 44) - 1, 0);
    }
}
