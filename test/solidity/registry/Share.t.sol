// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {RegistryTest} from "../helpers/RegistryTest.sol";
import {IWorkerRegistry} from "../../../contracts/interfaces/IWorkerRegistry.sol";
import {AllotmentId} from "../../../contracts/types/Types.sol";

/// @dev slashSharing, shareReward, passReward, joinReward and cutReward: a slash with more than one beneficiary.
contract ShareTest is RegistryTest {
    address private constant FINDER = address(0xF1);
    address private constant SECOND = address(0xF2);

    AllotmentId private id;

    function setUp() public override {
        super.setUp();
        id = _stakeAndAllot(OWNER, 100e6, 50e6);
    }

    function _slash(uint256 units, address beneficiary, uint256 reward) private returns (uint256 quarantineId) {
        vm.startPrank(MARKET);
        registry.reserve(OWNER, units);
        address owner;
        (owner, quarantineId) = registry.slashSharing(id, units, beneficiary, reward);
        vm.stopPrank();
        assertEq(owner, OWNER, "owner");
    }

    function _share(address sender, uint256 quarantineId, address beneficiary, uint256 reward) private {
        vm.prank(sender);
        registry.shareReward(quarantineId, beneficiary, reward);
    }

    /// @dev Burns an entry whose time is over.
    function _burn(uint256 quarantineId) private returns (uint256 burned) {
        uint256 supply = token.totalSupply();
        registry.burnQuarantined(quarantineId);
        return (supply - token.totalSupply()) / UNIT;
    }

    function _expectNone(uint256 quarantineId) private {
        vm.expectRevert(abi.encodeWithSelector(IWorkerRegistry.QuarantineUnknown.selector, quarantineId));
        registry.burnQuarantined(quarantineId);
    }

    function test_slashSharing_takesAllAndRewardsNoMore() public {
        vm.startPrank(MARKET);
        registry.reserve(OWNER, 20e6);
        vm.expectRevert(abi.encodeWithSelector(IWorkerRegistry.NotReservingMarket.selector, id, MARKET));
        registry.slashSharing(id, 20e6, FINDER, 20e6 + 1);
        vm.stopPrank();
        vm.expectRevert(abi.encodeWithSelector(IWorkerRegistry.NotReservingMarket.selector, id, OTHER));
        vm.prank(OTHER);
        registry.slashSharing(id, 20e6, FINDER, 0);
    }

    /// @dev An address is stored once under its last bits. Who has the same ones takes nothing of another's, whoever
    /// came first and whichever entry is burned first.
    function testFuzz_burn_beneficiariesWhoseAddressesEndAlike(uint8 order) public {
        address twin = address(uint160(FINDER) | (1 << 100));
        address[5] memory named = [FINDER, twin, FINDER, address(0), twin];
        uint256[5] memory entries;
        for (uint256 i = 0; i < 5; i++) entries[i] = _slash(8e6, named[i], named[i] == address(0) ? 0 : (i + 1) * 1e5);
        vm.warp(vm.getBlockTimestamp() + 14 days);
        for (uint256 i = 0; i < 5; i++) _burn(entries[(i + order) % 5]);
        assertEq(token.balanceOf(FINDER), 4e5 * UNIT, "the first");
        assertEq(token.balanceOf(twin), 7e5 * UNIT, "its twin");
        uint256 later = _slash(8e6, FINDER, 1e5);
        vm.warp(vm.getBlockTimestamp() + 14 days);
        _burn(later);
        assertEq(token.balanceOf(FINDER), 5e5 * UNIT, "known from before");
    }

    function test_shareReward_onlyByTheMarketThatSlashed() public {
        uint256 slash = _slash(20e6, FINDER, 5e6);
        _share(OTHER, slash, OTHER, 5e6);
        _share(OWNER, slash, OWNER, 5e6);
        _expectNone(slash + 1);
        vm.expectEmit(address(registry));
        emit IWorkerRegistry.RewardAssigned(slash + 1, SECOND, 5e6);
        _share(MARKET, slash, SECOND, 5e6);
        uint256 releaseAt = vm.getBlockTimestamp() + 14 days;
        vm.expectRevert(abi.encodeWithSelector(IWorkerRegistry.QuarantineNotOver.selector, slash + 1, releaseAt));
        registry.burnQuarantined(slash + 1);
    }

    /// @dev However many share: no more goes out than was slashed, and what nobody has is burned.
    function testFuzz_shareReward_neverMoreThanIsLeft(uint48 slashed, uint48 first, uint48 share, uint8 times) public {
        slashed = uint48(bound(slashed, 1, 50e6));
        first = uint48(bound(first, 0, slashed));
        share = uint48(bound(share, 0, slashed));
        times = uint8(bound(times, 0, 6));
        uint256 slash = _slash(slashed, FINDER, first);
        uint256 given = 0;
        for (uint256 i = 0; i < times; i++) {
            _share(MARKET, slash, SECOND, share);
            if (share != 0 && (given + 1) * share + first <= slashed) given++;
            _solvent();
        }
        vm.warp(vm.getBlockTimestamp() + 14 days);
        assertEq(token.balanceOf(FINDER), 0, "it rests");
        // The slash itself is gone where all of it was shared out.
        if (given * share == slashed) _expectNone(slash);
        else assertEq(_burn(slash), slashed - first - given * share, "the rest is burned");
        for (uint256 i = 1; i <= given; i++) assertEq(_burn(slash + i), 0, "nothing of a part");
        _expectNone(slash + given + 1);
        assertEq(token.balanceOf(FINDER), first * UNIT, "the first");
        assertEq(token.balanceOf(SECOND), given * share * UNIT, "the others");
        assertEq(registry.liabilities(), (100e6 - slashed) * UNIT, "nothing rests any more");
        _solvent();
    }

    /// @dev Parts are restored one by one, each once, and then there is nothing more to share.
    function test_restore_ofParts() public {
        uint256 slash = _slash(20e6, FINDER, 5e6);
        _share(MARKET, slash, SECOND, 5e6);
        vm.startPrank(MARKET);
        registry.restore(slash);
        assertEq(registry.account(OWNER).stake, 95e6, "all but the part");
        registry.shareReward(slash, SECOND, 5e6);
        registry.restore(slash + 1);
        assertEq(registry.account(OWNER).stake, 100e6, "the part as well");
        vm.expectRevert(abi.encodeWithSelector(IWorkerRegistry.QuarantineUnknown.selector, slash + 1));
        registry.restore(slash + 1);
        vm.stopPrank();
        _expectNone(slash + 2);
        _solvent();
    }

    function test_shareReward_afterTheSlashWasBurned() public {
        uint256 slash = _slash(20e6, address(0), 0);
        vm.warp(vm.getBlockTimestamp() + 14 days);
        assertEq(_burn(slash), 20e6, "nobody's reward");
        _share(MARKET, slash, SECOND, 5e6);
        _expectNone(slash + 1);
        _solvent();
    }

    /// @dev Anybody can be a market. Whatever it does with its slash, in any order, no more comes out than went in.
    function testFuzz_joinReward_neverMoreThanWasSlashed(uint256 seed, uint24 reward) public {
        uint256 slash = _slash(20e6, FINDER, reward);
        for (uint256 i = 0; i < 12; i++) {
            seed = uint256(keccak256(abi.encode(seed)));
            uint256 number = slash + ((seed >> 8) % 2 == 0 ? 0 : (seed >> 16) % 4);
            uint256 units = (seed >> 32) % 6e6;
            bytes memory data = abi.encodeCall(registry.joinReward, (number, SECOND));
            if (seed % 6 == 0) data = abi.encodeCall(registry.restore, (number));
            if (seed % 6 == 1) data = abi.encodeCall(registry.cutReward, (number, units));
            if (seed % 6 == 2) data = abi.encodeCall(registry.shareReward, (number, SECOND, units));
            vm.prank(MARKET);
            (bool done, ) = address(registry).call(data);
            if (done) assertEq(token.balanceOf(address(registry)), registry.liabilities(), "what is owed is there");
        }
        vm.warp(vm.getBlockTimestamp() + registry.QUARANTINE());
        for (uint256 i = slash; i <= slash + 12; i++) {
            if (registry.quarantined(i).releaseAt != 0) _burn(i);
        }
        assertEq(token.balanceOf(address(registry)), registry.totalStake() * UNIT, "stake alone is left");
    }

    function test_joinReward_onlyByTheMarketThatSlashedAndInQuarantine() public {
        uint256 slash = _slash(20e6, FINDER, 10e6);
        bytes memory before = abi.encode(registry.quarantined(slash));
        registry.passReward(slash, SECOND);
        registry.joinReward(slash, SECOND);
        registry.vacateReward(slash);
        registry.cutReward(slash, 1);
        assertEq(abi.encode(registry.quarantined(slash)), before, "strangers change nothing");
        vm.warp(registry.quarantined(slash).releaseAt);
        vm.expectPartialRevert(IWorkerRegistry.QuarantineOver.selector);
        vm.prank(MARKET);
        registry.joinReward(slash, SECOND);
    }
}
