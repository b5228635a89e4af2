// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketBase} from "./MarketBase.sol";
import {Audits} from "../libraries/Audits.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Lottery} from "../libraries/Lottery.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {Records} from "../libraries/Records.sol";
import {JobId, STAKE_UNIT, Timestamp} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title What seeds decide: who may claim first, and which batches are audited
/// @notice A provable batch is drawn for an audit by the seed that comes after its last commitment, so nobody knows it
/// who decides whether to compute. While nothing is public whoever wants to audit it claims one slot more; whoever is
/// audited has nothing to do for that, and no call shows what is to be audited.
abstract contract Drawing is MarketBase {
    using Batches for Batches.Batch;
    using Deals for Deals.Deal;

    // ------------------------------------------------------------------ lotteries

    /// @dev The lottery of a job, with the weight of an owner. Pools have none, because its weights are shares of all
    /// stake, and members would wait for outsiders that cannot claim.
    function _readLottery(Lottery.State memory lottery, Deals.Deal memory deal, address owner) internal view {
        _readLottery(lottery, deal.pool() == 0 ? deal.seed : 0, deal.postedAt, deal.postedAt, owner);
    }

    /// @dev The lottery for the slot of an audit that is not open yet.
    function _auditLottery(
        Deals.Deal memory deal,
        Batches.Batch memory batch_,
        address owner
    ) internal view returns (Lottery.State memory lottery) {
        uint256 since = batch_.fillEnd(FILL_TIMEOUT);
        if (deal.pool() != 0) {
            lottery.open = true;
        } else if (batch_.committed == batch_.slots) {
            // From the last commitment on, which is before the seed: stake that comes after it has no say.
            _readLottery(lottery, batch_.seed, since, since, owner);
        } else if (batch_.audited == Batches.AUDIT_OFFERED) {
            // Stake counts as the batch was left waiting. The registry knows no more than an hour back: asked for
            // more, it would give no weight to an owner for whom a stranger has staked dust since.
            uint256 weighedAt = Math.max(since - FILL_TIMEOUT, block.timestamp - Lottery.LONGEST);
            _readLottery(lottery, batch_.seed, since, weighedAt, owner);
        } else {
            // Beside an empty slot the last commitment's seed was known for all the time to fill: it draws nobody.
            lottery.open = LOTTERY_BLOCKS == 0 || block.timestamp >= since + Lottery.LONGEST;
        }
    }

    /// @param number Number of its seed; zero: none is held.
    /// @param since When it began.
    /// @param weighedAt The time whose stake counts.
    function _readLottery(
        Lottery.State memory lottery,
        uint256 number,
        uint256 since,
        uint256 weighedAt,
        address owner
    ) private view {
        if (LOTTERY_BLOCKS == 0 || number == 0 || block.timestamp >= since + Lottery.LONGEST) {
            lottery.open = true;
            return;
        }
        (lottery.seed, lottery.age) = _drawSeed(number);
        lottery.known = lottery.seed != 0;
        // A seed that is not known yet has no age; one that is gone has.
        lottery.open = lottery.known ? lottery.age >= LOTTERY_BLOCKS : lottery.age != 0;
        if (lottery.open) return;
        lottery.stake = REGISTRY.lotteryStake(owner, Timestamp.wrap(uint32(weighedAt)));
        lottery.total = REGISTRY.totalStake();
    }

    // ------------------------------------------------------------------ audits

    /// @dev Where the draw of a batch's audit stands, and its rate. When the time for an audit is over, or its seed is
    /// gone, the batch is spared: waiting brings nobody an audit.
    function _auditStatus(
        JobId id,
        uint64 index,
        Batches.Batch memory batch_
    ) internal view returns (AuditStatus status, uint256 rate) {
        rate = batch_.auditRate(FILL_TIMEOUT);
        if (rate == 0) return (AuditStatus.None, 0);
        if (block.timestamp >= batch_.auditEnd(FILL_TIMEOUT)) return (AuditStatus.Spared, rate);
        // Nothing is drawn where a slot stayed empty: who sees the draw could have a friend fill the slot, for another
        // one. An audit costs the requester no more than the replicas that it asked for.
        if (batch_.committed != batch_.slots) return (AuditStatus.Drawn, rate);
        (bytes32 value, uint256 age) = _drawSeed(batch_.seed);
        if (value == 0) return (age == 0 ? AuditStatus.Waiting : AuditStatus.Spared, rate);
        return (Audits.isDrawn(value, id, index, rate) ? AuditStatus.Drawn : AuditStatus.Spared, rate);
    }

    /// @dev The rate at which an owner's claim has a batch audited.
    /// @param asked What the specification asks for.
    /// @param stepPrice What the batch pays.
    function _auditRate(
        Deals.Deal memory deal,
        uint64 index,
        address owner,
        uint256 asked,
        uint256 stepPrice
    ) internal view returns (uint256) {
        uint256 gain = Pricing.ofResult(deal, index, Pricing.stepLimit(deal, index), stepPrice);
        uint256 burned = (deal.bond * STAKE_UNIT) / 2;
        uint256 least = Audits.leastRate(gain, burned, 0);
        // A record lowers it: where that changes nothing the record is not read.
        if (least > asked && least > 1) {
            least = Audits.leastRate(gain, burned, Records.sum(_state.records[owner], block.timestamp));
        }
        return Math.max(asked, least);
    }
}
