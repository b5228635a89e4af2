// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Attempt, Attempts} from "./Attempts.sol";
import {Batches} from "./Batches.sol";
import {Deals} from "./Deals.sol";
import {Pricing} from "./Pricing.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title How long results wait for their payment, so that they can be challenged
library Windows {
    using Batches for Batches.Batch;
    using Deals for Deals.Deal;

    /// @dev Steps a second that the slowest machine manages for which times are made.
    uint256 internal constant SLOWEST_STEPS = 20_000_000;

    /// @dev No window is longer, whether it is held or not.
    uint256 internal constant LONGEST = 30 days;

    /// @dev What a hold adds even on a chain whose own clocks are a few seconds.
    uint256 private constant HOLD_MARGIN = 1 minutes;

    /// @dev The short window's share of the long one.
    uint256 private constant SHORTER = 4;

    /// @notice Seconds that running a batch once more takes.
    function replay(Deals.Deal memory deal, uint256 index) internal pure returns (uint256) {
        return Pricing.stepLimit(deal, index) / SLOWEST_STEPS;
    }

    /// @notice Seconds of the window of a result with so many steps, unless it is held or shortened.
    function length(Deals.Deal memory deal, uint256 steps) internal pure returns (uint256) {
        uint256 speed = deal.replaySpeed();
        return speed == 0 ? deal.challengeWindow : Math.min(deal.challengeWindow + steps / speed, LONGEST);
    }

    /// @notice When the results of a batch can be paid, all of them being there, unless it is held.
    /// @param agreed Whether all that stand are the same.
    /// @param minWindow Inclusion time of the chain.
    function end(
        Deals.Deal memory deal,
        uint256 index,
        Batches.Batch memory batch,
        bool agreed,
        uint256 minWindow
    ) internal pure returns (uint256) {
        uint256 duration = deal.challengeWindow;
        if (deal.replaySpeed() != 0) {
            duration = length(deal, Math.min(_mostSteps(batch), Pricing.stepLimit(deal, index)));
        } else if (deal.isProvable() && agreed && _areConfirmed(batch)) {
            duration = Math.min(duration, Math.max(minWindow + replay(deal, index), duration / SHORTER));
        }
        unchecked {
            // A time and one of its lengths.
            return batch.revealedAt + duration;
        }
    }

    /// @notice The end of a held window: later by the slowest machine's replay and the time to send transactions.
    /// @param usualEnd As `end`.
    /// @param revealFloor Of the chain.
    function heldEnd(
        Deals.Deal memory deal,
        uint256 index,
        Batches.Batch memory batch,
        uint256 usualEnd,
        uint256 revealFloor
    ) internal pure returns (uint256) {
        unchecked {
            // Times and lengths are below 2^48.
            return Math.min(usualEnd + replay(deal, index) + revealFloor + HOLD_MARGIN, batch.revealedAt + LONGEST);
        }
    }

    /// @dev The most steps of any result that stands.
    function _mostSteps(Batches.Batch memory batch) private pure returns (uint256 steps) {
        for (uint256 i = 0; i < batch.slots; i++) {
            Attempt attempt = batch.get(i);
            if (attempt.status() == Attempts.REVEALED) steps = Math.max(steps, attempt.steps());
        }
    }

    /// @dev Two or more results confirm each other only if every slot has one, and their makers did not choose each
    /// other.
    function _areConfirmed(Batches.Batch memory batch) private pure returns (bool) {
        if (batch.slots < 2) return false;
        for (uint256 i = 0; i < batch.slots; i++) {
            if (batch.get(i).status() != Attempts.REVEALED || !batch.get(i).wasDrawn()) return false;
        }
        return true;
    }
}
