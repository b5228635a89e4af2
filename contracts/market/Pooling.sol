// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MarketBase} from "./MarketBase.sol";
import {IMarketWork} from "../interfaces/IMarketWork.sol";
import {IWorkerPools} from "../interfaces/IWorkerPools.sol";
import {Deals} from "../libraries/Deals.sol";
import {WorkerPools} from "../registry/WorkerPools.sol";

/// @title The checks that a job's worker pool adds to posting and claiming
abstract contract Pooling is IMarketWork, MarketBase {
    using Deals for Deals.Deal;

    /// @inheritdoc IMarketWork
    IWorkerPools public immutable pools;

    constructor() {
        pools = new WorkerPools(REGISTRY);
    }

    /// @dev Otherwise whoever created the next pool would get the job.
    function _requirePoolExists(Deals.Deal memory deal) internal view {
        uint32 pool = deal.pool();
        if (pool != 0 && pool > pools.poolCount()) revert IWorkerPools.PoolUnknown(pool);
    }

    /// @dev Checked only when a slot is claimed: a member that is removed later still commits, reveals and is paid.
    function _requirePoolMember(Deals.Deal memory deal, address owner) internal view {
        uint32 pool = deal.pool();
        if (pool != 0 && !pools.isMember(pool, owner)) revert IWorkerPools.NotPoolMember(pool, owner);
    }
}
