// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EscrowCollector} from "./EscrowCollector.sol";
import {IAuthCaptureEscrow} from "./IAuthCaptureEscrow.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @title Refunds out of the account of the operator, which has approved this contract
contract EscrowCollectorRefund is EscrowCollector {
    function collectorType() external pure override returns (CollectorType) {
        return CollectorType.Refund;
    }

    function _bring(
        IAuthCaptureEscrow.PaymentInfo calldata terms,
        address to,
        uint256 amount,
        bytes calldata
    ) internal override {
        SafeERC20.safeTransferFrom(IERC20(terms.token), terms.operator, to, amount);
    }
}
