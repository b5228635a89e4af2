// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Drawing} from "./Drawing.sol";
import {IMarketScan} from "../interfaces/IMarketScan.sol";
import {Attempt} from "../libraries/Attempts.sol";
import {Batches} from "../libraries/Batches.sol";
import {Deals} from "../libraries/Deals.sol";
import {Pricing} from "../libraries/Pricing.sol";
import {JobId} from "../types/Types.sol";

/// @title Which batches of a job have a slot to take: scanBatches
abstract contract Scanning is IMarketScan, Drawing {
    using Batches for Batches.Batch;

    /// @inheritdoc IMarketScan
    function scanBatches(
        JobSpec calldata spec,
        uint64 from
    ) external view returns (uint256 untouched, uint256 claimable, uint256 overdue) {
        Deals.Deal memory deal;
        _load(deal, spec);
        Batches.Batch memory batch_;
        for (uint256 i = 0; i < 256 && Pricing.hasBatch(deal, from + i); i++) {
            uint64 index = uint64(from + i);
            _loadBatch(batch_, deal.id, index);
            if (batch_.slots == 0) untouched |= 1 << i;
            else if (_isClaimable(deal.id, index, batch_)) claimable |= 1 << i;
            else if (_isOpenToBackup(deal, batch_.get(0))) overdue |= 1 << i;
        }
    }

    function _isClaimable(JobId id, uint64 index, Batches.Batch memory batch_) private view returns (bool) {
        if (batch_.status != Batches.OPEN) return false;
        if (batch_.isFilled(FILL_TIMEOUT)) {
            (AuditStatus status, ) = _auditStatus(id, index, batch_);
            return status == AuditStatus.Drawn;
        }
        for (uint256 i = 0; i < batch_.slots; i++) {
            Attempt attempt = batch_.get(i);
            if (!attempt.isHeld() || _isLapsed(attempt)) return true;
        }
        return false;
    }
}
