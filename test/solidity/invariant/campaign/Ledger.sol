// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Headers} from "./Headers.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {AllotmentId, Timestamp} from "../../../../contracts/types/Types.sol";

/// @dev Reads what a call has made of a batch, checks that it was allowed to, and books what follows for everybody.
abstract contract Ledger is Headers {
    /// @dev Books what a call made of a batch, and compares the job.
    function _book(uint256 jobIndex, uint256 batchIndex, Kind kind) internal {
        Entry memory entry;
        (entry.job, entry.batch, entry.kind) = (jobIndex, batchIndex, kind);
        JobBook storage job = jobs[jobIndex];
        _read(entry, job);
        if (kind == Kind.Settle) {
            entry.voided = isVoid[job.scope] && !_wasDue(jobIndex, batchIndex);
            if (entry.before.status == IMarketTypes.BatchStatus.Revealed && !_hasImpossible(jobIndex, batchIndex))
                entry.accepted = _accepted(jobIndex, batchIndex);
            if (job.scope == 0 && entry.before.status == IMarketTypes.BatchStatus.Revealed && entry.accepted == 0)
                entry.spoiled = _dearest(entry, job);
        }
        _bookSlots(entry, job);
        _bookBatch(entry, job);
        _checkJob(job);
        (IMarketTypes.AuditStatus audit, ) = market.auditStatus(job.id, uint64(batchIndex));
        _require(audit == _auditOf(jobIndex, batchIndex), "5: an audit is drawn exactly if the hash says so");
    }

    function _checkJob(JobBook storage job) internal view {
        IMarketTypes.Job memory word = market.job(job.id);
        _require(word.reserved == job.reserved, "reservations are those of the batches at work");
        _require(
            word.free == job.paidIn - job.paid - job.refunded - job.reserved,
            "what came into a job is there, reserved, spent or back"
        );
        _require((word.seed == 0) == job.closed, "closed means closed");
    }

    /// @dev Nothing but calls that are about a batch changes it.
    function _checkUntouched(uint256 jobIndex) internal view {
        JobBook storage job = jobs[jobIndex];
        for (uint256 i = 0; i < job.batches; i++) {
            IMarketTypes.Batch memory head = market.batch(job.id, uint64(i));
            _require(_same(head, batches[jobIndex][i].head), "a batch changed that no call was about");
            _require(market.windowEnd(job.spec, uint64(i)) == _windowEnd(jobIndex, i), "the end of a window");
            for (uint8 s = 0; s < head.slots; s++) {
                (IMarketTypes.Assignment memory current, bytes32 vote) = market.assignment(job.id, uint64(i), s);
                SlotBook storage book = slots[jobIndex][i][s];
                _require(_sameTurn(current, book.current), "an assignment changed that no call was about");
                _require(vote == book.vote, "a result changed that no call was about");
                _require(market.contests(job.id, uint64(i), s) == book.contests, "contests are counted");
            }
        }
        _checkJob(job);
    }

    // ------------------------------------------------------------------ internal

    function _sameTurn(IMarketTypes.Assignment memory a, IMarketTypes.Assignment memory b) private pure returns (bool) {
        return
            AllotmentId.unwrap(a.allotmentId) == AllotmentId.unwrap(b.allotmentId) &&
            a.status == b.status &&
            a.turn == b.turn &&
            Timestamp.unwrap(a.deadline) == Timestamp.unwrap(b.deadline) &&
            a.steps == b.steps;
    }

    function _dearest(Entry memory entry, JobBook storage job) private view returns (uint256 price) {
        for (uint256 s = 0; s < entry.before.slots; s++) {
            if (_statusOf(entry.job, entry.batch, s) != REVEALED || !_isPossible(entry.job, entry.batch, s)) continue;
            price = _max(price, _priceIn(entry, job, slots[entry.job][entry.batch][s].current.steps));
        }
    }

    function _read(Entry memory entry, JobBook storage job) private view {
        entry.before = batches[entry.job][entry.batch].head;
        entry.afterwards = market.batch(job.id, uint64(entry.batch));
        // A batch that is open again has fewer slots than it had.
        entry.width = _max(entry.before.slots, entry.afterwards.slots);
        _require(entry.width <= MAX_SLOTS, "slots");
        for (uint8 s = 0; s < entry.width; s++) {
            (entry.turns[s], entry.votes[s]) = market.assignment(job.id, uint64(entry.batch), s);
        }
    }

    /// @dev Claims that lapsed first, then what was withheld, then the rest: the order in which slashes are numbered.
    function _bookSlots(Entry memory entry, JobBook storage job) private {
        for (uint256 status = NONE; status <= REFUTED; status++) {
            for (uint256 s = 0; s < entry.width; s++) {
                SlotBook storage book = slots[entry.job][entry.batch][s];
                if (uint256(book.current.status) != status) continue;
                _requireArrow(entry, job, s, status, uint256(entry.turns[s].status));
                if (!_sameTurn(entry.turns[s], book.current)) _bookTurn(entry, job, s);
            }
        }
        for (uint256 s = 0; s < entry.width; s++) {
            SlotBook storage book = slots[entry.job][entry.batch][s];
            if (entry.kind != Kind.Commit && entry.kind != Kind.Claim && entry.kind != Kind.Reveal) {
                _require(book.vote == entry.votes[s], "only its maker and its opening change a result");
            }
            book.current = entry.turns[s];
            book.vote = entry.votes[s];
        }
    }

    function _bookTurn(Entry memory entry, JobBook storage job, uint256 s) private {
        SlotBook storage book = slots[entry.job][entry.batch][s];
        (uint256 from, uint256 to) = (uint256(book.current.status), uint256(entry.turns[s].status));
        uint256 id = AllotmentId.unwrap(book.current.allotmentId);
        if (entry.kind == Kind.Claim) {
            uint8 turn = from == NONE ? book.current.turn : book.current.turn + 1;
            _require(entry.turns[s].turn == turn, "a claim is the next turn");
            if (from == CLAIMED && time <= Timestamp.unwrap(book.current.deadline)) _bookDisplaced(entry, job, s, id);
            else if (from == CLAIMED) _bookExpired(entry, job, book, id);
            _bookClaim(entry, job, s);
            if (to == COMMITTED) _bookCommit(entry, s);
            return;
        }
        _require(entry.turns[s].turn == book.current.turn, "only a claim is a new turn");
        _require(AllotmentId.unwrap(entry.turns[s].allotmentId) == id, "an assignment keeps its holder");
        if (to == COMMITTED) _bookCommit(entry, s);
        else if (to != REVEALED) _bookEnd(entry, job, s, from, to);
    }

    function _bookClaim(Entry memory entry, JobBook storage job, uint256 s) private {
        SlotBook storage book = slots[entry.job][entry.batch][s];
        AllotmentBook storage part = allotments[AllotmentId.unwrap(entry.turns[s].allotmentId)];
        _require(!_isPublic(entry.job, entry.batch), "1: what can be seen was sold");
        _require(part.scope == job.scope && !part.revoked && !isVoid[job.scope], "stake of another scope");
        _require(!barred[entry.job][entry.batch][part.owner], "whoever left does not come back");
        for (uint256 i = 0; i < entry.before.slots; i++) {
            if (i == s || !_isHeld(uint256(entry.turns[i].status))) continue;
            uint256 other = allotments[AllotmentId.unwrap(entry.turns[i].allotmentId)].owner;
            _require(other != part.owner, "one owner never twice in a batch");
        }
        book.drawn = _isLotteryOn(entry.job, entry.batch, s);
        if (entry.before.slots != 0 && s == entry.before.slots) _bookAudit(entry);
        part.reserved += uint64(job.spec.bond / UNIT);
        (book.claimedAt, book.contests, book.watched, book.accused) = (uint32(time), 0, false, false);
        uint256 deadline = Timestamp.unwrap(entry.turns[s].deadline);
        _require(deadline == time + job.spec.commitTimeout, "the time to commit");
        // Whoever audits is not audited, or there would be no end.
        uint256 since = Timestamp.unwrap(entry.afterwards.firstClaimedAt);
        bool free = job.scope == 0 || _isAudit(job, s);
        book.rate = free ? 0 : _rateOf(entry.job, entry.batch, part.owner, since);
    }

    /// @dev The slot behind the last one: there is one for an audit that is drawn.
    function _bookAudit(Entry memory entry) private {
        BatchBook storage book = batches[entry.job][entry.batch];
        bool isDrawn = _auditOf(entry.job, entry.batch) == IMarketTypes.AuditStatus.Drawn;
        _require(isDrawn, "5: an audit without a draw");
        book.auditUntil = uint32(_auditEnd(entry.job, entry.batch));
        _count(Count.AuditOpened);
    }

    /// @dev The last commitment names the block that draws the audit.
    function _bookCommit(Entry memory entry, uint256 s) private {
        BatchBook storage book = batches[entry.job][entry.batch];
        if (entry.before.committed == 0) book.firstCommitAt = uint32(time);
        if (slots[entry.job][entry.batch][s].rate != 0) (book.seed, book.seedAt) = (uint32(height), uint32(time));
        book.lastCommitAt = uint32(time);
        entry.committed++;
    }
}
