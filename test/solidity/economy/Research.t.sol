// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EconomyTest} from "./EconomyTest.sol";
import {Overseen} from "../../../contracts/governance/Overseen.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {ProjectPot} from "../../../contracts/payment/ProjectPot.sol";
import {ResearchFund} from "../../../contracts/payment/ResearchFund.sol";

/// @notice Grants and donations: a project spends what it has, on computing alone, and the rest comes back.
contract ResearchTest is EconomyTest {
    bytes32 private _id;
    address private _pot;

    function setUp() public override {
        super.setUp();
        _id = _project(REQUESTER);
        _pot = address(research.project(_id).pot);
        token.approve(address(research), type(uint256).max);
    }

    function test_pot_onlyTheFundReachesIt() public {
        research.donate(_id, 10e18);
        vm.expectRevert(abi.encodeWithSelector(ProjectPot.NotFund.selector, LEAD));
        vm.prank(LEAD);
        ProjectPot(_pot).empty();
        IMarketTypes.JobSpec memory job = _researchJob(_id);
        vm.expectRevert(abi.encodeWithSelector(ProjectPot.NotFund.selector, LEAD));
        vm.prank(LEAD);
        ProjectPot(_pot).pay(job, 1);
    }

    // ------------------------------------------------------------------ grants

    function testFuzz_grant_a24thByWeight(uint96 amount, uint32 weight) public {
        amount = uint96(bound(amount, 0, 1e27));
        weight = uint32(bound(weight, 1, 250_000));
        bytes32 other = _project(SPONSOR);
        _weigh(weight, other, 250_000);
        research.donate(0, amount);
        vm.prank(COUNCIL);
        research.suspend(other);
        _toMonth(_month() + 1);
        research.grant();
        uint256 granted = (uint256(amount / 24) * weight) / 1_000_000;
        assertEq(token.balanceOf(_pot), granted);
        assertEq(token.balanceOf(address(research)), amount - granted, "a suspended project's part stays");
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.AlreadyGranted.selector, _month()));
        research.grant();
    }

    function _weigh(uint32 weight, bytes32 other, uint32 second) private {
        bytes32[] memory ids = new bytes32[](2);
        uint32[] memory parts = new uint32[](2);
        (ids[0], ids[1], parts[0], parts[1]) = (_id, other, weight, second);
        research.setWeights(ids, parts);
    }

    function test_setWeights_boundsAndRepeats() public {
        bytes32 other = _project(SPONSOR);
        vm.expectRevert(ResearchFund.WeightsInvalid.selector);
        this.weigh(250_001, other, 1);
        vm.expectRevert(ResearchFund.WeightsInvalid.selector);
        this.weigh(1, _id, 1);
        vm.expectRevert(ResearchFund.WeightsInvalid.selector);
        this.weigh(1, "nobody", 1);
        vm.expectRevert(ResearchFund.WeightsInvalid.selector);
        this.weigh(0, other, 1);
        vm.expectRevert(ResearchFund.WeightsInvalid.selector);
        research.setWeights(new bytes32[](1), new uint32[](2));
        vm.expectRevert(ResearchFund.WeightsInvalid.selector);
        research.setWeights(new bytes32[](51), new uint32[](51));
        bytes32[] memory five = new bytes32[](5);
        uint32[] memory parts = new uint32[](5);
        for (uint256 i = 0; i < 5; i++) (five[i], parts[i]) = (_project(SPONSOR), 200_001);
        vm.expectRevert(ResearchFund.WeightsInvalid.selector);
        research.setWeights(five, parts);
        _weigh(10, other, 20);
        assertEq(research.weighted().length, 2);
        research.setWeights(new bytes32[](0), new uint32[](0));
        assertEq(research.project(_id).weight, 0);
        vm.expectRevert(abi.encodeWithSelector(Overseen.NotGovernor.selector, STRANGER));
        vm.prank(STRANGER);
        research.setWeights(new bytes32[](0), new uint32[](0));
    }

    function weigh(uint32 weight, bytes32 other, uint32 second) external {
        _weigh(weight, other, second);
    }

    // ------------------------------------------------------------------ a project's life

    function test_end_whatIsLeftGoesIntoTheCommonPot() public {
        research.donate(_id, 10e18);
        uint256 endsAt = research.project(_id).until + 90 days;
        vm.warp(endsAt - 1);
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.ProjectNotOver.selector, _id, endsAt));
        research.end(_id);
        vm.warp(endsAt);
        vm.prank(STRANGER);
        research.end(_id);
        assertEq(token.balanceOf(_pot), 0);
        assertEq(token.balanceOf(address(research)), 10e18);
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.ProjectNotActive.selector, _id));
        research.donate(_id, 1);
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.ProjectNotActive.selector, bytes32("nobody")));
        research.end("nobody");
    }

    function test_register_onceForEachSaltOfASender() public {
        vm.startPrank(LEAD);
        bytes32 id = research.register("salt", "about");
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.ProjectExists.selector, id));
        research.register("salt", "again");
        vm.stopPrank();
        assertTrue(research.isMember(id, LEAD));
        assertFalse(research.isActive(id), "not before it is approved");
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.NotLead.selector, id, STRANGER));
        vm.prank(STRANGER);
        research.setMember(id, STRANGER, true);
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.NotCouncil.selector, STRANGER));
        vm.prank(STRANGER);
        research.suspend(id);
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.ProjectNotActive.selector, bytes32("nobody")));
        research.approve("nobody", type(uint40).max);
        string memory long = string(new bytes(4097));
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.AboutTooLong.selector, 4097, 4096));
        research.register("long", long);
    }

    function test_suspend_governorOrCouncilUntilItIsApprovedAgain() public {
        uint40 until = research.project(_id).until;
        address[2] memory allowed = [address(this), COUNCIL];
        for (uint256 i = 0; i < 2; i++) {
            vm.prank(allowed[i]);
            research.suspend(_id);
            assertFalse(research.isActive(_id));
            vm.expectRevert(abi.encodeWithSelector(Overseen.NotGovernor.selector, COUNCIL));
            vm.prank(COUNCIL);
            research.approve(_id, until);
            research.approve(_id, until);
            assertTrue(research.isActive(_id));
        }
    }

    function test_suspend_aCouncilOnlyWithinItsTerm() public {
        vm.warp(research.councilUntil() + 1);
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.NotCouncil.selector, COUNCIL));
        vm.prank(COUNCIL);
        research.suspend(_id);
        research.setCouncil(STRANGER, uint40(vm.getBlockTimestamp() + 1 days));
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.NotCouncil.selector, COUNCIL));
        vm.prank(COUNCIL);
        research.suspend(_id);
        vm.prank(STRANGER);
        research.suspend(_id);
        assertTrue(research.project(_id).suspended);
    }

    function test_setHighestStepPrice_onlyGovernor() public {
        research.setHighestStepPrice(5);
        assertEq(research.highestStepPrice(), 5);
        vm.expectRevert(abi.encodeWithSelector(Overseen.NotGovernor.selector, STRANGER));
        vm.prank(STRANGER);
        research.setHighestStepPrice(6);
    }
}
