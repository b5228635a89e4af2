// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Coins} from "./Coins.sol";
import {IDisputeGas} from "../interfaces/IDisputeGas.sol";

/// @title Calls without their zeros and repetitions, for chains on which a move pays for its bytes above all
/// @dev Whatever is unpacked, from whatever bytes, is one call that the sender could have made as it stands.
abstract contract Packing is IDisputeGas, Coins {
    /// @inheritdoc IDisputeGas
    function packed() external payable {
        _packedBytes = msg.data.length;
        uint256 begun = gasleft();
        uint256 start;
        uint256 size;
        assembly ("memory-safe") {
            let free := mload(0x40)
            mstore(free, shr(224, calldataload(4)))
            let to := add(free, 0x20)
            for {
                let from := 8
            } lt(from, calldatasize()) {} {
                let n := byte(0, calldataload(from))
                from := add(from, 1)
                if lt(n, 33) {
                    mstore(to, shr(sub(256, shl(3, n)), calldataload(from)))
                    from := add(from, n)
                    to := add(to, 0x20)
                    continue
                }
                if lt(n, 128) {
                    let word := mload(sub(to, 0x20))
                    for {
                        let end := add(to, shl(5, sub(n, 32)))
                    } lt(to, end) {
                        to := add(to, 0x20)
                    } {
                        mstore(to, word)
                    }
                    continue
                }
                size := shl(5, sub(n, 127))
                calldatacopy(to, from, size)
                from := add(from, size)
                to := add(to, size)
            }
            start := add(free, 28)
            size := sub(to, start)
            mstore(0x40, to)
        }
        _unpackingGas = begun - gasleft();
        bool success;
        assembly ("memory-safe") {
            success := delegatecall(gas(), address(), start, size, 0, 0)
        }
        _packedBytes = 0;
        assembly ("memory-safe") {
            let free := mload(0x40)
            returndatacopy(free, 0, returndatasize())
            if iszero(success) {
                revert(free, returndatasize())
            }
            return(free, returndatasize())
        }
    }
}
