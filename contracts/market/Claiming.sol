// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Drawing} from "./Drawing.sol";
import {Pooling} from "./Pooling.sol";
import {Reserving} from "./Reserving.sol";
import {IMarketWork} from "../interfaces/IMarketWork.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Lottery} from "../libraries/Lottery.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {TermsBook} from "../libraries/TermsBook.sol";
import {AllotmentId, JobId} from "../types/Types.sol";

/// @title The market for workers until they commit: claim, claimAndCommit, commit, and claims of what is still free
/// @notice Beginning a batch takes an open job with an open resolver, in time, that no guardian holds up. A batch that
/// somebody has committed to can be filled to its end whatever has happened since: otherwise one could get a result and
/// leave its maker alone, or lie without an audit. Version 2 has backups: a claim that is old enough can be taken over
/// by another owner that commits to a result at once.
abstract contract Claiming is IMarketWork, Reserving, Drawing, Pooling {
    using Batches for Batches.Batch;
    using Batches for Batches.State;
    using Deals for Deals.Deal;
    using Lottery for Lottery.State;

    /// @notice Who claims in a call.
    /// @param allotmentId The operator's allotment.
    /// @param owner Its owner.
    /// @param asked Audit rate that the specification asks for.
    /// @param lottery The job's lottery.
    struct Claimant {
        AllotmentId allotmentId;
        address owner;
        uint256 asked;
        Lottery.State lottery;
    }

    /// @inheritdoc IMarketWork
    function claim(JobSpec calldata spec, Claim[] calldata claims) external {
        _claim(spec, claims, false);
    }

    /// @inheritdoc IMarketWork
    function claimFree(JobSpec calldata spec, Claim[] calldata claims) external {
        _claim(spec, claims, true);
    }

    /// @inheritdoc IMarketWork
    function claimAndCommit(JobSpec calldata spec, ClaimAndCommit[] calldata claims) external {
        _claimAndCommit(spec, claims, false);
    }

    /// @inheritdoc IMarketWork
    function claimFreeAndCommit(JobSpec calldata spec, ClaimAndCommit[] calldata claims) external {
        _claimAndCommit(spec, claims, true);
    }

    /// @inheritdoc IMarketWork
    function commit(JobId jobId, Commit[] calldata commits) external {
        Batches.Batch memory batch_;
        for (uint256 i = 0; i < commits.length; i++) {
            Commit calldata one = commits[i];
            (uint64 index, uint8 slot) = (one.batch, one.slot);
            Batches.State storage state = _loadBatch(batch_, jobId, index);
            _requireOwnClaim(jobId, index, slot, batch_);
            _commit(jobId, index, slot, one.commitment, state, batch_);
        }
    }

    /// @inheritdoc IMarketWork
    function beginAuditLottery(JobId jobId, uint64 index) external {
        Batches.Batch memory batch_;
        Batches.State storage state = _loadBatch(batch_, jobId, index);
        (AuditStatus status, ) = _auditStatus(jobId, index, batch_);
        bool isDue = status == AuditStatus.Drawn && batch_.committed != batch_.slots && batch_.audited == 0;
        if (!isDue || LOTTERY_BLOCKS == 0) revert AuditLotteryNotDue(jobId, index);
        (batch_.audited, batch_.seed) = (Batches.AUDIT_OFFERED, _nextSeed());
        state.save(batch_);
        emit AuditLotteryBegun(jobId, index);
    }

    // ------------------------------------------------------------------ internal

    /// @param skips Whether what others were faster with is left out.
    function _claim(JobSpec calldata spec, Claim[] calldata claims, bool skips) private {
        Deals.Deal memory deal;
        Claimant memory claimant;
        _beginClaims(deal, claimant, spec, claims.length);
        Batches.Batch memory batch_;
        uint256 taken = 0;
        for (uint256 i = 0; i < claims.length; i++) {
            (uint64 index, uint8 slot) = (claims[i].batch, claims[i].slot);
            Batches.State storage state = _loadBatch(batch_, deal.id, index);
            if (skips && !_isFree(deal, index, slot, batch_)) continue;
            _take(deal, claimant, index, slot, state, batch_, false);
            state.save(batch_);
            taken++;
        }
        _endClaims(deal, claimant, claims.length, taken);
    }

    /// @param skips As in `_claim`.
    function _claimAndCommit(JobSpec calldata spec, ClaimAndCommit[] calldata claims, bool skips) private {
        Deals.Deal memory deal;
        Claimant memory claimant;
        _beginClaims(deal, claimant, spec, claims.length);
        Batches.Batch memory batch_;
        uint256 taken = 0;
        for (uint256 i = 0; i < claims.length; i++) {
            ClaimAndCommit calldata one = claims[i];
            (uint64 index, uint8 slot) = (one.batch, one.slot);
            Batches.State storage state = _loadBatch(batch_, deal.id, index);
            bool isBackup = slot == 0 && _displace(deal, claimant.owner, one, batch_);
            if (skips && !_isFree(deal, index, slot, batch_)) continue;
            _take(deal, claimant, index, slot, state, batch_, isBackup);
            uint8 number = batch_.get(slot).number();
            if (one.turn != number) revert TurnMismatch(deal.id, index, slot, one.turn, number);
            _commit(deal.id, index, slot, one.commitment, state, batch_);
            taken++;
        }
        _endClaims(deal, claimant, claims.length, taken);
    }

    /// @dev What holds for all claims of a call; reserves their bonds.
    function _beginClaims(
        Deals.Deal memory deal,
        Claimant memory claimant,
        JobSpec calldata spec,
        uint256 number
    ) private {
        _load(deal, spec);
        if (_isDisabled(deal)) revert ResolverVoid(deal.resolver);
        if (deal.isProvable()) {
            (claimant.allotmentId, claimant.owner) = REGISTRY.reserveFor(deal.resolver, msg.sender, deal.bond * number);
            claimant.asked = spec.auditRate;
        } else {
            (claimant.allotmentId, claimant.owner) = REGISTRY.reserve(msg.sender, deal.bond * number);
        }
        _requirePoolMember(deal, claimant.owner);
        _readLottery(claimant.lottery, deal, claimant.owner);
    }

    /// @dev Writes the job, and gives back the bonds of what was left out.
    function _endClaims(Deals.Deal memory deal, Claimant memory claimant, uint256 asked, uint256 taken) private {
        if (taken != asked) {
            if (taken == 0) revert NothingFree(deal.id);
            REGISTRY.release(claimant.allotmentId, deal.bond * (asked - taken));
        }
        _saveJob(deal);
    }

    /// @dev Whether nobody has taken a slot, or the last of the budget, since the claimant looked. Whatever else is in
    /// the way of the claim is an error.
    function _isFree(
        Deals.Deal memory deal,
        uint64 index,
        uint8 slot,
        Batches.Batch memory batch_
    ) private view returns (bool) {
        _requireBatch(deal, index);
        if (batch_.status != Batches.OPEN) return false;
        if (slot < batch_.slots) {
            Attempt attempt = batch_.get(slot);
            if (attempt.isHeld() && !_isLapsed(attempt)) return false;
        }
        return batch_.firstClaimedAt != 0 || deal.free >= Pricing.worstCase(deal, index);
    }

    /// @dev Ends another owner's claim of slot 0 if a backup may take it over. Its holder loses nothing and is not
    /// barred, and the batch keeps its price and its reservation.
    /// @return Whether it did: then the caller takes the slot, or reverts.
    function _displace(
        Deals.Deal memory deal,
        address owner,
        ClaimAndCommit calldata backup,
        Batches.Batch memory batch_
    ) private returns (bool) {
        Attempt attempt = batch_.get(0);
        if (!_isOpenToBackup(deal, attempt)) return false;
        // With another turn, the sender has not seen this claim.
        if (backup.turn != uint256(attempt.number()) + 1) return false;
        if (REGISTRY.allotmentOwner(attempt.allotmentId()) == owner) return false;
        batch_.put(0, attempt.ended(Attempts.RELEASED));
        _freeBond(deal, attempt);
        emit AssignmentReleased(deal.id, backup.batch, attempt.allotmentId(), 0, attempt.number(), 0);
        return true;
    }

    /// @dev Makes the claimant the holder of a slot. The caller writes batch and job.
    /// @param isBackup Whether it has displaced the slot's holder.
    function _take(
        Deals.Deal memory deal,
        Claimant memory claimant,
        uint64 index,
        uint8 slot,
        Batches.State storage state,
        Batches.Batch memory batch_,
        bool isBackup
    ) private {
        _requireBatch(deal, index);
        if (batch_.slots == 0) batch_.open(deal.firstSlots(), deal.quorum());
        Lottery.State memory lottery = claimant.lottery;
        if (slot == batch_.slots) lottery = _openAudit(deal, claimant.owner, index, state, batch_);
        _requireSlot(deal.id, index, slot, batch_);
        _requireFree(deal, index, slot, state, batch_);
        _requireInTime(deal, index, batch_, isBackup);
        _requireNewOwner(deal.id, claimant, index, state, batch_);
        if (!lottery.mayClaim(deal.id, index, slot, claimant.owner)) {
            revert NotDrawnYet(deal.id, index, slot, claimant.owner);
        }

        uint256 worst = Pricing.worstCase(deal, index);
        if (batch_.firstClaimedAt == 0) _reserveBudget(deal, worst, batch_);
        uint256 stepPrice = Pricing.stepPriceAt(deal, batch_, slot);
        // Whoever audits is not audited, or there would be no end.
        uint256 rate =
            deal.isProvable() && !Pricing.isAudit(deal, slot)
                ? _auditRate(deal, index, claimant.owner, claimant.asked, stepPrice)
                : 0;
        uint8 number = _nextNumber(deal.id, index, slot, batch_.get(slot));
        uint256 deadline;
        unchecked {
            // The time is at most a month.
            deadline = block.timestamp + deal.commitTimeout;
        }
        batch_.put(slot, Attempts.claimed(claimant.allotmentId, number, deadline, rate, !lottery.open));
        emit BatchClaimed(
            deal.id,
            index,
            claimant.owner,
            msg.sender,
            claimant.allotmentId,
            slot,
            number,
            deadline,
            stepPrice,
            worst
        );
    }

    /// @dev The slot behind the last one is open if the batch was drawn for an audit. It has a lottery of its own.
    function _openAudit(
        Deals.Deal memory deal,
        address owner,
        uint64 index,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private returns (Lottery.State memory lottery) {
        (AuditStatus status, ) = _auditStatus(deal.id, index, batch_);
        if (status != AuditStatus.Drawn) return lottery;
        lottery = _auditLottery(deal, batch_, owner);
        batch_.openAudit(state, FILL_TIMEOUT);
        emit AuditOpened(deal.id, index, uint8(batch_.slots));
    }

    /// @dev Every claim of a slot is an attempt of its own.
    function _nextNumber(JobId id, uint64 index, uint8 slot, Attempt last) private pure returns (uint8 number) {
        number = last.number();
        if (last.status() == Attempts.NONE) return number;
        if (number == type(uint8).max) revert TurnsExhausted(id, index, slot);
        return number + 1;
    }

    /// @dev A claim displaces one whose time is over; any other holder stays.
    function _requireFree(
        Deals.Deal memory deal,
        uint64 index,
        uint8 slot,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private {
        if (batch_.status != Batches.OPEN) revert BatchNotOpen(deal.id, index, BatchStatus(batch_.status));
        Attempt attempt = batch_.get(slot);
        if (_isLapsed(attempt)) {
            _expire(deal, index, slot, state, batch_);
        } else if (attempt.isHeld()) {
            revert SlotTaken(deal.id, index, slot, AssignmentStatus(attempt.status()));
        }
    }

    /// @dev Once the time to fill is over results are public: nobody new is let in. A backup finishes a batch that
    /// was begun, so neither the job's closing nor its posting deadline stops it.
    function _requireInTime(
        Deals.Deal memory deal,
        uint64 index,
        Batches.Batch memory batch_,
        bool isBackup
    ) private view {
        if (batch_.committed != 0) {
            if (batch_.isFilled(FILL_TIMEOUT)) revert FillIsOver(deal.id, index, batch_.fillDeadline);
            return;
        }
        if (deal.seed == 0 && !isBackup) revert JobIsClosed(deal.id);
        if (_closedAt(deal) != 0) revert ResolverVoid(deal.resolver);
        if (block.timestamp >= deal.postingDeadline && !isBackup) revert PostingIsOver(deal.id, deal.postingDeadline);
        uint256 stopped = TermsBook.stopOf(deal.terms);
        if (block.timestamp < stopped) revert ClaimsAreStopped(stopped);
    }

    /// @dev The owner holds no slot of the batch, and left none of it.
    function _requireNewOwner(
        JobId id,
        Claimant memory claimant,
        uint64 index,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private view {
        // Only where a slot changed hands can anybody be barred.
        bool changed = batch_.round != 0;
        for (uint256 i = 0; i < batch_.slots; i++) {
            Attempt other = batch_.get(i);
            bool held = other.isHeld();
            if (held && REGISTRY.allotmentOwner(other.allotmentId()) == claimant.owner) {
                revert OwnerAlreadyInBatch(id, index, claimant.owner);
            }
            if (other.number() != 0 || (!held && other.status() != Attempts.NONE)) changed = true;
        }
        if (changed && state.barred[claimant.owner]) revert OwnerBarred(id, index, claimant.owner);
    }

    /// @dev Commits to a result and writes the batch.
    function _commit(
        JobId id,
        uint64 index,
        uint8 slot,
        bytes32 commitment,
        Batches.State storage state,
        Batches.Batch memory batch_
    ) private {
        if (commitment == 0) revert CommitmentZero();
        Attempt attempt = batch_.commit(slot, FILL_TIMEOUT);
        // The seed decides later than the last commitment whether the batch is audited.
        if (attempt.auditRate() != 0) batch_.seed = _nextSeed();
        state.setVote(slot, commitment);
        state.save(batch_);
        emit ResultCommitted(id, index, attempt.allotmentId(), slot, attempt.number(), commitment);
    }
}
