// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title A sale as a source of votes
/// @notice A sale that failed answers for the one that follows it. What is said of a second that is over never changes.
interface ISaleVotes {
    /// @notice Whether buyers had votes in a second: the sale had ended, and succeeded.
    function hasVotersAt(uint256 time) external view returns (bool);

    /// @notice Wei of CON that a buyer voted with in a second: what it had bought and not yet claimed.
    function votesAt(address buyer, uint256 time) external view returns (uint256);

    /// @notice The most that buyers voted with in a second of the CON that the token counts as nobody's votes: all that
    /// was sold, until the sale parts with what was not.
    function hiddenVotesAt(uint256 time) external view returns (uint256);
}
