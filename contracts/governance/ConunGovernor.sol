// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ConunVotes} from "./ConunVotes.sol";
import {IBallots} from "./IBallots.sol";
import {DECISION_LAPSE} from "./Limits.sol";
import {SaleVotes} from "./SaleVotes.sol";
import {ISaleVotes} from "../interfaces/ISaleVotes.sol";
import {Governor} from "@openzeppelin/contracts/governance/Governor.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {GovernorCountingSimple} from "@openzeppelin/contracts/governance/extensions/GovernorCountingSimple.sol";
import {GovernorPreventLateQuorum} from "@openzeppelin/contracts/governance/extensions/GovernorPreventLateQuorum.sol";
import {GovernorSettings} from "@openzeppelin/contracts/governance/extensions/GovernorSettings.sol";
import {GovernorTimelockControl} from "@openzeppelin/contracts/governance/extensions/GovernorTimelockControl.sol";
import {GovernorVotes} from "@openzeppelin/contracts/governance/extensions/GovernorVotes.sol";
// solhint-disable-next-line max-line-length
import {GovernorVotesQuorumFraction} from "@openzeppelin/contracts/governance/extensions/GovernorVotesQuorumFraction.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC5805} from "@openzeppelin/contracts/interfaces/IERC5805.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Votes on what governance may change
/// @notice OpenZeppelin's governor over held, staked and bought CON. What is decided waits in the timelock, and lapses
/// if nobody moves it on. Votes can make its own clocks shorter or longer only within bounds: a vote with its delays
/// has to end before slashed stake is burned, or a resolver that judges wrongly could not be disabled in time.
contract ConunGovernor is
    IBallots,
    GovernorSettings,
    GovernorCountingSimple,
    GovernorVotesQuorumFraction,
    GovernorPreventLateQuorum,
    GovernorTimelockControl
{
    /// @param votingDelay Seconds from a proposal to the vote.
    /// @param votingPeriod Seconds of a vote.
    /// @param lateQuorum Seconds that are left at least once a quorum is reached.
    /// @param threshold Wei of votes that a proposer needs.
    /// @param quorum Percent of the CON that may vote; up to 4, also of all CON that exists.
    struct Rules {
        uint48 votingDelay;
        uint32 votingPeriod;
        uint48 lateQuorum;
        uint256 threshold;
        uint256 quorum;
    }

    uint256 private constant LONGEST_DELAY = 2 days;
    uint256 private constant LONGEST_VOTE = 7 days;
    uint256 private constant LONGEST_LATE = 3 days;
    uint256 private constant HIGHEST_THRESHOLD = 50_000_000e18;
    uint256 private constant HIGHEST_QUORUM = 30;
    /// @dev Percent of all CON. A quarter of what a sale at its soft cap sells, and more than vaults release in their
    /// first four months.
    uint256 private constant SUPPLY_QUORUM = 4;

    uint48 private immutable _LEAST_DELAY;
    uint32 private immutable _LEAST_PERIOD;
    uint48 private immutable _LEAST_LATE;
    uint256 private immutable _LEAST_THRESHOLD;
    uint256 private immutable _LEAST_QUORUM;
    /// @dev Knows how much CON exists.
    IVotes private immutable _COIN;
    /// @dev Zero where no bought CON votes.
    ISaleVotes private immutable _SALE;

    /// @dev When the last of the votes that were proposed opens.
    uint256 private _lastSnapshot;
    /// @dev By the hash of calls and description.
    mapping(uint256 hash => bool) private _withdrawn;
    mapping(uint256 proposalId => bytes32) private _operations;

    error HandoverTooEarly(address governor);
    error RuleOutOfBounds(string name, uint256 value, uint256 least, uint256 most);
    error TimelockFixed();

    /// @param least The least that votes can set each rule to; a local chain has no bounds.
    constructor(
        IVotes votes,
        TimelockController timelock,
        Rules memory rules,
        Rules memory least
    )
        Governor("CONUN")
        GovernorSettings(rules.votingDelay, rules.votingPeriod, rules.threshold)
        GovernorVotes(votes)
        GovernorVotesQuorumFraction(rules.quorum)
        GovernorPreventLateQuorum(rules.lateQuorum)
        GovernorTimelockControl(timelock)
    {
        _LEAST_DELAY = least.votingDelay;
        _LEAST_PERIOD = least.votingPeriod;
        _LEAST_LATE = least.lateQuorum;
        _LEAST_THRESHOLD = least.threshold;
        _LEAST_QUORUM = least.quorum;
        _check("votingDelay", rules.votingDelay, least.votingDelay, LONGEST_DELAY);
        _check("votingPeriod", rules.votingPeriod, least.votingPeriod, LONGEST_VOTE);
        _check("lateQuorum", rules.lateQuorum, least.lateQuorum, LONGEST_LATE);
        _check("threshold", rules.threshold, least.threshold, HIGHEST_THRESHOLD);
        _check("quorum", rules.quorum, least.quorum, HIGHEST_QUORUM);
        (_COIN, _SALE) = _sourcesOf(votes);
    }

    /// @dev What stands behind votes; a token is its own source.
    function _sourcesOf(IVotes votes) private view returns (IVotes coin, ISaleVotes sale) {
        try ConunVotes(address(votes)).token() returns (IERC5805 behind) {
            coin = behind;
        } catch {
            coin = votes;
        }
        try SaleVotes(address(votes)).sale() returns (ISaleVotes behind) {
            sale = behind;
        } catch {
            sale = ISaleVotes(address(0));
        }
    }

    // ------------------------------------------------------------------ who has to take part

    /// @notice A part of the CON that may vote, and a part of all that exists, whichever is more. It never is more than
    /// half of what may vote: however much lies in treasury and pots, it can be reached.
    function quorum(uint256 timepoint) public view override(Governor, GovernorVotesQuorumFraction) returns (uint256) {
        uint256 half = token().getPastTotalSupply(timepoint) / 2;
        return Math.max(super.quorum(timepoint), Math.min(_ofSupply(quorumNumerator(timepoint), timepoint), half));
    }

    /// @inheritdoc IBallots
    function mayGovern() public view returns (bool) {
        uint256 time = clock() - 1;
        if (address(_SALE) != address(0) && !_SALE.hasVotersAt(time)) return false;
        return token().getPastTotalSupply(time) / 2 >= _ofSupply(quorumNumerator(), time);
    }

    /// @inheritdoc IBallots
    function isVoteAhead() external view returns (bool) {
        return clock() <= _lastSnapshot;
    }

    function _ofSupply(uint256 percent, uint256 timepoint) private view returns (uint256) {
        return (_COIN.getPastTotalSupply(timepoint) * Math.min(percent, SUPPLY_QUORUM)) / quorumDenominator();
    }

    // ------------------------------------------------------------------ the life of a proposal

    /// @notice What won has expired if it is not queued within 30 days, or not carried out within 30 days of its time.
    function state(uint256 proposalId) public view override(Governor, GovernorTimelockControl) returns (ProposalState) {
        ProposalState found = super.state(proposalId);
        if (found == ProposalState.Succeeded && clock() > proposalDeadline(proposalId) + DECISION_LAPSE) {
            return ProposalState.Expired;
        }
        // The timelock forgets the time of what is cancelled, and keeps that of what lapsed.
        if (found == ProposalState.Canceled && _timelockOf().getTimestamp(_operations[proposalId]) != 0) {
            return ProposalState.Expired;
        }
        return found;
    }

    /// @notice What was withdrawn can be proposed once more, under another id, and cannot be withdrawn then: whoever
    /// sends another's proposal first cannot keep it from a vote.
    function getProposalId(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) public view override returns (uint256) {
        uint256 hash = hashProposal(targets, values, calldatas, descriptionHash);
        return _withdrawn[hash] ? uint256(keccak256(abi.encode(hash))) : hash;
    }

    /// @dev Nothing is decided ahead of the handover by those who have votes before buyers do.
    function _propose(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        string memory description,
        address proposer
    ) internal override returns (uint256 proposalId) {
        TimelockController obeying = _timelockOf();
        bool governs = obeying.hasRole(obeying.PROPOSER_ROLE(), address(this));
        if (!governs && !mayGovern()) revert HandoverTooEarly(address(this));
        proposalId = super._propose(targets, values, calldatas, description, proposer);
        _lastSnapshot = Math.max(_lastSnapshot, proposalSnapshot(proposalId));
    }

    function _cancel(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(Governor, GovernorTimelockControl) returns (uint256 proposalId) {
        proposalId = super._cancel(targets, values, calldatas, descriptionHash);
        if (proposalId != hashProposal(targets, values, calldatas, descriptionHash)) {
            revert GovernorUnableToCancel(proposalId, msg.sender);
        }
        _withdrawn[proposalId] = true;
    }

    function _queueOperations(
        uint256 proposalId,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(Governor, GovernorTimelockControl) returns (uint48) {
        bytes32 salt = bytes20(address(this)) ^ descriptionHash;
        _operations[proposalId] = _timelockOf().hashOperationBatch(targets, values, calldatas, 0, salt);
        return super._queueOperations(proposalId, targets, values, calldatas, descriptionHash);
    }

    function _timelockOf() private view returns (TimelockController) {
        return TimelockController(payable(timelock()));
    }

    // ------------------------------------------------------------------ rules within their bounds

    function setVotingDelay(uint48 value) public override {
        _check("votingDelay", value, _LEAST_DELAY, LONGEST_DELAY);
        super.setVotingDelay(value);
    }

    function setVotingPeriod(uint32 value) public override {
        _check("votingPeriod", value, _LEAST_PERIOD, LONGEST_VOTE);
        super.setVotingPeriod(value);
    }

    function setProposalThreshold(uint256 value) public override {
        _check("threshold", value, _LEAST_THRESHOLD, HIGHEST_THRESHOLD);
        super.setProposalThreshold(value);
    }

    function setLateQuorumVoteExtension(uint48 value) public override {
        _check("lateQuorum", value, _LEAST_LATE, LONGEST_LATE);
        super.setLateQuorumVoteExtension(value);
    }

    function updateQuorumNumerator(uint256 value) public override {
        _check("quorum", value, _LEAST_QUORUM, HIGHEST_QUORUM);
        super.updateQuorumNumerator(value);
    }

    /// @notice No vote names another: the contracts obey this one, so voting would end.
    function updateTimelock(TimelockController newTimelock) public override {
        if (address(newTimelock) != timelock()) revert TimelockFixed();
        super.updateTimelock(newTimelock);
    }

    function _check(string memory name, uint256 value, uint256 least, uint256 most) private pure {
        if (value < least || value > most) revert RuleOutOfBounds(name, value, least, most);
    }

    // ------------------------------------------------------------------ which of its parents answers

    function proposalNeedsQueuing(
        uint256 proposalId
    ) public view override(Governor, GovernorTimelockControl) returns (bool) {
        return super.proposalNeedsQueuing(proposalId);
    }

    function proposalThreshold() public view override(Governor, GovernorSettings) returns (uint256) {
        return super.proposalThreshold();
    }

    function proposalDeadline(
        uint256 proposalId
    ) public view override(Governor, GovernorPreventLateQuorum) returns (uint256) {
        return super.proposalDeadline(proposalId);
    }

    function _tallyUpdated(uint256 proposalId) internal override(Governor, GovernorPreventLateQuorum) {
        super._tallyUpdated(proposalId);
    }

    function _executeOperations(
        uint256 proposalId,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(Governor, GovernorTimelockControl) {
        super._executeOperations(proposalId, targets, values, calldatas, descriptionHash);
    }

    function _executor() internal view override(Governor, GovernorTimelockControl) returns (address) {
        return super._executor();
    }
}
