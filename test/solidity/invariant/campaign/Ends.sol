// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Draws} from "./Draws.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {AllotmentId, Timestamp} from "../../../../contracts/types/Types.sol";

/// @dev What the end of an assignment brings its owner, and others: pay, penalties, slashes and rewards.
abstract contract Ends is Draws {
    /// @dev What a call was.
    enum Kind {
        Claim,
        Commit,
        Release,
        HandBack,
        Expire,
        Reveal,
        Settle,
        /// A move of a game: it may refute.
        Judge,
        /// Anything else: it may change nothing.
        Other
    }

    uint256 internal constant MAX_SLOTS = 5;

    /// @dev A batch while what became of it is booked.
    /// @param voided Whether its judge is void, and it was not due before.
    /// @param accepted The slot whose result is to be accepted, one more.
    /// @param spoiled Wei for the dearest of votes that have no quorum; zero where none can be a result.
    /// @param gross Wei that its results cost, the requester's fee apart.
    /// @param refuted Results that were refuted.
    /// @param committed Results that were committed to.
    struct Entry {
        uint256 job;
        uint256 batch;
        Kind kind;
        bool voided;
        uint256 accepted;
        uint256 spoiled;
        uint256 gross;
        uint256 refuted;
        uint256 committed;
        uint256 width;
        IMarketTypes.Batch before;
        IMarketTypes.Batch afterwards;
        IMarketTypes.Assignment[MAX_SLOTS] turns;
        bytes32[MAX_SLOTS] votes;
    }

    /// @dev Whose move it was that may have refuted a result.
    address internal accuser;
    /// @dev Units of the bonds that were handed back for free.
    mapping(uint256 owner => mapping(uint256 day => uint256)) private handedBack;

    /// @dev A result that its judge stood for was paid.
    function _paidProvable(uint256 job, uint256 batch, uint256 slot) internal virtual;

    function _bookEnd(Entry memory entry, JobBook storage job, uint256 s, uint256 from, uint256 to) internal {
        SlotBook storage book = slots[entry.job][entry.batch][s];
        uint256 id = AllotmentId.unwrap(book.current.allotmentId);
        if (to == EXPIRED) _bookExpired(entry, job, book, id);
        else if (to == RELEASED) _bookReleased(entry, job, book, id, from);
        else if (to == PAID) _bookPaid(entry, job, s, id);
        else if (job.scope == 0 && from == REVEALED) _bookOutvoted(entry, job, s, id);
        else _bookRefuted(entry, job, s, from, id);
        if (to == REFUTED || book.contests != 0) heldForGood[entry.job][id] = true;
        book.contests = 0;
    }

    // ------------------------------------------------------------------ without a result

    /// @dev A claim that lapsed ended at its deadline, whoever comes along later.
    function _bookExpired(Entry memory entry, JobBook storage job, SlotBook storage book, uint256 id) internal {
        uint256 deadline = Timestamp.unwrap(book.current.deadline);
        _require(time > deadline, "nobody expires who has time");
        _leave(entry, deadline + FILL);
        uint256 penalty = _isExcused(job, book) ? 0 : _expiry(job, entry.batch, job.spec.commitTimeout);
        _free(id, job.spec.bond / UNIT, penalty);
        _burn(penalty);
        barred[entry.job][entry.batch][allotments[id].owner] = true;
        _count(Count.Expired);
    }

    /// @dev A claim that a backup took over costs its holder nothing.
    function _bookDisplaced(Entry memory entry, JobBook storage job, uint256 s, uint256 id) internal {
        uint256 age = time - slots[entry.job][entry.batch][s].claimedAt;
        _require(s == 0 && job.backupDelay != 0 && age >= job.backupDelay, "a claim with time left was displaced");
        _require(uint256(entry.turns[s].status) == COMMITTED, "a backup brings a result");
        uint256 backup = AllotmentId.unwrap(entry.turns[s].allotmentId);
        _require(allotments[backup].owner != allotments[id].owner, "a backup is of another owner");
        _free(id, job.spec.bond / UNIT, 0);
        _count(Count.TakenOver);
    }

    /// @dev Whoever claimed before its judge was closed leaves for nothing; so does anybody once it is void.
    function _isExcused(JobBook storage job, SlotBook storage book) private view returns (bool) {
        return isVoid[job.scope] || book.claimedAt <= closedSince[job.scope];
    }

    /// @dev What steps cost at the price of a batch.
    function _priceIn(Entry memory entry, JobBook storage job, uint256 steps) internal view returns (uint256) {
        return _price(job, entry.batch, steps, _stepPrice(job, Timestamp.unwrap(entry.before.firstClaimedAt)));
    }

    function _leave(Entry memory entry, uint256 until) private {
        BatchBook storage batch = batches[entry.job][entry.batch];
        batch.leftUntil = uint32(_max(batch.leftUntil, until));
    }

    function _isLeaving(Entry memory entry) internal pure returns (bool) {
        return entry.kind == Kind.Release || entry.kind == Kind.HandBack;
    }

    /// @dev Whether a hand-back is free: in one day, an owner hands back bonds up to its stake of a second ago.
    function _bookAllowance(JobBook storage job, SlotBook storage book, uint256 id) private returns (bool) {
        if (book.current.turn > 2 || time + FILL > job.spec.postingDeadline) return false;
        uint256 owner = allotments[id].owner;
        StakeBook[] storage past = pastStakes[owner];
        uint256 known = past.length;
        // The first entry was staked before the episode began.
        while (known > 1 && past[known - 1].since >= time) known--;
        uint256 used = handedBack[owner][time / 1 days] + job.spec.bond / UNIT;
        if (used > past[known - 1].units) return false;
        handedBack[owner][time / 1 days] = used;
        _count(Count.HandedBack);
        return true;
    }

    function _bookReleased(
        Entry memory entry,
        JobBook storage job,
        SlotBook storage book,
        uint256 id,
        uint256 from
    ) private {
        uint256 penalty = 0;
        if (entry.kind == Kind.HandBack && !_isExcused(job, book) && _bookAllowance(job, book, id)) {
            _leave(entry, time + FILL);
        } else if (_isLeaving(entry)) {
            uint256 held = time - book.claimedAt;
            _leave(entry, time + (held < FILL ? held : FILL));
            if (!_isExcused(job, book)) penalty = _up(_expiry(job, entry.batch, held), 4);
        } else if (job.scope != 0 && !entry.voided) {
            // Results differ, and nobody has said which is wrong.
            penalty = _expiry(job, entry.batch, job.spec.commitTimeout);
            bool honest = _natureOf(allotments[id].owner) == Nature.Honest;
            _require(finale || from != REVEALED || !honest, "2: an honest result was public and is not paid");
        } else if (job.scope == 0 && from == REVEALED) {
            // Votes without a quorum.
            uint256 limit = _tasks(job, entry.batch) * job.spec.limits.steps;
            penalty = (entry.spoiled != 0 ? entry.spoiled : _priceIn(entry, job, limit)) / UNIT;
            if (penalty > job.spec.bond / UNIT) penalty = job.spec.bond / UNIT;
        }
        _free(id, job.spec.bond / UNIT, penalty);
        _burn(penalty);
        if (_isLeaving(entry) || penalty != 0) barred[entry.job][entry.batch][allotments[id].owner] = true;
        _count(Count.Released);
    }

    // ------------------------------------------------------------------ paid

    function _bookPaid(Entry memory entry, JobBook storage job, uint256 s, uint256 id) private {
        SlotBook storage book = slots[entry.job][entry.batch][s];
        uint256 stepPrice = _stepPrice(job, Timestamp.unwrap(entry.before.firstClaimedAt));
        // Whoever audits does not choose its price.
        if (_isAudit(job, s)) stepPrice = job.spec.maxStepPrice;
        uint256 price = _price(job, entry.batch, book.current.steps, stepPrice);
        uint256 fee = _share(price, job.terms.providerFee);
        uint256 owner = allotments[id].owner;
        entry.gross += price;
        fees += fee;
        tokens[owners[owner]] += price - fee;
        _free(id, job.spec.bond / UNIT, 0);
        _require(!book.copied, "1: whoever copies is paid");
        _count(Count.Paid);
        if (job.scope == 0) return;
        if (!job.pooled) records[owner][eras[owner]][time / 30 days] += fee;
        if (!entry.voided) _paidProvable(entry.job, entry.batch, s);
    }

    // ------------------------------------------------------------------ refuted

    /// @dev Votes: the requester pays the protocol for a result that is outvoted, and its maker loses as much, or the
    /// price of the batch if that is more.
    function _bookOutvoted(Entry memory entry, JobBook storage job, uint256 s, uint256 id) private {
        uint256 own = _priceIn(entry, job, slots[entry.job][entry.batch][s].current.steps);
        if (!_isPossible(entry.job, entry.batch, s)) own = 0;
        entry.gross += own;
        fees += own;
        uint256 steps = slots[entry.job][entry.batch][entry.accepted - 1].current.steps;
        uint256 lost = _max(own, _priceIn(entry, job, steps)) / UNIT;
        uint256 bond = job.spec.bond / UNIT;
        if (lost > bond) lost = bond;
        _free(id, bond, lost);
        if (lost != 0) _slashed(id, lost, 0, address(0));
        _count(Count.Outvoted);
    }

    /// @dev Whoever brings a wrong result, or does not show it, loses its bond. Half of it is for whoever
    /// contests it alone: at once where that refutes, or else when it collects.
    function _bookRefuted(Entry memory entry, JobBook storage job, uint256 s, uint256 from, uint256 id) private {
        SlotBook storage book = slots[entry.job][entry.batch][s];
        uint256 bond = job.spec.bond / UNIT;
        uint256 owner = allotments[id].owner;
        _require(!entry.voided, "8: a void resolver refutes nobody");
        _require(finale || _natureOf(owner) != Nature.Honest, "3: an honest owner lost its bond");
        entry.refuted++;
        eras[owner]++;
        _free(id, bond, bond);
        bool judged = entry.kind == Kind.Judge;
        _slashed(id, bond, judged ? bond / 2 : 0, judged ? accuser : address(0));
        bytes32 result = _resultOf(entry.job, entry.batch, s, book.current.turn);
        rewards[result] = RewardBook(uint64(quarantine.length), uint64(bond / 2), false);
        barred[entry.job][entry.batch][owner] = true;
        _count(from == COMMITTED ? Count.Withheld : Count.Refuted);
    }

    /// @dev Property 6: somebody had something open against a result that another refuted.
    function _bookShare(uint256 job, uint256 batch, uint256 slot, uint256 turn, address by) internal {
        RewardBook storage reward = rewards[_resultOf(job, batch, slot, turn)];
        QuarantineBook storage slash = quarantine[reward.number - 1];
        if (slash.ended) return;
        _count(Count.RewardShared);
        if (slash.beneficiary != address(0) && slash.beneficiary != by) reward.isContended = true;
        (slash.reward, slash.beneficiary) = reward.isContended ? (0, address(0)) : (reward.units, by);
    }

    function _resultOf(uint256 job, uint256 batch, uint256 slot, uint256 turn) internal pure returns (bytes32) {
        return keccak256(abi.encode(job, batch, slot, turn));
    }

    // ------------------------------------------------------------------ stake

    /// @dev Ends a reservation of the whole bond, less what is taken.
    function _free(uint256 id, uint256 bond, uint256 taken) private {
        AllotmentBook storage part = allotments[id];
        part.reserved -= uint64(bond);
        if (part.revoked) _bookAllotted(part.owner, part.scope, -int256(bond));
        else if (taken != 0) _bookAllotted(part.owner, part.scope, -int256(taken));
        part.units -= uint64(part.revoked ? 0 : taken);
        if (taken != 0) _bookStake(part.owner, stakes[part.owner] - taken);
    }

    function _burn(uint256 units) internal {
        supply -= units * UNIT;
    }

    function _slashed(uint256 id, uint256 units, uint256 reward, address by) private {
        AllotmentBook storage part = allotments[id];
        quarantined += units;
        quarantine.push(
            QuarantineBook(uint64(units), uint64(reward), uint32(time + QUARANTINE), part.owner, part.scope, false, by)
        );
    }
}
