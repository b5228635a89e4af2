// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Posting} from "./Posting.sol";
import {Results} from "./Results.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {AllotmentId, ResultRoot, Timestamp} from "../../../../contracts/types/Types.sol";

/// @dev Workers: they claim, commit, leave, reveal; and whoever settles what they did.
abstract contract Working is Posting {
    bytes32 internal constant SALT = keccak256("salt");

    // ------------------------------------------------------------------ claims

    /// @dev Whether the contract should let an operator take a slot of this batch now.
    function _mayClaim(uint256 job, uint256 batch, uint256 slot, uint256 operator) internal view returns (bool) {
        return _isEntitled(job, batch, slot, operator) && _isDrawnNow(job, batch, slot, _employerOf(operator));
    }

    /// @dev The same, as if no lottery was held.
    function _isEntitled(uint256 job, uint256 batch, uint256 slot, uint256 operator) internal view returns (bool) {
        return (!jobs[job].pooled || inPool[_employerOf(operator)]) && _isEntitledIfMember(job, batch, slot, operator);
    }

    /// @dev The same, as if the job were in no pool.
    function _isEntitledIfMember(
        uint256 job,
        uint256 batch,
        uint256 slot,
        uint256 operator
    ) internal view returns (bool) {
        uint256 owner = _employerOf(operator);
        if (!_hasStakeFor(job, operator) || barred[job][batch][owner] || _isThere(job, batch, owner)) return false;
        return slots[job][batch][slot].current.turn != type(uint8).max;
    }

    function _hasStakeFor(uint256 job, uint256 operator) internal view returns (bool) {
        uint256 id = allotmentOf[operator][jobs[job].scope];
        if (id == 0 || allotments[id].revoked) return false;
        return allotments[id].units - allotments[id].reserved >= jobs[job].spec.bond / UNIT;
    }

    /// @dev Whether an owner holds a slot of a batch, if only with a claim that lapsed.
    function _isThere(uint256 job, uint256 batch, uint256 owner) internal view returns (bool) {
        for (uint256 i = 0; i < batches[job][batch].head.slots; i++) {
            SlotBook storage place = slots[job][batch][i];
            if (!_isHeld(uint256(place.current.status))) continue;
            if (allotments[AllotmentId.unwrap(place.current.allotmentId)].owner == owner) return true;
        }
        return false;
    }

    /// @dev Whether a slot of a batch may be filled now. Beginning one takes an open job and judge, in time, that no
    /// guardian holds up; a batch that somebody has committed to can be filled to its end.
    function _isFillable(uint256 job, uint256 batch, uint256 slot) internal view returns (bool) {
        JobBook storage book = jobs[job];
        IMarketTypes.Batch memory head = batches[job][batch].head;
        if (head.status != IMarketTypes.BatchStatus.Open || isVoid[book.scope]) return false;
        if (slot == head.slots && head.slots != 0) return _auditOf(job, batch) == IMarketTypes.AuditStatus.Drawn;
        if (slot >= (head.slots == 0 ? _slotsAtFirst(book) : head.slots)) return false;
        IMarketTypes.Assignment storage turn = slots[job][batch][slot].current;
        bool lapsed = turn.status == IMarketTypes.AssignmentStatus.Claimed && time > Timestamp.unwrap(turn.deadline);
        if (_isHeld(uint256(turn.status)) && !lapsed) return false;
        if (head.committed != 0) return !_isFilled(job, batch);
        if (book.closed || time >= book.spec.postingDeadline || time < stoppedUntil) return false;
        if (closedSince[book.scope] != 0) return false;
        if (Timestamp.unwrap(head.firstClaimedAt) != 0) return true;
        return book.paidIn - book.paid - book.refunded - book.reserved >= _worst(book, batch);
    }

    /// @dev Somebody takes a slot that is free; half of them commit at once.
    function _claim(uint256 job, uint256 batch, uint256 slot) internal returns (bool) {
        if (slot == batches[job][batch].head.slots && slot != 0 && _beginLottery(job, batch)) return true;
        uint256 first = _below(OPERATORS);
        for (uint256 i = 0; i < OPERATORS; i++) {
            uint256 operator = (first + i) % OPERATORS;
            if (!_mayClaim(job, batch, slot, operator)) continue;
            _claimAs(job, batch, slot, operator, _chance(60));
            return true;
        }
        return false;
    }

    /// @dev Somebody takes a claim with time left over, where the job allows it.
    function _takeOver(uint256 job, uint256 batch, uint256 slot) internal returns (bool) {
        JobBook storage book = jobs[job];
        if (slot != 0 || book.backupDelay == 0 || time < slots[job][batch][0].claimedAt + book.backupDelay)
            return false;
        if (time < stoppedUntil || closedSince[book.scope] != 0) return false;
        uint256 first = _below(OPERATORS);
        for (uint256 i = 0; i < OPERATORS; i++) {
            uint256 operator = (first + i) % OPERATORS;
            if (!_mayClaim(job, batch, 0, operator)) continue;
            _claimAs(job, batch, 0, operator, true);
            return true;
        }
        return false;
    }

    /// @dev Asks for the seed that draws who may take an audit: there is one beside an empty slot, and no second one.
    function _beginLottery(uint256 job, uint256 batch) private returns (bool due) {
        BatchBook storage book = batches[job][batch];
        due = _awaitsSeed(job, batch, book.head.slots);
        if (!due && _chance(70)) return false;
        bytes memory data = abi.encodeCall(market.beginAuditLottery, (jobs[job].id, uint64(batch)));
        _require(_call(STRANGER, address(market), 0, data) == due, "5: one new seed beside an empty slot");
        if (due) (book.seed, book.seedAt, book.offered) = (uint32(height), uint32(time), true);
        _book(job, batch, Kind.Other);
    }

    function _claimAs(uint256 job, uint256 batch, uint256 slot, uint256 operator, bool commits) internal {
        JobBook storage book = jobs[job];
        SlotBook storage place = slots[job][batch][slot];
        bytes memory data;
        if (commits) {
            bool taken = place.current.status != IMarketTypes.AssignmentStatus.None;
            uint8 turn = place.current.turn + (taken ? 1 : 0);
            bytes32 commitment = _decide(job, batch, slot, turn, allotmentOf[operator][book.scope]);
            IMarketTypes.ClaimAndCommit[] memory claims = new IMarketTypes.ClaimAndCommit[](1);
            claims[0] = IMarketTypes.ClaimAndCommit(uint64(batch), uint8(slot), turn, commitment);
            data =
                _chance(50)
                    ? abi.encodeCall(market.claimAndCommit, (book.spec, claims))
                    : abi.encodeCall(market.claimFreeAndCommit, (book.spec, claims));
        } else {
            IMarketTypes.Claim[] memory claims = new IMarketTypes.Claim[](1);
            claims[0] = IMarketTypes.Claim(uint64(batch), uint8(slot));
            data =
                _chance(50)
                    ? abi.encodeCall(market.claim, (book.spec, claims))
                    : abi.encodeCall(market.claimFree, (book.spec, claims));
        }
        _require(_call(operators[operator], address(market), 0, data), "who may claim can claim");
        _book(job, batch, Kind.Claim);
    }

    // ------------------------------------------------------------------ results

    /// @dev What the holder will say, and its commitment.
    function _decide(
        uint256 job,
        uint256 batch,
        uint256 slot,
        uint8 turn,
        uint256 allotment
    ) private returns (bytes32) {
        SlotBook storage place = slots[job][batch][slot];
        Nature nature = _natureOf(allotments[allotment].owner);
        if (nature == Nature.Griefer && _chance(40)) {
            bytes32 copy = _copy(job, batch, slot);
            if (copy != 0) return copy;
        }
        (place.plan, place.copied) = (_plan(job, batch, nature), false);
        (bytes32 root, uint64 steps) = Results.voteOf(place.plan);
        return _seal(job, batch, slot, turn, allotment, root, steps);
    }

    /// @dev Another's commitment, if there is one: whoever copies hopes to open it as the other does.
    function _copy(uint256 job, uint256 batch, uint256 slot) private returns (bytes32) {
        for (uint256 i = 0; i < batches[job][batch].head.slots; i++) {
            SlotBook storage other = slots[job][batch][i];
            if (i == slot || other.current.status != IMarketTypes.AssignmentStatus.Committed) continue;
            slots[job][batch][slot].plan = other.plan;
            slots[job][batch][slot].copied = true;
            return other.vote;
        }
        return 0;
    }

    function _seal(
        uint256 job,
        uint256 batch,
        uint256 slot,
        uint8 turn,
        uint256 allotment,
        bytes32 root,
        uint64 steps
    ) internal view returns (bytes32) {
        bytes32 assignment = keccak256(
            abi.encode(
                keccak256("conun/v1/assignment"),
                block.chainid,
                address(market),
                jobs[job].id,
                batch,
                slot,
                turn
            )
        );
        return keccak256(abi.encode(keccak256("conun/v1/commitment"), assignment, allotment, root, steps, SALT));
    }

    function _plan(uint256 job, uint256 batch, Nature nature) private returns (Results.Plan memory plan) {
        JobBook storage book = jobs[job];
        plan.salt = book.spec.salt;
        plan.first = uint64(batch * book.spec.batchSize);
        plan.count = uint64(_tasks(book, batch));
        if (nature == Nature.Honest || (nature == Nature.Idle && _chance(70)) || _chance(15)) return plan;
        if (_chance(50)) {
            // What liars have agreed on.
            plan.fault = Results.Fault.Trace;
            plan.from = uint48(1 + (uint256(plan.salt) % Results.TRACE));
            return plan;
        }
        plan.fault = Results.Fault(1 + _below(7));
        plan.task = uint64(_below(plan.count));
        plan.from = uint48(_chance(50) ? _between(1, Results.LENGTH) : _between(1, Results.TRACE));
        bool full = plan.count & (plan.count - 1) == 0;
        if (plan.fault == Results.Fault.Padding && full) plan.fault = Results.Fault.Leaf;
    }

    function _commit(uint256 job, uint256 batch, uint256 slot) internal returns (bool) {
        SlotBook storage place = slots[job][batch][slot];
        uint256 id = AllotmentId.unwrap(place.current.allotmentId);
        bytes32 commitment = _decide(job, batch, slot, place.current.turn, id);
        IMarketTypes.Commit[] memory commits = new IMarketTypes.Commit[](1);
        commits[0] = IMarketTypes.Commit(uint64(batch), uint8(slot), commitment);
        bytes memory data = abi.encodeCall(market.commit, (jobs[job].id, commits));
        _require(_call(_holder(id), address(market), 0, data), "a holder who has time commits");
        _book(job, batch, Kind.Commit);
        return true;
    }

    /// @dev Who acts for an allotment: its operator, or now and then its owner.
    function _holder(uint256 id) internal returns (address) {
        return _chance(85) ? operators[allotments[id].operator] : owners[allotments[id].owner];
    }

    // ------------------------------------------------------------------ leaving

    function _release(uint256 job, uint256 batch, uint256 slot) internal returns (bool) {
        address holder = _holder(AllotmentId.unwrap(slots[job][batch][slot].current.allotmentId));
        bool handsBack = _chance(60);
        bytes memory data =
            handsBack
                ? abi.encodeCall(market.handBack, (jobs[job].spec, uint64(batch), uint8(slot)))
                : abi.encodeCall(market.release, (jobs[job].spec, uint64(batch), uint8(slot)));
        _require(_call(holder, address(market), 0, data), "a holder who has time leaves");
        _book(job, batch, handsBack ? Kind.HandBack : Kind.Release);
        return true;
    }

    function _expire(uint256 job, uint256 batch, uint256 slot) internal returns (bool) {
        bytes memory data = abi.encodeCall(market.expire, (jobs[job].spec, uint64(batch), uint8(slot)));
        _require(_call(STRANGER, address(market), 0, data), "a claim that lapsed can be ended");
        _book(job, batch, Kind.Expire);
        return true;
    }

    // ------------------------------------------------------------------ reveal and settle

    function _reveal(uint256 job, uint256 batch, uint256 slot) internal returns (bool) {
        SlotBook storage place = slots[job][batch][slot];
        (bytes32 root, uint64 steps) = Results.voteOf(place.plan);
        bytes memory data = _revealData(job, batch, slot, root, steps);
        address sender = _chance(50) ? STRANGER : operators[_below(OPERATORS)];
        bool success = _call(sender, address(market), 0, data);
        if (place.copied) {
            _require(!success, "1: a copied commitment never opens");
            _book(job, batch, Kind.Other);
            return true;
        }
        _require(success == _isRevealing(job, batch), "5: revealed while somebody may come, or not afterwards");
        _book(job, batch, success ? Kind.Reveal : Kind.Other);
        bool shown = place.vote == root && place.current.steps == steps;
        _require(!success || shown, "what was committed to is revealed");
        return true;
    }

    function _revealData(
        uint256 job,
        uint256 batch,
        uint256 slot,
        bytes32 root,
        uint64 steps
    ) internal view returns (bytes memory) {
        IMarketTypes.Opening[] memory openings = new IMarketTypes.Opening[](1);
        openings[0] = IMarketTypes.Opening(uint64(batch), uint8(slot), ResultRoot.wrap(root), steps, SALT, "");
        return abi.encodeCall(market.reveal, (jobs[job].id, openings));
    }

    /// @dev Settles a batch, or tries to: it can be settled exactly when it is due.
    function _settle(uint256 job, uint256 batch) internal returns (bool success) {
        bool due = _isDue(job, batch);
        uint64[] memory indices = new uint64[](1);
        indices[0] = uint64(batch);
        bytes memory data = abi.encodeCall(market.settle, (jobs[job].spec, indices, _chance(50)));
        success = _call(STRANGER, address(market), 0, data);
        _require(success == due, "a batch is settled when it is due, and not before");
        if (!success && _isOnHold(job, batch)) _count(Count.HeldBack);
        _book(job, batch, success ? Kind.Settle : Kind.Other);
    }
}
