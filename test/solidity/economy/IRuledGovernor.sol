// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";

/// @dev What votes can change of the governor, which is too large to be compiled for a test.
interface IRuledGovernor is IGovernor {
    struct Rules {
        uint48 votingDelay;
        uint32 votingPeriod;
        uint48 lateQuorum;
        uint256 threshold;
        uint256 quorum;
    }

    error RuleOutOfBounds(string name, uint256 value, uint256 least, uint256 most);
    error TimelockFixed();

    function setVotingDelay(uint48 value) external;
    function setVotingPeriod(uint32 value) external;
    function setProposalThreshold(uint256 value) external;
    function setLateQuorumVoteExtension(uint48 value) external;
    function updateQuorumNumerator(uint256 value) external;
    function updateTimelock(address timelock) external;
    function relay(address target, uint256 value, bytes calldata data) external payable;
}
