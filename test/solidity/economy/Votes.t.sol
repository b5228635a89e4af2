// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EconomyTest} from "./EconomyTest.sol";
import {IRuledGovernor} from "./IRuledGovernor.sol";
import {Deploy} from "../helpers/Deploy.sol";
import {ConunTimelock} from "../../../contracts/governance/ConunTimelock.sol";
import {ConunVotes} from "../../../contracts/governance/ConunVotes.sol";
import {Veto} from "../../../contracts/governance/Veto.sol";
import {IWorkerRegistry} from "../../../contracts/interfaces/IWorkerRegistry.sol";
import {FeeSplitter} from "../../../contracts/payment/FeeSplitter.sol";
import {NO_VOTER} from "../../../contracts/types/Types.sol";
import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";

/// @notice Held and staked CON votes, once; what is decided waits, and the council can stop it for a time.
contract VotesTest is EconomyTest {
    uint256 private constant DELAY = 10 days;

    ConunTimelock private _timelock;
    ConunVotes private _votes;
    IRuledGovernor private _governor;
    Veto private _veto;
    FeeSplitter private _ruled;

    address[] private _targets = new address[](1);
    uint256[] private _values = new uint256[](1);
    bytes[] private _calls = new bytes[](1);

    function setUp() public override {
        super.setUp();
        _timelock = new ConunTimelock(DELAY, address(this), address(this));
        _votes = new ConunVotes(registry);
        IRuledGovernor.Rules memory rules = IRuledGovernor.Rules(1 days, 5 days, 2 days, 1_000_000e18, 10);
        bytes memory arguments = abi.encode(_votes, _timelock, rules, rules);
        _governor = IRuledGovernor(payable(Deploy.contractNamed("ConunGovernor", arguments)));
        _veto = new Veto(_timelock, COUNCIL, vm.getBlockTimestamp() + 365 days);
        _handOver();
        _ruled = new FeeSplitter(token, address(_timelock), address(treasury));
        _targets[0] = address(_ruled);
        _calls[0] = abi.encodeCall(FeeSplitter.setResearchShare, 300_000);
        // Nearly all CON is where nobody votes.
        token.transfer(address(treasury), 4_900_000_000e18);
    }

    /// @dev The council hands over by one operation: proposing and cancelling go to the governor, its own rights end.
    function _handOver() private {
        address[] memory targets = new address[](5);
        for (uint256 i = 0; i < 5; i++) targets[i] = address(_timelock);
        bytes[] memory calls = new bytes[](5);
        (bytes32 proposer, bytes32 canceller) = (_timelock.PROPOSER_ROLE(), _timelock.CANCELLER_ROLE());
        calls[0] = abi.encodeCall(_timelock.grantRole, (proposer, address(_governor)));
        calls[1] = abi.encodeCall(_timelock.grantRole, (canceller, address(_governor)));
        calls[2] = abi.encodeCall(_timelock.grantRole, (canceller, address(_veto)));
        calls[3] = abi.encodeCall(_timelock.revokeRole, (canceller, address(this)));
        calls[4] = abi.encodeCall(_timelock.revokeRole, (proposer, address(this)));
        _timelock.scheduleBatch(targets, new uint256[](5), calls, 0, 0, DELAY);
        _pass(DELAY);
        _timelock.executeBatch(targets, new uint256[](5), calls, 0, 0);
    }

    function _voter(address who, uint256 held, uint256 staked) private {
        token.transfer(who, held + staked);
        vm.startPrank(who);
        IVotes(address(token)).delegate(who);
        if (staked != 0) {
            token.approve(address(registry), staked);
            registry.stake(who, staked);
        }
        vm.stopPrank();
        _pass(1);
    }

    function _propose() private returns (uint256 id) {
        vm.prank(SPONSOR);
        id = _governor.propose(_targets, _values, _calls, "More for research");
        _pass(1 days + 1);
    }

    function _vote(uint256 id, address who) private {
        vm.prank(who);
        _governor.castVote(id, 1);
    }

    function _queue(uint256 id) private {
        vm.warp(_governor.proposalDeadline(id) + 1);
        _governor.queue(_targets, _values, _calls, keccak256("More for research"));
    }

    function test_vote_heldAndStakedConDecideTogether() public {
        _voter(SPONSOR, 2_000_000e18, 0);
        _voter(STRANGER, 0, 49_000_000e18);
        uint256 id = _propose();
        _vote(id, SPONSOR);
        assertEq(uint256(_governor.state(id)), uint256(IGovernor.ProposalState.Active));
        _vote(id, STRANGER);
        _queue(id);
        _pass(DELAY);
        _governor.execute(_targets, _values, _calls, keccak256("More for research"));
        assertEq(_ruled.researchShare(), 300_000);
    }

    function test_quorum_isAPartOfAllConAndOfWhatMayVote() public {
        vm.prank(address(treasury));
        token.transfer(address(this), 400_000_000e18);
        _pass(1);
        assertEq(_governor.quorum(vm.getBlockTimestamp() - 1), 200_000_000e18, "4 % of all");
        vm.prank(address(treasury));
        token.transfer(address(this), 2_500_000_000e18);
        _pass(1);
        assertEq(_governor.quorum(vm.getBlockTimestamp() - 1), 300_000_000e18, "a tenth of what may vote");
    }

    function test_quorum_isHalfOfWhatMayVoteAtMost() public {
        _voter(SPONSOR, 2_000_000e18, 0);
        uint256 time = vm.getBlockTimestamp() - 1;
        uint256 votable = token.totalSupply() - token.balanceOf(address(treasury));
        assertEq(_votes.getPastTotalSupply(time), votable);
        assertEq(_governor.quorum(time), votable / 2);
        uint256 id = _propose();
        _vote(id, SPONSOR);
        vm.warp(_governor.proposalDeadline(id) + 1);
        assertEq(uint256(_governor.state(id)), uint256(IGovernor.ProposalState.Defeated));
    }

    /// @dev However CON is staked, unbonded, sent and delegated: at no second do the votes of all exceed what may vote.
    function testFuzz_votes_noConCountsTwice(uint256 seed) public {
        address[4] memory people = [address(0x71), address(0x72), address(0x73), address(treasury)];
        for (uint256 i = 0; i < 3; i++) _voter(people[i], 1_000e18, 1_000e18);
        uint256 from = vm.getBlockTimestamp();
        for (uint256 step = 0; step < 16; step++) {
            seed = uint256(keccak256(abi.encode(seed)));
            address who = people[seed % 3];
            uint256 amount = ((seed >> 8) % 1_500) * 1e18;
            uint256 act = (seed >> 32) % 5;
            vm.startPrank(who);
            if (act == 0) token.transfer(people[(seed >> 64) % 4], amount % (token.balanceOf(who) + 1));
            if (act == 1 && amount != 0 && amount <= token.balanceOf(who)) {
                token.approve(address(registry), amount);
                registry.stake(people[(seed >> 64) % 3], amount);
            }
            uint256 units = amount / UNIT;
            if (act == 2 && units != 0 && units <= registry.account(who).stake) registry.unbond(units);
            if (act == 3) IVotes(address(token)).delegate(people[(seed >> 64) % 3]);
            if (act == 4) {
                _pass(8 days);
                try registry.withdrawUnbonded(who, 0) {} catch {}
            }
            vm.stopPrank();
            if (seed >> 255 == 1) _pass(1 + ((seed >> 128) % 3));
        }
        _pass(1);
        for (uint256 i = 0; i < 8; i++) {
            uint256 time = from + ((vm.getBlockTimestamp() - 1 - from) * i) / 7;
            uint256 sum = _votes.getPastVotes(NO_VOTER, time) - IVotes(address(token)).getPastVotes(NO_VOTER, time);
            for (uint256 j = 0; j < 3; j++) sum += _votes.getPastVotes(people[j], time);
            for (uint256 j = 0; j < WORKERS; j++) sum += _votes.getPastVotes(workers[j], time);
            assertLe(sum, _votes.getPastTotalSupply(time), "votes of all");
        }
    }

    function test_votes_ofStakeFollowItsHistory() public {
        uint256 time = vm.getBlockTimestamp();
        assertEq(registry.stakeAt(workers[0], time - 1), STAKE / UNIT);
        assertEq(registry.totalStakeAt(time - 1), (STAKE / UNIT) * WORKERS);
        vm.expectRevert(abi.encodeWithSelector(IWorkerRegistry.TimeNotOver.selector, time));
        registry.stakeAt(workers[0], time);
    }

    /// @dev What wallets and voting sites ask of a token with votes.
    function test_votes_answerAsATokenWithVotes() public {
        address voter = makeAddr("voter");
        _voter(voter, 5e18, 7e18);
        assertEq(_votes.getVotes(voter), 12e18);
        assertEq(_votes.delegates(voter), voter);
        assertEq(_votes.clock(), vm.getBlockTimestamp());
        assertEq(_votes.CLOCK_MODE(), "mode=timestamp");
        bytes memory atToken = abi.encodeWithSelector(ConunVotes.DelegateAtToken.selector, token);
        vm.expectRevert(atToken);
        _votes.delegate(voter);
        vm.expectRevert(atToken);
        _votes.delegateBySig(voter, 0, 0, 0, 0, 0);
    }

    // ------------------------------------------------------------------ bounds

    function test_rules_keepWithinTheirBounds() public {
        vm.startPrank(address(_timelock));
        _expectBound("votingPeriod", 7 days + 1, 5 days, 7 days);
        _governor.setVotingPeriod(7 days + 1);
        _expectBound("votingDelay", 1 days - 1, 1 days, 2 days);
        _governor.setVotingDelay(1 days - 1);
        _expectBound("threshold", 51_000_000e18, 1_000_000e18, 50_000_000e18);
        _governor.setProposalThreshold(51_000_000e18);
        _expectBound("lateQuorum", 0, 2 days, 3 days);
        _governor.setLateQuorumVoteExtension(0);
        _expectBound("quorum", 31, 10, 30);
        _governor.updateQuorumNumerator(31);
        vm.stopPrank();
    }

    function _expectBound(string memory name, uint256 value, uint256 least, uint256 most) private {
        vm.expectRevert(abi.encodeWithSelector(IRuledGovernor.RuleOutOfBounds.selector, name, value, least, most));
    }

    // ------------------------------------------------------------------ veto

    function test_veto_stopsWhatWasDecided() public {
        _voter(SPONSOR, 51_000_000e18, 0);
        uint256 id = _propose();
        _vote(id, SPONSOR);
        _queue(id);
        bytes32 salt = bytes20(address(_governor)) ^ keccak256("More for research");
        vm.expectRevert(abi.encodeWithSelector(Veto.NotCouncil.selector, address(this)));
        _veto.veto(_targets, _values, _calls, 0, salt, false, "bought");
        vm.prank(COUNCIL);
        _veto.veto(_targets, _values, _calls, 0, salt, false, "bought");
        assertEq(uint256(_governor.state(id)), uint256(IGovernor.ProposalState.Canceled));
    }

    /// @dev Only what takes the council's right away, and does nothing else, is safe from it.
    function test_veto_stopsWhatDoesMoreThanEndIt() public {
        bytes32 canceller = _timelock.CANCELLER_ROLE();
        address[] memory targets = new address[](2);
        bytes[] memory calls = new bytes[](2);
        (targets[0], targets[1]) = (address(_timelock), address(_ruled));
        (calls[0], calls[1]) = (abi.encodeCall(_timelock.revokeRole, (canceller, address(_veto))), _calls[0]);
        vm.prank(address(_governor));
        _timelock.scheduleBatch(targets, new uint256[](2), calls, 0, 0, DELAY);
        vm.prank(COUNCIL);
        _veto.veto(targets, new uint256[](2), calls, 0, 0, false, "more than that");
        assertFalse(_timelock.isOperation(_timelock.hashOperationBatch(targets, new uint256[](2), calls, 0, 0)));
        _targets[0] = address(_timelock);
        _calls[0] = abi.encodeCall(_timelock.revokeRole, (canceller, address(_governor)));
        vm.prank(address(_governor));
        _timelock.schedule(_targets[0], 0, _calls[0], 0, 0, DELAY);
        vm.prank(COUNCIL);
        _veto.veto(_targets, _values, _calls, 0, 0, true, "the right of somebody else");
        assertFalse(_timelock.isOperation(_timelock.hashOperation(_targets[0], 0, _calls[0], 0, 0)));
    }

    function test_veto_lastsFourYearsAtMost() public {
        uint256 most = vm.getBlockTimestamp() + 4 * 365 days;
        vm.expectRevert(abi.encodeWithSelector(Veto.TermTooLong.selector, most));
        new Veto(_timelock, COUNCIL, most + 1);
    }

    function test_veto_cannotDefendItself() public {
        _targets[0] = address(_timelock);
        _calls[0] = abi.encodeCall(_timelock.revokeRole, (_timelock.CANCELLER_ROLE(), address(_veto)));
        bytes32 operation = _timelock.hashOperationBatch(_targets, _values, _calls, 0, 0);
        vm.startPrank(COUNCIL);
        vm.expectRevert(abi.encodeWithSelector(Veto.CannotVeto.selector, operation));
        _veto.veto(_targets, _values, _calls, 0, 0, false, "no");
        operation = _timelock.hashOperation(_targets[0], 0, _calls[0], 0, 0);
        vm.expectRevert(abi.encodeWithSelector(Veto.CannotVeto.selector, operation));
        _veto.veto(_targets, _values, _calls, 0, 0, true, "no");
        vm.warp(_veto.UNTIL() + 1);
        vm.expectRevert(abi.encodeWithSelector(Veto.VetoOver.selector, _veto.UNTIL()));
        _veto.veto(_targets, _values, _calls, 0, 0, true, "late");
        vm.stopPrank();
    }
}
