// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Coins} from "./Coins.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title What is put down for an answer, and what it has cost its sender
/// @notice The holder of a result is paid that and no more: being asked is no better than storing outputs.
abstract contract AnswerCosts is Coins {
    /// @dev What a call takes before and after it is measured, but for the bytes of an answer in its event.
    uint256 private constant ANSWER_REST_GAS = 24_500;
    uint256 private constant CLOSING_REST_GAS = 12_000;
    uint256 private constant LOG_BYTE_GAS = 8;

    /// @dev Prices of a transaction's data go by tokens: a byte is four, or one where it is zero (EIP-7623).
    uint256 private constant BYTE_TOKENS = 4;
    uint256 private constant TOKEN_GAS = 4;
    /// @dev Where a byte costs more than this at least, zeros cost as much (EIP-7976).
    uint256 private constant DEAREST_BY_TOKENS = 40;

    uint256 private constant ONES = type(uint256).max / type(uint8).max;
    uint256 private constant LOW_BITS = ONES * 0x7f;

    /// @dev What came with the call, as the payment of each of so many answers.
    function _takePayment(uint256 count) internal view returns (uint64) {
        uint256 needed = count * _demandPayment();
        if (msg.value < needed) revert IDisputeGame.BondTooSmall(msg.value, needed);
        if (msg.value / count > type(uint64).max) revert IDisputeGame.BondTooLarge(msg.value);
        return uint64(msg.value / count);
    }

    /// @param begun Gas that was left when the call began.
    /// @param most Wei that are there.
    function _costOfAnswer(uint256 begun, IDemands.Answer calldata shown, uint64 most) internal view returns (uint64) {
        uint256 words = 2 * shown.path.length + shown.taskPath.length + shown.siblings.length;
        uint256 logged = 32 * words + shown.program.length + shown.data.length;
        return _cost(begun, ANSWER_REST_GAS + LOG_BYTE_GAS * logged, most);
    }

    function _costOfClosing(uint256 begun, uint64 most) internal view returns (uint64) {
        return _cost(begun, CLOSING_REST_GAS, most);
    }

    /// @dev A transaction and its data count only where this call is that transaction: a contract could make many calls
    /// in one, of bytes that it never paid for.
    function _cost(uint256 begun, uint256 rest, uint64 most) private view returns (uint64) {
        uint256 least = 0;
        // solhint-disable-next-line avoid-tx-origin
        if (msg.sender == tx.origin && msg.sender.code.length == 0) {
            uint256 size = _sentBytes();
            // A packed call has left its zeros out.
            uint256 tokens = size + (BYTE_TOKENS - 1) * (_packedBytes == 0 ? _bytesNotZero() : size);
            rest += TRANSACTION_GAS + TOKEN_GAS * tokens + (_packedBytes == 0 ? 0 : _unpackingGas);
            if (DATA_BYTE_GAS > DEAREST_BY_TOKENS) tokens = BYTE_TOKENS * size;
            least = TRANSACTION_GAS + (DATA_BYTE_GAS * tokens) / BYTE_TOKENS;
        }
        return uint64(Math.min(Math.max(rest + begun - gasleft(), least) * tx.gasprice, most));
    }

    /// @dev Of the call's data, a word at a time: a byte's high bit is set where any of its bits is, and a product sums
    /// these up.
    function _bytesNotZero() private pure returns (uint256 count) {
        (uint256 ones, uint256 low) = (ONES, LOW_BITS);
        assembly ("memory-safe") {
            for {
                let from := 0
            } lt(from, calldatasize()) {
                from := add(from, 0x20)
            } {
                let word := calldataload(from)
                let set := and(shr(7, or(add(and(word, low), low), word)), ones)
                count := add(count, byte(0, mul(set, ones)))
            }
        }
    }
}
