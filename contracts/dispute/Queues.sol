// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Entrance} from "./Entrance.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {Windows} from "../libraries/Windows.sol";
import {AllotmentId, JobId} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Time for a defence grows with all that its owner has to defend
/// @notice Whatever may take an owner a replay goes to the end of that owner's queue, and its clock runs until it had
/// its turn. So one machine can play any number of games and data requests one after another, about any results.
/// Nothing is counted down: a queue gets shorter as time goes by.
abstract contract Queues is Entrance {
    struct Queue {
        address owner;
        uint32 until;
    }

    /// @dev No queue is longer: a liar's friends can fill its queue, and so put its refutation off.
    uint256 private constant LONGEST = 30 days;

    /// @dev Moves of a defender after its opening, six divisions and the step: traces do not all stay in memory.
    uint256 internal constant LATER_REPLAYS = 7;

    /// @dev The word that owners have one after the other: a new word costs several times as much as a changed one.
    /// It is never zero.
    Queue private _sharedQueue = Queue(address(0), 1);
    /// @dev Of owners that became busy while another one had the shared word.
    mapping(address owner => uint32 until) private _queues;

    /// @dev Puts so many seconds of work at the end of the queue of whoever holds an allotment.
    /// @return wait Seconds from now until that work is done.
    function _enqueue(AllotmentId allotmentId, uint256 work) internal returns (uint32 wait) {
        address owner = REGISTRY.allotmentOwner(allotmentId);
        uint256 busy = Math.saturatingSub(_busyUntil(owner), block.timestamp);
        wait = uint32(Math.min(busy + work, LONGEST));
        uint32 until = uint32(block.timestamp) + wait;
        Queue memory shared = _sharedQueue;
        if (shared.owner == owner || (busy == 0 && shared.until <= block.timestamp)) _sharedQueue = Queue(owner, until);
        else _queues[owner] = until;
    }

    /// @dev The same for a first answer about a result.
    /// @return Seconds for it, with those that a transaction may need to be included.
    function _answerTime(JobId jobId, uint64 batch, uint8 slot, uint256 work) internal returns (uint32) {
        (IMarketTypes.Assignment memory current, ) = _assignment(jobId, batch, slot);
        return ANSWER_FLOOR + _enqueue(current.allotmentId, work);
    }

    function _busyUntil(address owner) internal view returns (uint256) {
        return _sharedQueue.owner == owner ? _sharedQueue.until : _queues[owner];
    }

    /// @dev Seconds for running a task once more; one at least, because a move has to be sent too. The step limit is
    /// below 2^40: it fits.
    function _replay(IJobMarket.JobSpec calldata spec) internal pure returns (uint32) {
        return uint32(Math.max(1, spec.limits.steps / Windows.SLOWEST_STEPS));
    }
}
