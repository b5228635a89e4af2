// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketState, Undelivered} from "./MarketState.sol";
import {IConunToken} from "../interfaces/IConunToken.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {IBlockSeed, ISeed} from "../interfaces/ISeed.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {Attempt, Attempts} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Ids} from "../libraries/Ids.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {TermsBook} from "../libraries/TermsBook.sol";
import {Windows} from "../libraries/Windows.sol";
import {AllotmentId, JobId, ResultRoot} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

/// @title What all parts of the market stand on: its state, what is fixed at deployment, and how both are read
/// @dev All contracts of the market have just this storage: the others work on the market's.
abstract contract MarketBase is IMarketTypes {
    using Batches for Batches.Batch;
    using Batches for Batches.State;
    using Deals for Deals.Deal;
    using TermsBook for TermsBook.State;

    /// @notice What is fixed for ever at deployment.
    /// @param token CON.
    /// @param registry Where stake is reserved.
    /// @param seed Where the seeds of lotteries come from.
    /// @param governor The timelock that sets terms and fee receiver.
    /// @param guardian Who may stop new claims, once.
    /// @param chain Numbers of the chain.
    struct Setup {
        IConunToken token;
        IWorkerRegistry registry;
        ISeed seed;
        address governor;
        address guardian;
        ChainParameters chain;
    }

    IConunToken internal immutable TOKEN;
    IWorkerRegistry internal immutable REGISTRY;
    ISeed internal immutable SEED;
    address internal immutable GOVERNOR;
    address internal immutable GUARDIAN;
    /// @dev Whether seeds are hashes of blocks, which can be seen from here without a call.
    bool private immutable OF_BLOCKS;

    uint32 internal immutable MIN_COMMIT_TIMEOUT;
    uint32 internal immutable MIN_WINDOW;
    uint32 internal immutable REVEAL_FLOOR;
    uint32 internal immutable FILL_TIMEOUT;
    uint32 internal immutable MAX_POSTING;
    uint32 internal immutable LOTTERY_BLOCKS;

    MarketState internal _state;

    constructor(Setup memory setup_) {
        TOKEN = setup_.token;
        REGISTRY = setup_.registry;
        SEED = setup_.seed;
        OF_BLOCKS = _isOfBlocks(setup_.seed);
        GOVERNOR = setup_.governor;
        GUARDIAN = setup_.guardian;
        MIN_COMMIT_TIMEOUT = setup_.chain.minCommitTimeout;
        MIN_WINDOW = setup_.chain.minWindow;
        REVEAL_FLOOR = setup_.chain.revealFloor;
        FILL_TIMEOUT = setup_.chain.fillTimeout;
        MAX_POSTING = setup_.chain.maxPosting;
        LOTTERY_BLOCKS = setup_.chain.lotteryBlocks;
    }

    function _chainParameters() internal view returns (ChainParameters memory) {
        return
            ChainParameters({
                minCommitTimeout: MIN_COMMIT_TIMEOUT,
                minWindow: MIN_WINDOW,
                revealFloor: REVEAL_FLOOR,
                fillTimeout: FILL_TIMEOUT,
                maxPosting: MAX_POSTING,
                lotteryBlocks: LOTTERY_BLOCKS
            });
    }

    // ------------------------------------------------------------------ seeds

    /// @dev As `ISeed.next`.
    function _nextSeed() internal view returns (uint256) {
        return OF_BLOCKS ? SafeCast.toUint32(block.number) : SEED.next();
    }

    /// @dev As `ISeed.draw`.
    function _drawSeed(uint256 number) internal view returns (bytes32 value, uint256 age) {
        if (OF_BLOCKS && block.number > number) {
            // Zero for all but the last 256 blocks.
            value = blockhash(number);
            if (value != 0) return (value, block.number - number);
        }
        return SEED.draw(uint32(number));
    }

    /// @dev Whoever does not say so has seeds of its own.
    function _isOfBlocks(ISeed seed_) private view returns (bool) {
        (bool success, bytes memory said) = address(seed_).staticcall(abi.encodeCall(IBlockSeed.isOfBlocks, ()));
        return success && said.length == 32 && abi.decode(said, (uint256)) == 1;
    }

    // ------------------------------------------------------------------ jobs

    /// @dev Reads a job that was posted into memory that the caller made: a returned struct would be made twice.
    function _load(Deals.Deal memory deal, JobSpec calldata spec) internal view {
        deal.read(spec, _state.terms.wordOf(spec.terms));
        deal.id = Ids.job(spec);
        deal.setWord(_state.jobs[deal.id]);
        if (deal.postedAt == 0) revert JobUnknown(deal.id);
    }

    function _saveJob(Deals.Deal memory deal) internal {
        _state.jobs[deal.id] = deal.toWord();
    }

    /// @dev A job that names a resolver names one that was added.
    function _isDisabled(Deals.Deal memory deal) internal view returns (bool) {
        return
            TermsBook.hasDisabled(deal.terms) &&
            deal.isProvable() &&
            _state.resolvers[deal.resolver].status == ResolverStatus.Void;
    }

    /// @dev Since when the job's resolver gets no new work; zero: it does, or the job has none.
    function _closedAt(Deals.Deal memory deal) internal view returns (uint256) {
        return TermsBook.hasDisabled(deal.terms) ? _state.resolvers[deal.resolver].closedAt : 0;
    }

    /// @dev The time as a job's ramp counts it: it rests while the guardian lets nobody begin a batch.
    function _rampClock(Deals.Deal memory deal) internal view returns (uint256) {
        uint256 until = TermsBook.stopOf(deal.terms);
        if (until <= deal.postedAt) return block.timestamp;
        return block.timestamp + Math.max(_state.stoppedAt, deal.postedAt) - Math.min(until, block.timestamp);
    }

    // ------------------------------------------------------------------ batches and slots

    /// @dev Reads a batch into memory that the caller made, as `_load` does a job.
    function _loadBatch(
        Batches.Batch memory batch_,
        JobId id,
        uint64 index
    ) internal view returns (Batches.State storage state) {
        state = _state.batches[id][index];
        state.read(batch_);
    }

    /// @dev The root of a settled batch: that of any slot that was paid.
    function _accepted(Batches.State storage state, Batches.Batch memory batch_) internal view returns (ResultRoot) {
        if (batch_.status != Batches.SETTLED) return ResultRoot.wrap(0);
        uint256 slot = 0;
        while (batch_.get(slot).status() != Attempts.PAID) slot++;
        return ResultRoot.wrap(state.vote(slot));
    }

    function _isLapsed(Attempt attempt) internal view returns (bool) {
        return attempt.status() == Attempts.CLAIMED && block.timestamp > attempt.deadline();
    }

    /// @dev Whether the attempt at slot 0 is a claim that is old enough to be taken over. One whose time is over
    /// expires instead, with its penalty.
    function _isOpenToBackup(Deals.Deal memory deal, Attempt attempt) internal view returns (bool) {
        if (attempt.status() != Attempts.CLAIMED || block.timestamp > attempt.deadline()) return false;
        uint256 delay = deal.backupDelay();
        return delay != 0 && block.timestamp + deal.commitTimeout >= attempt.deadline() + delay;
    }

    function _requireBatch(Deals.Deal memory deal, uint64 index) internal pure {
        if (!Pricing.hasBatch(deal, index)) revert BatchOutOfRange(deal.id, index, uint64(Pricing.batches(deal)));
    }

    function _requireSlot(JobId id, uint64 index, uint8 slot, Batches.Batch memory batch_) internal pure {
        if (slot >= batch_.slots) revert SlotOutOfRange(id, index, slot, uint8(batch_.slots));
    }

    function _requireClaimed(
        JobId id,
        uint64 index,
        uint8 slot,
        Batches.Batch memory batch_
    ) internal pure returns (Attempt attempt) {
        _requireSlot(id, index, slot, batch_);
        attempt = batch_.get(slot);
        if (attempt.status() != Attempts.CLAIMED) {
            revert AssignmentNotClaimed(id, index, slot, AssignmentStatus(attempt.status()));
        }
    }

    /// @dev The sender is operator or owner of the attempt.
    function _requireHolder(JobId id, uint64 index, uint8 slot, Attempt attempt) internal view {
        if (
            msg.sender != REGISTRY.allotmentOperator(attempt.allotmentId()) &&
            msg.sender != REGISTRY.allotmentOwner(attempt.allotmentId())
        ) revert NotAssignmentHolder(id, index, slot, msg.sender);
    }

    /// @dev The sender holds a claim of the slot that has time left.
    function _requireOwnClaim(
        JobId id,
        uint64 index,
        uint8 slot,
        Batches.Batch memory batch_
    ) internal view returns (Attempt attempt) {
        attempt = _requireClaimed(id, index, slot, batch_);
        if (block.timestamp > attempt.deadline()) revert ClaimExpired(id, index, slot, attempt.deadline());
        _requireHolder(id, index, slot, attempt);
    }

    // ------------------------------------------------------------------ windows

    /// @dev When the results of a batch can be paid, all of them being there. One held result holds the batch.
    /// @param agreed Whether all that stand are the same.
    function _windowEnd(
        Deals.Deal memory deal,
        uint64 index,
        Batches.Batch memory batch_,
        bool agreed
    ) internal view returns (uint256 endsAt) {
        endsAt = Windows.end(deal, index, batch_, agreed, MIN_WINDOW);
        if (deal.replaySpeed() == 0) return endsAt;
        for (uint256 i = 0; i < batch_.slots; i++) {
            Attempt attempt = batch_.get(i);
            if (attempt.status() == Attempts.REVEALED && _state.holds[deal.id][attempt.allotmentId()] != 0) {
                return Windows.heldEnd(deal, index, batch_, endsAt, REVEAL_FLOOR);
            }
        }
    }

    /// @dev Counts a contest or a refutation towards the hold on an allotment's results, or takes back a contest that
    /// was counted.
    function _countHold(Deals.Deal memory deal, Attempt attempt, bool adds) internal {
        if (deal.replaySpeed() == 0) return;
        mapping(AllotmentId => uint256) storage holds = _state.holds[deal.id];
        uint256 count = holds[attempt.allotmentId()];
        unchecked {
            holds[attempt.allotmentId()] = adds ? count + 1 : count - 1;
        }
    }

    // ------------------------------------------------------------------ money

    function _undelivered(
        JobId id,
        uint64 index,
        uint256 slot,
        Attempt attempt
    ) internal view returns (Undelivered storage) {
        return _state.undelivered[Ids.assignment(id, index, slot, attempt.number())];
    }

    /// @dev CON moves all of it or reverts.
    function _send(address to, uint256 amount) internal {
        TOKEN.transfer(to, amount);
    }

    /// @dev Takes what the sender has approved.
    function _collect(uint256 amount) internal {
        TOKEN.transferFrom(msg.sender, address(this), amount);
    }

    function _takePrepaid(uint256 amount) internal {
        uint256 balance = _state.deposits[msg.sender];
        if (balance < amount) revert PrepaidTooLow(msg.sender, balance, amount);
        _setPrepaid(balance - amount);
    }

    function _setPrepaid(uint256 balance) internal {
        _state.deposits[msg.sender] = balance;
        emit PrepaidChanged(msg.sender, balance);
    }
}
