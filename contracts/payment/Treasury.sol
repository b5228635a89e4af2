// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Overseen} from "../governance/Overseen.sol";
import {MILLION, NO_VOTER} from "../types/Types.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";

/// @title The foundation's CON and the money that was raised, spent in public
/// @notice Governance opens budgets; whoever may spend one announces each payment with the digest of its document, and
/// a week later anybody can have it paid. Of the asset zero, the chain's own coin, amounts are in wei. Within its term
/// the council may close budgets and cancel payments.
contract Treasury is Overseen {
    using Checkpoints for Checkpoints.Trace208;
    using SafeCast for uint256;
    using SafeERC20 for IERC20;

    /// @notice What money is for. Of what was raised a quarter may go into each of the first two, a half into the last;
    /// of CON it says what it was meant for, and no more.
    enum Purpose {
        Platform,
        Services,
        Operation
    }

    /// @param spender Announces payments.
    /// @param from When the first can be announced.
    /// @param until When no more can be.
    /// @param limit The most that can be spent.
    /// @param spent What was paid or announced.
    struct Budget {
        address spender;
        address asset;
        Purpose purpose;
        uint40 from;
        uint40 until;
        uint128 limit;
        uint128 spent;
    }

    enum PaymentStatus {
        None,
        Announced,
        Paid,
        Cancelled
    }

    /// @param readyAt When it can be paid.
    struct Payment {
        address to;
        PaymentStatus status;
        uint40 readyAt;
        uint32 budget;
        uint128 amount;
    }

    /// @notice Time between a payment's announcement and the payment.
    uint256 public constant NOTICE = 7 days;
    /// @notice Time in which a payment can be made; then it lapses.
    uint256 public constant LAPSE = 30 days;
    /// @dev Budgets opened within this time are at most a tenth of what is there.
    uint256 private constant PACE = 90 days;
    uint256 private constant PACE_SHARE = 100_000;

    IERC20 public immutable token;

    Budget[] private _budgets;
    Payment[] private _payments;
    /// @dev Sums of the limits of all budgets ever opened.
    mapping(address asset => Checkpoints.Trace208) private _opened;
    /// @dev Limits of budgets, but for what closed ones left over.
    mapping(address asset => mapping(Purpose => uint256)) private _committed;
    mapping(address asset => uint256) private _paid;

    event BudgetOpened(uint256 indexed id, Budget budget);
    event BudgetClosed(uint256 indexed id, address indexed by);
    event PaymentAnnounced(
        uint256 indexed payment,
        uint256 indexed budget,
        address to,
        uint256 amount,
        bytes32 digest,
        string hint
    );
    event PaymentMade(uint256 indexed payment);
    event PaymentCancelled(uint256 indexed payment, address indexed by);

    error BudgetExceeded(uint256 id, uint256 left);
    error BudgetInvalid(string field);
    error BudgetNotOpen(uint256 id);
    error NoticeNotOver(uint256 payment, uint256 readyAt);
    error NotAllowed(address caller);
    error PaceExceeded(address asset, uint256 left);
    error PaymentNotAnnounced(uint256 payment);
    error PaymentLapsed(uint256 payment);
    error PaymentToItself();
    error PurposeExceeded(address asset, Purpose purpose, uint256 left);

    constructor(IERC20 token_, address governor_, address council_) Overseen(governor_, council_) {
        token = token_;
        IVotes(address(token_)).delegate(NO_VOTER);
    }

    receive() external payable {}

    // ------------------------------------------------------------------ budgets

    /// @notice Opens a budget; only the timelock. `spent` counts from zero, whatever it says.
    function open(Budget calldata budget_) external returns (uint256 id) {
        if (msg.sender != governor) revert NotAllowed(msg.sender);
        if (budget_.spender == address(0)) revert BudgetInvalid("spender");
        if (budget_.limit == 0) revert BudgetInvalid("limit");
        if (budget_.until <= budget_.from || budget_.until <= block.timestamp) revert BudgetInvalid("until");
        address asset = budget_.asset;
        _keepPace(asset, budget_.limit);
        uint256 left = leftFor(asset, budget_.purpose);
        if (budget_.limit > left) revert PurposeExceeded(asset, budget_.purpose, left);
        _committed[asset][budget_.purpose] += budget_.limit;
        id = _budgets.length;
        _budgets.push(budget_);
        _budgets[id].spent = 0;
        emit BudgetOpened(id, _budgets[id]);
    }

    /// @notice Closes a budget with all payments that were announced and not made. Timelock or council; anyone once
    /// none can be made any more.
    function close(uint256 id) external {
        Budget storage budget_ = _budgets[id];
        bool isOver = block.timestamp > budget_.until + NOTICE + LAPSE;
        if (!isOver && !_oversees(msg.sender)) revert NotAllowed(msg.sender);
        if (budget_.limit == 0) revert BudgetNotOpen(id);
        _committed[budget_.asset][budget_.purpose] -= budget_.limit - budget_.spent;
        budget_.limit = 0;
        emit BudgetClosed(id, msg.sender);
    }

    // ------------------------------------------------------------------ payments

    /// @notice Announces a payment; only the budget's spender. `digest` is that of the document it rests on, `hint`
    /// says where to read it.
    function announce(
        uint256 id,
        address to,
        uint256 amount,
        bytes32 digest,
        string calldata hint
    ) external returns (uint256 payment_) {
        Budget storage budget_ = _budgets[id];
        if (msg.sender != budget_.spender) revert NotAllowed(msg.sender);
        if (budget_.limit == 0 || block.timestamp < budget_.from || block.timestamp >= budget_.until) {
            revert BudgetNotOpen(id);
        }
        // It would count as money that was raised once more.
        if (to == address(this)) revert PaymentToItself();
        uint256 left = budget_.limit - budget_.spent;
        if (amount > left) revert BudgetExceeded(id, left);
        budget_.spent += uint128(amount);
        payment_ = _payments.length;
        uint40 readyAt = uint40(block.timestamp + NOTICE);
        _payments.push(Payment(to, PaymentStatus.Announced, readyAt, uint32(id), uint128(amount)));
        emit PaymentAnnounced(payment_, id, to, amount, digest, hint);
    }

    /// @notice Makes a payment, seven days after it was announced; anyone may call.
    function pay(uint256 payment_) external {
        Payment storage due = _requireAnnounced(payment_);
        if (block.timestamp < due.readyAt) revert NoticeNotOver(payment_, due.readyAt);
        if (block.timestamp >= due.readyAt + LAPSE) revert PaymentLapsed(payment_);
        Budget storage budget_ = _budgets[due.budget];
        if (budget_.limit == 0) revert BudgetNotOpen(due.budget);
        due.status = PaymentStatus.Paid;
        address asset = budget_.asset;
        uint256 amount = due.amount;
        _paid[asset] += amount;
        emit PaymentMade(payment_);
        if (asset == address(0)) Address.sendValue(payable(due.to), amount);
        else IERC20(asset).safeTransfer(due.to, amount);
    }

    /// @notice Takes back a payment that was not made: spender, council or timelock; anyone once it lapsed.
    function cancel(uint256 payment_) external {
        Payment storage due = _requireAnnounced(payment_);
        Budget storage budget_ = _budgets[due.budget];
        bool isKnown = msg.sender == budget_.spender || _oversees(msg.sender);
        if (!isKnown && block.timestamp < due.readyAt + LAPSE) revert NotAllowed(msg.sender);
        due.status = PaymentStatus.Cancelled;
        // What a closed budget had promised is free as well.
        if (budget_.limit == 0) _committed[budget_.asset][budget_.purpose] -= due.amount;
        budget_.spent -= due.amount;
        emit PaymentCancelled(payment_, msg.sender);
    }

    // ------------------------------------------------------------------ views

    function budget(uint256 id) external view returns (Budget memory) {
        return _budgets[id];
    }

    function budgetCount() external view returns (uint256) {
        return _budgets.length;
    }

    function payment(uint256 payment_) external view returns (Payment memory) {
        return _payments[payment_];
    }

    function paymentCount() external view returns (uint256) {
        return _payments.length;
    }

    /// @notice What further budgets for a purpose can hold of an asset.
    function leftFor(address asset, Purpose purpose) public view returns (uint256) {
        uint256 committed = _committed[asset][purpose];
        uint256 balance = balanceOf(asset);
        if (asset == address(token)) return balance;
        uint256 received = balance + _paid[asset];
        uint256 whole = purpose == Purpose.Operation ? received / 2 : received / 4;
        return whole > committed ? whole - committed : 0;
    }

    function balanceOf(address asset) public view returns (uint256) {
        return asset == address(0) ? address(this).balance : IERC20(asset).balanceOf(address(this));
    }

    // ------------------------------------------------------------------ internal

    function _keepPace(address asset, uint256 limit) private {
        Checkpoints.Trace208 storage opened = _opened[asset];
        uint256 all = opened.latest();
        uint256 recent = all - opened.upperLookupRecent(uint48(block.timestamp - PACE));
        uint256 most = (balanceOf(asset) * PACE_SHARE) / MILLION;
        if (recent + limit > most) revert PaceExceeded(asset, most > recent ? most - recent : 0);
        opened.push(uint48(block.timestamp), (all + limit).toUint208());
    }

    function _requireAnnounced(uint256 payment_) private view returns (Payment storage due) {
        if (payment_ >= _payments.length || _payments[payment_].status != PaymentStatus.Announced) {
            revert PaymentNotAnnounced(payment_);
        }
        return _payments[payment_];
    }
}
