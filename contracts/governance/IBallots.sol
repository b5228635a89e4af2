// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title What the timelock asks of the governor
interface IBallots {
    /// @notice Whether votes can take over: buyers can vote, and twice a quorum's part of all CON may.
    function mayGovern() external view returns (bool);

    /// @notice Whether a vote is proposed whose weights are still to be fixed.
    function isVoteAhead() external view returns (bool);
}
