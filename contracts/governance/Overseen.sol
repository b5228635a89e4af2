// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {LONGEST_TERM} from "./Limits.sol";

/// @title Money whose spending a council may stop, for a term
/// @notice The council's first term ends four years after the deployment. The timelock can end it sooner, or name a
/// council for another.
/// @dev For the treasury and the research fund: inherit it, and ask `_oversees(msg.sender)` wherever timelock or
/// council may stop something.
abstract contract Overseen {
    /// @notice The timelock.
    address public immutable governor;
    /// @notice May stop spending, and cannot spend.
    address public council;
    /// @notice The last second of the council's term.
    uint40 public councilUntil;

    event CouncilSet(address council, uint256 until);

    error NotGovernor(address caller);
    error TermTooLong(uint256 most);

    constructor(address governor_, address council_) {
        governor = governor_;
        (council, councilUntil) = (council_, uint40(block.timestamp + LONGEST_TERM));
    }

    /// @notice Names the council and the end of its term, four years from now at most; only the timelock. With a time
    /// that has passed there is none.
    function setCouncil(address council_, uint40 until) external {
        if (msg.sender != governor) revert NotGovernor(msg.sender);
        if (until > block.timestamp + LONGEST_TERM) revert TermTooLong(block.timestamp + LONGEST_TERM);
        (council, councilUntil) = (council_, until);
        emit CouncilSet(council_, until);
    }

    /// @dev Whether it is the timelock, or the council within its term.
    function _oversees(address account) internal view returns (bool) {
        return account == governor || (account == council && block.timestamp <= councilUntil);
    }
}
