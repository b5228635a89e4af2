// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ConunTimelock} from "../../../contracts/governance/ConunTimelock.sol";
import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {Test} from "../lib/Test.sol";

contract ConunTimelockTest is Test {
    uint256 internal constant DELAY = 14 days;

    address internal proposer = makeAddr("proposer");
    address internal vetoer = makeAddr("vetoer");
    address internal stranger = makeAddr("stranger");
    ConunTimelock internal timelock;
    uint256 internal touched;

    function setUp() public {
        timelock = new ConunTimelock(DELAY, proposer, vetoer);
    }

    function touch() external {
        require(msg.sender == address(timelock), "not the timelock");
        touched++;
    }

    function test_constructor_leavesNoAdministrator() public view {
        bytes32 admin = timelock.DEFAULT_ADMIN_ROLE();
        assertEq(timelock.getMinDelay(), DELAY);
        assertTrue(timelock.hasRole(admin, address(timelock)));
        assertFalse(timelock.hasRole(admin, address(this)), "deployer");
        assertFalse(timelock.hasRole(admin, proposer));
        assertFalse(timelock.hasRole(admin, vetoer));
        assertFalse(timelock.hasRole(timelock.PROPOSER_ROLE(), vetoer));
    }

    function test_execute_anyoneAfterDelay() public {
        bytes memory data = propose();
        vm.warp(block.timestamp + DELAY - 1);
        vm.expectPartialRevert(TimelockController.TimelockUnexpectedOperationState.selector);
        timelock.execute(address(this), 0, data, 0, 0);
        vm.warp(block.timestamp + 1);
        vm.prank(stranger);
        timelock.execute(address(this), 0, data, 0, 0);
        assertEq(touched, 1);
    }

    function test_cancel_vetoerStopsProposal() public {
        bytes memory data = propose();
        bytes32 id = timelock.hashOperation(address(this), 0, data, 0, 0);
        vm.prank(vetoer);
        timelock.cancel(id);
        vm.warp(block.timestamp + DELAY);
        vm.expectPartialRevert(TimelockController.TimelockUnexpectedOperationState.selector);
        timelock.execute(address(this), 0, data, 0, 0);
    }

    function test_schedule_onlyProposer() public {
        bytes32 role = timelock.PROPOSER_ROLE();
        vm.expectRevert(abi.encodeWithSelector(IAccessControl.AccessControlUnauthorizedAccount.selector, vetoer, role));
        vm.prank(vetoer);
        timelock.schedule(address(this), 0, abi.encodeCall(this.touch, ()), 0, 0, DELAY);
    }

    function test_execute_notWhatHasLapsed() public {
        bytes memory data = propose();
        bytes32 id = timelock.hashOperation(address(this), 0, data, 0, 0);
        vm.warp(block.timestamp + DELAY + 30 days - 1);
        assertTrue(timelock.isOperationReady(id));
        vm.warp(block.timestamp + 1);
        vm.expectPartialRevert(TimelockController.TimelockUnexpectedOperationState.selector);
        timelock.execute(address(this), 0, data, 0, 0);
        propose();
        vm.warp(block.timestamp + DELAY);
        timelock.execute(address(this), 0, data, 0, 0);
        assertEq(touched, 1, "it was decided anew");
    }

    function test_schedule_notForADayYearsFromNow() public {
        vm.startPrank(proposer);
        expectBounds(45 days + 1, DELAY, 45 days);
        timelock.schedule(address(this), 0, "", 0, 0, 45 days + 1);
        expectBounds(45 days + 1, DELAY, 45 days);
        timelock.scheduleBatch(new address[](1), new uint256[](1), new bytes[](1), 0, 0, 45 days + 1);
        vm.stopPrank();
    }

    function test_updateDelay_keepsWithinItsBounds() public {
        uint256[4] memory refused = [0, DELAY - 1, 15 days + 1, type(uint256).max];
        vm.startPrank(address(timelock));
        for (uint256 i = 0; i < refused.length; i++) {
            expectBounds(refused[i], DELAY, 15 days);
            timelock.updateDelay(refused[i]);
        }
        timelock.updateDelay(15 days);
        timelock.updateDelay(DELAY);
        vm.stopPrank();
        assertEq(timelock.getMinDelay(), DELAY);
    }

    function test_roles_somebodyAlwaysProposesAndAnyoneExecutes() public {
        (bytes32 admin, bytes32 proposes) = (timelock.DEFAULT_ADMIN_ROLE(), timelock.PROPOSER_ROLE());
        bytes32 executes = timelock.EXECUTOR_ROLE();
        vm.startPrank(address(timelock));
        expectFixed(admin, stranger);
        timelock.grantRole(admin, stranger);
        expectFixed(admin, address(timelock));
        timelock.renounceRole(admin, address(timelock));
        expectFixed(executes, address(0));
        timelock.revokeRole(executes, address(0));
        expectFixed(proposes, proposer);
        timelock.revokeRole(proposes, proposer);
        timelock.grantRole(proposes, stranger);
        timelock.revokeRole(proposes, proposer);
        vm.stopPrank();
        expectFixed(proposes, stranger);
        vm.prank(stranger);
        timelock.renounceRole(proposes, stranger);
    }

    function test_cancel_vetoEndsAfterFourYears() public {
        uint256 last = block.timestamp + 4 * 365 days;
        vm.warp(last + 1);
        bytes32 id = timelock.hashOperation(address(this), 0, propose(), 0, 0);
        vm.expectRevert(abi.encodeWithSelector(ConunTimelock.VetoOver.selector, last));
        vm.prank(vetoer);
        timelock.cancel(id);
        vm.prank(proposer);
        timelock.cancel(id);
        assertFalse(timelock.isOperation(id));
    }

    function expectBounds(uint256 delay, uint256 least, uint256 most) internal {
        vm.expectRevert(abi.encodeWithSelector(ConunTimelock.DelayOutOfBounds.selector, delay, least, most));
    }

    function expectFixed(bytes32 role, address account) internal {
        vm.expectRevert(abi.encodeWithSelector(ConunTimelock.RoleFixed.selector, role, account));
    }

    function propose() internal returns (bytes memory data) {
        data = abi.encodeCall(this.touch, ());
        vm.prank(proposer);
        timelock.schedule(address(this), 0, data, 0, 0, DELAY);
    }
}
