// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BlockHashSeed} from "../../../contracts/seed/BlockHashSeed.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {HISTORY, HISTORY_CODE, KEPT} from "../helpers/History.sol";
import {Test} from "../lib/Test.sol";

contract BlockHashSeedTest is Test {
    BlockHashSeed internal seed = new BlockHashSeed();

    function test_next_isNotKnownYet() public {
        vm.roll(1000);
        assertEq(seed.next(), 1000);
        (bytes32 value, uint256 age) = seed.draw(1000);
        assertEq(value, 0);
        assertEq(age, 0);
    }

    function test_draw_futureIsUnknown() public {
        vm.roll(1000);
        (bytes32 value, uint256 age) = seed.draw(type(uint32).max);
        assertEq(value, 0);
        assertEq(age, 0);
    }

    function testFuzz_draw_livesFor256Blocks(uint32 number, uint16 age) public {
        vm.etch(HISTORY, "");
        number = uint32(bound(number, 1, type(uint32).max - 300));
        age = uint16(bound(age, 1, 300));
        vm.roll(uint256(number) + 256);
        vm.setBlockhash(number, keccak256(abi.encode(number)));
        vm.roll(uint256(number) + age);
        (bytes32 value, uint256 drawnAge) = seed.draw(number);
        assertEq(drawnAge, age);
        if (age <= 256) assertEq(value, blockhash(number));
        else assertEq(value, 0, "gone");
    }

    /// @dev On a chain that keeps them in its history contract.
    function testFuzz_draw_livesFor8191BlocksWhereTheyAreKept(uint32 number, uint16 age) public {
        vm.etch(HISTORY, HISTORY_CODE);
        number = uint32(bound(number, 1, type(uint32).max - 10_000));
        age = uint16(bound(age, 257, 9_000));
        bytes32 hash = keccak256(abi.encode(number));
        vm.store(HISTORY, bytes32(number % KEPT), hash);
        vm.roll(uint256(number) + age);
        (bytes32 value, uint256 drawnAge) = seed.draw(number);
        assertEq(drawnAge, age, "age");
        assertEq(value, age <= KEPT ? hash : bytes32(0), "value");
    }

    function test_draw_atTheEndOfTheHistory() public {
        vm.etch(HISTORY, HISTORY_CODE);
        vm.store(HISTORY, bytes32(uint256(20_000) % KEPT), keccak256("kept"));
        vm.roll(20_000 + KEPT);
        (bytes32 value, ) = seed.draw(20_000);
        assertEq(value, keccak256("kept"), "the last block");
        vm.roll(20_000 + KEPT + 1);
        (value, ) = seed.draw(20_000);
        assertEq(value, 0, "gone");
    }

    /// @dev Whatever else is at that address: no answer, or one of another length, is no seed.
    function test_draw_withoutASensibleAnswer() public {
        vm.roll(20_000);
        bytes[3] memory codes = [bytes(hex"5f5ffd"), hex"60405ff3", hex"601f5ff3"];
        for (uint256 i = 0; i < codes.length; i++) {
            vm.etch(HISTORY, codes[i]);
            (bytes32 value, uint256 age) = seed.draw(1_000);
            assertEq(value, 0, "none");
            assertEq(age, 19_000, "gone");
        }
    }

    function test_draw_isTheBlockHash() public {
        vm.roll(500);
        vm.setBlockhash(499, keccak256("known"));
        (bytes32 value, uint256 age) = seed.draw(499);
        assertEq(value, keccak256("known"));
        assertEq(age, 1);
    }

    function test_next_revertsBeyond32Bits() public {
        vm.roll(uint256(type(uint32).max) + 1);
        vm.expectPartialRevert(SafeCast.SafeCastOverflowedUintDowncast.selector);
        seed.next();
    }
}
