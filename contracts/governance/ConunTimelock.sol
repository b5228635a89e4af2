// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IBallots} from "./IBallots.sol";
import {DECISION_LAPSE, LONGEST_TERM} from "./Limits.sol";
import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {GovernorTimelockControl} from "@openzeppelin/contracts/governance/extensions/GovernorTimelockControl.sol";
import {ERC165Checker} from "@openzeppelin/contracts/utils/introspection/ERC165Checker.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title The governor: what is decided waits before it holds
/// @notice One body proposes, another may veto for a term, anyone executes what has waited long enough, within 30 days.
/// No decision can end deciding: the delay keeps within bounds, somebody always proposes, anyone always executes, and
/// nobody administers the roles but the timelock itself. To let a governor propose hands over to votes, for good. A
/// timelock that is deployed without a delay is one for development: there a governor is a proposer like any other.
contract ConunTimelock is TimelockController {
    /// @dev With the longest vote, of 12 days, it ends before slashed stake is burned, after 28.
    uint256 private constant LONG_DELAY = 15 days;
    /// @dev Bytes of a call of `revokeRole`, and where its account begins.
    uint256 private constant REVOKING_LENGTH = 68;
    uint256 private constant REVOKED_AT = 36;

    /// @notice The delay that it was deployed with: no decision makes it shorter.
    uint256 public immutable LEAST_DELAY;
    /// @notice 15 days, unless it was deployed with more.
    uint256 public immutable LONGEST_DELAY;

    /// @notice The governor that it was handed over to; zero before. It keeps its roles, and nobody else becomes a
    /// proposer.
    address public governor;
    /// @notice The last second in which an account can veto: four years after it was given the right to cancel.
    mapping(address account => uint256) public vetoUntil;
    uint256 private _proposers;
    /// @dev Operations after the handover that do nothing but take roles from others than the governor.
    mapping(bytes32 id => bool) private _dismissals;

    error CannotVeto(bytes32 operation);
    error DelayOutOfBounds(uint256 delay, uint256 least, uint256 most);
    error HandoverTooEarly(address governor);
    error RoleFixed(bytes32 role, address account);
    error VetoOver(uint256 until);

    /// @param delay Seconds from proposal to execution; longer than unbonding, so that whoever disagrees can leave.
    /// @param proposer Proposes, and may take back what it proposed.
    /// @param vetoer May cancel a proposal.
    constructor(
        uint256 delay,
        address proposer,
        address vetoer
    ) TimelockController(delay, _one(proposer), _one(address(0)), address(0)) {
        (LEAST_DELAY, LONGEST_DELAY) = (delay, Math.max(delay, LONG_DELAY));
        _grantRole(CANCELLER_ROLE, vetoer);
    }

    // ------------------------------------------------------------------ operations

    /// @inheritdoc TimelockController
    function schedule(
        address target,
        uint256 value,
        bytes calldata data,
        bytes32 predecessor,
        bytes32 salt,
        uint256 delay
    ) public override {
        _checkWait(delay);
        super.schedule(target, value, data, predecessor, salt, delay);
    }

    /// @inheritdoc TimelockController
    function scheduleBatch(
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata payloads,
        bytes32 predecessor,
        bytes32 salt,
        uint256 delay
    ) public override {
        _checkWait(delay);
        super.scheduleBatch(targets, values, payloads, predecessor, salt, delay);
        if (governor != address(0) && _onlyDismisses(targets, payloads)) {
            _dismissals[hashOperationBatch(targets, values, payloads, predecessor, salt)] = true;
        }
    }

    /// @notice Cancels an operation. Whoever governs always can; others within their term, and not what only takes
    /// roles from such as them.
    function cancel(bytes32 id) public override {
        super.cancel(id);
        bool governs = governor == address(0) ? hasRole(PROPOSER_ROLE, msg.sender) : msg.sender == governor;
        if (governs) return;
        if (block.timestamp > vetoUntil[msg.sender]) revert VetoOver(vetoUntil[msg.sender]);
        if (_dismissals[id]) revert CannotVeto(id);
    }

    /// @notice An operation that has been ready for 30 days has lapsed: it is unset, and can be scheduled anew.
    function getOperationState(bytes32 id) public view override returns (OperationState) {
        OperationState state = super.getOperationState(id);
        bool lapsed = state == OperationState.Ready && block.timestamp >= getTimestamp(id) + DECISION_LAPSE;
        return lapsed ? OperationState.Unset : state;
    }

    /// @notice Whether a vote is proposed whose weights are still to be fixed.
    function isVoteAhead() external view returns (bool) {
        return governor != address(0) && IBallots(governor).isVoteAhead();
    }

    // ------------------------------------------------------------------ delay and roles within their bounds

    /// @inheritdoc TimelockController
    function updateDelay(uint256 newDelay) public override {
        super.updateDelay(newDelay);
        if (newDelay < LEAST_DELAY || newDelay > LONGEST_DELAY) {
            revert DelayOutOfBounds(newDelay, LEAST_DELAY, LONGEST_DELAY);
        }
    }

    /// @notice Gives a role; only the timelock. A governor becomes a proposer only once its votes may govern.
    function grantRole(bytes32 role, address account) public override {
        super.grantRole(role, account);
        if (role == DEFAULT_ADMIN_ROLE && account != address(this)) revert RoleFixed(role, account);
        if (role != PROPOSER_ROLE || LEAST_DELAY == 0 || account == governor) return;
        if (governor != address(0)) revert RoleFixed(role, account);
        if (!ERC165Checker.supportsInterface(account, type(IGovernor).interfaceId)) return;
        if (GovernorTimelockControl(payable(account)).timelock() != address(this)) revert RoleFixed(role, account);
        if (!IBallots(account).mayGovern()) revert HandoverTooEarly(account);
        governor = account;
    }

    function _grantRole(bytes32 role, address account) internal override returns (bool isNew) {
        isNew = super._grantRole(role, account);
        if (isNew && role == PROPOSER_ROLE) _proposers++;
        if (role == CANCELLER_ROLE) vetoUntil[account] = block.timestamp + LONGEST_TERM;
    }

    function _revokeRole(bytes32 role, address account) internal override returns (bool wasHeld) {
        wasHeld = super._revokeRole(role, account);
        if (!wasHeld) return false;
        if (role == PROPOSER_ROLE) _proposers--;
        bool isNeeded =
            role == DEFAULT_ADMIN_ROLE ||
                _proposers == 0 ||
                (account == address(0) ? role == EXECUTOR_ROLE : account == governor);
        if (isNeeded) revert RoleFixed(role, account);
    }

    // ------------------------------------------------------------------ internal

    /// @dev Else a decision that is scheduled for a day years from now would outlive those who made it.
    function _checkWait(uint256 delay) private view {
        uint256 most = LONGEST_DELAY + DECISION_LAPSE;
        if (delay > most) revert DelayOutOfBounds(delay, getMinDelay(), most);
    }

    function _onlyDismisses(address[] calldata targets, bytes[] calldata payloads) private view returns (bool) {
        for (uint256 i = 0; i < targets.length; i++) {
            bytes calldata payload = payloads[i];
            if (targets[i] != address(this) || payload.length != REVOKING_LENGTH) return false;
            if (bytes4(payload) != IAccessControl.revokeRole.selector) return false;
            if (uint256(bytes32(payload[REVOKED_AT:])) == uint160(governor)) return false;
        }
        return true;
    }

    function _one(address member) private pure returns (address[] memory list) {
        list = new address[](1);
        list[0] = member;
    }
}
