// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Bonds} from "./Bonds.sol";
import {Movers} from "./Movers.sol";
import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IStateMachine} from "../interfaces/IStateMachine.sol";

/// @title Whose results a game judges, and by which numbers
abstract contract Results is Bonds, Movers {
    constructor() {
        REGISTRY.entrust(address(MARKET));
    }

    /// @inheritdoc IDisputeGame
    function market() external view returns (IJobMarket) {
        return MARKET;
    }

    /// @inheritdoc IDisputeGame
    function machine() external view returns (IStateMachine) {
        return MACHINE;
    }

    /// @inheritdoc IDisputeGame
    function parameters() external view returns (Parameters memory) {
        return Parameters(ANSWER_FLOOR, GAME_FLOOR, uint64(MIN_FEE), uint64(MAX_FEE));
    }
}
