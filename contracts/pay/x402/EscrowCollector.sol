// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IAuthCaptureEscrow} from "./IAuthCaptureEscrow.sol";
import {AUTH_CAPTURE_ESCROW} from "./Places.sol";

/// @title Brings tokens to the escrow: a payer's for a payment, or an operator's for a refund
abstract contract EscrowCollector {
    enum CollectorType {
        Payment,
        Refund
    }

    error OnlyAuthCaptureEscrow();

    function collectTokens(
        IAuthCaptureEscrow.PaymentInfo calldata paymentInfo,
        address tokenStore,
        uint256 amount,
        bytes calldata collectorData
    ) external {
        require(msg.sender == AUTH_CAPTURE_ESCROW, OnlyAuthCaptureEscrow());
        _bring(paymentInfo, tokenStore, amount, collectorData);
    }

    function collectorType() external pure virtual returns (CollectorType) {
        return CollectorType.Payment;
    }

    function _bring(
        IAuthCaptureEscrow.PaymentInfo calldata terms,
        address to,
        uint256 amount,
        bytes calldata data
    ) internal virtual;

    /// @dev The nonce of the payer's signature, which so holds for these terms alone. It leaves the payer out.
    function _nonceOf(IAuthCaptureEscrow.PaymentInfo memory terms) internal view returns (bytes32) {
        terms.payer = address(0);
        return IAuthCaptureEscrow(AUTH_CAPTURE_ESCROW).getHash(terms);
    }
}
