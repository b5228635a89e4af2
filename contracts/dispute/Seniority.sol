// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Entrance} from "./Entrance.sol";
import {JobId} from "../types/Types.sol";

/// @title Which contest of a result is the oldest: its reward, where nobody shows that it knew the truth
/// @dev Contests of a result are counted as they come. A game that is alone, and before all that were counted, is
/// number zero: the usual one takes no storage for this.
abstract contract Seniority is Entrance {
    /// @param last The last number that a contest of the result got.
    /// @param leading One more than the number of the contest that has the reward; zero: none has.
    struct Order {
        uint32 last;
        uint32 leading;
    }

    mapping(bytes32 assignment => Order) private _orders;
    /// @dev By the id of a game or a demand.
    mapping(bytes32 contest => uint32) private _numbers;

    /// @param isAlone Whether it is a game beside which nothing is open. A demand never is: it can be followed up.
    function _enlist(bytes32 assignment, bytes32 contest, bool isAlone) internal {
        Order storage order = _orders[assignment];
        if (!isAlone || order.last != 0) _numbers[contest] = ++order.last;
    }

    /// @dev What follows a demand up is as old as that.
    function _succeed(bytes32 contest, bytes32 previous) internal {
        _numbers[contest] = _numbers[previous];
    }

    /// @dev A contest has refuted its result, and so has the reward.
    function _lead(bytes32 assignment, bytes32 contest) internal {
        Order storage order = _orders[assignment];
        if (order.last != 0) order.leading = _numbers[contest] + 1;
    }

    /// @dev A contest that was open when its result was refuted otherwise takes the reward from any younger one.
    function _shareReward(JobId jobId, uint64 batch, uint8 slot, uint8 turn, bytes32 contest, address by) internal {
        Order storage order = _orders[_keyOf(jobId, batch, slot, turn)];
        uint32 place = _numbers[contest] + 1;
        if (order.leading == 0 || place < order.leading) {
            order.leading = place;
            try MARKET.passReward(jobId, batch, slot, turn, by) {
                return;
            } catch {}
        }
        // Markets from before `passReward` give each contest a part.
        MARKET.shareReward(jobId, batch, slot, turn, by);
    }

    function _keyOf(JobId jobId, uint64 batch, uint8 slot, uint8 turn) internal pure returns (bytes32) {
        return keccak256(abi.encode(jobId, batch, slot, turn));
    }
}
