// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "../Funds.sol";
import {ChannelCollector} from "./ChannelCollector.sol";
import {ChannelDigests} from "./ChannelDigests.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";

/// @title Payment channels of x402's scheme `batch-settlement`, for chains that lack the canonical contract
/// @notice A payer deposits once and signs running totals; the receiver claims those of many channels at once.
contract BatchSettlement is ChannelDigests, Multicall, ReentrancyGuardTransient {
    uint40 public constant MIN_WITHDRAW_DELAY = 15 minutes;
    uint40 public constant MAX_WITHDRAW_DELAY = 30 days;

    mapping(bytes32 channelId => ChannelState) public channels;
    mapping(bytes32 channelId => WithdrawalState) public pendingWithdrawals;
    mapping(bytes32 channelId => uint256) public refundNonce;
    mapping(address receiver => mapping(address token => ReceiverState)) public receivers;

    /// @param collector Any contract: all that counts is that the tokens arrive.
    function deposit(
        ChannelConfig calldata config,
        uint128 amount,
        address collector,
        bytes calldata collectorData
    ) external nonReentrant {
        _requireValid(config);
        require(amount != 0, ZeroDeposit());
        require(collector != address(0), InvalidCollector());
        bytes32 id = getChannelId(config);
        uint128 before = channels[id].balance;
        require(uint256(before) + amount <= type(uint128).max, DepositOverflow());
        channels[id].balance = before + amount;
        uint256 expected = Funds.held(config.token) + amount;
        ChannelCollector(collector).collect(config.payer, config.token, amount, id, collectorData);
        require(Funds.held(config.token) == expected, DepositCollectionFailed());
        if (before == 0) emit ChannelCreated(id, config);
        emit Deposited(id, msg.sender, amount, before + amount);
    }

    function claim(VoucherClaim[] calldata voucherClaims) external nonReentrant {
        require(voucherClaims.length != 0, EmptyBatch());
        for (uint256 i = 0; i < voucherClaims.length; ++i) {
            require(_isReceiving(voucherClaims[i].voucher.channel), NotAuthorizedToClaim());
            _claim(voucherClaims[i]);
        }
    }

    /// @notice The same for anybody who has the signature of the one `receiverAuthorizer` of all these channels.
    function claimWithSignature(
        VoucherClaim[] calldata voucherClaims,
        bytes calldata authorizerSignature
    ) external nonReentrant {
        require(voucherClaims.length != 0, EmptyBatch());
        address signer = voucherClaims[0].voucher.channel.receiverAuthorizer;
        _requireSigned(signer, getClaimBatchDigest(voucherClaims), authorizerSignature);
        for (uint256 i = 0; i < voucherClaims.length; ++i) {
            require(voucherClaims[i].voucher.channel.receiverAuthorizer == signer, NotReceiverAuthorizer());
            _claim(voucherClaims[i]);
        }
    }

    /// @notice Sends a receiver all that it has claimed, of all its channels. Anybody may.
    function settle(address receiver, address token) external nonReentrant {
        ReceiverState memory was = receivers[receiver][token];
        if (was.totalSettled == was.totalClaimed) return;
        receivers[receiver][token].totalSettled = was.totalClaimed;
        uint128 due = was.totalClaimed - was.totalSettled;
        emit Settled(receiver, token, msg.sender, due);
        Funds.give(token, receiver, due);
    }

    /// @notice Vouchers reserve nothing: what the receiver has not claimed within the delay can leave.
    function initiateWithdraw(ChannelConfig calldata config, uint128 amount) external nonReentrant {
        require(_isPaying(config), InvalidChannel());
        require(amount != 0, NothingToWithdraw());
        bytes32 id = getChannelId(config);
        require(pendingWithdrawals[id].initiatedAt == 0, WithdrawalAlreadyPending());
        require(_unclaimedOf(id, amount) == amount, WithdrawAmountExceedsAvailable());
        pendingWithdrawals[id] = WithdrawalState(amount, uint40(block.timestamp));
        emit WithdrawInitiated(id, amount, uint40(block.timestamp) + config.withdrawDelay);
    }

    function finalizeWithdraw(ChannelConfig calldata config) external nonReentrant {
        require(_isPaying(config), NotAuthorizedToFinalizeWithdraw());
        bytes32 id = getChannelId(config);
        WithdrawalState memory asked = pendingWithdrawals[id];
        require(asked.initiatedAt != 0, WithdrawalNotPending());
        require(block.timestamp - asked.initiatedAt >= config.withdrawDelay, WithdrawDelayNotElapsed());
        delete pendingWithdrawals[id];
        uint128 amount = _unclaimedOf(id, asked.amount);
        emit WithdrawFinalized(id, msg.sender, amount);
        _giveBack(config, id, amount);
    }

    /// @notice Gives the payer back so much of what is not claimed, or all of it, at once.
    function refund(ChannelConfig calldata config, uint128 amount) external nonReentrant {
        require(_isReceiving(config), NotAuthorizedToRefund());
        _refund(config, getChannelId(config), amount);
    }

    function refundWithSignature(
        ChannelConfig calldata config,
        uint128 amount,
        uint256 nonce,
        bytes calldata receiverAuthorizerSignature
    ) external nonReentrant {
        bytes32 id = getChannelId(config);
        require(nonce == refundNonce[id], InvalidRefundNonce());
        _requireSigned(config.receiverAuthorizer, getRefundDigest(id, nonce, amount), receiverAuthorizerSignature);
        _refund(config, id, amount);
    }

    function _claim(VoucherClaim calldata row) private {
        ChannelConfig calldata config = row.voucher.channel;
        bytes32 id = getChannelId(config);
        ChannelState memory was = channels[id];
        if (row.totalClaimed <= was.totalClaimed) return;
        require(row.totalClaimed <= row.voucher.maxClaimableAmount, ClaimExceedsCeiling());
        require(row.totalClaimed <= was.balance, ClaimExceedsBalance());
        bytes32 digest = getVoucherDigest(id, row.voucher.maxClaimableAmount);
        if (config.payerAuthorizer == address(0)) _requireSigned(config.payer, digest, row.signature);
        else require(ECDSA.recoverCalldata(digest, row.signature) == config.payerAuthorizer, InvalidSignature());
        uint128 more = row.totalClaimed - was.totalClaimed;
        channels[id].totalClaimed = row.totalClaimed;
        receivers[config.receiver][config.token].totalClaimed += more;
        emit Claimed(id, msg.sender, more, row.totalClaimed);
    }

    /// @dev The nonce counts also where nothing is left: the signature must not wait for the next deposit.
    function _refund(ChannelConfig calldata config, bytes32 id, uint128 wanted) private {
        require(wanted != 0, ZeroRefund());
        ++refundNonce[id];
        uint128 amount = _unclaimedOf(id, wanted);
        if (amount == 0) return;
        if (pendingWithdrawals[id].amount > amount) pendingWithdrawals[id].amount -= amount;
        else delete pendingWithdrawals[id];
        emit Refunded(id, msg.sender, amount);
        _giveBack(config, id, amount);
    }

    function _giveBack(ChannelConfig calldata config, bytes32 id, uint128 amount) private {
        channels[id].balance -= amount;
        if (channels[id].balance == 0) emit ChannelClosed(id, config);
        Funds.give(config.token, config.payer, amount);
    }

    function _unclaimedOf(bytes32 id, uint128 wanted) private view returns (uint128) {
        uint128 unclaimed = channels[id].balance - channels[id].totalClaimed;
        return wanted < unclaimed ? wanted : unclaimed;
    }

    function _requireSigned(address signer, bytes32 digest, bytes calldata signature) private view {
        require(SignatureChecker.isValidSignatureNow(signer, digest, signature), InvalidSignature());
    }

    function _isPaying(ChannelConfig calldata config) private view returns (bool) {
        return msg.sender == config.payer || msg.sender == config.payerAuthorizer;
    }

    function _isReceiving(ChannelConfig calldata config) private view returns (bool) {
        return msg.sender == config.receiver || msg.sender == config.receiverAuthorizer;
    }

    function _requireValid(ChannelConfig calldata config) private pure {
        bool hasPayer = config.payer != address(0) && config.token != address(0);
        require(hasPayer && config.receiver != address(0) && config.receiverAuthorizer != address(0), InvalidChannel());
        uint40 delay = config.withdrawDelay;
        require(delay >= MIN_WITHDRAW_DELAY && delay <= MAX_WITHDRAW_DELAY, WithdrawDelayOutOfRange());
    }
}
