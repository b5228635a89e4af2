// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Answers} from "./Answers.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IStateMachine} from "../interfaces/IStateMachine.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {ResultRoot} from "../types/Types.sol";

/// @title Looks at answers to data requests, for the annex that made it
/// @dev One contract cannot hold the whole game. This one has no state.
contract AnswerCheck {
    IStateMachine private immutable MACHINE;

    constructor(IStateMachine machine) {
        MACHINE = machine;
    }

    /// @notice As `IDemands.answer`, with the root that was revealed and its steps behind the arguments. Reverts with
    /// what does not fit.
    function answer(
        IDemands.Demand calldata asked,
        IJobMarket.JobSpec calldata spec,
        IDemands.Answer calldata shown
    ) external view {
        (bytes32 root, uint256 steps) = LowLevel.lastWords();
        Answers.check(MACHINE, spec, asked, shown, ResultRoot.wrap(root), steps);
    }
}
