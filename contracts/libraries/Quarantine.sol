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

    /// @notice Half of a reward, which entries have in equal parts beside what they hold themselves.
    /// @param units What is left of it.
    /// @param sharers Entries that have not been taken out.
    struct Pool {
        uint56 units;
        uint48 sharers;
    }

    /// @param beneficiaries Who is rewarded, where there is a reward. An address stays under its last 71 bits, so that
    /// its next reward takes no new word; where another address stands there, it stands under the entry's number.
    /// @param pools By the number of the entry whose reward is shared.
    /// @param poolOf The pool in which an entry has a part; zero: none.
    struct State {
        mapping(uint256 id => Entry) entries;
        mapping(uint256 key => address) beneficiaries;
        mapping(uint256 id => Pool) pools;
        mapping(uint256 id => uint256 pool) poolOf;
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

    /// @notice Makes an entry's reward nobody's.
    /// @return beneficiary Whose it was.
    function vacate(State storage self, uint256 id) internal returns (address beneficiary) {
        Entry storage entry = self.entries[id];
        beneficiary = self.beneficiaries[entry.beneficiaryKey];
        if (entry.beneficiaryKey == id) delete self.beneficiaries[id];
        entry.beneficiaryKey = 0;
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

    /// @notice Lets one more beneficiary share half of an entry's reward with the entry's own, by an entry of its own.
    /// @dev Only while nothing can be burned: all who share have the same part.
    /// @param part A number that no entry had.
    function join(State storage self, uint256 id, uint256 part, address beneficiary) internal {
        Entry storage entry = self.entries[id];
        if (entry.units == 0) revert IWorkerRegistry.QuarantineUnknown(id);
        if (block.timestamp >= entry.releaseAt) revert IWorkerRegistry.QuarantineOver(id, entry.releaseAt);
        if (self.poolOf[id] == 0) {
            uint56 half = entry.reward / 2;
            (entry.units, entry.reward) = (entry.units - half, entry.reward - half);
            self.pools[id] = Pool(half, 1);
            self.poolOf[id] = id;
        }
        self.pools[id].sharers++;
        self.poolOf[part] = id;
        put(self, part, entry.allotmentId, 0, 0, entry.releaseAt);
        assign(self, part, beneficiary);
    }

    /// @notice An entry as it stands, with its part of a pool; all zero where nothing rests.
    function read(State storage self, uint256 id) internal view returns (IWorkerRegistry.Quarantined memory resting) {
        Entry memory entry = self.entries[id];
        uint256 part = _partOf(self, id);
        if (entry.units == 0 && self.poolOf[id] == 0) return resting;
        resting.allotmentId = entry.allotmentId;
        resting.units = entry.units + part;
        resting.reward = entry.reward + part;
        resting.beneficiary = self.beneficiaries[entry.beneficiaryKey];
        resting.releaseAt = entry.releaseAt;
    }

    /// @notice Takes an entry out whose time is over. A reward that is nobody's is none.
    function take(
        State storage self,
        uint256 id
    ) internal returns (uint256 units, uint256 reward, address beneficiary) {
        IWorkerRegistry.Quarantined memory resting = _remove(self, id);
        if (block.timestamp < resting.releaseAt) revert IWorkerRegistry.QuarantineNotOver(id, resting.releaseAt);
        return (resting.units, resting.beneficiary == address(0) ? 0 : resting.reward, resting.beneficiary);
    }

    /// @notice Takes an entry out, whenever.
    function undo(State storage self, uint256 id) internal returns (AllotmentId allotmentId, uint256 units) {
        IWorkerRegistry.Quarantined memory resting = _remove(self, id);
        return (resting.allotmentId, resting.units);
    }

    /// @dev What is left of its pool for each who is left: no unit is given out twice, and none stays.
    function _partOf(State storage self, uint256 id) private view returns (uint56) {
        uint256 number = self.poolOf[id];
        return number == 0 ? 0 : self.pools[number].units / self.pools[number].sharers;
    }

    function _remove(State storage self, uint256 id) private returns (IWorkerRegistry.Quarantined memory resting) {
        resting = read(self, id);
        if (resting.releaseAt == 0) revert IWorkerRegistry.QuarantineUnknown(id);
        if (self.poolOf[id] != 0) {
            Pool storage pool = self.pools[self.poolOf[id]];
            pool.units -= _partOf(self, id);
            pool.sharers--;
            delete self.poolOf[id];
        }
        if (self.entries[id].beneficiaryKey == id) delete self.beneficiaries[id];
        delete self.entries[id];
    }
}
