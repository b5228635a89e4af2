// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {Batches} from "../libraries/Batches.sol";
import {Funding} from "../libraries/Funding.sol";
import {Rewards} from "../libraries/Rewards.sol";
import {TermsBook} from "../libraries/TermsBook.sol";
import {AllotmentId, AssignmentId, JobId} from "../types/Types.sol";

/// @notice A judge of results.
/// @param disabledAt When it was disabled; zero: it judges.
/// @param closedAt Since when it gets no new work; zero: it does.
struct Resolver {
    IMarketTypes.ResolverStatus status;
    uint40 disabledAt;
    uint40 closedAt;
}

/// @notice A result that its keeper has not signed for; as `IMarketDelivery.Delivery`.
struct Undelivered {
    uint96 withheld;
    uint64 position;
    uint32 index;
}

/// @notice All that the market stores. Packed words are read and written by the libraries that pack them.
/// @param jobs A word each: `Deals`.
/// @param batches Batches with their slots: `Batches`.
/// @param funding Who added to a job's budget: `Funding`.
/// @param credits Wei that owners earned and can withdraw.
/// @param deposits Wei that requesters keep here, to post jobs from.
/// @param terms The current terms with fees and the guardian's stop, and all earlier ones: `TermsBook`.
/// @param records What owners paid in fees of late: `Records`.
/// @param undelivered By assignment.
/// @param overturned Slashes that governance has found wrong, by what all parts of one have in common.
/// @param stoppedAt When the guardian's stop began.
/// @param rewards Who has the rewards for refuted results: `Rewards`.
/// @param holds Open contests plus refutations of an allotment's results in a job of version 2; zero: not held.
/// @param handedBack Units of the bonds that an owner handed back for free, by UTC day.
struct MarketState {
    mapping(JobId => uint256 word) jobs;
    mapping(JobId => mapping(uint64 batch => Batches.State)) batches;
    mapping(JobId => Funding.State) funding;
    mapping(address owner => uint256) credits;
    mapping(address requester => uint256) deposits;
    TermsBook.State terms;
    address feeReceiver;
    mapping(address resolver => Resolver) resolvers;
    mapping(address owner => uint256 word) records;
    mapping(AssignmentId => Undelivered) undelivered;
    mapping(AllotmentId => mapping(uint256 releaseAt => bool)) overturned;
    uint256 stoppedAt;
    Rewards.State rewards;
    mapping(JobId => mapping(AllotmentId => uint256 count)) holds;
    mapping(address owner => mapping(uint256 day => uint256 units)) handedBack;
}
