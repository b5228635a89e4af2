// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Packing} from "./Packing.sol";
import {IDefences} from "../interfaces/IDefences.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {IDisputeGas} from "../interfaces/IDisputeGas.sol";

/// @title What a game tells of its coins, and how they are paid out
abstract contract Bonds is IDisputeGame, IDefences, Packing {
    /// @inheritdoc IDisputeGas
    function gasParameters() external view returns (GasParameters memory gas) {
        gas.defence = uint32(DEFENCE_GAS);
        gas.open = uint32(OPEN_GAS);
        gas.divide = uint32(DIVIDE_GAS);
        gas.answer = uint32(ANSWER_GAS);
        gas.newWord = uint32(NEW_WORD_GAS);
        gas.dataByte = uint32(DATA_BYTE_GAS);
    }

    /// @inheritdoc IDisputeGame
    function challengerBond() external view returns (uint256) {
        return _challengerBond();
    }

    /// @inheritdoc IDisputeGame
    function defenderBond() external pure returns (uint256) {
        return 0;
    }

    /// @inheritdoc IDemands
    function demandPayment() external view returns (uint256) {
        return _demandPayment();
    }

    /// @inheritdoc IDisputeGame
    function credit(address account) external view returns (uint256) {
        return _credits[account];
    }

    /// @inheritdoc IDisputeGame
    function withdraw(address account) external {
        _payOut(account, account);
    }

    /// @inheritdoc IDefences
    function withdrawTo(address receiver) external {
        if (receiver == address(0)) revert TransferRefused(receiver, _credits[msg.sender]);
        _payOut(msg.sender, receiver);
    }

    function _payOut(address account, address receiver) private {
        uint256 amount = _credits[account];
        if (amount == 0) revert NothingToWithdraw(account);
        _credits[account] = 0;
        emit Withdrawn(account, amount);
        (bool success, ) = receiver.call{value: amount}("");
        if (!success) revert TransferRefused(receiver, amount);
    }
}
