// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Deals} from "./Deals.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Who paid for a job, and what goes back to whom
/// @notice A job's money lies in a row, in the order in which it came: first the budget of the specification, then what
/// others added. It is spent from the beginning. So whoever adds to a job pays only for what is claimed later, what was
/// not reached goes back to whom it came from, and nothing is divided or rounded.
library Funding {
    /// @dev Stretches of one payer. All of the requester's are read when a job is closed: without a bound it could make
    /// that too dear for a block, and what others paid would never come back.
    uint256 private constant MOST_STRETCHES = 64;

    /// @notice A stretch of the row that one payer filled.
    struct Stretch {
        uint128 start;
        uint128 amount;
    }

    /// @param added Wei that were added to the budget of the specification.
    /// @param paidBack Wei that went back to payers; not counted where nobody added any.
    /// @param payers What each of them added, and what it got back.
    struct State {
        uint128 added;
        uint128 paidBack;
        mapping(address payer => Payer) payers;
    }

    /// @param isPot Whether it paid as the pot of the job's project, and so may close the job.
    struct Payer {
        uint256 paidBack;
        Stretch[] stretches;
        bool isPot;
    }

    /// @param budget The budget of the specification.
    function add(State storage self, uint256 budget, address payer, uint128 amount) internal {
        Stretch[] storage stretches = self.payers[payer].stretches;
        uint128 start = uint128(budget) + self.added;
        uint256 number = stretches.length;
        self.added += amount;
        // Whoever pays again before anybody else does lengthens its last one.
        if (number != 0 && stretches[number - 1].start + stretches[number - 1].amount == start) {
            stretches[number - 1].amount += amount;
            return;
        }
        if (number == MOST_STRETCHES) revert IMarketTypes.TooManyPayments(payer, MOST_STRETCHES);
        stretches.push(Stretch(start, amount));
    }

    /// @notice What a payer of a closed job can get back now, in wei: its part of the row behind what was spent or is
    /// reserved.
    /// @param own What of the budget the payer paid: all or nothing.
    function refundable(
        State storage self,
        Deals.Deal memory deal,
        uint256 budget,
        uint256 own,
        address payer
    ) internal view returns (uint256) {
        uint256 added = self.added;
        // The requester alone paid.
        if (added == 0) return own == budget ? deal.free : 0;
        uint256 gone = budget + added - deal.free - self.paidBack;
        Payer storage paid = self.payers[payer];
        uint256 back = _behind(0, own, gone);
        for (uint256 i = 0; i < paid.stretches.length; i++) {
            back += _behind(paid.stretches[i].start, paid.stretches[i].amount, gone);
        }
        return back - paid.paidBack;
    }

    /// @notice Records that a payer is paid what it can get back now.
    function take(
        State storage self,
        Deals.Deal memory deal,
        uint256 budget,
        uint256 own,
        address payer
    ) internal returns (uint256 amount) {
        amount = refundable(self, deal, budget, own, payer);
        deal.free -= amount;
        if (self.added == 0) return amount;
        // Parts of what was paid in.
        self.paidBack += uint128(amount);
        self.payers[payer].paidBack += amount;
    }

    /// @dev How much of a stretch lies behind a place.
    function _behind(uint256 start, uint256 amount, uint256 place) private pure returns (uint256) {
        return start + amount - Math.min(start + amount, Math.max(start, place));
    }
}
