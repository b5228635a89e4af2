// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "../Funds.sol";
import {ChannelCollector} from "./ChannelCollector.sol";
import {Permit2Transfers} from "./Permit2Transfers.sol";
import {PERMIT2} from "./Places.sol";

/// @title Deposits by Permit2, whose witness names the channel; a permit for Permit2 itself may come along
contract ChannelCollectorPermit2 is ChannelCollector {
    bytes32 public constant DEPOSIT_WITNESS_TYPEHASH = keccak256("DepositWitness(bytes32 channelId)");
    string public constant DEPOSIT_WITNESS_TYPE_STRING =
        "DepositWitness witness)DepositWitness(bytes32 channelId)TokenPermissions(address token,uint256 amount)";

    error Permit2612AmountMismatch();

    function _bring(
        address payer,
        address token,
        uint256 amount,
        bytes32 channel,
        bytes calldata data
    ) internal override {
        (uint256 nonce, uint256 deadline, bytes memory signature, bytes memory approval) = abi.decode(
            data,
            (uint256, uint256, bytes, bytes)
        );
        if (approval.length != 0) {
            Funds.Permit memory permit = abi.decode(approval, (Funds.Permit));
            require(permit.value == amount, Permit2612AmountMismatch());
            Funds.tryPermit(token, payer, PERMIT2, permit);
        }
        Permit2Transfers(PERMIT2).permitWitnessTransferFrom(
            Permit2Transfers.PermitTransferFrom(Permit2Transfers.TokenPermissions(token, amount), nonce, deadline),
            Permit2Transfers.SignatureTransferDetails(msg.sender, amount),
            payer,
            keccak256(abi.encode(DEPOSIT_WITNESS_TYPEHASH, channel)),
            DEPOSIT_WITNESS_TYPE_STRING,
            signature
        );
    }
}
