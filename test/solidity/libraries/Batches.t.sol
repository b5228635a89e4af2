// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {Attempt, Attempts} from "../../../contracts/libraries/Attempts.sol";
import {Batches} from "../../../contracts/libraries/Batches.sol";
import {AllotmentId} from "../../../contracts/types/Types.sol";
import {Test} from "../lib/Test.sol";

/// @dev How a batch with its attempts is packed, and its clock.
contract BatchesTest is Test {
    using Batches for Batches.Batch;
    using Batches for Batches.State;

    uint256 private constant FILL = 1_000;

    Batches.State private state;
    Batches.State private another;

    // ------------------------------------------------------------------ packing

    function _head(uint32[5] memory times, uint8[4] memory small) private pure returns (Batches.Batch memory batch) {
        batch.firstClaimedAt = times[0];
        batch.fillDeadline = times[1];
        batch.revealedAt = times[2];
        batch.heldFor = times[3];
        batch.seed = times[4];
        batch.status = small[0] % 4;
        batch.audited = small[0] >> 6;
        batch.committed = small[1];
        batch.round = small[2];
        batch.open(1 + (small[3] % 16), 1 + (small[2] % 16));
    }

    /// @dev Of the three times that share their bits only the one that has a meaning is kept.
    function testFuzz_save_roundTrip(
        uint32[5] memory times,
        uint8[4] memory small,
        uint128[17] memory attempts,
        bool claimed
    ) public {
        if (!claimed) times[0] = 0;
        Batches.Batch memory batch = _head(times, small);
        for (uint256 i = 0; i < batch.attempts.length; i++) batch.attempts[i] = Attempt.wrap(attempts[i]);
        for (uint256 i = 0; i < batch.slots; i++) state.setVote(i, bytes32(i + 1));
        state.save(batch);
        if (batch.status == Batches.OPEN) batch.revealedAt = 0;
        if (batch.status != Batches.OPEN || times[0] != 0) batch.heldFor = 0;
        if (batch.status != Batches.OPEN || times[0] == 0) batch.seed = 0;
        assertEq(keccak256(abi.encode(state.load())), keccak256(abi.encode(batch)), "batch");
        for (uint256 i = 0; i < batch.slots; i++) {
            assertEq(state.vote(i), bytes32(i + 1), "vote");
            assertEq(Attempt.unwrap(state.attemptAt(i)), attempts[i], "attempt");
        }
        assertEq(another.load().slots, 0, "nothing of another batch was touched");
    }

    function testFuzz_attempts_fields(
        uint32 holder,
        uint8 number,
        uint32 deadline,
        uint48 steps,
        uint32 rate,
        bool drawn
    ) public pure {
        Attempt attempt = Attempts.claimed(AllotmentId.wrap(holder), number, deadline, rate, drawn);
        assertEq(attempt.status(), Attempts.CLAIMED, "claimed");
        assertTrue(attempt.isHeld(), "held");
        attempt = attempt.to(Attempts.COMMITTED);
        assertEq(attempt.deadline(), deadline, "still the deadline");
        assertEq(attempt.auditRate(), rate, "rate");
        assertEq(attempt.toAssignment().steps, 0, "a rate is no number of steps");
        Attempt gone = attempt.ended(Attempts.EXPIRED);
        assertEq(gone.steps() + gone.deadline(), 0, "nothing of rate and deadline is left");
        assertFalse(gone.isHeld(), "free");
        attempt = attempt.revealed(steps);
        assertEq(attempt.contests(), 0, "nothing open");
        attempt = attempt.contested().contested().uncontested();
        assertEq(attempt.contests(), 1, "one is open");
        for (uint256 status = Attempts.PAID; status <= Attempts.REFUTED; status++) {
            gone = attempt.ended(status);
            assertEq(gone.status(), status, "status");
            assertEq(gone.steps(), steps, "what was revealed stays");
            assertEq(AllotmentId.unwrap(gone.allotmentId()), holder, "holder");
            assertEq(gone.number(), number, "number");
            assertEq(gone.wasDrawn(), drawn, "drawn");
            assertEq(Attempt.unwrap(gone) >> 128, 0, "half a word");
        }
    }

    // ------------------------------------------------------------------ the slot of an audit

    /// @dev An earlier round had as many slots: whatever their number, the one that opens again goes on counting, and
    /// none of its neighbours is touched.
    function testFuzz_openAudit_goesOnCounting(uint8 slots) public {
        slots = uint8(bound(slots, 1, 15));
        Batches.Batch memory batch;
        batch.open(uint256(slots) + 1, 1);
        for (uint256 i = 0; i <= slots; i++) batch.attempts[i] = _claimed(i + 3, 0).ended(Attempts.RELEASED);
        batch.slots = slots;
        state.save(batch);
        batch = state.load();
        (batch.firstClaimedAt, batch.committed, batch.fillDeadline, batch.seed) = (1, 1, 5_000, 9);
        batch.openAudit(state, FILL);
        assertEq(batch.slots, uint256(slots) + 1, "one more");
        assertEq(batch.audited, 1, "not drawn again");
        assertEq(batch.fillDeadline, 5_000 + FILL, "all of the time for it");
        assertEq(batch.attempts[slots].number(), slots + 3, "the last attempt at it");
        batch.attempts[slots] = _claimed(batch.attempts[slots].number() + 1, 7);
        state.save(batch);
        batch = state.load();
        assertEq(batch.attempts[slots].deadline(), 7, "written");
        for (uint256 i = 0; i <= slots; i++) {
            assertEq(state.attemptAt(i).number(), i == slots ? i + 4 : i + 3, "all others as they were");
        }
    }

    function _claimed(uint256 number, uint256 deadline) private pure returns (Attempt) {
        return Attempts.claimed(AllotmentId.wrap(1), number, deadline, 0, false);
    }

    /// @dev The most of those who committed counts, as long as no slot can be filled and nothing is public.
    function test_auditRate_isTheHighestOfThoseWhoCommitted() public view {
        Batches.Batch memory batch;
        batch.open(3, 1);
        for (uint256 i = 0; i < 3; i++) {
            uint256 rate = i == 1 ? 20 : 10;
            batch.attempts[i] = Attempts.claimed(AllotmentId.wrap(1), 0, 0, rate, false).to(Attempts.COMMITTED);
        }
        (batch.seed, batch.committed, batch.fillDeadline) = (1, 3, type(uint32).max);
        assertEq(batch.auditRate(FILL), 20, "the second");
        batch.committed = 2;
        assertEq(batch.auditRate(FILL), 0, "a slot can be filled");
        (batch.committed, batch.audited) = (3, 1);
        assertEq(batch.auditRate(FILL), 0, "its slot is open");
        batch.audited = 0;
        batch.attempts[0] = batch.attempts[0].revealed(1);
        assertEq(batch.auditRate(FILL), 0, "one is public");
    }

    // ------------------------------------------------------------------ the time to fill

    function _committedAt(uint256 time, uint256 slots) private returns (Batches.Batch memory batch) {
        vm.warp(time);
        batch.open(slots, 1);
        batch.attempts[0] = _claimed(0, time);
        batch.commit(0, FILL);
    }

    function test_commit_setsTheTimeToFill() public {
        Batches.Batch memory batch = _committedAt(1e6, 3);
        assertEq(batch.fillDeadline, 1e6 + FILL, "begins with the first");
        assertEq(batch.auditEnd(FILL), 1e6 + 2 * FILL, "and then an audit has as much");
        vm.warp(1e6 + 10);
        batch.attempts[1] = _claimed(0, 1e6 + 10);
        batch.commit(1, FILL);
        assertEq(batch.fillDeadline, 1e6 + FILL, "the second changes nothing");
        uint256 late = 1e6 + FILL + 50;
        vm.warp(late);
        batch.attempts[2] = _claimed(0, late);
        batch.commit(2, FILL);
        assertEq(batch.fillDeadline, late, "over with the last");
        assertTrue(batch.isFilled(FILL), "filled");
        assertEq(batch.auditEnd(FILL), late + FILL, "from then on");
    }

    /// @dev Two of three, the second after the time was over for everybody else: who revealed then has not been late.
    function test_commit_afterTheTimeToFill() public {
        Batches.Batch memory batch = _committedAt(1e6, 3);
        batch.attempts[1] = _claimed(0, 1e6 + FILL + 50);
        vm.warp(1e6 + FILL + 50);
        batch.commit(1, FILL);
        assertEq(batch.fillDeadline, 1e6 + FILL + 50, "from now on");
        assertTrue(batch.isFilled(FILL), "nobody new");
    }

    /// @dev A claim that lapsed gives others the whole time from its deadline on, whether anybody has ended it or not.
    function testFuzz_fillEnd_isTheSameWhoeverEndsAClaim(uint32 claimedAt, uint32 timeout) public {
        timeout = uint32(bound(timeout, 1, 1e5));
        uint256 deadline = bound(claimedAt, 1e6 - timeout, 1e6 + FILL - 1) + timeout;
        Batches.Batch memory batch = _committedAt(1e6, 2);
        batch.attempts[1] = _claimed(0, deadline);
        uint256 end = (deadline > 1e6 ? deadline : 1e6) + FILL;
        assertEq(batch.fillEnd(FILL), end, "not ended");
        vm.warp(end - 1);
        assertFalse(batch.isFilled(FILL), "a second is left");
        vm.warp(end);
        assertTrue(batch.isFilled(FILL), "over");
        batch.attempts[1] = batch.attempts[1].ended(Attempts.EXPIRED);
        batch.vacate(deadline, FILL);
        assertEq(batch.fillEnd(FILL), end, "ended");
    }

    /// @dev Where nobody has committed no time runs.
    function test_vacate_beforeTheFirstCommitment() public pure {
        Batches.Batch memory batch;
        batch.open(2, 1);
        batch.vacate(1e6, FILL);
        assertEq(batch.fillDeadline, 0, "none");
    }

    function test_toBatch_showsTheHeader() public pure {
        Batches.Batch memory batch = _head([uint32(1), 2, 3, 4, 5], [1, 6, 7, 8]);
        IMarketTypes.Batch memory shown = batch.toBatch();
        assertEq(
            keccak256(abi.encode(shown)),
            keccak256(abi.encode(1, 2, 3, IMarketTypes.BatchStatus.Revealed, 9, 6, 7)),
            "in the order of the interface"
        );
    }
}
