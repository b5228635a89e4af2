// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ConunVotes} from "./ConunVotes.sol";
import {ISaleVotes} from "../interfaces/ISaleVotes.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Votes of held, of staked and of bought CON
/// @notice What an account bought votes by itself, as its stake does, from the end of the sale until it is claimed.
contract SaleVotes is ConunVotes {
    ISaleVotes public immutable sale;

    constructor(IWorkerRegistry registry_, ISaleVotes sale_) ConunVotes(registry_) {
        sale = sale_;
    }

    function getVotes(address account) public view override returns (uint256) {
        return super.getVotes(account) + sale.votesAt(account, block.timestamp);
    }

    function getPastVotes(address account, uint256 timepoint) public view override returns (uint256) {
        return super.getPastVotes(account, timepoint) + sale.votesAt(account, timepoint);
    }

    /// @notice All CON that may vote: without what treasury, vaults and funds hold, and what is not sold.
    function getPastTotalSupply(uint256 timepoint) public view override returns (uint256) {
        uint256 votable = super.getPastTotalSupply(timepoint) + sale.hiddenVotesAt(timepoint);
        return Math.min(votable, token.getPastTotalSupply(timepoint));
    }
}
