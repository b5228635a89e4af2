// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {AllotmentId, JobId, Timestamp} from "../../../contracts/types/Types.sol";
import {MarketTest} from "../helpers/MarketTest.sol";

/// @dev release, handBack and expire: what leaving costs, and what it does to the batch.
contract LeaveTest is MarketTest {
    bytes32 private constant ROOT = keccak256("root");

    IMarketTypes.JobSpec private spec;
    JobId private id;

    function setUp() public override {
        super.setUp();
        spec = _spec(2, 3);
        id = _post(spec);
    }

    /// @dev Ten percent of the reserved budget a day, rounded up, at least 0.01 CON, at most the bond.
    function _penalty(uint256 held) private view returns (uint256) {
        uint256 scaled = market.worstCase(spec, 0) * 100_000 * held;
        uint256 unit = 1e6 * 1 days * UNIT;
        uint256 grown = scaled / unit + (scaled % unit == 0 ? 0 : 1);
        if (grown < 10_000) grown = 10_000;
        return grown > spec.bond / UNIT ? spec.bond / UNIT : grown;
    }

    function testFuzz_release_costsAQuarter(uint32 held, uint32 timeout) public {
        spec.commitTimeout = uint32(bound(timeout, 10, 30 days));
        spec.salt = keccak256("another");
        id = _post(spec);
        held = uint32(bound(held, 0, spec.commitTimeout));
        _claim(spec, workers[0], 0, 0);
        _pass(held);
        uint256 supply = token.totalSupply();
        uint256 penalty = (_penalty(held) + 3) / 4;
        vm.expectEmit(true, true, true, true, address(market));
        emit IMarketTypes.AssignmentReleased(id, 0, registry.allotmentOf(workers[0], address(market)), 0, 0, penalty);
        _release(spec, workers[0], 0, 0);
        assertEq(supply - token.totalSupply(), penalty * UNIT, "burned");
        assertEq(STAKE / UNIT - registry.account(workers[0]).stake, penalty, "paid by the owner");
        assertEq(_reserved(workers[0]), 0, "the bond is back");
        assertEq(market.job(id).free, spec.budget, "nobody earns from it");
    }

    /// @dev Whoever ends it and when: the price of an expiry is that of the time to commit.
    function testFuzz_expire_costsTheSameWhenever(uint32 timeout, uint32 late) public {
        spec.commitTimeout = uint32(bound(timeout, 10, 30 days));
        spec.salt = keccak256("another");
        id = _post(spec);
        _claim(spec, workers[0], 0, 0);
        uint256 deadline = vm.getBlockTimestamp() + spec.commitTimeout;
        _pass(spec.commitTimeout);
        _expect(abi.encodeWithSelector(IMarketTypes.ClaimNotExpired.selector, id, 0, 0, deadline));
        _expire(spec, 0, 0);
        _pass(bound(late, 1, 365 days));
        uint256 penalty = _penalty(spec.commitTimeout);
        vm.expectEmit(true, true, true, true, address(market));
        emit IMarketTypes.AssignmentExpired(id, 0, registry.allotmentOf(workers[0], address(market)), 0, 0, penalty);
        _expire(spec, 0, 0);
        assertEq(STAKE / UNIT - registry.account(workers[0]).stake, penalty, "paid by the owner");
        assertEq(_reserved(workers[0]), 0, "the bond is back");
        assertTrue(market.barred(id, 0, workers[0]), "barred");
    }

    function test_release_byOwnerNotByOthers() public {
        (address operator, uint256 key) = makeAddrAndKey("operator");
        AllotmentId own = registry.allotmentOf(workers[0], address(market));
        bytes memory signature = _signature(key, workers[0], operator);
        vm.startPrank(workers[0]);
        registry.setAllotment(own, 0);
        registry.authorise(operator, address(market), 100e6, type(uint256).max, signature);
        vm.stopPrank();
        _claim(spec, operator, 0, 0);
        _expect(abi.encodeWithSelector(IMarketTypes.NotAssignmentHolder.selector, id, 0, 0, STRANGER));
        _release(spec, STRANGER, 0, 0);
        _release(spec, workers[0], 0, 0);
    }

    /// @dev The last one who leaves takes the reservation along; the batch is as good as new.
    function test_leave_lastOneFreesTheBudget() public {
        _claim(spec, workers[0], 0, 0);
        _claim(spec, workers[1], 0, 1);
        _release(spec, workers[0], 0, 0);
        assertEq(market.job(id).reserved, market.worstCase(spec, 0), "one is left");
        _pass(601);
        _expire(spec, 0, 1);
        assertEq(market.job(id).reserved, 0, "nobody is left");
        assertEq(market.job(id).free, spec.budget, "all of it");
        assertEq(Timestamp.unwrap(market.batch(id, 0).firstClaimedAt), 0, "no price");
        _claim(spec, workers[2], 0, 0);
        assertEq(market.job(id).reserved, market.worstCase(spec, 0), "and again");
    }

    function test_leave_keepsTheReservationOfACommitment() public {
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, 1e9);
        _claim(spec, workers[1], 0, 1);
        _release(spec, workers[1], 0, 1);
        assertEq(market.job(id).reserved, market.worstCase(spec, 0), "reserved");
    }

    /// @dev Whoever leaves a slot gives others the whole time to fill it, from the moment in which its claim ended.
    function testFuzz_leave_givesOthersTheirTime(uint32 between, uint32 held, bool early, bool released) public {
        between = uint32(bound(between, 0, 600));
        if (early) {
            _claim(spec, workers[1], 0, 1);
            _pass(between);
        }
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, 1e9);
        uint256 first = vm.getBlockTimestamp();
        if (!early) {
            _pass(between);
            _claim(spec, workers[1], 0, 1);
        }
        uint256 begun = early ? first - between : first + between;
        uint256 end = begun + 600;
        uint256 time = 1_000;
        if (released) {
            end = bound(held, vm.getBlockTimestamp(), end);
            time = end - begun;
            vm.warp(end);
            _release(spec, workers[1], 0, 1);
        } else {
            vm.warp(end + 1);
            _expire(spec, 0, 1);
        }
        uint256 least = first + 1_000;
        uint256 expected = end + time > least ? end + time : least;
        assertEq(Timestamp.unwrap(market.batch(id, 0).fillDeadline), expected, "all of it, or as long as it was held");
    }

    /// @dev Before anybody has committed nobody waits for anything.
    function test_leave_beforeTheFirstCommitment() public {
        _claim(spec, workers[0], 0, 0);
        _claim(spec, workers[1], 0, 1);
        _release(spec, workers[1], 0, 1);
        assertEq(Timestamp.unwrap(market.batch(id, 0).fillDeadline), 0, "no time runs");
    }

    // ------------------------------------------------------------------ handBack

    /// @dev Units of stake that it costs.
    function _handBack(address worker, uint64 batch, uint8 slot) private returns (uint256) {
        uint256 before = registry.account(worker).stake;
        vm.prank(worker);
        market.handBack(spec, batch, slot);
        return before - registry.account(worker).stake;
    }

    function _claimAndHandBack(address worker, uint64 batch) private returns (uint256) {
        _claim(spec, worker, batch, 0);
        return _handBack(worker, batch, 0);
    }

    function testFuzz_handBack_isFreeAndBars(uint32 held) public {
        _claim(spec, workers[0], 0, 0);
        _pass(bound(held, 0, spec.commitTimeout));
        assertEq(_handBack(workers[0], 0, 0), 0, "free");
        assertEq(market.handBackAllowance(workers[0]), (STAKE - spec.bond) / UNIT, "the allowance pays");
        assertEq(_reserved(workers[0]), 0, "the bond is back");
        assertEq(market.job(id).free, spec.budget, "the budget is free");
        _expect(abi.encodeWithSelector(IMarketTypes.OwnerBarred.selector, id, 0, workers[0]));
        _claim(spec, workers[0], 0, 0);
    }

    /// @dev Many owners cannot hold one slot for longer.
    function test_handBack_isFreeThreeTimesForASlot() public {
        for (uint256 i = 0; i < 3; i++) assertEq(_claimAndHandBack(workers[i], 0), 0, "free");
        assertEq(_claimAndHandBack(workers[3], 0), _penalty(0) / 4, "the fourth pays");
        assertEq(market.handBackAllowance(workers[3]), registry.stakeAt(workers[3], vm.getBlockTimestamp() - 1));
    }

    function test_handBack_isFreeUpToTheStakeEachDay() public {
        (spec.bond, spec.taskCount, spec.salt) = (uint96(STAKE / 2), 40, keccak256("another"));
        id = _post(spec);
        assertEq(_claimAndHandBack(workers[0], 0) + _claimAndHandBack(workers[0], 1), 0, "two bonds are the stake");
        assertEq(_claimAndHandBack(workers[0], 2), _penalty(0) / 4, "the third pays");
        _pass(1);
        assertEq(market.handBackAllowance(workers[0]), 0, "more is used than is staked now");
        _pass(1 days);
        assertEq(_claimAndHandBack(workers[0], 3), 0, "the next day");
    }

    /// @dev A batch cannot be held for free until nobody can claim it any more.
    function test_handBack_paysNearThePostingDeadline() public {
        vm.warp(spec.postingDeadline - 1_000);
        assertEq(_claimAndHandBack(workers[0], 0), 0, "others have the fill time");
        _pass(1);
        assertEq(_claimAndHandBack(workers[1], 0), _penalty(0) / 4, "they have less");
    }

    /// @dev However briefly it was held, so that free releases cannot keep a voter or an auditor out.
    function test_handBack_leavesOthersTheFullFillTime() public {
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, 1e9);
        _pass(990);
        _claim(spec, workers[1], 0, 1);
        assertEq(_handBack(workers[1], 0, 1), 0, "free");
        assertEq(Timestamp.unwrap(market.batch(id, 0).fillDeadline), vm.getBlockTimestamp() + 1_000, "all of it");
    }

    function test_handBack_refusesStrangersCommitmentsAndExpiredClaims() public {
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, 1e9);
        _claim(spec, workers[1], 0, 1);
        uint256 deadline = vm.getBlockTimestamp() + spec.commitTimeout;
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.NotAssignmentHolder.selector, id, 0, 1, address(this)));
        market.handBack(spec, 0, 1);
        vm.startPrank(workers[0]);
        vm.expectPartialRevert(IMarketTypes.AssignmentNotClaimed.selector);
        market.handBack(spec, 0, 0);
        vm.stopPrank();
        vm.warp(deadline + 1);
        vm.startPrank(workers[1]);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.ClaimExpired.selector, id, 0, 1, deadline));
        market.handBack(spec, 0, 1);
    }
}
