// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {NO_VOTER, STAKE_UNIT} from "../types/Types.sol";
import {IERC5805} from "@openzeppelin/contracts/interfaces/IERC5805.sol";

/// @title Votes of held and of staked CON
/// @notice An account votes with the CON that is delegated to it, and with its own stake: who works can vote. Read
/// only: delegate at the token itself.
contract ConunVotes is IERC5805 {
    IERC5805 public immutable token;
    IWorkerRegistry public immutable registry;

    error DelegateAtToken(address token);

    constructor(IWorkerRegistry registry_) {
        registry = registry_;
        token = IERC5805(address(registry_.token()));
    }

    function getVotes(address account) public view virtual returns (uint256) {
        return token.getVotes(account) + uint256(registry.account(account).stake) * STAKE_UNIT;
    }

    function getPastVotes(address account, uint256 timepoint) public view virtual returns (uint256) {
        return token.getPastVotes(account, timepoint) + registry.stakeAt(account, timepoint) * STAKE_UNIT;
    }

    /// @notice All CON that may vote: without what treasury, vaults, sale and funds hold.
    function getPastTotalSupply(uint256 timepoint) public view virtual returns (uint256) {
        return token.getPastTotalSupply(timepoint) - token.getPastVotes(NO_VOTER, timepoint);
    }

    function delegates(address account) external view returns (address) {
        return token.delegates(account);
    }

    function clock() external view returns (uint48) {
        return token.clock();
    }

    // solhint-disable-next-line func-name-mixedcase
    function CLOCK_MODE() external view returns (string memory) {
        return token.CLOCK_MODE();
    }

    function delegate(address) external view {
        revert DelegateAtToken(address(token));
    }

    function delegateBySig(address, uint256, uint256, uint8, bytes32, bytes32) external view {
        revert DelegateAtToken(address(token));
    }
}
