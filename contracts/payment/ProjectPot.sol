// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IConunToken} from "../interfaces/IConunToken.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {JobId, NO_VOTER} from "../types/Types.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";

/// @title The money of one research project
/// @notice An address of its own, so that the market sends back here what the project's jobs did not spend, whoever
/// asks for it.
contract ProjectPot {
    IConunToken private immutable _TOKEN;
    IJobMarket private immutable _MARKET;
    address private immutable _FUND;

    error NotFund(address caller);

    constructor(IConunToken token, IJobMarket market) {
        (_TOKEN, _MARKET, _FUND) = (token, market, msg.sender);
        IVotes(address(token)).delegate(NO_VOTER);
        token.approve(address(market), type(uint256).max);
    }

    /// @notice Adds to the budget of a job; only the fund.
    function pay(IJobMarket.JobSpec calldata spec, uint96 amount) external {
        if (msg.sender != _FUND) revert NotFund(msg.sender);
        _MARKET.fundByPot(spec, amount);
    }

    /// @notice Closes a job that it has paid for; only the fund.
    function close(JobId jobId) external {
        if (msg.sender != _FUND) revert NotFund(msg.sender);
        _MARKET.closeByPot(jobId);
    }

    /// @notice Gives all back to the fund; only the fund.
    function empty() external returns (uint256 amount) {
        if (msg.sender != _FUND) revert NotFund(msg.sender);
        amount = _TOKEN.balanceOf(address(this));
        _TOKEN.transfer(_FUND, amount);
    }
}
