// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

// The longest time for which anybody is given a right to stop what governance decides.
uint256 constant LONGEST_TERM = 4 * 365 days;
// Time in which the next step of a decision can be taken; then it lapses.
uint256 constant DECISION_LAPSE = 30 days;
