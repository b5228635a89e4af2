// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

/// @title Says who may post jobs for a project
/// @notice Asked of the market's fee receiver, because whoever is owed a fee may waive it.
interface IFeeWaiver {
    /// @notice Whether `requester` may post jobs for a project. One without a budget of its own pays no fees, for as
    /// long as it runs, and takes money from the project's pot alone.
    function waives(bytes32 project, address requester) external view returns (bool);
}
