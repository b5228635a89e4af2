// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {IWorkerPools} from "../../../contracts/interfaces/IWorkerPools.sol";
import {JudgedTest} from "../helpers/JudgedTest.sol";

/// @dev Pool 1 has the workers 0 to 2, and this contract manages it. The chain has a lottery of 64 blocks.
contract PoolsTest is JudgedTest {
    uint32 private constant DELAY = 40;
    uint256 private constant OUTSIDER = 7;

    IWorkerPools private pools;

    function _chain() internal pure override returns (IMarketTypes.ChainParameters memory chain) {
        chain = super._chain();
        chain.lotteryBlocks = 64;
    }

    function setUp() public override {
        super.setUp();
        pools = market.pools();
        pools.create("lab", _one(workers[0]));
        pools.add(1, _one(workers[1]));
        pools.add(1, _one(workers[2]));
        _pass(1 hours);
        _begin(_provable(1));
    }

    function _one(address owner) private pure returns (address[] memory owners) {
        owners = new address[](1);
        owners[0] = owner;
    }

    function _begin(IMarketTypes.JobSpec memory one) private {
        spec = _inPool(_version2(one, 100, DELAY), 1);
        id = _post(spec);
    }

    function _notMember(uint256 worker) private view returns (bytes memory) {
        return abi.encodeWithSelector(IWorkerPools.NotPoolMember.selector, 1, workers[worker]);
    }

    /// @dev All four functions that claim refuse the worker.
    function _refused(uint256 worker, uint8 slot) private {
        _expect(_notMember(worker));
        _claim(spec, workers[worker], 0, slot);
        _expect(_notMember(worker));
        _result(worker, slot, A);
        IMarketTypes.Claim[] memory claims = new IMarketTypes.Claim[](1);
        claims[0] = IMarketTypes.Claim(0, slot);
        vm.expectRevert(_notMember(worker));
        vm.prank(workers[worker]);
        market.claimFree(spec, claims);
        IMarketTypes.ClaimAndCommit[] memory results = new IMarketTypes.ClaimAndCommit[](1);
        results[0] = IMarketTypes.ClaimAndCommit(0, slot, _nextTurn(id, 0, slot), A);
        vm.expectRevert(_notMember(worker));
        vm.prank(workers[worker]);
        market.claimFreeAndCommit(spec, results);
    }

    function _settleAfterWindow() private {
        vm.warp(market.windowEnd(spec, 0));
        _settle(spec, 0, true);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Settled);
    }

    /// @dev Gives workers stake for quorum jobs, and posts one.
    function _beginQuorum(uint8 replicas, uint8 maxReplicas) private {
        for (uint256 i = 0; i < WORKERS; i++) {
            vm.startPrank(workers[i]);
            registry.setAllotment(registry.allotmentOf(workers[i], address(market)), 500e6);
            vm.stopPrank();
        }
        _begin(_spec(replicas, maxReplicas));
    }

    function _hire(address owner, uint256 key) private returns (address operator) {
        operator = vm.addr(key);
        bytes memory signature = _signature(key, owner, operator);
        vm.prank(owner);
        registry.authorise(operator, address(market), 0, type(uint256).max, signature);
    }

    function _dismissOperator(address owner, address operator) private {
        vm.startPrank(owner);
        registry.revoke(registry.allotmentOf(operator, address(market)));
        vm.stopPrank();
    }

    function _publish(address operator, bytes memory profile) private {
        vm.prank(operator);
        pools.setProfile(profile);
    }

    // ------------------------------------------------------------------ jobs

    function test_post_needsAnExistingPool() public {
        _expect(abi.encodeWithSelector(IWorkerPools.PoolUnknown.selector, 2));
        _post(_inPool(_version2(_provable(1), 100, 0), 2));
    }

    function test_claim_onlyMembersAndWithoutALottery() public {
        _refused(OUTSIDER, 0);
        (bool may, uint256 age) = market.drawn(spec, 0, 0, workers[0]);
        assertTrue(may);
        assertEq(age, 0);
        _claim(spec, workers[0], 0, 0);
    }

    function test_claim_anOutsiderGetsNoBackupAndNoExpiredSlot() public {
        _claim(spec, workers[0], 0, 0);
        _claim(spec, workers[0], 1, 0);
        _pass(DELAY);
        _refused(OUTSIDER, 0);
        _claimAndCommit(spec, workers[1], 1, 0, A, 100);
        _pass(spec.commitTimeout);
        _refused(OUTSIDER, 0);
        _result(1, 0, A);
    }

    function test_claim_anOutsiderGetsNoVote() public {
        _beginQuorum(2, 3);
        for (uint8 slot = 0; slot < 3; slot++) {
            _refused(OUTSIDER, slot);
            _claim(spec, workers[slot], 0, slot);
        }
    }

    function test_claim_membershipIsTheOwnersNotTheOperators() public {
        _beginQuorum(1, 1);
        address operator = _hire(workers[OUTSIDER], 1);
        vm.startPrank(workers[OUTSIDER]);
        registry.setAllotment(registry.allotmentOf(workers[OUTSIDER], address(market)), 0);
        registry.setAllotment(registry.allotmentOf(operator, address(market)), 100e6);
        vm.stopPrank();
        pools.add(1, _one(operator));
        _expect(_notMember(OUTSIDER));
        _claim(spec, operator, 0, 0);
        pools.remove(1, _one(operator));
        pools.add(1, _one(workers[OUTSIDER]));
        _claim(spec, operator, 0, 0);
    }

    function test_remove_theMemberFinishesAndIsPaidWithoutARecord() public {
        _claim(spec, workers[0], 0, 0);
        pools.remove(1, _one(workers[0]));
        _expect(_notMember(0));
        _claim(spec, workers[0], 1, 0);
        _commit(spec, workers[0], 0, 0, A, 100);
        _show(0, A);
        _settleAfterWindow();
        assertGt(token.balanceOf(workers[0]), 0);
        assertEq(_reserved(workers[0]), 0);
        assertGt(market.fees(), 0, "fees are charged");
        assertEq(market.record(workers[0]), 0, "but earn no record and no reward");
    }

    function test_remove_doesNotSaveALiar() public {
        _result(0, 0, B);
        _show(0, B);
        pools.remove(1, _one(workers[0]));
        _contest(0, 0);
        _refuteSlot(0, 0);
        assertEq(registry.account(workers[0]).stake, (STAKE - spec.bond) / UNIT);
    }

    function test_audit_goesToTheFirstOtherMember() public {
        _result(0, 0, A);
        _draw(id, 0, true);
        _refused(OUTSIDER, 1);
        _expect(abi.encodeWithSelector(IMarketTypes.OwnerAlreadyInBatch.selector, id, 0, workers[0]));
        _result(0, 1, A);
        for (uint256 i = 1; i < 3; i++) {
            (bool may, uint256 age) = market.drawn(spec, 0, 1, workers[i]);
            assertTrue(may && age == 0, "no lottery");
        }
        _claim(spec, workers[1], 0, 1);
        // Removing the auditor does not stop its audit.
        pools.remove(1, _one(workers[1]));
        _commit(spec, workers[1], 0, 1, A, 100);
        _show(0, A);
        _show(1, A);
        _settleAfterWindow();
        _expectSlot(id, 0, 1, IMarketTypes.AssignmentStatus.Paid);
    }

    function test_audit_besideAnEmptySlotNeedsNoLottery() public {
        _begin(_provable(2));
        _result(0, 0, A);
        _pass(_chain().fillTimeout);
        _refused(OUTSIDER, 2);
        _result(1, 2, A);
    }

    function test_audit_thatNobodyCanTakeOnlyDelaysTheResult() public {
        pools.remove(1, _one(workers[1]));
        pools.remove(1, _one(workers[2]));
        _result(0, 0, A);
        _draw(id, 0, true);
        _pass(_chain().fillTimeout - 1);
        _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 1));
        _show(0, A);
        _pass(1);
        _show(0, A);
        _settleAfterWindow();
    }

    function test_withoutAResolver_nobodyCanContestAResult() public {
        _beginQuorum(1, 1);
        _claim(spec, workers[0], 0, 0);
        _commit(spec, workers[0], 0, 0, A, 100);
        _show(0, A);
        bytes memory refusal = abi.encodeWithSelector(IMarketTypes.NotResolver.selector, JUDGE, address(0));
        vm.expectRevert(refusal);
        _contest(0, 0);
        vm.expectRevert(refusal);
        _refuteSlot(0, 0);
        _settleAfterWindow();
        assertEq(registry.account(workers[0]).stake, STAKE / UNIT);
    }

    // ------------------------------------------------------------------ management

    function test_create_checksNames() public {
        address[] memory nobody;
        string[7] memory wrong = ["", "7", "-a", "Lab", "a b", unicode"é", "abcdefghijklmnopqrstuvwxyz0123456"];
        for (uint256 i = 0; i < wrong.length; i++) {
            vm.expectRevert(IWorkerPools.PoolNameInvalid.selector);
            pools.create(wrong[i], nobody);
        }
        assertEq(pools.create("abcdefghijklmnopqrstuvwxyz-01239", nobody), 2);
        vm.expectRevert(abi.encodeWithSelector(IWorkerPools.PoolNameTaken.selector, address(this), 1));
        pools.create("lab", nobody);
        vm.prank(STRANGER);
        pools.create("lab", nobody);
        assertEq(pools.poolOf(address(this), "lab"), 1);
        assertEq(pools.poolOf(STRANGER, "lab"), 3);
        assertEq(pools.list(2, type(uint32).max).length, 2);
        assertEq(pools.list(4, 1).length + pools.list(0, 1).length, 0);
    }

    function test_members_areChangedByTheManagerOrLeave() public {
        bytes memory refusal = abi.encodeWithSelector(IWorkerPools.NotPoolManager.selector, 1, workers[0]);
        vm.startPrank(workers[0]);
        vm.expectRevert(refusal);
        pools.add(1, _one(STRANGER));
        vm.expectRevert(refusal);
        pools.remove(1, _one(workers[1]));
        vm.expectRevert(refusal);
        pools.offer(1, workers[0]);
        pools.remove(1, _one(workers[0]));
        vm.stopPrank();
        vm.expectRevert(_notMember(0));
        pools.remove(1, _one(workers[0]));
        vm.expectRevert(IWorkerPools.PoolMemberInvalid.selector);
        pools.add(1, _one(address(0)));
        pools.add(1, _one(workers[1]));
        assertEq(pools.membersOf(1).length, 2);
    }

    function test_add_stopsAt256Members() public {
        address[] memory owners = new address[](253);
        for (uint160 i = 0; i < owners.length; i++) owners[i] = address(0x9000 + i);
        pools.add(1, owners);
        vm.expectRevert(abi.encodeWithSelector(IWorkerPools.PoolFull.selector, 1, 256));
        pools.add(1, _one(STRANGER));
    }

    function test_accept_needsAnOfferAndAFreeName() public {
        bytes memory notOffered = abi.encodeWithSelector(IWorkerPools.PoolNotOffered.selector, 1, SPONSOR);
        pools.offer(1, SPONSOR);
        pools.offer(1, STRANGER);
        vm.expectRevert(notOffered);
        vm.prank(SPONSOR);
        pools.accept(1);
        vm.startPrank(STRANGER);
        pools.create("lab", _one(STRANGER));
        vm.expectRevert(abi.encodeWithSelector(IWorkerPools.PoolNameTaken.selector, STRANGER, 2));
        pools.accept(1);
        vm.stopPrank();

        pools.offer(1, SPONSOR);
        vm.prank(SPONSOR);
        pools.accept(1);
        assertEq(pools.poolOf(SPONSOR, "lab"), 1);
        assertEq(pools.poolOf(address(this), "lab"), 0);
        assertEq(pools.list(1, 1)[0].nextManager, address(0));
        vm.expectPartialRevert(IWorkerPools.NotPoolManager.selector);
        pools.add(1, _one(STRANGER));
    }

    // ------------------------------------------------------------------ profiles

    function test_profile_countsOnlyForTheOwnerItWasPublishedFor() public {
        vm.expectRevert(abi.encodeWithSelector(IWorkerPools.OperatorWithoutOwner.selector, STRANGER));
        _publish(STRANGER, "a");
        address operator = _hire(workers[0], 1);
        vm.expectRevert(abi.encodeWithSelector(IWorkerPools.ProfileTooLarge.selector, 1025, 1024));
        _publish(operator, new bytes(1025));
        _publish(operator, new bytes(1024));
        assertEq(pools.profilesOf(workers[0], _one(operator))[0].length, 1024);
        _dismissOperator(workers[0], operator);
        _hire(workers[1], 1);
        for (uint256 i = 0; i < 2; i++) assertEq(pools.profilesOf(workers[i], _one(operator))[0].length, 0);
        _publish(operator, "b");
        assertEq(pools.operatorsOf(workers[1]), _one(operator));
        _publish(operator, "");
        assertEq(pools.operatorsOf(workers[1]).length, 0);
    }

    function test_profile_aFullListDropsARevokedOperator() public {
        for (uint256 key = 1; key <= 256; key++) _publish(_hire(workers[0], key), "a");
        address last = _hire(workers[0], 257);
        vm.expectRevert(abi.encodeWithSelector(IWorkerPools.TooManyProfiles.selector, workers[0], 256));
        _publish(last, "a");
        _dismissOperator(workers[0], vm.addr(256));
        _publish(last, "a");
        assertEq(pools.operatorsOf(workers[0]).length, 256);
        assertEq(pools.profilesOf(workers[0], _one(last))[0], bytes("a"));
    }
}
