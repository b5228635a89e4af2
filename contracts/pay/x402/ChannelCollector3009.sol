// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "../Funds.sol";
import {ChannelCollector} from "./ChannelCollector.sol";
import {IReceiveWithAuthorization} from "./IReceiveWithAuthorization.sol";

/// @title Deposits by EIP-3009, whose nonce names the channel
contract ChannelCollector3009 is ChannelCollector {
    function _bring(
        address payer,
        address token,
        uint256 amount,
        bytes32 channel,
        bytes calldata data
    ) internal override {
        (uint256 from, uint256 until, uint256 salt, bytes memory signature) = abi.decode(
            data,
            (uint256, uint256, uint256, bytes)
        );
        bytes32 nonce = keccak256(abi.encode(channel, salt));
        IReceiveWithAuthorization(token).receiveWithAuthorization(
            payer,
            address(this),
            amount,
            from,
            until,
            nonce,
            signature
        );
        Funds.give(token, msg.sender, amount);
    }
}
