// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {AllotmentId} from "../types/Types.sol";

/// @title Stake that was slashed and rests before it is burned
library Quarantine {
    /// @param units What rests.
    /// @param reward Units of it that are the beneficiary's.
    /// @param releaseAt When it may be burned.
    /// @param allotmentId Whose it was.
    /// @param beneficiaryKey Where its beneficiary stands; zero: it has none.
    struct Entry {
        uint56 units;
        uint56 reward;
        uint40 releaseAt;
        AllotmentId allotmentId;
        uint72 beneficiaryKey;
    }

    /// @param beneficiaries Who is rewarded, where there is a reward. An address stays under its last 71 bits, so that
    /// its next reward takes no new word; where another address stands there, it stands under the entry's number.
    struct State {
        mapping(uint256 id => Entry) entries;
        mapping(uint256 key => address) beneficiaries;
    }

    /// @dev Set in keys that are made of addresses: numbers of entries are below 2^48.
    uint72 private constant BY_ADDRESS = 1 << 71;

    /// @param id A number that no entry had.
    function put(
        State storage self,
        uint256 id,
        AllotmentId allotmentId,
        uint256 units,
        uint256 reward,
        uint256 releaseAt
    ) internal {
        // A slash is part of a stake, which is below 2^56, and the reward part of the slash.
        Entry storage entry = self.entries[id];
        (entry.units, entry.reward) = (uint56(units), uint56(reward));
        (entry.releaseAt, entry.allotmentId) = (uint40(releaseAt), allotmentId);
    }

    /// @notice Names who is rewarded out of an entry.
    function assign(State storage self, uint256 id, address beneficiary) internal {
        if (beneficiary == address(0)) return;
        uint72 key = uint72(uint160(beneficiary)) | BY_ADDRESS;
        address known = self.beneficiaries[key];
        if (known != beneficiary) {
            if (known != address(0)) key = uint72(id);
            self.beneficiaries[key] = beneficiary;
        }
        self.entries[id].beneficiaryKey = key;
    }

    /// @notice Makes a part of an entry the reward of one more beneficiary, as an entry of its own.
    /// @param part A number that no entry had.
    /// @return done Whether as much was left to be burned.
    function split(
        State storage self,
        uint256 id,
        uint256 part,
        address beneficiary,
        uint256 units
    ) internal returns (bool done) {
        Entry memory entry = self.entries[id];
        if (units == 0 || entry.units - entry.reward < units) return false;
        self.entries[id].units = entry.units - uint56(units);
        put(self, part, entry.allotmentId, units, units, entry.releaseAt);
        assign(self, part, beneficiary);
        return true;
    }

    /// @notice Takes an entry out whose time is over.
    function take(
        State storage self,
        uint256 id
    ) internal returns (uint256 units, uint256 reward, address beneficiary) {
        Entry memory entry = self.entries[id];
        if (entry.units == 0) revert IWorkerRegistry.QuarantineUnknown(id);
        if (block.timestamp < entry.releaseAt) revert IWorkerRegistry.QuarantineNotOver(id, entry.releaseAt);
        beneficiary = self.beneficiaries[entry.beneficiaryKey];
        _remove(self, id);
        return (entry.units, entry.reward, beneficiary);
    }

    /// @notice Takes an entry out, whenever.
    function undo(State storage self, uint256 id) internal returns (AllotmentId allotmentId, uint256 units) {
        Entry memory entry = self.entries[id];
        if (entry.units == 0) revert IWorkerRegistry.QuarantineUnknown(id);
        _remove(self, id);
        return (entry.allotmentId, entry.units);
    }

    function _remove(State storage self, uint256 id) private {
        if (self.entries[id].beneficiaryKey == id) delete self.beneficiaries[id];
        delete self.entries[id];
    }
}
