// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BATCH_SETTLEMENT} from "./Places.sol";

/// @title Brings a payer's tokens to the channels, by a signature that names one channel
abstract contract ChannelCollector {
    error Onlyx402BatchSettlement();

    function collect(address payer, address token, uint256 amount, bytes32 channelId, bytes calldata data) external {
        require(msg.sender == BATCH_SETTLEMENT, Onlyx402BatchSettlement());
        _bring(payer, token, amount, channelId, data);
    }

    function _bring(
        address payer,
        address token,
        uint256 amount,
        bytes32 channel,
        bytes calldata data
    ) internal virtual;
}
