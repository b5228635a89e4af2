// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title Structs, events and errors of x402's scheme `auth-capture` (v1.1), by the names that it gives them
interface IAuthCaptureEscrow {
    /// @param operator Alone moves the payment, within these terms.
    /// @param preApprovalExpiry Until then the payer's signature can be used.
    /// @param authorizationExpiry Until then it can be captured; from then on the payer can take it back.
    /// @param feeReceiver If zero, the operator names one.
    struct PaymentInfo {
        address operator;
        address payer;
        address receiver;
        address token;
        uint120 maxAmount;
        uint48 preApprovalExpiry;
        uint48 authorizationExpiry;
        uint48 refundExpiry;
        uint16 minFeeBps;
        uint16 maxFeeBps;
        address feeReceiver;
        uint256 salt;
    }

    struct PaymentState {
        bool hasCollectedPayment;
        uint120 capturableAmount;
        uint120 refundableAmount;
    }

    event PaymentAuthorized(
        bytes32 indexed paymentInfoHash,
        PaymentInfo paymentInfo,
        uint256 amount,
        address tokenCollector
    );
    event PaymentCharged(
        bytes32 indexed paymentInfoHash,
        PaymentInfo paymentInfo,
        uint256 amount,
        address tokenCollector,
        uint256 feeAmount,
        address feeReceiver
    );
    event PaymentCaptured(bytes32 indexed paymentInfoHash, uint256 amount, uint256 feeAmount, address feeReceiver);
    event PaymentVoided(bytes32 indexed paymentInfoHash, uint256 amount);
    event PaymentReclaimed(bytes32 indexed paymentInfoHash, uint256 amount);
    event PaymentRefunded(bytes32 indexed paymentInfoHash, uint256 amount, address tokenCollector);

    error AfterAuthorizationExpiry(uint48 timestamp, uint48 expiry);
    error AfterPreApprovalExpiry(uint48 timestamp, uint48 expiry);
    error AfterRefundExpiry(uint48 timestamp, uint48 expiry);
    error AmountOverflow(uint256 amount, uint256 limit);
    error BeforeAuthorizationExpiry(uint48 timestamp, uint48 expiry);
    error ExceedsMaxAmount(uint256 amount, uint256 maxAmount);
    error FeeAmountOutOfRange(uint256 feeAmount, uint256 minFee, uint256 maxFee);
    /// @notice Never raised: it is of v1.0, and x402 has one list of errors for both.
    error FeeBpsOutOfRange(uint16 feeBps, uint16 minFeeBps, uint16 maxFeeBps);
    error FeeBpsOverflow(uint16 feeBps);
    error InsufficientAuthorization(bytes32 paymentInfoHash, uint256 authorizedAmount, uint256 requestedAmount);
    error InvalidCollectorForOperation();
    error InvalidExpiries(uint48 preApproval, uint48 authorization, uint48 refund);
    error InvalidFeeBpsRange(uint16 minFeeBps, uint16 maxFeeBps);
    error InvalidFeeReceiver(address attempted, address expected);
    error InvalidSender(address sender, address expected);
    error PaymentAlreadyCollected(bytes32 paymentInfoHash);
    error RefundExceedsCapture(uint256 refund, uint256 captured);
    error TokenCollectionFailed();
    error ZeroAmount();
    error ZeroAuthorization(bytes32 paymentInfoHash);
    error ZeroFeeReceiver();

    function getHash(PaymentInfo calldata paymentInfo) external view returns (bytes32);
}
