// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

/// @title Says whose money pays no protocol fees
/// @notice Asked of the market's fee receiver, as `IFeeWaiver` is.
interface IPots {
    /// @notice Where a project's money is; zero: there is no such project.
    function potOf(bytes32 project) external view returns (address);
}
