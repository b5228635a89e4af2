// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Ends} from "./Ends.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {Timestamp} from "../../../../contracts/types/Types.sol";

/// @dev The tables of legal transitions of batches and assignments, and what the header of a batch must say.
abstract contract Headers is Ends {
    IMarketTypes.BatchStatus private constant OPEN_ = IMarketTypes.BatchStatus.Open;
    IMarketTypes.BatchStatus private constant SHOWN_ = IMarketTypes.BatchStatus.Revealed;
    IMarketTypes.BatchStatus private constant SETTLED = IMarketTypes.BatchStatus.Settled;
    IMarketTypes.BatchStatus private constant REFUNDED = IMarketTypes.BatchStatus.Refunded;

    function _same(IMarketTypes.Batch memory a, IMarketTypes.Batch memory b) internal pure returns (bool) {
        return keccak256(abi.encode(a)) == keccak256(abi.encode(b));
    }

    // ------------------------------------------------------------------ what is due

    /// @dev Whether a result that cannot be one stands where the machine judges: nobody has to show that.
    function _hasImpossible(uint256 job, uint256 batch) internal view returns (bool) {
        if (jobs[job].scope == 0) return false;
        for (uint256 s = 0; s < batches[job][batch].head.slots; s++) {
            if (_statusOf(job, batch, s) == REVEALED && !_isPossible(job, batch, s)) return true;
        }
        return false;
    }

    function _isContested(uint256 job, uint256 batch) internal view returns (bool) {
        for (uint256 s = 0; s < batches[job][batch].head.slots; s++) {
            if (slots[job][batch][s].contests != 0) return true;
        }
        return false;
    }

    /// @dev Whether a batch could have been paid before its resolver was disabled.
    function _wasDue(uint256 job, uint256 batch) internal view returns (bool) {
        uint256 end = _windowEnd(job, batch);
        if (end == 0 || end > voidSince[jobs[job].scope] || _isContested(job, batch)) return false;
        return _accepted(job, batch) != 0;
    }

    /// @dev Whether a batch can be settled now.
    function _isDue(uint256 job, uint256 batch) internal view returns (bool) {
        IMarketTypes.Batch memory head = batches[job][batch].head;
        if (head.status >= SETTLED) return false;
        if (isVoid[jobs[job].scope]) return Timestamp.unwrap(head.firstClaimedAt) != 0;
        if (head.status == OPEN_) {
            if (!_isFilled(job, batch)) return false;
            return head.committed < _quorum(jobs[job]) || time > _revealBy(job, batch);
        }
        if (_hasImpossible(job, batch)) return true;
        return !_isContested(job, batch) && time >= _windowEnd(job, batch);
    }

    /// @dev Whether too few have committed for a quorum of votes.
    function _isLonely(Entry memory entry, JobBook storage job) private view returns (bool) {
        return entry.before.status == OPEN_ && entry.before.committed < _quorum(job);
    }

    // ------------------------------------------------------------------ assignments

    function _requireArrow(Entry memory entry, JobBook storage job, uint256 s, uint256 from, uint256 to) internal view {
        bool legal = from == to;
        if (entry.kind == Kind.Settle) legal = to == _sentence(entry, job, s, from);
        else if (legal) return;
        else if (entry.kind == Kind.Claim) legal = !(from == COMMITTED || from == REVEALED) && to <= COMMITTED;
        else if (entry.kind == Kind.Commit) legal = from == CLAIMED && to == COMMITTED;
        else if (_isLeaving(entry)) legal = from == CLAIMED && to == RELEASED;
        else if (entry.kind == Kind.Expire) legal = from == CLAIMED && to == EXPIRED;
        else if (entry.kind == Kind.Reveal) legal = from == COMMITTED && to == REVEALED;
        else if (entry.kind == Kind.Judge)
            legal = (from == REVEALED && to == REFUTED) || (from == CLAIMED && to == EXPIRED);
        _require(legal, "an arrow that is not in the table");
    }

    /// @dev What settling makes of an assignment.
    function _sentence(
        Entry memory entry,
        JobBook storage job,
        uint256 s,
        uint256 from
    ) private view returns (uint256) {
        if (!_isHeld(from)) return from;
        if (entry.voided) return from == REVEALED && _isPossible(entry.job, entry.batch, s) ? PAID : RELEASED;
        if (from == CLAIMED) return EXPIRED;
        if (from == COMMITTED) return _isLonely(entry, job) ? RELEASED : REFUTED;
        if (entry.before.status == OPEN_) return REVEALED;
        if (_hasImpossible(entry.job, entry.batch)) return _isPossible(entry.job, entry.batch, s) ? REVEALED : REFUTED;
        if (entry.accepted == 0) return RELEASED;
        return _haveSame(entry.job, entry.batch, s, entry.accepted - 1) ? PAID : REFUTED;
    }

    // ------------------------------------------------------------------ batches

    function _bookBatch(Entry memory entry, JobBook storage job) internal {
        BatchBook storage book = batches[entry.job][entry.batch];
        (IMarketTypes.Batch memory a, IMarketTypes.Batch memory z) = (entry.before, entry.afterwards);
        bool changes = entry.kind != Kind.Other && a.status < SETTLED;
        _require(changes || _same(a, z), "a batch changed by a call that may not");
        if (!changes) return;
        bool reopens = entry.kind == Kind.Settle && !entry.voided && _isLonely(entry, job) && _mayReopen(entry, job);
        _require(z.round == a.round + (reopens ? 1 : 0), "rounds are those that too few came to");
        _require(z.status == _next(entry, job, reopens), "a batch's arrow that is not in the table");
        _bookReservation(entry, job, book);
        _checkCounts(entry, job, book);
        _require(Timestamp.unwrap(z.revealedAt) == _shownAt(entry), "when the window began");
        _countEnds(entry, job, reopens);
        if (
            entry.kind == Kind.Reveal &&
            book.seed != 0 &&
            book.auditUntil == 0 &&
            _number(entry.job, entry.batch, REVEALED) == 1
        ) {
            _count(_isChosen(entry.job, entry.batch) ? Count.AuditMissed : Count.Spared);
        }
        if (!_holds(entry)) {
            (book.firstCommitAt, book.lastCommitAt) = (0, 0);
            (book.auditUntil, book.seed, book.offered) = (0, 0, false);
        }
        book.head = z;
    }

    /// @dev Slots, commitments, and the time to fill that follows from them.
    function _checkCounts(Entry memory entry, JobBook storage job, BatchBook storage book) private view {
        (IMarketTypes.Batch memory a, IMarketTypes.Batch memory z) = (entry.before, entry.afterwards);
        // One that nobody holds any more is as if it was never claimed.
        bool lasts = _holds(entry) || z.status >= SETTLED;
        uint256 committed = lasts ? a.committed + entry.committed : 0;
        uint256 number = lasts && a.slots != 0 ? a.slots : _slotsAtFirst(job);
        if (entry.kind == Kind.Claim && z.slots > number) number++;
        _require(z.committed == committed, "commitments are counted");
        _require(z.slots == number, "slots are those of the beginning, and an audit's");
        _require(Timestamp.unwrap(z.fillDeadline) == _fillDeadline(book, number, committed), "8: the time to fill");
    }

    /// @dev Whether anybody holds a slot after the call.
    function _holds(Entry memory entry) private pure returns (bool) {
        for (uint256 s = 0; s < entry.width; s++) if (_isHeld(uint256(entry.turns[s].status))) return true;
        return false;
    }

    function _has(Entry memory entry, uint256 status) private pure returns (bool) {
        for (uint256 s = 0; s < entry.width; s++) if (uint256(entry.turns[s].status) == status) return true;
        return false;
    }

    function _mayReopen(Entry memory entry, JobBook storage job) private view returns (bool) {
        if (job.spec.onNoQuorum != IMarketTypes.NoQuorum.Reopen || entry.before.round == 3) return false;
        return !job.closed && time < job.spec.postingDeadline;
    }

    function _next(
        Entry memory entry,
        JobBook storage job,
        bool reopens
    ) private view returns (IMarketTypes.BatchStatus) {
        if (entry.kind == Kind.Settle) {
            if (entry.voided) return REFUNDED;
            if (_isLonely(entry, job)) return reopens ? OPEN_ : REFUNDED;
            bool judged = entry.before.status == SHOWN_ && (job.scope == 0 || entry.refuted == 0);
            if (judged) return entry.accepted == 0 ? REFUNDED : SETTLED;
        }
        // What is left stands for itself; where nothing is, others may come.
        return _has(entry, REVEALED) && !_has(entry, COMMITTED) ? SHOWN_ : OPEN_;
    }

    /// @dev A refutation gives the others a whole window.
    function _shownAt(Entry memory entry) private view returns (uint256) {
        IMarketTypes.BatchStatus status = entry.afterwards.status;
        if (status == OPEN_) return 0;
        bool begins = status == SHOWN_ && (entry.before.status == OPEN_ || entry.refuted != 0);
        return begins ? time : Timestamp.unwrap(entry.before.revealedAt);
    }

    /// @dev The first claim reserves what the batch may cost and fixes its price; the ramp rests while anybody holds
    /// it.
    function _bookReservation(Entry memory entry, JobBook storage job, BatchBook storage book) private {
        (bool holds, bool ended) = (_holds(entry), entry.afterwards.status >= SETTLED);
        uint256 told = Timestamp.unwrap(entry.afterwards.firstClaimedAt);
        bool held = Timestamp.unwrap(entry.before.firstClaimedAt) != 0;
        if (!held && holds) {
            (book.heldSince, book.worst) = (_rampTime(job), _worst(job, entry.batch));
            job.reserved += book.worst;
        }
        _require(told == (holds || ended ? book.heldSince - book.rested : 0), "4: holding a batch raises its price");
        if (held && !holds) {
            job.reserved -= book.worst;
            if (!ended) book.rested += _rampTime(job) - book.heldSince;
        }
        // Votes that were shown and found no quorum cost what one would have.
        entry.gross += job.spec.replicas * entry.spoiled;
        fees += job.spec.replicas * entry.spoiled;
        uint256 fee = _share(entry.gross, job.terms.requesterFee);
        _require(entry.gross + fee <= book.worst, "a batch cost more than it reserved");
        job.paid += entry.gross + fee;
        fees += fee;
    }

    function _countEnds(Entry memory entry, JobBook storage job, bool reopens) private {
        (IMarketTypes.BatchStatus was, IMarketTypes.BatchStatus has) = (entry.before.status, entry.afterwards.status);
        if (reopens) _count(Count.Reopened);
        if (has == SETTLED) _count(isVoid[job.scope] ? Count.DueUnderVoid : Count.Settled);
        if (has == REFUNDED) _count(Count.Refunded);
        if (has == REFUNDED && !entry.voided) _count(was == OPEN_ ? Count.Lonely : Count.Undecided);
        if (entry.refuted != 0 && has == OPEN_ && !_holds(entry)) _count(Count.Emptied);
    }
}
