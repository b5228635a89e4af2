// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Coins} from "./Coins.sol";
import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {IDisputeGas} from "../interfaces/IDisputeGas.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IMarketAnnex} from "../interfaces/IMarketAnnex.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {IStateMachine} from "../interfaces/IStateMachine.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {Ids} from "../libraries/Ids.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {AllotmentId, JobId} from "../types/Types.sol";

/// @title The results that a resolver judges: whose they are, and whether they still stand
abstract contract Entrance is Coins {
    uint256 private constant LONGEST_FLOOR = 30 days;

    IJobMarket internal immutable MARKET;
    IStateMachine internal immutable MACHINE;
    IWorkerRegistry internal immutable REGISTRY;

    uint32 internal immutable ANSWER_FLOOR;
    uint32 internal immutable GAME_FLOOR;

    mapping(address owner => address) internal _defenders;

    constructor(
        IJobMarket market_,
        IStateMachine machine_,
        IDisputeGame.Parameters memory values,
        IDisputeGas.GasParameters memory gas
    ) Coins(values.minFee, values.maxFee, gas) {
        if (values.answerFloor == 0 || values.answerFloor > LONGEST_FLOOR)
            revert IDisputeGame.ParametersOutOfBounds("answerFloor");
        if (values.gameFloor == 0 || values.gameFloor > LONGEST_FLOOR)
            revert IDisputeGame.ParametersOutOfBounds("gameFloor");
        MARKET = market_;
        MACHINE = machine_;
        REGISTRY = market_.registry();
        ANSWER_FLOOR = values.answerFloor;
        GAME_FLOOR = values.gameFloor;
    }

    // The entrance of the market, which asks whether the resolver may do so.

    function _contest(IJobMarket.JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn) internal {
        if (!_tryContest(spec, batch, slot, turn)) LowLevel.revertAsCalled();
    }

    function _tryContest(
        IJobMarket.JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn
    ) internal returns (bool) {
        return _call(IMarketAnnex.contest.selector, spec, abi.encode(batch, slot, turn));
    }

    function _uncontest(IJobMarket.JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn) internal {
        if (!_tryUncontest(spec, batch, slot, turn)) LowLevel.revertAsCalled();
    }

    function _refute(
        IJobMarket.JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn,
        address by,
        bool isSilent
    ) internal {
        if (!_tryRefute(spec, batch, slot, turn, by, isSilent)) LowLevel.revertAsCalled();
    }

    // The same for ends of games, which look into a refusal: it is rare, and asking before would cost gas every time.

    function _tryUncontest(
        IJobMarket.JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn
    ) internal returns (bool) {
        return _call(IMarketAnnex.uncontest.selector, spec, abi.encode(batch, slot, turn));
    }

    /// @param isSilent Whether the holder's time is over. Markets from before `refuteWithheld` make no difference.
    function _tryRefute(
        IJobMarket.JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn,
        address by,
        bool isSilent
    ) internal returns (bool) {
        bytes memory rest = abi.encode(batch, slot, turn, by);
        if (isSilent && _call(IMarketAnnex.refuteWithheld.selector, spec, rest)) return true;
        return _call(IMarketAnnex.refute.selector, spec, rest);
    }

    function _call(bytes4 selector, IJobMarket.JobSpec calldata spec, bytes memory rest) private returns (bool) {
        return LowLevel.callWithSpec(address(MARKET), selector, spec, rest);
    }

    function _assignment(
        JobId jobId,
        uint64 batch,
        uint8 slot
    ) internal view returns (IMarketTypes.Assignment memory current, bytes32 root) {
        return MARKET.assignment(jobId, batch, slot);
    }

    /// @dev Whether the assignment of that turn is still there, revealed and not refuted.
    function _stands(IMarketTypes.Assignment memory current, uint8 turn) internal pure returns (bool) {
        return current.turn == turn && current.status == IMarketTypes.AssignmentStatus.Revealed;
    }

    function _stands(JobId jobId, uint64 batch, uint8 slot, uint8 turn) internal view returns (bool) {
        (IMarketTypes.Assignment memory current, ) = _assignment(jobId, batch, slot);
        return _stands(current, turn);
    }

    function _mayMove(AllotmentId allotmentId, address mover) internal view returns (bool) {
        if (mover == REGISTRY.allotmentOperator(allotmentId)) return true;
        address owner = REGISTRY.allotmentOwner(allotmentId);
        return mover == owner || (mover == _defenders[owner] && mover != address(0));
    }

    function _isDisabled() internal view returns (bool) {
        return MARKET.resolverStatus(address(this)) == IMarketTypes.ResolverStatus.Void;
    }

    function _requireSpec(IJobMarket.JobSpec calldata spec, JobId jobId) internal view {
        JobId given = Ids.jobOf(spec, address(MARKET));
        if (!(given == jobId)) revert IDisputeGame.SpecUnknown(given, jobId);
    }
}
