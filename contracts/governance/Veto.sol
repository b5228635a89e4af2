// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {LONGEST_TERM} from "./Limits.sol";
import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";

/// @title The council's veto, which ends
/// @notice Holds the timelock's right to cancel while votes are young and could be bought. It cannot defend itself: an
/// operation that does nothing but take that right away cannot be cancelled, and after its date nothing can.
contract Veto {
    TimelockController public immutable timelock;
    address public immutable council;
    /// @notice The last second in which it can be used.
    uint256 public immutable UNTIL;

    event Vetoed(bytes32 indexed operation, string reason);

    error NotCouncil(address caller);
    error VetoOver(uint256 until);
    error CannotVeto(bytes32 operation);
    error TermTooLong(uint256 most);

    /// @param until Four years from now at most.
    constructor(TimelockController timelock_, address council_, uint256 until) {
        if (until > block.timestamp + LONGEST_TERM) revert TermTooLong(block.timestamp + LONGEST_TERM);
        timelock = timelock_;
        council = council_;
        UNTIL = until;
    }

    /// @notice Cancels an operation that waits in the timelock, named by its calls; only the council.
    /// @param single Whether it was scheduled as one call, and not as a list of calls; the governor makes lists.
    function veto(
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata payloads,
        bytes32 predecessor,
        bytes32 salt,
        bool single,
        string calldata reason
    ) external {
        if (msg.sender != council) revert NotCouncil(msg.sender);
        if (block.timestamp > UNTIL) revert VetoOver(UNTIL);
        bytes32 operation =
            single
                ? timelock.hashOperation(targets[0], values[0], payloads[0], predecessor, salt)
                : timelock.hashOperationBatch(targets, values, payloads, predecessor, salt);
        if (targets.length == 1 && _endsVeto(targets[0], payloads[0])) revert CannotVeto(operation);
        emit Vetoed(operation, reason);
        timelock.cancel(operation);
    }

    function _endsVeto(address target, bytes calldata payload) private view returns (bool) {
        bytes memory revoking = abi.encodeCall(IAccessControl.revokeRole, (timelock.CANCELLER_ROLE(), address(this)));
        return target == address(timelock) && keccak256(payload) == keccak256(revoking);
    }
}
