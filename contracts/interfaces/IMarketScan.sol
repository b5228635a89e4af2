// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IMarketTypes} from "./IMarketTypes.sol";

/// @title Finding work in a large job without reading its events
/// @notice Markets of version 1 do not have this function.
interface IMarketScan is IMarketTypes {
    /// @notice Bit `i` of each word is about batch `from + i`, for 256 batches or up to the job's last one. Owners,
    /// stake, lotteries, the budget and whether the job is closed are not considered.
    /// @return untouched No slot of the batch was ever claimed.
    /// @return claimable It was claimed before, and a slot is vacant, past its deadline or drawn for an audit.
    /// @return overdue The claim of slot 0 has time left, and is old enough for a backup to take it over.
    function scanBatches(
        JobSpec calldata spec,
        uint64 from
    ) external view returns (uint256 untouched, uint256 claimable, uint256 overdue);
}
