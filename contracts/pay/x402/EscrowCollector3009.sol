// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "../Funds.sol";
import {EscrowCollector} from "./EscrowCollector.sol";
import {IAuthCaptureEscrow} from "./IAuthCaptureEscrow.sol";
import {IReceiveWithAuthorization} from "./IReceiveWithAuthorization.sol";

/// @title Payments by EIP-3009, which moves all that was signed for: what is not needed goes back at once
contract EscrowCollector3009 is EscrowCollector {
    function _bring(
        IAuthCaptureEscrow.PaymentInfo calldata terms,
        address to,
        uint256 amount,
        bytes calldata data
    ) internal override {
        IReceiveWithAuthorization(terms.token).receiveWithAuthorization(
            terms.payer,
            address(this),
            terms.maxAmount,
            0,
            terms.preApprovalExpiry,
            _nonceOf(terms),
            data
        );
        Funds.give(terms.token, to, amount);
        Funds.give(terms.token, terms.payer, terms.maxAmount - amount);
    }
}
