// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {AllotmentId, Timestamp} from "../types/Types.sol";

/// @dev The current attempt at a slot, as `IMarketTypes.Assignment`, in half a word. Bits, low to high: allotmentId
/// 32, status 6, whether the result was delivered 1, whether the holder was drawn 1, number 8, deadline 32 (once
/// revealed: contests), steps 48 (until revealed: audit rate).
type Attempt is uint256;

using Attempts for Attempt global;

/// @title One attempt of a worker at a slot of a batch
library Attempts {
    uint256 internal constant NONE = uint256(IMarketTypes.AssignmentStatus.None);
    uint256 internal constant CLAIMED = uint256(IMarketTypes.AssignmentStatus.Claimed);
    uint256 internal constant COMMITTED = uint256(IMarketTypes.AssignmentStatus.Committed);
    uint256 internal constant REVEALED = uint256(IMarketTypes.AssignmentStatus.Revealed);
    uint256 internal constant PAID = uint256(IMarketTypes.AssignmentStatus.Paid);
    uint256 internal constant RELEASED = uint256(IMarketTypes.AssignmentStatus.Released);
    uint256 internal constant EXPIRED = uint256(IMarketTypes.AssignmentStatus.Expired);
    uint256 internal constant REFUTED = uint256(IMarketTypes.AssignmentStatus.Refuted);

    uint256 private constant STATUS = 32;
    uint256 private constant STATUS_MASK = 0x3f;
    uint256 private constant DELIVERED = 1 << 38;
    uint256 private constant DRAWN = 1 << 39;
    uint256 private constant NUMBER = 40;
    uint256 private constant DEADLINE = 48;
    uint256 private constant STEPS = 80;

    /// @dev What stays of an attempt to its end: holder, status, whether it was drawn, number.
    uint256 private constant LASTING = (1 << DEADLINE) - 1;

    /// @notice The attempt of who just claimed a slot. Number, deadline and rate fit their bits.
    function claimed(
        AllotmentId holder,
        uint256 number_,
        uint256 deadline_,
        uint256 auditRate_,
        bool drawn
    ) internal pure returns (Attempt attempt) {
        attempt = Attempt.wrap(
            AllotmentId.unwrap(holder) |
                (CLAIMED << STATUS) |
                (number_ << NUMBER) |
                (deadline_ << DEADLINE) |
                (auditRate_ << STEPS)
        );
        if (drawn) attempt = Attempt.wrap(Attempt.unwrap(attempt) | DRAWN);
    }

    /// @notice The attempt in another status.
    function to(Attempt self, uint256 status_) internal pure returns (Attempt) {
        return Attempt.wrap((Attempt.unwrap(self) & ~(STATUS_MASK << STATUS)) | (status_ << STATUS));
    }

    /// @notice The attempt with its result revealed; the steps fit their bits. Its deadline is over: the same bits
    /// count contests from now on.
    function revealed(Attempt self, uint256 steps_) internal pure returns (Attempt) {
        return Attempt.wrap((Attempt.unwrap(to(self, REVEALED)) & LASTING) | (steps_ << STEPS));
    }

    /// @notice The attempt at its end. What it revealed, if it did, stays to be read.
    function ended(Attempt self, uint256 status_) internal pure returns (Attempt) {
        if (status(self) == REVEALED) return to(self, status_);
        return Attempt.wrap(Attempt.unwrap(to(self, status_)) & LASTING);
    }

    /// @notice Parts of a million with which a batch is to be audited on account of this attempt, which has not
    /// revealed.
    function auditRate(Attempt self) internal pure returns (uint256) {
        return steps(self);
    }

    /// @notice The revealed attempt with one contest more.
    function contested(Attempt self) internal pure returns (Attempt) {
        return Attempt.wrap(Attempt.unwrap(self) + (1 << DEADLINE));
    }

    /// @notice The revealed attempt with one contest less; it has one.
    function uncontested(Attempt self) internal pure returns (Attempt) {
        return Attempt.wrap(Attempt.unwrap(self) - (1 << DEADLINE));
    }

    /// @notice Challenges and data requests that are open against a revealed attempt.
    function contests(Attempt self) internal pure returns (uint256) {
        return deadline(self);
    }

    /// @notice The attempt with its outputs delivered.
    function delivered(Attempt self) internal pure returns (Attempt) {
        return Attempt.wrap(Attempt.unwrap(self) | DELIVERED);
    }

    function isDelivered(Attempt self) internal pure returns (bool) {
        return Attempt.unwrap(self) & DELIVERED != 0;
    }

    /// @notice Whether its result is public, and waits for its pay or had it.
    function stands(Attempt self) internal pure returns (bool) {
        return status(self) == REVEALED || status(self) == PAID;
    }

    /// @notice Whether the holder claimed while a lottery decided who may.
    function wasDrawn(Attempt self) internal pure returns (bool) {
        return Attempt.unwrap(self) & DRAWN != 0;
    }

    function allotmentId(Attempt self) internal pure returns (AllotmentId) {
        return AllotmentId.wrap(uint32(Attempt.unwrap(self)));
    }

    function status(Attempt self) internal pure returns (uint256) {
        return (Attempt.unwrap(self) >> STATUS) & STATUS_MASK;
    }

    function number(Attempt self) internal pure returns (uint8) {
        return uint8(Attempt.unwrap(self) >> NUMBER);
    }

    function deadline(Attempt self) internal pure returns (uint256) {
        return uint32(Attempt.unwrap(self) >> DEADLINE);
    }

    function steps(Attempt self) internal pure returns (uint256) {
        return uint48(Attempt.unwrap(self) >> STEPS);
    }

    /// @notice Whether a slot has a holder: its time may be over, but nobody has ended it.
    function isHeld(Attempt self) internal pure returns (bool) {
        uint256 now_ = status(self);
        return now_ != NONE && now_ <= REVEALED;
    }

    /// @notice The attempt as the interface shows it.
    function toAssignment(Attempt self) internal pure returns (IMarketTypes.Assignment memory) {
        return
            IMarketTypes.Assignment({
                allotmentId: allotmentId(self),
                status: IMarketTypes.AssignmentStatus(status(self)),
                turn: number(self),
                deadline: Timestamp.wrap(uint32(status(self) >= REVEALED ? 0 : deadline(self))),
                steps: uint48(status(self) >= REVEALED ? steps(self) : 0)
            });
    }
}
