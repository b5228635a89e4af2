// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IDemands} from "./IDemands.sol";
import {IJobMarket} from "./IJobMarket.sol";
import {DemandId} from "../types/Types.sol";

/// @title What a resolver offers that gives an owner time for any number of games and data requests
/// @notice Older resolvers have none of these functions.
interface IDefences {
    error ChunksOpen(DemandId id, uint256 count);
    error ChunksOutOfRange(uint32 first, uint32 count);

    /// @notice Demands `count` chunks of one output of a result at once, from chunk `first` on; also after the window,
    /// where the sender's demand is held. Each is a demand of its own, which is never held. Finality waits for all.
    /// Chunks that somebody has demanded before are left out, and what was sent for them goes back.
    /// @dev What is sent is at least `count * demandPayment()`.
    /// @param shown An answered demand of the sender about that result, whose time is not over. It stays as it is.
    function demandChunks(
        IDemands.Demand calldata shown,
        IJobMarket.JobSpec calldata spec,
        uint64 position,
        uint32 first,
        uint32 count
    ) external payable;

    /// @notice Pays what the sender was credited to a receiver: for accounts that take no coins.
    function withdrawTo(address receiver) external;

    /// @notice When the slowest machine is through with all that an owner was given to defend, unix seconds. The time
    /// for whatever comes next begins then, or now if that is past.
    function busyUntil(address owner) external view returns (uint256);
}
