// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "./Funds.sol";
import {TypedData} from "./TypedData.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";

/// @title A hub's own deposit, which stands behind what it promises to a till
/// @notice Each till has a line with money of its own, so no merchant can use up another's. The hub signs running
/// totals; whoever brings one has it paid to the merchant. Nobody has power over this contract.
contract PayLines is Multicall, ReentrancyGuardTransient {
    /// @param till The key of one device, which signs refunds.
    /// @param feeBps What the hub keeps of each payment, in hundredths of a percent. Totals are without it.
    struct Line {
        address hub;
        address merchant;
        address till;
        address token;
        uint16 feeBps;
    }

    /// @param covered All that was ever put in, less what the hub had back: totals up to this are guaranteed.
    /// @param paid All that went to the merchant, and to customers in its name.
    /// @param endsAt From when on the hub may take the rest; zero while it has given no notice.
    struct Account {
        uint128 covered;
        uint128 paid;
        uint40 endsAt;
    }

    /// @param total All that the hub owes on this line since it began.
    /// @param payment Names the payment that raised it to this, so that no other can be passed off with it.
    struct Guarantee {
        uint128 total;
        bytes32 payment;
        bytes signature;
    }

    /// @param id Is paid once on a line, whoever pays it.
    struct Refund {
        bytes32 id;
        address to;
        uint128 amount;
    }

    /// @notice Longer than a till may go on without seeing the chain, and stay switched off after that.
    uint40 public constant NOTICE = 90 days;

    bytes32 private constant NAME = keccak256("CONPAY Lines");
    bytes32 private constant LINE = keccak256(
        "Line(address hub,address merchant,address till,address token,uint16 feeBps)"
    );
    bytes32 private constant GUARANTEE = keccak256("Guarantee(bytes32 line,uint128 total,bytes32 payment)");
    bytes32 private constant REFUND = keccak256("Refund(bytes32 line,bytes32 id,address to,uint128 amount)");
    bytes32 private constant CLOSE = keccak256("Close(bytes32 line,uint128 total)");

    mapping(bytes32 line => Account) public accounts;
    mapping(bytes32 line => mapping(bytes32 id => bool)) public refunded;

    event LineCovered(bytes32 indexed line, address indexed hub, address indexed merchant, Line terms, uint128 covered);
    event LineCollected(bytes32 indexed line, uint128 amount, uint128 paid);
    event LineRefunded(bytes32 indexed line, bytes32 id, address indexed to, uint128 amount, bool fromTakings);
    event LineNoticeGiven(bytes32 indexed line, uint40 endsAt);
    event LineClosed(bytes32 indexed line, uint128 returned);

    error LineInvalid();
    error LineEnding(uint40 endsAt);
    error LineNotEnded(uint40 endsAt);
    error NotTheHub(address hub);
    error GuaranteeInvalid();
    error ConsentInvalid();
    error RefundRepeated(bytes32 id);
    error TakingsTooSmall(uint128 takings);

    modifier onlyHub(Line calldata line) {
        require(msg.sender == line.hub, NotTheHub(line.hub));
        _;
    }

    /// @notice Adds to what stands behind a line.
    /// @param permit A `Funds.Permit`, or nothing.
    function cover(Line calldata line, uint128 amount, bytes calldata permit) external nonReentrant onlyHub(line) {
        require(line.merchant != address(0) && line.merchant != address(this) && line.feeBps < 10_000, LineInvalid());
        bytes32 id = lineId(line);
        Account storage account = accounts[id];
        require(account.endsAt == 0, LineEnding(account.endsAt));
        account.covered += amount;
        emit LineCovered(id, line.hub, line.merchant, line, account.covered);
        Funds.usePermit(line.token, msg.sender, permit);
        Funds.take(line.token, msg.sender, amount);
    }

    /// @notice Pays the merchant what it has not had of a total. Anybody may; an older total does nothing.
    function collect(Line calldata line, Guarantee calldata guarantee) external nonReentrant {
        bytes32 id = lineId(line);
        _requireGuarantee(line, id, guarantee);
        _payMerchant(line, id, guarantee.total);
    }

    /// @notice Pays a customer out of takings that the merchant has not had yet.
    /// @param signature The till's.
    function refund(
        Line calldata line,
        Guarantee calldata guarantee,
        Refund calldata what,
        bytes calldata signature
    ) external nonReentrant {
        bytes32 id = lineId(line);
        _requireGuarantee(line, id, guarantee);
        _recordRefund(id, what, line.till, signature, true);
        uint128 takings = _takings(accounts[id], guarantee.total);
        require(what.amount <= takings, TakingsTooSmall(takings));
        accounts[id].paid += what.amount;
        Funds.give(line.token, what.to, what.amount);
    }

    /// @notice Pays a customer out of the merchant's own account.
    /// @param signature The merchant's.
    /// @param permit A `Funds.Permit` of the merchant, or nothing.
    function refundFromMerchant(
        Line calldata line,
        Refund calldata what,
        bytes calldata signature,
        bytes calldata permit
    ) external nonReentrant {
        _recordRefund(lineId(line), what, line.merchant, signature, false);
        Funds.usePermit(line.token, line.merchant, permit);
        Funds.take(line.token, line.merchant, what.amount);
        Funds.give(line.token, what.to, what.amount);
    }

    /// @notice Begins the end of a line, for good.
    function giveNotice(Line calldata line) external onlyHub(line) {
        bytes32 id = lineId(line);
        Account storage account = accounts[id];
        require(account.endsAt == 0, LineEnding(account.endsAt));
        account.endsAt = uint40(block.timestamp) + NOTICE;
        emit LineNoticeGiven(id, account.endsAt);
    }

    /// @notice Gives the hub what nobody has collected, once the notice is over.
    function withdraw(Line calldata line) external nonReentrant onlyHub(line) {
        bytes32 id = lineId(line);
        uint40 endsAt = accounts[id].endsAt;
        require(endsAt != 0 && block.timestamp >= endsAt, LineNotEnded(endsAt));
        _end(line, id);
    }

    /// @notice Ends a line at once, at the total that its till or its merchant has signed as the last.
    function close(Line calldata line, uint128 total, bytes calldata consent) external nonReentrant onlyHub(line) {
        bytes32 id = lineId(line);
        bytes32 digest = TypedData.digest(NAME, keccak256(abi.encode(CLOSE, id, total)));
        require(_hasSigned(line.till, digest, consent) || _hasSigned(line.merchant, digest, consent), ConsentInvalid());
        _payMerchant(line, id, total);
        accounts[id].endsAt = uint40(block.timestamp);
        _end(line, id);
    }

    /// @notice It differs from chain to chain, and so does all that is signed about a line.
    function lineId(Line calldata line) public view returns (bytes32) {
        return TypedData.digest(NAME, keccak256(abi.encode(LINE, line)));
    }

    function _payMerchant(Line calldata line, bytes32 id, uint128 total) private {
        Account storage account = accounts[id];
        uint128 amount = _takings(account, total);
        if (amount == 0) return;
        account.paid += amount;
        emit LineCollected(id, amount, account.paid);
        Funds.give(line.token, line.merchant, amount);
    }

    function _end(Line calldata line, bytes32 id) private {
        Account storage account = accounts[id];
        uint128 rest = account.covered - account.paid;
        account.covered = account.paid;
        emit LineClosed(id, rest);
        Funds.give(line.token, line.hub, rest);
    }

    function _recordRefund(
        bytes32 id,
        Refund calldata what,
        address signer,
        bytes calldata signature,
        bool fromTakings
    ) private {
        bytes32 digest = TypedData.digest(NAME, keccak256(abi.encode(REFUND, id, what)));
        require(_hasSigned(signer, digest, signature), ConsentInvalid());
        require(!refunded[id][what.id], RefundRepeated(what.id));
        refunded[id][what.id] = true;
        emit LineRefunded(id, what.id, what.to, what.amount, fromTakings);
    }

    /// @dev By the key alone: a hub that gave itself code (EIP-7702) could otherwise take its signatures back.
    function _requireGuarantee(Line calldata line, bytes32 id, Guarantee calldata guarantee) private view {
        bytes32 digest = TypedData.digest(
            NAME,
            keccak256(abi.encode(GUARANTEE, id, guarantee.total, guarantee.payment))
        );
        require(_isByKey(line.hub, digest, guarantee.signature), GuaranteeInvalid());
    }

    function _takings(Account storage account, uint128 total) private view returns (uint128) {
        uint128 due = total < account.covered ? total : account.covered;
        return due > account.paid ? due - account.paid : 0;
    }

    function _hasSigned(address signer, bytes32 digest, bytes calldata signature) private view returns (bool) {
        if (_isByKey(signer, digest, signature)) return true;
        return signer.code.length != 0 && SignatureChecker.isValidERC1271SignatureNow(signer, digest, signature);
    }

    function _isByKey(address signer, bytes32 digest, bytes calldata signature) private pure returns (bool) {
        (address found, ECDSA.RecoverError problem, ) = ECDSA.tryRecoverCalldata(digest, signature);
        return problem == ECDSA.RecoverError.NoError && found == signer;
    }
}
