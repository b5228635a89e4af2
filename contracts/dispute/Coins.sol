// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {IDisputeGas} from "../interfaces/IDisputeGas.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Coins in games: what bonds and payments are, what moves cost, and what winners are credited
/// @notice A challenger's bond is a multiple of what the defender's moves cost at the base fee of the moment. Out of it
/// the defender is paid the gas of its moves as it makes them: so the coins of a few moves defend a result against any
/// number of challengers, and nobody is paid for more than it spent. A defender puts in nothing: its stake is at risk
/// already.
abstract contract Coins {
    uint256 internal constant TRANSACTION_GAS = 21_000;
    /// @dev What a move takes before and after it is measured, and for each of its bytes, a fourth of which are zeros.
    uint256 private constant MOVE_GAS = 33_000;
    uint256 private constant BYTE_GAS = 13;

    /// @dev The first so many divisions are paid, together with the last of them: a payment costs gas as well.
    uint256 internal constant PAID_DIVISIONS = 3;

    uint256 private constant MULTIPLE = 3;
    /// @dev What is put down for an answer, in halves of its gas: prices may rise until it comes.
    uint256 private constant PAID_HALVES = 3;

    uint256 internal immutable MIN_FEE;
    uint256 internal immutable MAX_FEE;

    /// @dev See `GasParameters`.
    uint256 internal immutable DEFENCE_GAS;
    uint256 internal immutable OPEN_GAS;
    uint256 internal immutable DIVIDE_GAS;
    uint256 internal immutable ANSWER_GAS;
    uint256 internal immutable NEW_WORD_GAS;
    uint256 internal immutable DATA_BYTE_GAS;

    mapping(address account => uint256) internal _credits;

    /// @dev Bytes of the packed call that is being carried out; zero: there is none.
    uint256 internal transient _packedBytes;
    /// @dev Gas that unpacking it took.
    uint256 internal transient _unpackingGas;

    constructor(uint256 minFee, uint256 maxFee, IDisputeGas.GasParameters memory gas) {
        if (gas.open < TRANSACTION_GAS) revert IDisputeGame.ParametersOutOfBounds("open");
        if (gas.divide < TRANSACTION_GAS) revert IDisputeGame.ParametersOutOfBounds("divide");
        if (gas.answer < TRANSACTION_GAS) revert IDisputeGame.ParametersOutOfBounds("answer");
        // What a defender is paid for its moves is a third of the bond at most.
        if (gas.defence < gas.open + PAID_DIVISIONS * gas.divide) revert IDisputeGame.ParametersOutOfBounds("defence");
        if (minFee == 0) revert IDisputeGame.ParametersOutOfBounds("minFee");
        // The greatest bond fits its 72 bits.
        if (maxFee < minFee || maxFee * gas.defence * MULTIPLE > type(uint72).max) {
            revert IDisputeGame.ParametersOutOfBounds("maxFee");
        }
        // And the greatest payment its 64.
        if ((maxFee * gas.answer * PAID_HALVES) / 2 > type(uint64).max)
            revert IDisputeGame.ParametersOutOfBounds("maxFee");
        MIN_FEE = minFee;
        MAX_FEE = maxFee;
        DEFENCE_GAS = gas.defence;
        OPEN_GAS = gas.open;
        DIVIDE_GAS = gas.divide;
        ANSWER_GAS = gas.answer;
        NEW_WORD_GAS = gas.newWord;
        DATA_BYTE_GAS = gas.dataByte;
    }

    function _challengerBond() internal view returns (uint256) {
        return MULTIPLE * DEFENCE_GAS * _fee();
    }

    function _demandPayment() internal view returns (uint256) {
        return (PAID_HALVES * ANSWER_GAS * _fee()) / 2;
    }

    /// @dev What came with the call for one challenge, as its bond.
    function _takeBond(uint256 sent) internal view returns (uint72) {
        uint256 needed = _challengerBond();
        if (sent < needed) revert IDisputeGame.BondTooSmall(sent, needed);
        if (sent > type(uint72).max) revert IDisputeGame.BondTooLarge(sent);
        return uint72(sent);
    }

    /// @dev Gas that a move takes its sender: what it used, or the least that its bytes cost (EIP-7623).
    /// @param begun Gas that was left when the move began.
    /// @param most Gas that a move of its kind takes.
    function _gasOf(uint256 begun, uint256 most) internal view returns (uint256) {
        uint256 size = _sentBytes();
        unchecked {
            // Gas only gets less.
            uint256 used = MOVE_GAS + BYTE_GAS * size + begun - gasleft();
            return Math.min(Math.max(used, TRANSACTION_GAS + DATA_BYTE_GAS * size), most);
        }
    }

    /// @dev What gas costs the sender, at most at the price that the bond was reckoned with.
    /// @param bond What the challenger put in.
    function _costOf(uint256 bond, uint256 gas) internal view returns (uint256) {
        unchecked {
            // The product is a part of the bond.
            return gas * Math.min(tx.gasprice, bond / (MULTIPLE * DEFENCE_GAS));
        }
    }

    /// @dev Pays whoever calls, credits everybody else: nobody's refusal holds a game up. The caller has written all.
    function _award(address winner, uint256 amount) internal {
        if (amount == 0) return;
        if (winner == msg.sender) {
            (bool success, ) = winner.call{value: amount}("");
            if (success) return;
        }
        _credits[winner] += amount;
    }

    /// @dev Bytes of the call as it was sent.
    function _sentBytes() internal view returns (uint256 size) {
        size = _packedBytes;
        if (size == 0) size = msg.data.length;
    }

    function _fee() private view returns (uint256) {
        return Math.min(MAX_FEE, Math.max(MIN_FEE, block.basefee));
    }
}
