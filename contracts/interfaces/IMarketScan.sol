// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IMarketTypes} from "./IMarketTypes.sol";

/// @title Finding work in a large job without reading its events
/// @notice Markets of version 1 do not have this function.
interface IMarketScan is IMarketTypes {
    /// @notice Bit `i` of each word is about batch `from + i`, for 256 batches or up to the job's last one.
    /// @return untouched No slot of the batch was ever claimed.
    /// @return claimable It was claimed before, and a slot is vacant, past its deadline, open to a backup or drawn for
    /// an audit. Owners, stake, lotteries, the budget and whether the job is closed are not considered.
    function scanBatches(
        JobSpec calldata spec,
        uint64 from
    ) external view returns (uint256 untouched, uint256 claimable);
}
