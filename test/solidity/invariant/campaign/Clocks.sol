// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Tallies} from "./Tallies.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {AllotmentId, Timestamp} from "../../../../contracts/types/Types.sol";

/// @dev The rules of time, from when things happened: until when a batch can be filled, revealed and challenged.
abstract contract Clocks is Tallies {
    /// @dev Seconds that running a batch once more takes.
    function _replay(JobBook storage job, uint256 batch) internal view returns (uint256) {
        return (_tasks(job, batch) * job.spec.limits.steps) / 20e6;
    }

    /// @dev Now, less the seconds since a job's posting in which the guardian let nobody begin a batch.
    function _rampTime(JobBook storage job) internal view returns (uint32) {
        uint256 from = _max(stoppedSince, job.postedAt);
        uint256 until = time < stoppedUntil ? time : stoppedUntil;
        return uint32(until > from ? time - (until - from) : time);
    }

    // ------------------------------------------------------------------ filling

    /// @dev The end of the time to fill, pending claims apart: all of it after the first commitment, and after a claim
    /// that lapsed; as long as the slot was held after one that was given back. When all have committed it is over.
    function _fillDeadline(BatchBook storage book, uint256 number, uint256 committed) internal view returns (uint256) {
        if (committed == 0) return 0;
        if (committed == number) return book.lastCommitAt;
        uint256 end = _max(book.firstCommitAt + FILL, book.leftUntil);
        return _max(end, _max(book.lastCommitAt, book.auditUntil));
    }

    /// @dev The same, where pending claims are left at their deadlines.
    function _fillEnd(uint256 job, uint256 batch) internal view returns (uint256 end) {
        BatchBook storage book = batches[job][batch];
        end = _fillDeadline(book, book.head.slots, book.head.committed);
        if (end == 0) return 0;
        for (uint256 s = 0; s < book.head.slots; s++) {
            if (_statusOf(job, batch, s) != CLAIMED) continue;
            end = _max(end, Timestamp.unwrap(slots[job][batch][s].current.deadline) + FILL);
        }
    }

    /// @dev Whether nobody new is let in.
    function _isFilled(uint256 job, uint256 batch) internal view returns (bool) {
        return batches[job][batch].head.committed != 0 && time >= _fillEnd(job, batch);
    }

    /// @dev Until when an audit can be claimed: others had as long before.
    function _auditEnd(uint256 job, uint256 batch) internal view returns (uint256) {
        return _fillEnd(job, batch) + FILL;
    }

    // ------------------------------------------------------------------ revealing and after

    /// @dev The last moment to reveal. Whoever waits for an audit that nobody takes has the time for it besides.
    function _revealBy(uint256 job, uint256 batch) internal view returns (uint256) {
        uint256 end = _fillEnd(job, batch) + REVEAL + _replay(jobs[job], batch);
        BatchBook storage book = batches[job][batch];
        return end + (book.seed == 0 || book.auditUntil != 0 ? 0 : FILL);
    }

    /// @dev When results can be paid; zero while not all are there. Where drawn workers filled all slots and agree,
    /// others need only the time to run the batch once more.
    function _windowEnd(uint256 job, uint256 batch) internal view returns (uint256) {
        IMarketTypes.Batch memory head = batches[job][batch].head;
        if (head.status != IMarketTypes.BatchStatus.Revealed) return 0;
        IMarketTypes.JobSpec storage spec = jobs[job].spec;
        uint256 length = spec.challengeWindow;
        if (jobs[job].replaySpeed != 0) {
            length += _mostSteps(job, batch) / jobs[job].replaySpeed;
            if (_isOnHold(job, batch)) length += _replay(jobs[job], batch) + REVEAL + 60;
        } else if (jobs[job].scope != 0 && head.slots > 1 && _areDrawn(job, batch) && _isUnanimous(job, batch)) {
            uint256 short = _max(MIN_WINDOW + _replay(jobs[job], batch), length / 4);
            if (short < length) length = short;
        }
        return Timestamp.unwrap(head.revealedAt) + length;
    }

    /// @dev Of the results that stand, and at most the batch's limit.
    function _mostSteps(uint256 job, uint256 batch) private view returns (uint256 steps) {
        for (uint256 s = 0; s < batches[job][batch].head.slots; s++) {
            if (_statusOf(job, batch, s) == REVEALED) steps = _max(steps, slots[job][batch][s].current.steps);
        }
        uint256 limit = _tasks(jobs[job], batch) * jobs[job].spec.limits.steps;
        return steps < limit ? steps : limit;
    }

    /// @dev Whether a result stands in the batch whose allotment is contested, or was refuted, anywhere in the job.
    function _isOnHold(uint256 job, uint256 batch) internal view returns (bool) {
        if (jobs[job].replaySpeed == 0) return false;
        for (uint256 s = 0; s < batches[job][batch].head.slots; s++) {
            if (_statusOf(job, batch, s) != REVEALED) continue;
            uint256 id = AllotmentId.unwrap(slots[job][batch][s].current.allotmentId);
            if (heldForGood[job][id] || _hasContests(job, id)) return true;
        }
        return false;
    }

    function _hasContests(uint256 job, uint256 allotment) private view returns (bool) {
        for (uint256 batch = 0; batch < jobs[job].batches; batch++) {
            for (uint256 s = 0; s < batches[job][batch].head.slots; s++) {
                SlotBook storage place = slots[job][batch][s];
                if (place.contests != 0 && AllotmentId.unwrap(place.current.allotmentId) == allotment) return true;
            }
        }
        return false;
    }

    /// @dev Whether every slot has a result, all of workers that were drawn.
    function _areDrawn(uint256 job, uint256 batch) private view returns (bool) {
        for (uint256 s = 0; s < batches[job][batch].head.slots; s++) {
            if (_statusOf(job, batch, s) != REVEALED || !slots[job][batch][s].drawn) return false;
        }
        return true;
    }
}
