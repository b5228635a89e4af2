// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title The transfer of EIP-3009 that only its receiver can bring
interface IReceiveWithAuthorization {
    function receiveWithAuthorization(
        address from,
        address to,
        uint256 value,
        uint256 validAfter,
        uint256 validBefore,
        bytes32 nonce,
        bytes calldata signature
    ) external;
}
