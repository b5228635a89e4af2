// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {Lottery} from "../../../contracts/libraries/Lottery.sol";
import {TimedSeed} from "../../../contracts/seed/TimedSeed.sol";
import {HISTORY, HISTORY_CODE, KEPT} from "../helpers/History.sol";
import {JudgedTest} from "../helpers/JudgedTest.sol";
import {Test} from "../lib/Test.sol";

contract TimedSeedTest is Test {
    bytes32 private constant HASH = keccak256("hash");

    TimedSeed private seed = new TimedSeed(2);

    /// @dev The number that is given in a block, whose hash the chain then knows as long as it knows any.
    function _given(uint256 inBlock, uint256 time) private returns (uint32 number) {
        vm.etch(HISTORY, HISTORY_CODE);
        vm.roll(inBlock);
        vm.warp(time);
        number = seed.next();
        vm.store(HISTORY, bytes32(inBlock % KEPT), HASH);
        vm.roll(inBlock + 1);
        vm.setBlockhash(inBlock, HASH);
    }

    function _valueOf(uint32 number) private view returns (bytes32 value) {
        (value, ) = seed.draw(number);
    }

    function test_constructor_tickZero() public {
        vm.expectRevert(TimedSeed.TickZero.selector);
        new TimedSeed(0);
    }

    function testFuzz_next_isNotZeroAndNotKnownYet(uint48 inBlock, uint40 time) public {
        vm.roll(inBlock);
        vm.warp(time);
        uint32 number = seed.next();
        assertTrue(number != 0, "never zero");
        (bytes32 value, uint256 age) = seed.draw(number);
        assertEq(value, 0, "value");
        assertEq(age, 0, "age");
    }

    /// @dev However many blocks were made, for as long as a lottery can last.
    function testFuzz_draw_agesByTheClock(uint48 inBlock, uint32 time, uint32 blocks, uint16 seconds_) public {
        blocks = uint32(bound(blocks, 1, 20_000));
        seconds_ = uint16(bound(seconds_, 0, Lottery.LONGEST));
        uint32 number = _given(inBlock, time);
        vm.roll(uint256(inBlock) + blocks);
        vm.warp(uint256(time) + seconds_);
        (bytes32 value, uint256 age) = seed.draw(number);
        assertEq(age, 1 + seconds_ / 2, "age");
        assertEq(value, blocks <= KEPT ? HASH : bytes32(0), "the hash of its block, or none");
    }

    function test_draw_whereNumbersComeRound() public {
        uint32 number = _given(47_999_999, 1_800_003_999);
        vm.warp(1_800_004_003);
        (bytes32 value, uint256 age) = seed.draw(number);
        assertEq(value, HASH, "value");
        assertEq(age, 3, "age");
    }

    function testFuzz_draw_neverReverts(uint32 number, uint32 inBlock, uint32 time) public {
        vm.roll(inBlock);
        vm.warp(time);
        (bytes32 value, uint256 age) = seed.draw(number);
        assertTrue(value == 0 || age != 0, "what is known has an age");
    }

    /// @dev Whenever it is kept, and however often, it is the seed that it was.
    function testFuzz_keep_changesNoSeedAndLosesNone(uint48 inBlock, uint16 keptAfter, uint32 drawnAfter) public {
        keptAfter = uint16(bound(keptAfter, 1, KEPT));
        drawnAfter = uint32(bound(drawnAfter, KEPT + 1, 999_999));
        uint32 number = _given(inBlock, 1_800_000_000);
        vm.roll(uint256(inBlock) + keptAfter);
        seed.keep(inBlock);
        assertEq(_valueOf(number), HASH, "when it is kept");
        vm.roll(uint256(inBlock) + drawnAfter);
        assertEq(_valueOf(number), HASH, "when the chain has forgotten it");
        seed.keep(inBlock);
        assertEq(_valueOf(number), HASH, "kept again");
    }

    /// @dev The history holds the hash of a later block in its place.
    function test_keep_tooLate() public {
        uint32 number = _given(20_000, 1_800_000_000);
        vm.roll(20_000 + KEPT + 1);
        vm.store(HISTORY, bytes32(uint256(20_000) % KEPT), keccak256("later"));
        vm.expectRevert(abi.encodeWithSelector(TimedSeed.HashUnknown.selector, 20_000));
        seed.keep(20_000);
        assertEq(_valueOf(number), 0, "gone");
    }

    function test_keep_tooEarly() public {
        _given(20_000, 1_800_000_000);
        vm.store(HISTORY, bytes32(uint256(20_001) % KEPT), keccak256("earlier"));
        vm.expectRevert(abi.encodeWithSelector(TimedSeed.HashUnknown.selector, 20_001));
        seed.keep(20_001);
    }
}

/// @dev The market with Base's numbers, where a block comes every 0.2 s.
contract FastChainTest is JudgedTest {
    function _seed() internal override returns (address) {
        return address(new TimedSeed(2));
    }

    function _chain() internal pure override returns (IMarketTypes.ChainParameters memory chain) {
        chain = super._chain();
        (chain.lotteryBlocks, chain.fillTimeout) = (128, 1 hours);
    }

    function setUp() public override {
        super.setUp();
        vm.etch(HISTORY, HISTORY_CODE);
        vm.roll(50_000_000);
    }

    /// @dev Ends the block with a hash, and lets time go by.
    function _run(uint256 seconds_, bytes32 hash) private {
        uint256 number = vm.getBlockNumber();
        vm.store(HISTORY, bytes32(number % KEPT), hash);
        vm.roll(number + 1);
        vm.setBlockhash(number, hash);
        vm.roll(number + 5 * seconds_);
        vm.warp(vm.getBlockTimestamp() + seconds_);
    }

    /// @dev A batch with all its commitments. Returns the block of the last one.
    function _committed(uint32 auditRate) private returns (uint256) {
        spec = _provable(1);
        spec.auditRate = auditRate;
        id = _post(spec);
        _run(300, A);
        _result(0, 0, A);
        return vm.getBlockNumber();
    }

    function _status() private view returns (uint256) {
        (IMarketTypes.AuditStatus status, ) = market.auditStatus(id, 0);
        return uint256(status);
    }

    /// @dev The workers' stake is too new to count: they come when all may.
    function test_claim_theLotteryLastsItsMinutes() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _run(253, A);
        _expect(abi.encodeWithSelector(IMarketTypes.NotDrawnYet.selector, id, 0, 0, workers[0]));
        _claim(spec, workers[0], 0, 0);
        _run(1, B);
        _claim(spec, workers[0], 0, 0);
    }

    function test_audit_lastsItsHourOnceItsSeedIsKept() public {
        uint256 inBlock = _committed(1_000_000);
        _run(10 minutes, B);
        vm.prank(STRANGER);
        TimedSeed(address(seed)).keep(inBlock);
        _run(49 minutes, A);
        assertEq(_status(), uint256(IMarketTypes.AuditStatus.Drawn), "in minute 59");
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 1));
        market.reveal(id, _openings(0, 0, A, 100));
        _result(1, 1, B);
    }

    /// @dev Nobody gets an audit, or gets rid of one, by keeping a seed.
    function testFuzz_audit_isDrawnOnce(bytes32 hash, uint16 keptAfter) public {
        vm.assume(hash != 0);
        keptAfter = uint16(bound(keptAfter, 1, 27 minutes));
        uint256 inBlock = _committed(500_000);
        _run(1, hash);
        uint256 first = _status();
        _run(keptAfter, A);
        TimedSeed(address(seed)).keep(inBlock);
        _run(59 minutes - keptAfter, B);
        assertEq(_status(), first, "as it was drawn");
    }

    function test_audit_waitingForASeedToGoBringsNone() public {
        _committed(1_000_000);
        _run(28 minutes, B);
        assertEq(_status(), uint256(IMarketTypes.AuditStatus.Spared), "nobody kept it");
    }
}
