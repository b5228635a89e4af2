// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Clocks} from "./Clocks.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {Timestamp} from "../../../../contracts/types/Types.sol";

/// @dev Property 5: what is audited, and who may take a slot in which block, follow from block hashes, from what owners
/// had staked before, and from nothing else.
abstract contract Draws is Clocks {
    /// @dev Blocks after which chances double.
    uint256 private constant DOUBLING = 8;

    // ------------------------------------------------------------------ audits

    /// @dev Where the draw of a batch's audit stands: it comes after the last commitment, and before any reveal.
    function _auditOf(uint256 job, uint256 batch) internal view returns (IMarketTypes.AuditStatus) {
        BatchBook storage book = batches[job][batch];
        if (!_isAuditable(job, batch)) return IMarketTypes.AuditStatus.None;
        if (time >= _auditEnd(job, batch)) return IMarketTypes.AuditStatus.Spared;
        // Whoever leaves a slot empty is audited for certain.
        if (book.head.committed != book.head.slots) return IMarketTypes.AuditStatus.Drawn;
        if (height <= book.seed) return IMarketTypes.AuditStatus.Waiting;
        return _isChosen(job, batch) ? IMarketTypes.AuditStatus.Drawn : IMarketTypes.AuditStatus.Spared;
    }

    /// @dev What the hash says, at the most of the rates of all who have committed. One that is gone spares the batch.
    function _isChosen(uint256 job, uint256 batch) internal view returns (bool) {
        BatchBook storage book = batches[job][batch];
        bytes32 seed = blockhash(book.seed);
        if (seed == 0) return false;
        bytes32 hash = keccak256(abi.encode(keccak256("conun/v1/audit"), seed, jobs[job].id, batch));
        return uint256(hash) % 1e6 < _highestRate(job, batch);
    }

    function _highestRate(uint256 job, uint256 batch) private view returns (uint256 rate) {
        for (uint256 s = 0; s < batches[job][batch].head.slots; s++) {
            uint256 status = _statusOf(job, batch, s);
            if (status == COMMITTED || status == REVEALED) rate = _max(rate, slots[job][batch][s].rate);
        }
    }

    /// @dev Whether an audit may come now: nobody else can, its slot was not opened, and nothing is public.
    function _isAuditable(uint256 job, uint256 batch) private view returns (bool) {
        BatchBook storage book = batches[job][batch];
        if (book.seed == 0 || book.auditUntil != 0 || !_isFilled(job, batch)) return false;
        if (book.head.status != IMarketTypes.BatchStatus.Open) return false;
        return !_isPublic(job, batch) && _highestRate(job, batch) != 0;
    }

    /// @dev Whether results can be revealed: nobody new is let in, and no audit is to come.
    function _isRevealing(uint256 job, uint256 batch) internal view returns (bool) {
        if (!_isFilled(job, batch) || batches[job][batch].head.committed < _quorum(jobs[job])) return false;
        IMarketTypes.AuditStatus audit = _auditOf(job, batch);
        return audit != IMarketTypes.AuditStatus.Waiting && audit != IMarketTypes.AuditStatus.Drawn;
    }

    /// @dev What a worker brings: one and a half times the rate at which a cheat would break even, its record
    /// counted, or what the job asks for.
    function _rateOf(uint256 job, uint256 batch, uint256 owner, uint256 claimedAt) internal view returns (uint32) {
        JobBook storage book = jobs[job];
        uint256 steps = _tasks(book, batch) * book.spec.limits.steps;
        uint256 gain = _price(book, batch, steps, _stepPrice(book, claimedAt));
        uint256 burned = book.spec.bond / 2;
        uint256 rate = _up(3e6 * gain, 2 * (gain + burned + market.record(owners[owner])));
        rate = _max(rate, _up(5e6 * gain, 4 * (gain + burned)));
        if (rate > 1e6) rate = 1e6;
        return uint32(_max(rate, book.spec.auditRate));
    }

    // ------------------------------------------------------------------ lotteries

    /// @dev The lottery that decides who may take a slot: the number of its seed (zero: none is held), when that was
    /// asked for, and since when it runs.
    function _lotteryOf(
        uint256 job,
        uint256 batch,
        uint256 slot
    ) private view returns (uint256 number, uint256 seedAt, uint256 since) {
        BatchBook storage place = batches[job][batch];
        JobBook storage book = jobs[job];
        if (!holdsLotteries || book.pooled) return (0, 0, 0);
        if (slot != place.head.slots || !_isAuditable(job, batch))
            return (book.closed ? 0 : book.postedIn, book.postedAt, book.postedAt);
        return (place.seed, place.seedAt, _fillEnd(job, batch));
    }

    /// @dev Whether a slot is that of an audit beside an empty one: nobody is drawn before a new seed is asked for.
    function _isBesideEmpty(uint256 job, uint256 batch, uint256 slot) internal view returns (bool) {
        IMarketTypes.Batch storage head = batches[job][batch].head;
        return holdsLotteries && slot == head.slots && head.committed != head.slots && _isAuditable(job, batch);
    }

    function _awaitsSeed(uint256 job, uint256 batch, uint256 slot) internal view returns (bool) {
        return _isBesideEmpty(job, batch, slot) && !batches[job][batch].offered;
    }

    /// @dev Whether a lottery still decides who may take a slot.
    function _isLotteryOn(uint256 job, uint256 batch, uint256 slot) internal view returns (bool) {
        (uint256 number, , uint256 since) = _lotteryOf(job, batch, slot);
        if (number == 0 || time >= since + 1 hours) return false;
        return height < number + LOTTERY_BLOCKS || _awaitsSeed(job, batch, slot);
    }

    /// @dev Whether no lottery keeps an owner from taking a slot now.
    function _isDrawnNow(uint256 job, uint256 batch, uint256 slot, uint256 owner) internal view returns (bool may) {
        (uint256 number, uint256 seedAt, uint256 since) = _lotteryOf(job, batch, slot);
        may = !_isLotteryOn(job, batch, slot);
        if (!may && _isBesideEmpty(job, batch, slot)) since = _max(since - FILL, time - 1 hours);
        if (!may && height > number && !_awaitsSeed(job, batch, slot)) {
            bytes32 ticket = keccak256(abi.encode(blockhash(number), jobs[job].id, batch, slot, owners[owner]));
            may = uint256(ticket) >> 128 < _chanceOf(owner, seedAt, since, height - number);
        }
        if (!holdsLotteries) return may;
        (bool told, ) = market.drawn(jobs[job].spec, uint64(batch), uint8(slot), owners[owner]);
        _require(may == told, "5: who may claim is who was drawn");
    }

    /// @dev In parts of 2^128.
    function _chanceOf(uint256 owner, uint256 seedAt, uint256 since, uint256 age) private view returns (uint256) {
        uint256 total = 0;
        for (uint256 i = 0; i < OWNERS; i++) total += stakes[i];
        uint256 stake = _leastStake(owner, since - (since % 1 hours));
        uint256 told = registry.lotteryStake(owners[owner], Timestamp.wrap(uint32(since)));
        _require(told == stake && stake <= _leastStake(owner, seedAt), "5: stake that comes late has no say");
        return (stake << (128 + age / DOUBLING)) / total;
    }

    /// @dev The least that an owner had staked from a time on.
    function _leastStake(uint256 owner, uint256 since) private view returns (uint256 least) {
        StakeBook[] storage past = pastStakes[owner];
        least = stakes[owner];
        for (uint256 i = past.length; i != 0; i--) {
            if (past[i - 1].units < least) least = past[i - 1].units;
            if (past[i - 1].since < since) break;
        }
    }
}
