// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Scheming} from "./Scheming.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {Timestamp} from "../../../../contracts/types/Types.sol";

/// @dev What happens next: mostly something that is legal where it happens.
abstract contract Driving is Scheming {
    uint256 private constant LIVE_JOBS = 4;

    function _step() internal {
        uint256 dice = _below(1000);
        if (jobCount < firstLive + LIVE_JOBS || dice < 4) _post();
        else if (dice < 500) _advanceAny();
        else if (dice < 790) _playAny();
        else if (dice < 860) _goOnAny();
        else if (dice < 878) _accuseAny();
        else if (dice < 900) _askAny();
        else if (dice < 930) _pay();
        else if (dice < 950) _stakeStep();
        else if (dice < 960) _griefAny();
        else if (dice < 967) _schemeAny();
        else if (dice < 971) _govern();
        else if (dice < 979) _toggleMember(_below(OWNERS));
        else _pass(_chance(80) ? _between(1, 400) : _between(400, 3_000));
    }

    function _anyJob() private returns (uint256) {
        return firstLive + _below(jobCount - firstLive);
    }

    function _anySlot(uint256 job, uint256 batch) private returns (uint256) {
        uint256 number = batches[job][batch].head.slots;
        if (number == 0) return _below(_slotsAtFirst(jobs[job]));
        return _below(number + (_auditOf(job, batch) == IMarketTypes.AuditStatus.Drawn ? 1 : 0));
    }

    // ------------------------------------------------------------------ jobs

    function _advanceAny() private {
        for (uint256 i = 0; i < 6; i++) {
            uint256 job = _anyJob();
            uint256 batch = _below(jobs[job].batches);
            if (_advance(job, batch, _anySlot(job, batch))) return;
        }
        _dropEnded();
        _pass(_between(30, 400));
    }

    /// @dev What can be done with a slot now, by whoever would do it.
    function _advance(uint256 job, uint256 batch, uint256 slot) private returns (bool) {
        IMarketTypes.Batch memory head = batches[job][batch].head;
        IMarketTypes.Assignment memory turn = slots[job][batch][slot].current;
        if (head.status == IMarketTypes.BatchStatus.Settled) return _chance(10) && _notify(job, batch);
        if (head.status == IMarketTypes.BatchStatus.Refunded) return false;
        if (isVoid[jobs[job].scope]) return Timestamp.unwrap(head.firstClaimedAt) != 0 && _settle(job, batch);
        if (turn.status == IMarketTypes.AssignmentStatus.Claimed) return _advanceClaim(job, batch, slot, turn);
        if (turn.status == IMarketTypes.AssignmentStatus.Committed) return _advanceCommitted(job, batch, slot);
        if (turn.status == IMarketTypes.AssignmentStatus.Revealed) return _trySettle(job, batch);
        if (!_isDeserted(job, batch) && _isFillable(job, batch, slot) && _claim(job, batch, slot)) return true;
        return _trySettle(job, batch);
    }

    /// @dev Batches that nobody helps to fill, so that others find a slot empty when results come out.
    function _isDeserted(uint256 job, uint256 batch) private view returns (bool) {
        IMarketTypes.Batch storage head = batches[job][batch].head;
        bool misses = head.committed != 0 && head.committed + 1 == head.slots;
        return misses && ((uint256(jobs[job].spec.salt) >> 8) + batch) % 3 == 0;
    }

    function _advanceClaim(
        uint256 job,
        uint256 batch,
        uint256 slot,
        IMarketTypes.Assignment memory turn
    ) private returns (bool) {
        if (time > Timestamp.unwrap(turn.deadline)) {
            if (_chance(50) && _isFillable(job, batch, slot)) return _claim(job, batch, slot);
            return _expire(job, batch, slot);
        }
        if (_chance(70) && _takeOver(job, batch, slot)) return true;
        Nature nature = _natureOf(_ownerOf(slots[job][batch][slot]));
        uint256 keen = nature == Nature.Idle ? 20 : 75;
        if (_chance(keen)) return _commit(job, batch, slot);
        return _chance(25) && _release(job, batch, slot);
    }

    function _advanceCommitted(uint256 job, uint256 batch, uint256 slot) private returns (bool) {
        if (!_isRevealing(job, batch)) return _chance(5) && _reveal(job, batch, slot);
        Nature nature = _natureOf(_ownerOf(slots[job][batch][slot]));
        uint256 keen =
            nature == Nature.Honest
                ? 90
                : nature == Nature.Idle
                    ? 10
                    : 40;
        if (_chance(keen)) return _reveal(job, batch, slot);
        return _trySettle(job, batch);
    }

    /// @dev Settles where it is due; now and then where it is not.
    function _trySettle(uint256 job, uint256 batch) private returns (bool) {
        if (!_isDue(job, batch) && !_chance(5)) return false;
        _settle(job, batch);
        return true;
    }

    /// @dev Moves on from jobs in which nothing can happen any more.
    function _dropEnded() private {
        while (firstLive < jobCount && _isEnded(firstLive)) firstLive++;
        if (firstLive == jobCount) _post();
    }

    function _isEnded(uint256 job) private view returns (bool) {
        if (jobs[job].reserved != 0) return false;
        if (time >= jobs[job].spec.postingDeadline || jobs[job].closed || closedSince[jobs[job].scope] != 0)
            return true;
        for (uint256 i = 0; i < jobs[job].batches; i++) {
            if (batches[job][i].head.status < IMarketTypes.BatchStatus.Settled) return false;
        }
        return true;
    }

    // ------------------------------------------------------------------ games

    function _playAny() private {
        for (uint256 i = 0; i < 3 && running.length != 0; i++) {
            if (_play(running[_below(running.length)])) return;
        }
        _advanceAny();
    }

    function _accuseAny() private {
        for (uint256 i = 0; i < 6; i++) {
            uint256 job = _anyJob();
            uint256 batch = _below(jobs[job].batches);
            if (_accuse(job, batch, _anySlot(job, batch))) return;
        }
        _advanceAny();
    }

    function _askAny() private {
        if (!_tryToAsk(6)) _advanceAny();
    }

    /// @dev Looks at so many slots for a result of which something can be demanded.
    function _tryToAsk(uint256 times) internal returns (bool) {
        for (uint256 i = 0; i < times; i++) {
            uint256 job = _anyJob();
            uint256 batch = _below(jobs[job].batches);
            if (_demand(job, batch, _anySlot(job, batch))) return true;
        }
        return false;
    }

    /// @dev Looks at so many slots for one that somebody may not claim.
    function _tryToClaimWrongly(uint256 times) internal returns (bool) {
        for (uint256 i = 0; i < times; i++) {
            uint256 job = _anyJob();
            uint256 batch = _below(jobs[job].batches);
            if (_griefClaim(job, batch, _anySlot(job, batch))) return true;
        }
        return false;
    }

    function _goOnAny() private {
        for (uint256 i = 0; i < 3 && asking.length != 0; i++) {
            if (_goOn(asking[_below(asking.length)])) return;
        }
        _advanceAny();
    }

    // ------------------------------------------------------------------ the rest

    function _pay() private {
        uint256 job = _below(jobCount);
        uint256 dice = _below(100);
        bool done = true;
        if (dice < 20) done = _fund(firstLive + _below(jobCount - firstLive));
        else if (dice < 35) done = job < firstLive || _chance(10) ? _close(job) : false;
        else if (dice < 50) done = _refund(job, _chance(50) ? REQUESTER : SPONSOR);
        else if (dice < 53) _deposit(_chance(50) ? REQUESTER : SPONSOR, _below(500e18));
        else if (dice < 55) done = _withdrawPrepaid(_chance(80) ? REQUESTER : SPONSOR, _below(500e18));
        else if (dice < 75) done = _withdraw(owners[_below(OWNERS)]);
        else if (dice < 85) done = _withdrawCoins(everybody[_below(everybody.length)], _below(2));
        else if (dice < 92) _collectFees();
        else _donate();
        if (!done) _advanceAny();
    }

    function _stakeStep() private {
        uint256 dice = _below(100);
        bool done = true;
        if (dice < 15) _stakeMore();
        else if (dice < 30) done = _unbond();
        else if (dice < 45) _setCap();
        else if (dice < 65) done = _setAllotment();
        else if (dice < 72) done = _revoke();
        else if (dice < 90) done = _authorise();
        else _nameDefender();
        if (!done) _advanceAny();
    }

    function _griefAny() private {
        if (_chance(40) && _tryToClaimWrongly(8)) return;
        uint256 job = _anyJob();
        uint256 batch = _below(jobs[job].batches);
        _grief(job, batch, _anySlot(job, batch));
    }

    function _schemeAny() private {
        for (uint256 i = 0; i < 8; i++) {
            uint256 job = _anyJob();
            if (_scheme(job, _below(jobs[job].batches))) return;
        }
        _advanceAny();
    }

    function _govern() private {
        uint256 dice = _below(100);
        bool done = true;
        if (dice < 30) {
            _setTerms();
        } else if (dice < 55) {
            _setFeeReceiver();
        } else if (dice < 63) {
            done = _chance(50) ? _voidResolver(1 + _below(2)) : _closeResolver(1 + _below(2), time);
        } else if (dice < 72) {
            done = _stopClaims();
        } else if (dice < 85) {
            _setFee(_below(600 gwei));
        } else {
            done = quarantine.length != 0 && _restore(_below(quarantine.length));
        }
        if (!done) _advanceAny();
    }
}
