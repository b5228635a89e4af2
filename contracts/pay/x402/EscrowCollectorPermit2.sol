// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EscrowCollector} from "./EscrowCollector.sol";
import {IAuthCaptureEscrow} from "./IAuthCaptureEscrow.sol";
import {Permit2Transfers} from "./Permit2Transfers.sol";
import {PERMIT2} from "./Places.sol";

/// @title Payments by Permit2, which the payer has approved
contract EscrowCollectorPermit2 is EscrowCollector {
    function _bring(
        IAuthCaptureEscrow.PaymentInfo calldata terms,
        address to,
        uint256 amount,
        bytes calldata data
    ) internal override {
        Permit2Transfers.TokenPermissions memory most = Permit2Transfers.TokenPermissions(terms.token, terms.maxAmount);
        Permit2Transfers(PERMIT2).permitTransferFrom(
            Permit2Transfers.PermitTransferFrom(most, uint256(_nonceOf(terms)), terms.preApprovalExpiry),
            Permit2Transfers.SignatureTransferDetails(to, amount),
            terms.payer,
            data
        );
    }
}
