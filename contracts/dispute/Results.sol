// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Bonds} from "./Bonds.sol";
import {Movers} from "./Movers.sol";
import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IMarketAnnex} from "../interfaces/IMarketAnnex.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {IStateMachine} from "../interfaces/IStateMachine.sol";
import {Ids} from "../libraries/Ids.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {Windows} from "../libraries/Windows.sol";
import {JobId} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title The results that a resolver judges: whose they are, and whether they still stand
abstract contract Results is Bonds, Movers {
    uint256 private constant LONGEST_FLOOR = 30 days;

    /// @dev Replays that a clock has room for. Machines are so much faster than the one that times are made for that
    /// they get through ten times as many.
    uint256 private constant MOST_IN_TURN = 1_000;

    /// @inheritdoc IDisputeGame
    IJobMarket public immutable market;
    /// @inheritdoc IDisputeGame
    IStateMachine public immutable machine;

    uint32 internal immutable ANSWER_FLOOR;
    uint32 internal immutable GAME_FLOOR;

    constructor(
        IJobMarket market_,
        IStateMachine machine_,
        Parameters memory values,
        GasParameters memory gas
    ) Bonds(values.minFee, values.maxFee, gas) Movers(market_.registry()) {
        if (values.answerFloor == 0 || values.answerFloor > LONGEST_FLOOR) revert ParametersOutOfBounds("answerFloor");
        if (values.gameFloor == 0 || values.gameFloor > LONGEST_FLOOR) revert ParametersOutOfBounds("gameFloor");
        market = market_;
        machine = machine_;
        ANSWER_FLOOR = values.answerFloor;
        GAME_FLOOR = values.gameFloor;
        REGISTRY.entrust(address(market_));
    }

    /// @inheritdoc IDisputeGame
    function parameters() external view returns (Parameters memory) {
        return Parameters(ANSWER_FLOOR, GAME_FLOOR, uint64(MIN_FEE), uint64(MAX_FEE));
    }

    // The entrance of the market, which asks whether the resolver may do so.

    function _contest(IJobMarket.JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn) internal {
        if (!_call(IMarketAnnex.contest.selector, spec, abi.encode(batch, slot, turn))) LowLevel.revertAsCalled();
    }

    function _uncontest(IJobMarket.JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn) internal {
        if (!_tryUncontest(spec, batch, slot, turn)) LowLevel.revertAsCalled();
    }

    function _refute(IJobMarket.JobSpec calldata spec, uint64 batch, uint8 slot, uint8 turn, address by) internal {
        if (!_tryRefute(spec, batch, slot, turn, by)) LowLevel.revertAsCalled();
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

    function _tryRefute(
        IJobMarket.JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn,
        address by
    ) internal returns (bool) {
        return _call(IMarketAnnex.refute.selector, spec, abi.encode(batch, slot, turn, by));
    }

    function _call(bytes4 selector, IJobMarket.JobSpec calldata spec, bytes memory rest) private returns (bool) {
        return LowLevel.callWithSpec(address(market), selector, spec, rest);
    }

    /// @dev A challenger whose game or data request another one was quicker than has its part of the reward.
    function _shareReward(JobId jobId, uint64 batch, uint8 slot, uint8 turn, address challenger) internal {
        market.shareReward(jobId, batch, slot, turn, challenger);
    }

    function _assignment(
        JobId jobId,
        uint64 batch,
        uint8 slot
    ) internal view returns (IMarketTypes.Assignment memory current, bytes32 root) {
        return market.assignment(jobId, batch, slot);
    }

    /// @dev Whether the assignment of that turn is still there, revealed and not refuted.
    function _stands(IMarketTypes.Assignment memory current, uint8 turn) internal pure returns (bool) {
        return current.turn == turn && current.status == IMarketTypes.AssignmentStatus.Revealed;
    }

    function _stands(JobId jobId, uint64 batch, uint8 slot, uint8 turn) internal view returns (bool) {
        (IMarketTypes.Assignment memory current, ) = _assignment(jobId, batch, slot);
        return _stands(current, turn);
    }

    function _isDisabled() internal view returns (bool) {
        return market.resolverStatus(address(this)) == IMarketTypes.ResolverStatus.Void;
    }

    function _requireSpec(IJobMarket.JobSpec calldata spec, JobId jobId) internal view {
        JobId given = Ids.jobOf(spec, address(market));
        if (!(given == jobId)) revert SpecUnknown(given, jobId);
    }

    /// @dev Seconds for a first answer: inclusion, and running a task once more for each challenge or data request that
    /// is open against the same result. The step limit is below 2^40: it fits.
    function _answerTime(IJobMarket.JobSpec calldata spec, uint256 open) internal view returns (uint32) {
        return ANSWER_FLOOR + uint32((spec.limits.steps / Windows.SLOWEST_STEPS) * Math.min(open, MOST_IN_TURN));
    }
}
