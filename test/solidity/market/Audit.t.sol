// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {JudgedTest} from "../helpers/JudgedTest.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {ResultRoot, Timestamp} from "../../../contracts/types/Types.sol";

/// @notice Audits: how often, what is drawn, and what one leads to. Why they cannot be got around:
/// `fairness/Audits.t.sol`.
contract AuditTest is JudgedTest {
    /// @dev A batch of the job: 0.1 CON for its tasks and 0.2 for its steps at the first price.
    uint256 private constant GAIN = 3e17;

    /// @dev The first batch is drawn, and its auditor has committed.
    function _audited(bytes32 first, bytes32 second) private {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, first);
        _draw(id, 0, true);
        _result(1, 1, second);
    }

    function _statusIs(IMarketTypes.AuditStatus expected) private view {
        (IMarketTypes.AuditStatus status, ) = market.auditStatus(id, 0);
        assertEq(uint256(status), uint256(expected), "audit status");
    }

    function _notOpen(uint8 committed, uint8 slots) private {
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, committed, slots));
    }

    // ------------------------------------------------------------------ posting

    function test_post_auditRate() public {
        spec = _provable(1);
        spec.auditRate = 1_000_001;
        _expect(abi.encodeWithSelector(IMarketTypes.SpecInvalid.selector, "auditRate"));
        _post(spec);
        spec.auditRate = 1_000_000;
        _post(spec);
        spec = _spec(1, 1);
        spec.auditRate = 1;
        _expect(abi.encodeWithSelector(IMarketTypes.SpecInvalid.selector, "auditRate"));
        _post(spec);
    }

    function test_post_leavesASlotForAnAuditAndAnEvenBond() public {
        spec = _provable(16);
        _expect(abi.encodeWithSelector(IMarketTypes.SpecInvalid.selector, "replicas"));
        _post(spec);
        (spec.replicas, spec.bond) = (15, 20e18 + uint96(UNIT));
        _expect(abi.encodeWithSelector(IMarketTypes.SpecInvalid.selector, "bond"));
        _post(spec);
        spec.bond += uint96(UNIT);
        _post(spec);
    }

    // ------------------------------------------------------------------ the rate

    function test_rate_isWhatTheBatchCanPay() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        uint256 expected = (15 * GAIN * 1e5) / (GAIN + 10e18) + 1;
        assertEq(market.auditRateOf(spec, 0, workers[0]), expected, "at the first price");
        assertEq(market.auditRateOf(spec, 2, workers[0]), (15 * GAIN * 1e5) / (GAIN + 20e18) + 1, "half a batch");
        _pass(1_000);
        assertTrue(market.auditRateOf(spec, 0, workers[0]) > expected, "the ramp has moved");
        _result(0, 0, A);
        (, uint256 rate) = market.auditStatus(id, 0);
        assertEq(rate, market.auditRateOf(spec, 0, workers[0]), "noted");
        (IMarketTypes.Assignment memory current, ) = market.assignment(id, 0, 0);
        assertEq(current.steps, 0, "not shown as steps");
        assertEq(market.auditRateOf(_spec(1, 1), 0, workers[0]), 0);
    }

    function test_rate_theRequesterMayAskForMore() public {
        spec = _provable(1);
        spec.auditRate = 500_000;
        id = _post(spec);
        assertEq(market.auditRateOf(spec, 0, workers[0]), 500_000, "asked for");
        // Less than the least is not less.
        spec.salt = keccak256("other");
        spec.auditRate = 1;
        _post(spec);
        assertTrue(market.auditRateOf(spec, 0, workers[0]) > 1, "the least");
    }

    /// @dev With nothing to gain nobody is audited, and nobody waits.
    function test_rate_aBatchForNothingIsNeverAudited() public {
        spec = _provable(1);
        (spec.taskFee, spec.minStepPrice, spec.maxStepPrice) = (0, 0, 0);
        id = _post(spec);
        _result(0, 0, A);
        _statusIs(IMarketTypes.AuditStatus.None);
        _show(0, A);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Revealed);
    }

    // ------------------------------------------------------------------ the draw

    /// @dev The last commitment decides by which seed. Nothing is shown before it is known.
    function test_draw_beginsWithTheLastCommitment() public {
        _start(2, IMarketTypes.NoQuorum.Refund);
        _claim(spec, workers[1], 0, 1);
        _result(0, 0, A);
        _statusIs(IMarketTypes.AuditStatus.None);
        vm.roll(vm.getBlockNumber() + 5);
        _commit(spec, workers[1], 0, 1, A, 100);
        _statusIs(IMarketTypes.AuditStatus.Waiting);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.AuditNotDrawn.selector, id, 0, vm.getBlockNumber()));
        market.reveal(id, _openings(0, 0, A, 100));
        _draw(id, 0, false);
        _statusIs(IMarketTypes.AuditStatus.Spared);
        _show(0, A);
        _statusIs(IMarketTypes.AuditStatus.None);
        _show(1, A);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Revealed);
        assertEq(market.batch(id, 0).slots, 2, "no slot more");
    }

    /// @dev A chain that makes no blocks: after the time to fill nobody waits any longer.
    function test_draw_aSeedThatNeverComes() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _pass(999);
        _statusIs(IMarketTypes.AuditStatus.Waiting);
        _pass(1);
        _statusIs(IMarketTypes.AuditStatus.Spared);
        market.reveal(id, _openings(0, 0, A, 100));
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Revealed);
    }

    /// @dev One that was drawn and not taken in time, its seed being gone.
    function test_draw_aSeedThatIsGone() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _draw(id, 0, true);
        _statusIs(IMarketTypes.AuditStatus.Drawn);
        vm.roll(vm.getBlockNumber() + 9_000);
        _statusIs(IMarketTypes.AuditStatus.Spared);
        _expect(abi.encodeWithSelector(IMarketTypes.SlotOutOfRange.selector, id, 0, 1, 1));
        _claim(spec, workers[1], 0, 1);
        _show(0, A);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Revealed);
    }

    /// @dev Several results in one call: all are shown, or none.
    function test_reveal_ofADrawnBatchAmongOthers() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _claimAndCommit(spec, workers[0], 1, 0, B, 100);
        _draw(id, 0, true);
        IMarketTypes.Opening[] memory openings = new IMarketTypes.Opening[](2);
        (openings[0], openings[1]) = (_openings(1, 0, B, 100)[0], _openings(0, 0, A, 100)[0]);
        vm.expectPartialRevert(IMarketTypes.RevealNotOpen.selector);
        market.reveal(id, openings);
        _expectSlot(id, 1, 0, IMarketTypes.AssignmentStatus.Committed);
    }

    // ------------------------------------------------------------------ the slot

    /// @dev Once it is taken there is no other, and none of those who are audited can take it.
    function test_audit_isOneForABatch() public {
        spec = _provable(2);
        spec.auditRate = 1_000_000;
        id = _post(spec);
        _result(0, 0, A);
        _result(1, 1, A);
        _draw(id, 0, true);
        _expect(abi.encodeWithSelector(IMarketTypes.OwnerAlreadyInBatch.selector, id, 0, workers[0]));
        _claim(spec, workers[0], 0, 2);
        _result(2, 2, A);
        vm.roll(vm.getBlockNumber() + 1);
        _statusIs(IMarketTypes.AuditStatus.None);
        _expect(abi.encodeWithSelector(IMarketTypes.SlotOutOfRange.selector, id, 0, 3, 3));
        _claim(spec, workers[3], 0, 3);
    }

    /// @dev Both are paid out of what was reserved.
    function test_audit_isPaidOutOfTheReservation() public {
        _audited(A, A);
        uint256 reserved = market.job(id).reserved;
        _show(0, A);
        _show(1, A);
        _pass(1_000);
        _settle(spec, 0, false);
        // Ten tasks, and 100 steps at the first price and at the last one.
        uint256[2] memory price = [uint256(1e17 + 1e11), 1e17 + 3e11];
        for (uint256 i = 0; i < 2; i++) assertEq(market.credit(workers[i]), (price[i] * 97) / 100, "paid");
        uint256 paid = ((price[0] + price[1]) * 102) / 100;
        assertEq(market.job(id).free, spec.budget - paid, "the rest is free");
        assertLe(paid, reserved, "it was enough");
        assertEq(market.job(id).reserved, 0, "nothing is reserved");
    }

    /// @dev Who claims the slot and leaves holds nothing back but its own time, and the time for others to take it.
    function test_audit_whoeverComesLeavesAgain() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _draw(id, 0, true);
        _pass(500);
        _claim(spec, workers[1], 0, 1);
        _pass(601);
        _expire(spec, 0, 1);
        _expect(abi.encodeWithSelector(IMarketTypes.OwnerBarred.selector, id, 0, workers[1]));
        _claim(spec, workers[1], 0, 1);
        _pass(900);
        _claim(spec, workers[2], 0, 1);
        _release(spec, workers[2], 0, 1);
        _pass(98);
        _notOpen(1, 2);
        market.reveal(id, _openings(0, 0, A, 100));
        _pass(1);
        _show(0, A);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Revealed);
    }

    /// @dev Nobody reveals any more, at whatever point: the bonds that stand are lost, and the budget is free.
    function test_audit_everybodyFallsSilent() public {
        for (uint256 stage = 0; stage < 3; stage++) {
            spec = _provable(1);
            spec.salt = bytes32(stage);
            id = _post(spec);
            _result(stage, 0, A);
            if (stage > 0) _draw(id, 0, true);
            if (stage > 1) _claim(spec, workers[stage + 1], 0, 1);
            uint256 start = vm.getBlockTimestamp();
            while (market.job(id).reserved != 0) {
                _pass(100);
                try market.settle(spec, new uint64[](1), true) {} catch {}
            }
            // A claim, the time to fill, the time to reveal, rounded up to the next try.
            uint256 longest = (stage > 1 ? 600 : 0) + 1_000 + 100 + 10;
            uint256 took = vm.getBlockTimestamp() - start;
            assertGt(took, longest, "not before");
            assertLe(took, longest + 100, "bounded");
            assertEq(_reserved(workers[stage]), 0, "no bond is left");
            assertEq(registry.account(workers[stage]).stake, STAKE / UNIT - 20e6, "it was lost");
            assertEq(market.batch(id, 0).slots, 1, "as if it was never claimed");
        }
    }

    /// @dev Whoever can still reveal is never refuted for not having done so.
    function testFuzz_audit_isNeverCutShort(uint16[4] memory waits, bool drawn) public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        uint256 committed = vm.getBlockTimestamp();
        for (uint256 i = 0; i < 4; i++) {
            _pass(bound(waits[i], 0, 277));
            vm.expectRevert(
                abi.encodeWithSelector(IMarketTypes.RevealStillOpen.selector, id, 0, committed + 1_000 + 100 + 10)
            );
            market.settle(spec, new uint64[](1), true);
        }
        _draw(id, 0, drawn);
        // Nobody took the audit.
        if (drawn && vm.getBlockTimestamp() < committed + 1_000) vm.warp(committed + 1_000);
        _show(0, A);
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Revealed);
    }

    /// @dev Whoever claims at the last moment does not get around an audit.
    function test_audit_isClaimedAfterThePostingDeadline() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _pass(7 days - 1);
        _result(0, 0, A);
        _draw(id, 0, true);
        _pass(1);
        _expect(abi.encodeWithSelector(IMarketTypes.PostingIsOver.selector, id, spec.postingDeadline));
        _claim(spec, workers[2], 1, 0);
        _close(spec, STRANGER);
        _result(1, 1, A);
        _show(0, A);
        _show(1, A);
        _pass(1_000);
        _settle(spec, 0, true);
        _expectSlot(id, 0, 1, IMarketTypes.AssignmentStatus.Paid);
        _refund(spec, REQUESTER);
        assertEq(market.job(id).free, 0, "all went back");
    }

    // ------------------------------------------------------------------ what an audit finds

    /// @dev The cheat loses its bond; the auditor's result is what was asked for: no other is bought.
    function test_audit_findsACheat() public {
        _audited(A, B);
        _show(0, A);
        _show(1, B);
        _contest(0, 0);
        _refuteSlot(0, 0);
        assertEq(market.windowEnd(spec, 0), vm.getBlockTimestamp() + 1_000, "the long window begins again");
        _pass(1_000);
        _settle(spec, 0, false);
        assertEq(market.credit(workers[1]), ((1e17 + 3e11) * 97) / 100, "paid as an audit");
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Refuted);
        assertEq(registry.account(workers[0]).stake, STAKE / UNIT - 20e6, "the bond");
        assertEq(ResultRoot.unwrap(market.resultRoot(id, 0)), B, "the auditor's");
        assertEq(market.job(id).reserved, 0, "nothing reserved");
    }

    /// @dev Both lied: the batch is as if it was never claimed, and audited like any other when it is claimed again. No
    /// attempt has the number of an earlier one: what was committed to then opens nothing now.
    function test_audit_findsTwo() public {
        _audited(A, B);
        _show(0, A);
        _show(1, B);
        for (uint8 i = 0; i < 2; i++) _contest(i, 0);
        for (uint8 i = 0; i < 2; i++) _refuteSlot(i, 0);
        IMarketTypes.Batch memory batch = market.batch(id, 0);
        assertEq(batch.slots, 1, "slots");
        assertEq(batch.committed, 0, "committed");
        assertEq(market.job(id).reserved, 0, "not reserved");
        _expect(abi.encodeWithSelector(IMarketTypes.SlotOutOfRange.selector, id, 0, 1, 1));
        _claim(spec, workers[2], 0, 1);
        _result(2, 0, A);
        _statusIs(IMarketTypes.AuditStatus.Waiting);
        _draw(id, 0, true);
        _expect(abi.encodeWithSelector(IMarketTypes.OwnerBarred.selector, id, 0, workers[1]));
        _claim(spec, workers[1], 0, 1);
        _claim(spec, workers[3], 0, 1);
        (IMarketTypes.Assignment memory current, ) = market.assignment(id, 0, 1);
        assertEq(current.turn, 1, "the second attempt at the audit's slot");
        _commit(spec, workers[3], 0, 1, A, 100);
        _show(0, A);
        _show(1, A);
        _pass(1_000);
        _settle(spec, 0, true);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Settled);
    }

    /// @dev A result is refuted while the auditor's is still to be revealed: its holder keeps its time, none is drawn
    /// again.
    function test_audit_refutedBeforeAllHaveRevealed() public {
        _audited(A, B);
        _show(0, A);
        _contest(0, 0);
        _refuteSlot(0, 0);
        _statusIs(IMarketTypes.AuditStatus.None);
        _show(1, B);
        _pass(1_000);
        _settle(spec, 0, true);
        _expectSlot(id, 0, 1, IMarketTypes.AssignmentStatus.Paid);
    }

    /// @dev An auditor's claim lapsed unnoticed, and the only result is refuted: both come to their end at once.
    function test_audit_lapsedWhileTheBatchIsEmptied() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _draw(id, 0, true);
        _claim(spec, workers[1], 0, 1);
        _pass(600 + 1_000);
        _show(0, A);
        _contest(0, 0);
        _refuteSlot(0, 0);
        _expectSlot(id, 0, 1, IMarketTypes.AssignmentStatus.Expired);
        assertEq(_reserved(workers[1]), 0, "its bond is back");
        assertEq(market.batch(id, 0).slots, 1, "as if it was never claimed");
        assertEq(market.job(id).reserved, 0, "nor reserved");
        _result(2, 0, A);
        _statusIs(IMarketTypes.AuditStatus.Waiting);
    }

    // ------------------------------------------------------------------ disabled resolvers

    function test_audit_underADisabledResolver() public {
        for (uint256 stage = 0; stage < 3; stage++) {
            spec = _provable(1);
            spec.salt = bytes32(stage);
            id = _post(spec);
            _result(2 * stage, 0, A);
            if (stage > 0) _draw(id, 0, true);
            if (stage > 1) _claim(spec, workers[2 * stage + 1], 0, 1);
        }
        _dismiss(JUDGE);
        for (uint256 stage = 0; stage < 3; stage++) {
            spec.salt = bytes32(stage);
            id = market.jobIdOf(spec);
            _settle(spec, 0, true);
            _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
            _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Released);
            assertEq(market.job(id).reserved, 0, "the budget is free");
            (IMarketTypes.Assignment memory ended, ) = market.assignment(id, 0, 0);
            assertEq(ended.steps, 0, "nothing of the rate is left");
            assertEq(Timestamp.unwrap(market.batch(id, 0).revealedAt), 0, "nothing of the seed is left");
        }
        for (uint256 i = 0; i < 6; i++) {
            assertEq(_reserved(workers[i]), 0, "the bond is back");
            assertEq(registry.account(workers[i]).stake, STAKE / UNIT, "all of it");
        }
    }
}
