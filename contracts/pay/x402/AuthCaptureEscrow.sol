// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "../Funds.sol";
import {EscrowCollector} from "./EscrowCollector.sol";
import {IAuthCaptureEscrow} from "./IAuthCaptureEscrow.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";

/// @title The escrow of x402's scheme `auth-capture`, for chains that lack the canonical contract
/// @notice A payment is held, and then captured for its receiver or voided; what was captured can be refunded.
contract AuthCaptureEscrow is IAuthCaptureEscrow, ReentrancyGuardTransient {
    bytes32 public constant PAYMENT_INFO_TYPEHASH = keccak256(
        "PaymentInfo(address operator,address payer,address receiver,address token,uint120 maxAmount,"
        "uint48 preApprovalExpiry,uint48 authorizationExpiry,uint48 refundExpiry,uint16 minFeeBps,uint16 maxFeeBps,"
        "address feeReceiver,uint256 salt)"
    );
    uint256 private constant WHOLE = 10_000;

    mapping(bytes32 paymentInfoHash => PaymentState) public paymentState;

    function authorize(
        PaymentInfo calldata paymentInfo,
        uint256 amount,
        address tokenCollector,
        bytes calldata collectorData
    ) external nonReentrant {
        bytes32 hash = _open(paymentInfo, amount);
        paymentState[hash].capturableAmount = uint120(amount);
        emit PaymentAuthorized(hash, paymentInfo, amount, tokenCollector);
        _collect(paymentInfo, amount, tokenCollector, collectorData, EscrowCollector.CollectorType.Payment);
    }

    /// @notice Authorizes and captures at once.
    function charge(
        PaymentInfo calldata paymentInfo,
        uint256 amount,
        address tokenCollector,
        bytes calldata collectorData,
        uint256 feeAmount,
        address feeReceiver
    ) external nonReentrant {
        bytes32 hash = _open(paymentInfo, amount);
        paymentState[hash].refundableAmount = uint120(amount);
        emit PaymentCharged(hash, paymentInfo, amount, tokenCollector, feeAmount, feeReceiver);
        _collect(paymentInfo, amount, tokenCollector, collectorData, EscrowCollector.CollectorType.Payment);
        _payOut(paymentInfo, amount, feeAmount, feeReceiver);
    }

    function capture(
        PaymentInfo calldata paymentInfo,
        uint256 amount,
        uint256 feeAmount,
        address feeReceiver
    ) external nonReentrant {
        _requireOperating(paymentInfo, amount);
        uint48 expiry = paymentInfo.authorizationExpiry;
        require(_now() < expiry, AfterAuthorizationExpiry(_now(), expiry));
        bytes32 hash = getHash(paymentInfo);
        PaymentState storage state = paymentState[hash];
        require(amount <= state.capturableAmount, InsufficientAuthorization(hash, state.capturableAmount, amount));
        state.capturableAmount -= uint120(amount);
        state.refundableAmount += uint120(amount);
        emit PaymentCaptured(hash, amount, feeAmount, feeReceiver);
        _payOut(paymentInfo, amount, feeAmount, feeReceiver);
    }

    /// @notice The operator gives back what is held.
    function void(PaymentInfo calldata paymentInfo) external nonReentrant {
        _requireSender(paymentInfo.operator);
        (bytes32 hash, uint256 amount) = _release(paymentInfo);
        emit PaymentVoided(hash, amount);
    }

    /// @notice The payer takes back what was not captured in time.
    function reclaim(PaymentInfo calldata paymentInfo) external nonReentrant {
        _requireSender(paymentInfo.payer);
        uint48 expiry = paymentInfo.authorizationExpiry;
        require(_now() >= expiry, BeforeAuthorizationExpiry(_now(), expiry));
        (bytes32 hash, uint256 amount) = _release(paymentInfo);
        emit PaymentReclaimed(hash, amount);
    }

    function refund(
        PaymentInfo calldata paymentInfo,
        uint256 amount,
        address tokenCollector,
        bytes calldata collectorData
    ) external nonReentrant {
        _requireOperating(paymentInfo, amount);
        require(_now() < paymentInfo.refundExpiry, AfterRefundExpiry(_now(), paymentInfo.refundExpiry));
        bytes32 hash = getHash(paymentInfo);
        PaymentState storage state = paymentState[hash];
        require(amount <= state.refundableAmount, RefundExceedsCapture(amount, state.refundableAmount));
        state.refundableAmount -= uint120(amount);
        emit PaymentRefunded(hash, amount, tokenCollector);
        _collect(paymentInfo, amount, tokenCollector, collectorData, EscrowCollector.CollectorType.Refund);
        Funds.give(paymentInfo.token, paymentInfo.payer, amount);
    }

    /// @notice Who holds an operator's tokens: here the escrow itself, for all of them.
    function getTokenStore(address) external view returns (address) {
        return address(this);
    }

    function getHash(PaymentInfo calldata paymentInfo) public view returns (bytes32) {
        bytes32 terms = keccak256(abi.encode(PAYMENT_INFO_TYPEHASH, paymentInfo));
        return keccak256(abi.encode(block.chainid, address(this), terms));
    }

    /// @dev A payment's tokens are taken once.
    function _open(PaymentInfo calldata terms, uint256 amount) private returns (bytes32 hash) {
        _requireOperating(terms, amount);
        require(amount <= terms.maxAmount, ExceedsMaxAmount(amount, terms.maxAmount));
        (uint48 first, uint48 second, uint48 last) = (
            terms.preApprovalExpiry,
            terms.authorizationExpiry,
            terms.refundExpiry
        );
        require(_now() < first, AfterPreApprovalExpiry(_now(), first));
        require(first <= second && second <= last, InvalidExpiries(first, second, last));
        require(terms.maxFeeBps <= WHOLE, FeeBpsOverflow(terms.maxFeeBps));
        require(terms.minFeeBps <= terms.maxFeeBps, InvalidFeeBpsRange(terms.minFeeBps, terms.maxFeeBps));
        hash = getHash(terms);
        require(!paymentState[hash].hasCollectedPayment, PaymentAlreadyCollected(hash));
        paymentState[hash].hasCollectedPayment = true;
    }

    function _collect(
        PaymentInfo calldata terms,
        uint256 amount,
        address collector,
        bytes calldata data,
        EscrowCollector.CollectorType needed
    ) private {
        require(EscrowCollector(collector).collectorType() == needed, InvalidCollectorForOperation());
        uint256 expected = Funds.held(terms.token) + amount;
        EscrowCollector(collector).collectTokens(terms, address(this), amount, data);
        require(Funds.held(terms.token) == expected, TokenCollectionFailed());
    }

    function _payOut(PaymentInfo calldata terms, uint256 amount, uint256 fee, address feeReceiver) private {
        (uint256 least, uint256 most) = ((amount * terms.minFeeBps) / WHOLE, (amount * terms.maxFeeBps) / WHOLE);
        require(least <= fee && fee <= most, FeeAmountOutOfRange(fee, least, most));
        require(fee == 0 || feeReceiver != address(0), ZeroFeeReceiver());
        address named = terms.feeReceiver;
        require(named == address(0) || named == feeReceiver, InvalidFeeReceiver(feeReceiver, named));
        Funds.give(terms.token, feeReceiver, fee);
        Funds.give(terms.token, terms.receiver, amount - fee);
    }

    function _release(PaymentInfo calldata terms) private returns (bytes32 hash, uint256 amount) {
        hash = getHash(terms);
        amount = paymentState[hash].capturableAmount;
        require(amount != 0, ZeroAuthorization(hash));
        paymentState[hash].capturableAmount = 0;
        Funds.give(terms.token, terms.payer, amount);
    }

    function _requireOperating(PaymentInfo calldata terms, uint256 amount) private view {
        _requireSender(terms.operator);
        require(amount != 0, ZeroAmount());
        require(amount <= type(uint120).max, AmountOverflow(amount, type(uint120).max));
    }

    function _requireSender(address expected) private view {
        require(msg.sender == expected, InvalidSender(msg.sender, expected));
    }

    function _now() private view returns (uint48) {
        return uint48(block.timestamp);
    }
}
