// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SaleTest} from "./SaleTest.sol";
import {TokenSale} from "../../../contracts/token/TokenSale.sol";
import {VestingVault} from "../../../contracts/token/VestingVault.sol";
import {NO_VOTER} from "../../../contracts/types/Types.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";

/// @notice Locked allocations: what is released when, whenever CON is listed.
contract VaultTest is SaleTest {
    uint256 private constant AMOUNT = 100_000_000e18;
    address private _team = makeAddr("team");

    function _vault(uint64 offset, uint64 duration, uint64 steps) private returns (VestingVault vault) {
        vault = new VestingVault(address(con), sale, _team, offset, duration, steps);
        con.transfer(address(vault), AMOUNT);
    }

    function _releasedAfter(VestingVault vault, uint256 time) private returns (uint256) {
        vm.warp(sale.listing() + time);
        vault.release(address(con));
        return con.balanceOf(_team);
    }

    function test_release_evenlyAfterACliff() public {
        _buy(buyer, 0, 25_000_000);
        VestingVault vault = _vault(180 days, 360 days, 0);
        assertEq(_releasedAfter(vault, 0), 0);
        assertEq(_releasedAfter(vault, 180 days), 0);
        assertEq(_releasedAfter(vault, 270 days), AMOUNT / 4);
        vm.warp(sale.listing() + 360 days);
        (uint256 released, uint256 due) = vault.releasedAndDue();
        assertEq(released, AMOUNT / 4);
        assertEq(due, AMOUNT / 4);
        assertEq(_releasedAfter(vault, 540 days), AMOUNT);
    }

    /// @dev A quarter each at months 6, 9, 12 and 15.
    function test_release_inSteps() public {
        _buy(buyer, 0, 25_000_000);
        VestingVault vault = _vault(90 days, 360 days, 4);
        assertEq(_releasedAfter(vault, 180 days - 1), 0);
        assertEq(_releasedAfter(vault, 180 days), AMOUNT / 4);
        assertEq(_releasedAfter(vault, 360 days - 1), AMOUNT / 2);
        assertEq(_releasedAfter(vault, 450 days), AMOUNT);
    }

    /// @dev Whenever the listing is set, what has vested never shrinks, and in the end it is all.
    function testFuzz_release_neverShrinks(uint256 setAt, uint256 listing, uint256 look, uint8 steps) public {
        _buy(buyer, 0, 25_000_000);
        VestingVault vault = _vault(30 days, 360 days, steps % 13);
        uint256 closes = opens + 60 days;
        setAt = bound(setAt, opens, closes + 180 days);
        look = bound(look, 0, 700 days);
        vm.warp(setAt);
        uint256 before = vault.vestedAmount(address(con), uint64(setAt));
        if (look % 3 != 0) sale.setListing(uint40(bound(listing, setAt > closes ? setAt : closes, closes + 180 days)));
        assertLe(before, vault.vestedAmount(address(con), uint64(setAt)));
        uint256 some = vault.vestedAmount(address(con), uint64(setAt + look));
        assertLe(some, vault.vestedAmount(address(con), uint64(setAt + look + 1 days)));
        assertEq(vault.vestedAmount(address(con), uint64(closes + 180 days + 390 days)), AMOUNT);
    }

    function test_release_nothingAfterASaleThatFailed() public {
        VestingVault vault = _vault(0, 360 days, 0);
        sale.setListing(uint40(opens + 60 days));
        _close();
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOver.selector, TokenSale.Status.Failed));
        sale.setListing(uint40(opens + 61 days));
        vm.warp(opens + 3_650 days);
        assertEq(vault.releasable(address(con)), 0);
    }

    /// @dev Two fail, the third succeeds.
    function test_release_countsFromTheSaleThatSucceeds() public {
        VestingVault vault = _vault(0, 360 days, 0);
        for (uint256 i = 0; i < 2; i++) {
            TokenSale failed = _failAndOpenAnother();
            failed.setSuccessor(sale);
            assertEq(vault.releasable(address(con)), 0);
        }
        _buy(buyer, 0, 25_000_000);
        _close();
        assertEq(_releasedAfter(vault, 0), 0);
        assertEq(_releasedAfter(vault, 90 days), AMOUNT / 4);
    }

    function test_setSuccessor_onlyOfAFailedSaleAndOnceItIsOpen() public {
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOver.selector, TokenSale.Status.Open));
        sale.setSuccessor(sale);
        TokenSale first = _failAndOpenAnother();
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NotGovernor.selector, _team));
        vm.prank(_team);
        first.setSuccessor(sale);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SuccessorInvalid.selector, first));
        first.setSuccessor(first);
        first.setSuccessor(sale);
        _failAndOpenAnother();
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SuccessorInvalid.selector, sale));
        first.setSuccessor(sale);
    }

    function test_setSuccessor_thatIsOverDatesNothingBack() public {
        TokenSale first = _failAndOpenAnother();
        uint256 bought = _buy(buyer, 0, 25_000_000);
        vm.warp(opens + 1_000 days);
        first.setSuccessor(sale);
        uint256 time = vm.getBlockTimestamp();
        assertEq(first.listing(), time);
        assertEq(first.votesAt(buyer, time - 1), 0);
        assertEq(first.votesAt(buyer, time), bought);
        assertEq(first.hiddenVotesAt(time), bought);
        assertTrue(first.hasVotersAt(time));
    }

    function _failAndOpenAnother() private returns (TokenSale failed) {
        failed = sale;
        vm.warp(opens + 900 days);
        failed.releaseUnsold();
        vm.prank(PROCEEDS);
        con.transfer(address(this), TOKENS);
        _openSale(con, PROCEEDS, UNSOLD);
    }

    function test_vault_cannotBeLockedForEverAndDoesNotVote() public {
        VestingVault vault = _vault(0, 360 days, 0);
        vm.expectRevert(VestingVault.CannotRenounce.selector);
        vm.prank(_team);
        vault.renounceOwnership();
        assertEq(IVotes(address(con)).delegates(address(vault)), NO_VOTER);
    }
}
