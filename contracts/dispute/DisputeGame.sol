// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MeasuredDisputeGame} from "./MeasuredDisputeGame.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IStateMachine} from "../interfaces/IStateMachine.sol";

/// @title The judge of provable results, for chains whose gas costs as by `cancun`
/// @notice On others it pays defenders less than their moves cost: deployments make a `MeasuredDisputeGame`.
contract DisputeGame is MeasuredDisputeGame {
    constructor(
        IJobMarket market_,
        IStateMachine machine_,
        Parameters memory values
    ) MeasuredDisputeGame(market_, machine_, values, GasParameters(930_000, 235_000, 104_000, 275_000, 22_100, 16)) {}
}
