// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {Pricing} from "./Pricing.sol";
import {Windows} from "./Windows.sol";
import {MILLION, STAKE_UNIT} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title What a job's specification must say for research money to pay for it
/// @notice Whoever writes it spends the money of others: no number of it may raise what a step costs, or leave the job
/// to the rich.
library SponsorRules {
    /// @dev Bonds in what a batch can pay one worker. With less nobody looks for lies, more keeps workers out.
    uint256 private constant LEAST_BOND = 10;
    uint256 private constant MOST_BOND = 100;
    /// @dev So many least penalties a bond may be however little a batch pays.
    uint256 private constant SMALL_BOND = 10;
    /// @dev No more than a single task may take: else a bond in proportion could be of any size.
    uint256 private constant MOST_BATCH_STEPS = 1 << 40;
    /// @dev What the market asks for by itself at the least bond.
    uint256 private constant MOST_AUDIT_RATE = MILLION / 4;

    /// @notice The first field that is wrong; empty if there is none.
    /// @param highestStepPrice Wei for 10^9 steps, for all replicas together.
    /// @param expiryFloor Of the job's terms, in units of stake.
    function wrongField(
        IMarketTypes.JobSpec calldata spec,
        uint256 highestStepPrice,
        uint256 expiryFloor
    ) internal pure returns (string memory) {
        if (spec.resolver == address(0)) return "resolver";
        if (spec.taskFee != 0) return "taskFee";
        uint256 price = spec.maxStepPrice;
        if (price > highestStepPrice) return "maxStepPrice";
        if (price * spec.replicas > highestStepPrice) return "replicas";
        if (spec.auditRate > MOST_AUDIT_RATE) return "auditRate";
        // The author chooses the replay speed, and must not leave watchers too little time to recompute what is paid.
        if (uint32(uint256(spec.extension) >> 192) * MILLION > Windows.SLOWEST_STEPS) return "extension";
        // Nor may the author choose who earns the grant, and who audits.
        if (uint32(uint256(spec.extension) >> 160) != 0) return "pool";
        uint256 steps = Math.min(spec.batchSize, spec.taskCount) * spec.limits.steps;
        if (steps > MOST_BATCH_STEPS) return "batchSize";
        uint256 pay = (steps * price) / Pricing.PRICED_STEPS;
        // A bond is an even number of units.
        uint256 most = Math.max(MOST_BOND * pay + 2 * STAKE_UNIT, SMALL_BOND * expiryFloor * STAKE_UNIT);
        return spec.bond < LEAST_BOND * pay || spec.bond > most ? "bond" : "";
    }
}
