// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

/// @title When CON was listed: what locks count from
interface IListing {
    /// @notice The second in which CON is listed, as far as it is known: once that has passed, it never changes.
    /// After a sale that failed it is the largest number of 40 bits, until another sale follows.
    function listing() external view returns (uint256);
}
