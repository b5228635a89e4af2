// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Attempt, Attempts} from "./Attempts.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {LowLevel} from "./LowLevel.sol";
import {Timestamp} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title A batch with its slots: how it is stored, and its clock
/// @notice A round has two parts that never overlap. First slots are filled with commitments, and nothing is public;
/// then results are revealed, and nobody new is let in: what can be seen can be copied.
library Batches {
    /// @dev Slots that a batch can have: what a tally compares stays bounded.
    uint256 internal constant MAX_SLOTS = 16;

    /// @dev Place of the first slot's vote among the words.
    uint256 private constant VOTES = 9;

    uint256 internal constant OPEN = uint256(IMarketTypes.BatchStatus.Open);
    uint256 internal constant REVEALED_ALL = uint256(IMarketTypes.BatchStatus.Revealed);
    uint256 internal constant SETTLED = uint256(IMarketTypes.BatchStatus.Settled);
    uint256 internal constant REFUNDED = uint256(IMarketTypes.BatchStatus.Refunded);

    /// @dev How far an audit is: somebody claimed its slot; before that, beside an empty slot, its lottery was begun.
    uint256 internal constant AUDIT_OPENED = 1;
    uint256 internal constant AUDIT_OFFERED = 2;

    /// @dev Half words: the header, then one for each slot. Then one word a slot for its commitment, later its root.
    struct State {
        uint256[25] words;
        mapping(address owner => bool) barred;
    }

    /// @notice A batch in memory, as `IMarketTypes.Batch`, with the current attempts at its slots. There may be more
    /// attempts than slots, because whole words are read. Full words: nothing is masked or checked again.
    /// @param heldFor Seconds that others held the batch and gave it back; only while nobody holds it.
    /// @param seed Number of the seed that draws its audit, and who may take it; zero: none is drawn.
    /// @param audited `AUDIT_OPENED`, `AUDIT_OFFERED` or zero.
    /// @param quorum Commitments without which nothing may be revealed.
    struct Batch {
        uint256 firstClaimedAt;
        uint256 fillDeadline;
        uint256 revealedAt;
        uint256 heldFor;
        uint256 seed;
        uint256 status;
        uint256 audited;
        uint256 quorum;
        uint256 slots;
        uint256 committed;
        uint256 round;
        Attempt[] attempts;
    }

    // ------------------------------------------------------------------ storage

    /// @notice Reads a batch. One that was never claimed has no slots.
    function load(State storage self) internal view returns (Batch memory batch) {
        read(self, batch);
    }

    /// @notice The same into memory that the caller made, and may have used for another batch.
    function read(State storage self, Batch memory batch) internal view {
        uint256 word = LowLevel.read(self, 0);
        batch.firstClaimedAt = uint32(word);
        batch.fillDeadline = uint32(word >> 32);
        batch.status = (word >> 96) & 3;
        batch.audited = (word >> 98) & 3;
        batch.quorum = (word >> 100) & 31;
        batch.slots = (word >> 105) & 127;
        batch.committed = uint8(word >> 112);
        batch.round = uint8(word >> 120);
        // One number with three meanings, which exclude each other.
        uint256 number = uint32(word >> 64);
        (batch.revealedAt, batch.heldFor, batch.seed) = (0, 0, 0);
        if (batch.status != OPEN) batch.revealedAt = number;
        else if (batch.firstClaimedAt == 0) batch.heldFor = number;
        else batch.seed = number;
        // Odd: the first word holds one slot, every further word two.
        uint256 length = batch.slots | 1;
        if (batch.attempts.length != length) batch.attempts = LowLevel.attemptsOf(length);
        Attempt[] memory attempts = batch.attempts;
        LowLevel.put(attempts, 0, Attempt.wrap(word >> 128));
        unchecked {
            for (uint256 i = 1; i < length; i += 2) _loadPair(self, attempts, i);
        }
    }

    /// @notice Writes a batch back, all words that were read. Bits of the header, low to high: firstClaimedAt 32,
    /// fillDeadline 32, revealedAt or heldFor or seed 32, status 2, audited 2, quorum 5, slots 7, committed 8, round 8.
    function save(State storage self, Batch memory batch) internal {
        uint256 number = batch.revealedAt;
        if (batch.status == OPEN) number = batch.firstClaimedAt == 0 ? batch.heldFor : batch.seed;
        uint256 word =
            batch.firstClaimedAt |
                (batch.fillDeadline << 32) |
                (number << 64) |
                (batch.status << 96) |
                (batch.audited << 98) |
                (batch.quorum << 100) |
                (batch.slots << 105) |
                (batch.committed << 112) |
                (batch.round << 120);
        Attempt[] memory attempts = batch.attempts;
        LowLevel.write(self, 0, word | (Attempt.unwrap(LowLevel.get(attempts, 0)) << 128));
        unchecked {
            for (uint256 i = 1; i < attempts.length; i += 2) {
                LowLevel.write(
                    self,
                    (i + 1) / 2,
                    Attempt.unwrap(attempts[i]) | (Attempt.unwrap(attempts[i + 1]) << 128)
                );
            }
        }
    }

    /// @dev Reads the attempts at a slot of odd number and the next one, which share a word.
    function _loadPair(State storage self, Attempt[] memory attempts, uint256 slot) private view {
        uint256 word = LowLevel.read(self, (slot + 1) / 2);
        attempts[slot] = Attempt.wrap(uint128(word));
        attempts[slot + 1] = Attempt.wrap(word >> 128);
    }

    /// @notice Reads the current attempt at one slot, whether it was opened or not; none beyond the last there can be.
    function attemptAt(State storage self, uint256 slot) internal view returns (Attempt) {
        if (slot >= MAX_SLOTS) return Attempt.wrap(0);
        uint256 half = slot + 1;
        return Attempt.wrap(uint128(LowLevel.read(self, half / 2) >> (128 * (half % 2))));
    }

    /// @notice A slot's commitment, or root once it was revealed.
    function vote(State storage self, uint256 slot) internal view returns (bytes32) {
        return bytes32(LowLevel.read(self, VOTES + slot));
    }

    /// @notice Writes a slot's commitment or root. The slot is one that was opened.
    function setVote(State storage self, uint256 slot, bytes32 value) internal {
        LowLevel.write(self, VOTES + slot, uint256(value));
    }

    // ------------------------------------------------------------------ slots

    /// @notice The current attempt at a slot that the batch has: nothing checks that again.
    function get(Batch memory self, uint256 slot) internal pure returns (Attempt) {
        return LowLevel.get(self.attempts, slot);
    }

    /// @notice Sets the current attempt at a slot that the batch has.
    function put(Batch memory self, uint256 slot, Attempt attempt) internal pure {
        LowLevel.put(self.attempts, slot, attempt);
    }

    // ------------------------------------------------------------------ filling

    /// @notice Gives a batch that nobody holds its slots.
    function open(Batch memory self, uint256 slots, uint256 quorum) internal pure {
        self.slots = slots;
        self.quorum = quorum;
        // Loading a batch that was never claimed made one attempt.
        if (self.attempts.length < slots) self.attempts = new Attempt[](slots | 1);
    }

    /// @notice Opens one more slot, for an audit, until the time to fill it is over.
    function openAudit(Batch memory self, State storage state, uint256 fillTimeout) internal view {
        self.fillDeadline = auditEnd(self, fillTimeout);
        self.audited = AUDIT_OPENED;
        uint256 slot = self.slots++;
        Attempt[] memory before = self.attempts;
        if (slot < before.length) return;
        Attempt[] memory attempts = new Attempt[](slot + 2);
        for (uint256 i = 0; i < slot; i++) attempts[i] = before[i];
        // It may have been open in an earlier round.
        _loadPair(state, attempts, slot);
        self.attempts = attempts;
    }

    /// @notice A slot's result was committed to. When it was the last slot, or the time to fill is over already,
    /// revealing is open from now on.
    function commit(Batch memory self, uint256 slot, uint256 fillTimeout) internal view returns (Attempt attempt) {
        attempt = get(self, slot).to(Attempts.COMMITTED);
        put(self, slot, attempt);
        unchecked {
            self.committed++;
            if (self.committed == self.slots) self.fillDeadline = block.timestamp;
            else if (self.fillDeadline == 0) self.fillDeadline = block.timestamp + fillTimeout;
            else self.fillDeadline = Math.max(self.fillDeadline, block.timestamp);
        }
    }

    /// @notice A claim ended without a commitment: where somebody has committed, others have that much time from then
    /// on to fill the slot.
    function vacate(Batch memory self, uint256 endedAt, uint256 time) internal pure {
        if (self.fillDeadline != 0) self.fillDeadline = Math.max(self.fillDeadline, endedAt + time);
    }

    /// @notice When the time to fill the slots of a batch is over, somebody having committed. A claim without a
    /// commitment counts as one that ends at its deadline, whether anybody has ended it or not.
    function fillEnd(Batch memory self, uint256 fillTimeout) internal pure returns (uint256 end) {
        end = self.fillDeadline;
        for (uint256 i = 0; i < self.slots; i++) {
            Attempt attempt = get(self, i);
            if (attempt.status() == Attempts.CLAIMED) end = Math.max(end, attempt.deadline() + fillTimeout);
        }
    }

    /// @notice Whether no slot can be filled any more in this round.
    function isFilled(Batch memory self, uint256 fillTimeout) internal view returns (bool) {
        if (self.committed == 0) return false;
        return self.committed == self.slots || block.timestamp >= fillEnd(self, fillTimeout);
    }

    // ------------------------------------------------------------------ audits

    /// @notice Parts of a million with which the batch is drawn for an audit: the most of all who have committed. Zero
    /// where none is drawn: slots can still be filled, the audit's is open already, or something is public.
    function auditRate(Batch memory self, uint256 fillTimeout) internal view returns (uint256 rate) {
        if (self.status != OPEN || self.seed == 0 || self.audited == AUDIT_OPENED) return 0;
        if (!isFilled(self, fillTimeout)) return 0;
        for (uint256 i = 0; i < self.slots; i++) {
            Attempt attempt = get(self, i);
            if (attempt.status() == Attempts.REVEALED) return 0;
            if (attempt.status() == Attempts.COMMITTED) rate = Math.max(rate, attempt.auditRate());
        }
    }

    /// @notice Until when the slot of an audit can be claimed: as long as others could fill the slots before.
    function auditEnd(Batch memory self, uint256 fillTimeout) internal pure returns (uint256) {
        return fillEnd(self, fillTimeout) + fillTimeout;
    }

    // ------------------------------------------------------------------ results

    /// @notice How many slots are in a state.
    function count(Batch memory self, uint256 status) internal pure returns (uint256 number) {
        for (uint256 i = 0; i < self.slots; i++) {
            if (get(self, i).status() == status) number++;
        }
    }

    /// @notice Whether a slot is in a state.
    function has(Batch memory self, uint256 status) internal pure returns (bool) {
        for (uint256 i = 0; i < self.slots; i++) {
            if (get(self, i).status() == status) return true;
        }
        return false;
    }

    /// @notice Whether anything is open against a result.
    function isContested(Batch memory self) internal pure returns (bool) {
        for (uint256 i = 0; i < self.slots; i++) {
            Attempt attempt = get(self, i);
            if (attempt.status() == Attempts.REVEALED && attempt.contests() != 0) return true;
        }
        return false;
    }

    /// @notice All that will be revealed is there: its window begins.
    function beginWindow(Batch memory self) internal view {
        self.status = REVEALED_ALL;
        self.revealedAt = block.timestamp;
    }

    // ------------------------------------------------------------------ views

    /// @notice A batch's header as the interface shows it.
    function toBatch(Batch memory self) internal pure returns (IMarketTypes.Batch memory) {
        return
            IMarketTypes.Batch({
                firstClaimedAt: Timestamp.wrap(uint32(self.firstClaimedAt)),
                fillDeadline: Timestamp.wrap(uint32(self.fillDeadline)),
                revealedAt: Timestamp.wrap(uint32(self.revealedAt)),
                status: IMarketTypes.BatchStatus(self.status),
                slots: uint8(self.slots),
                committed: uint8(self.committed),
                round: uint8(self.round)
            });
    }
}
