// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IRuledGovernor} from "./IRuledGovernor.sol";
import {SaleTest} from "./SaleTest.sol";
import {Deploy} from "../helpers/Deploy.sol";
import {ConunTimelock} from "../../../contracts/governance/ConunTimelock.sol";
import {ConunVotes} from "../../../contracts/governance/ConunVotes.sol";
import {TokenSale} from "../../../contracts/token/TokenSale.sol";
import {VestingVault} from "../../../contracts/token/VestingVault.sol";
import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @dev An open sale in which a buyer has paid 25 million dollars, the team's vault, the foundation's CON, and a
/// timelock of ten days that obeys the test contract. Votes have the rules that `ignition/sale.json5` names.
abstract contract HandoverSetup is SaleTest {
    uint256 internal constant DELAY = 10 days;
    address internal constant TEAM = address(0x7EA3);
    address internal constant COUNCIL = address(0xC0);
    bytes32 internal constant PROPOSER = keccak256("PROPOSER_ROLE");
    bytes32 internal constant CANCELLER = keccak256("CANCELLER_ROLE");

    ConunTimelock internal timelock;
    address internal registry;
    ConunVotes internal votes;
    IRuledGovernor internal governor;
    VestingVault internal vault;
    uint256 internal bought;

    address[] internal targets;
    uint256[] internal values;
    bytes[] internal calls;
    string internal why = "A reason";

    function setUp() public virtual override {
        vm.warp(1_800_000_000);
        con = IERC20(Deploy.contractNamed("ConunToken", abi.encode(this)));
        timelock = ConunTimelock(payable(Deploy.contractNamed("ConunTimelock", abi.encode(DELAY, this, COUNCIL))));
        address treasury = Deploy.contractNamed("Treasury", abi.encode(con, timelock, COUNCIL));
        _openSale(con, treasury, treasury);
        registry = Deploy.contractNamed("WorkerRegistry", abi.encode(con, 7 days, 28 days));
        votes = ConunVotes(Deploy.contractNamed("SaleVotes", abi.encode(registry, sale)));
        governor = _governorOver(address(votes), address(timelock));
        bytes memory calendar = abi.encode(con, sale, TEAM, 0, 1_440 days, 0);
        vault = VestingVault(payable(Deploy.contractNamed("VestingVault", calendar)));
        bought = _buy(buyer, 0, 25_000_000);
        con.transfer(address(vault), 1_750_000_000e18);
        con.transfer(treasury, con.balanceOf(address(this)));
        _decide(address(sale), abi.encodeCall(sale.setListing, (uint40(opens + 60 days))));
        vm.prank(TEAM);
        IVotes(address(con)).delegate(TEAM);
    }

    function _saleGovernor() internal view override returns (address) {
        return address(timelock);
    }

    function _governorOver(address votes_, address timelock_) internal returns (IRuledGovernor) {
        IRuledGovernor.Rules memory rules = IRuledGovernor.Rules(1 days, 5 days, 2 days, 1_000_000e18, 10);
        return IRuledGovernor(Deploy.contractNamed("ConunGovernor", abi.encode(votes_, timelock_, rules, rules)));
    }

    function _pass(uint256 time) internal {
        vm.warp(vm.getBlockTimestamp() + time);
    }

    /// @dev A call of the timelock, as at the end of its delay.
    function _decide(address target, bytes memory data) internal {
        vm.prank(address(timelock));
        (bool done, ) = target.call(data);
        assertTrue(done, "the decision holds");
    }

    function _add(address target, bytes memory data) internal {
        targets.push(target);
        values.push(0);
        calls.push(data);
    }

    function _propose(address who) internal returns (uint256) {
        vm.prank(who);
        return governor.propose(targets, values, calls, why);
    }

    /// @dev Somebody proposes, and is the only one who votes.
    function _voteAlone(address who) internal returns (uint256 id) {
        id = _propose(who);
        _pass(1 days + 1);
        vm.prank(who);
        governor.castVote(id, 1);
        vm.warp(governor.proposalDeadline(id) + 1);
    }

    function _queue() internal {
        governor.queue(targets, values, calls, keccak256(bytes(why)));
    }

    function _execute() internal {
        governor.execute(targets, values, calls, keccak256(bytes(why)));
    }

    function _expectState(uint256 id, IGovernor.ProposalState expected) internal view {
        assertEq(uint256(governor.state(id)), uint256(expected), "state of the proposal");
    }
}

/// @notice Votes take over once buyers have them, and not before.
contract HandoverTest is HandoverSetup {
    function _expectTooEarly(IRuledGovernor whom) private {
        vm.expectRevert(abi.encodeWithSelector(ConunTimelock.HandoverTooEarly.selector, whom));
        vm.prank(address(timelock));
        timelock.grantRole(PROPOSER, address(whom));
    }

    function test_handover_notBeforeTheSaleHasSucceeded() public {
        // However much else may vote.
        vm.prank(address(vault));
        con.transfer(TEAM, 1_000_000_000e18);
        _close();
        _expectTooEarly(governor);
        _pass(1);
        _decide(address(timelock), abi.encodeCall(timelock.grantRole, (PROPOSER, address(governor))));
        assertEq(timelock.governor(), address(governor));
    }

    function test_handover_notToVotesThatLeaveBuyersOut() public {
        address blind = Deploy.contractNamed("ConunVotes", abi.encode(registry));
        IRuledGovernor other = _governorOver(blind, address(timelock));
        _close();
        _pass(29 days);
        vault.release(address(con));
        _pass(1);
        _expectTooEarly(other);
    }

    function test_handover_notToTheGovernorOfAnotherTimelock() public {
        IRuledGovernor other = _governorOver(address(con), COUNCIL);
        vm.expectRevert(abi.encodeWithSelector(ConunTimelock.RoleFixed.selector, PROPOSER, other));
        vm.prank(address(timelock));
        timelock.grantRole(PROPOSER, address(other));
    }

    function test_propose_notBeforeBuyersCanVote() public {
        vm.prank(address(vault));
        con.transfer(TEAM, 1_000_000_000e18);
        _pass(1);
        _add(address(timelock), abi.encodeCall(timelock.updateDelay, (11 days)));
        vm.expectRevert(abi.encodeWithSelector(ConunTimelock.HandoverTooEarly.selector, governor));
        _propose(TEAM);
    }

    function test_votes_ofBuyersFromTheEndOfTheSaleUntilTheirClaim() public {
        uint256 closes = opens + 60 days;
        assertEq(votes.getVotes(buyer), 0);
        vm.warp(closes + 1 days);
        sale.releaseUnsold();
        vm.warp(closes + 30 days);
        assertEq(votes.getVotes(buyer), bought);
        vm.startPrank(buyer);
        IVotes(address(con)).delegate(buyer);
        sale.claimTo(TEAM);
        vm.stopPrank();
        _pass(1);
        uint256[5] memory times = [closes - 1, closes, closes + 1 days, closes + 30 days - 1, closes + 30 days];
        for (uint256 i = 0; i < times.length; i++) {
            assertEq(votes.getPastVotes(buyer, times[i]), i == 0 || i == 4 ? 0 : bought, "the buyer");
            assertEq(votes.getPastVotes(TEAM, times[i]), i == 4 ? bought : 0, "who has its CON");
            assertEq(votes.getPastTotalSupply(times[i]), i == 0 ? 0 : bought, "all that may vote");
        }
        assertEq(sale.purchaseOf(buyer).con, 0);
    }
}

/// @notice What votes can do to later votes, and others to them. The council has kept its roles, which it should not.
contract HandedOverTest is HandoverSetup {
    function setUp() public override {
        super.setUp();
        _close();
        _pass(1);
        _decide(address(timelock), abi.encodeCall(timelock.grantRole, (PROPOSER, address(governor))));
        _decide(address(timelock), abi.encodeCall(timelock.grantRole, (CANCELLER, address(governor))));
    }

    function _somethingHarmless() private {
        _add(address(timelock), abi.encodeCall(timelock.updateDelay, (11 days)));
    }

    function _operation() private view returns (bytes32) {
        bytes32 salt = bytes20(address(governor)) ^ keccak256(bytes(why));
        return timelock.hashOperationBatch(targets, values, calls, 0, salt);
    }

    function test_vote_theTeamAloneIsNoQuorumAndBuyersAre() public {
        _pass(20 days);
        vault.release(address(con));
        _pass(1);
        _somethingHarmless();
        uint256 id = _voteAlone(TEAM);
        assertEq(governor.quorum(governor.proposalSnapshot(id)), 200_000_000e18);
        _expectState(id, IGovernor.ProposalState.Defeated);
        why = "The buyer's reason";
        _voteAlone(buyer);
        _queue();
        _pass(DELAY);
        _execute();
        assertEq(timelock.getMinDelay(), 11 days);
    }

    function test_claim_byAStrangerTakesNoVotesJustBeforeTheyCount() public {
        _pass(30 days);
        _somethingHarmless();
        uint256 id = _propose(buyer);
        vm.warp(governor.proposalSnapshot(id));
        vm.expectRevert(abi.encodeWithSelector(TokenSale.VoteAhead.selector, buyer));
        sale.claim(buyer);
        _pass(1);
        sale.claim(buyer);
        vm.prank(buyer);
        assertEq(governor.castVote(id, 0), bought);
    }

    // ------------------------------------------------------------------ no vote ends voting

    function _expectRefused(address target, bytes memory data, bytes memory reason) private {
        delete targets;
        delete values;
        delete calls;
        _add(target, data);
        _voteAlone(buyer);
        _queue();
        _pass(DELAY);
        vm.expectRevert(reason);
        _execute();
    }

    function _fixed(bytes32 role, address account) private pure returns (bytes memory) {
        return abi.encodeWithSelector(ConunTimelock.RoleFixed.selector, role, account);
    }

    function test_vote_makesNobodyElseAProposer() public {
        _expectRefused(address(timelock), abi.encodeCall(timelock.grantRole, (PROPOSER, TEAM)), _fixed(PROPOSER, TEAM));
    }

    function test_vote_cannotCutTheGovernorOff() public {
        address own = address(governor);
        _expectRefused(address(timelock), abi.encodeCall(timelock.revokeRole, (PROPOSER, own)), _fixed(PROPOSER, own));
        bytes memory renounce = abi.encodeCall(timelock.renounceRole, (CANCELLER, own));
        _expectRefused(own, abi.encodeCall(governor.relay, (address(timelock), 0, renounce)), _fixed(CANCELLER, own));
        bytes memory isFixed = abi.encodeWithSelector(IRuledGovernor.TimelockFixed.selector);
        _expectRefused(own, abi.encodeCall(governor.updateTimelock, (TEAM)), isFixed);
    }

    function test_cancel_thoseWhoVetoCannotKeepEachOther() public {
        _add(address(timelock), abi.encodeCall(timelock.revokeRole, (CANCELLER, COUNCIL)));
        _add(address(timelock), abi.encodeCall(timelock.revokeRole, (CANCELLER, address(this))));
        _add(address(timelock), abi.encodeCall(timelock.revokeRole, (PROPOSER, address(this))));
        _voteAlone(buyer);
        _queue();
        bytes32 operation = _operation();
        address[2] memory others = [COUNCIL, address(this)];
        for (uint256 i = 0; i < others.length; i++) {
            vm.expectRevert(abi.encodeWithSelector(ConunTimelock.CannotVeto.selector, operation));
            vm.prank(others[i]);
            timelock.cancel(operation);
        }
        _pass(DELAY);
        _execute();
        assertFalse(timelock.hasRole(CANCELLER, COUNCIL) || timelock.hasRole(PROPOSER, address(this)));
    }

    // ------------------------------------------------------------------ decisions lapse

    function test_queue_notWhatWonLongAgo() public {
        _somethingHarmless();
        uint256 id = _voteAlone(buyer);
        _pass(30 days - 1);
        _expectState(id, IGovernor.ProposalState.Succeeded);
        _pass(1);
        _expectState(id, IGovernor.ProposalState.Expired);
        vm.expectPartialRevert(IGovernor.GovernorUnexpectedProposalState.selector);
        _queue();
    }

    function test_execute_notWhatWasReadyLongAgo() public {
        _somethingHarmless();
        uint256 id = _voteAlone(buyer);
        _queue();
        _pass(DELAY + 30 days);
        _expectState(id, IGovernor.ProposalState.Expired);
        vm.expectPartialRevert(IGovernor.GovernorUnexpectedProposalState.selector);
        _execute();
        assertFalse(timelock.isOperationReady(_operation()), "nor at the timelock itself");
    }

    function test_state_whatWasVetoedStaysCancelled() public {
        _somethingHarmless();
        uint256 id = _voteAlone(buyer);
        _queue();
        timelock.cancel(_operation());
        _pass(DELAY + 30 days);
        _expectState(id, IGovernor.ProposalState.Canceled);
    }

    // ------------------------------------------------------------------ copies

    function test_cancel_aRivalCannotKeepAProposalFromAVote() public {
        _pass(2 days);
        vault.release(address(con));
        _pass(1);
        _somethingHarmless();
        uint256 first = _propose(TEAM);
        vm.prank(TEAM);
        governor.cancel(targets, values, calls, keccak256(bytes(why)));
        uint256 second = _propose(TEAM);
        vm.expectRevert(abi.encodeWithSelector(IGovernor.GovernorUnableToCancel.selector, second, TEAM));
        vm.prank(TEAM);
        governor.cancel(targets, values, calls, keccak256(bytes(why)));
        _pass(1 days + 1);
        vm.prank(buyer);
        governor.castVote(second, 1);
        _pass(5 days);
        _queue();
        _expectState(first, IGovernor.ProposalState.Canceled);
        _expectState(second, IGovernor.ProposalState.Queued);
    }
}
