// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SaleTest} from "./SaleTest.sol";
import {TokenSale} from "../../../contracts/token/TokenSale.sol";

/// @notice Who may buy how much at which price, and what becomes of the money.
contract TokenSaleTest is SaleTest {
    // ------------------------------------------------------------------ prices

    function test_buy_pricesFallByBracketsOfTheBuyersSum() public {
        assertEq(_buy(buyer, 0, 10_000), (uint256(10_000e18) * 1e18) / 0.03e18);
        assertEq(_buy(buyer, 0, 90_000), (uint256(90_000e18) * 1e18) / 0.0285e18);
        assertEq(_buy(buyer, 0, 27_000), 1_000_000e18);
        assertEq(sale.purchaseOf(buyer).usd, 127_000e18);
        assertEq(dollar.balanceOf(address(sale)), 127_000e6);
    }

    /// @dev In parts or in one piece: the same but for rounding.
    function testFuzz_buy_splittingChangesNothing(uint256 whole, uint256 cut) public {
        whole = bound(whole, 2, 1_000_000e6);
        cut = bound(cut, 1, whole - 1);
        address other = makeAddr("other");
        uint256 parts = _buyFor(buyer, 0, cut) + _buyFor(buyer, 0, whole - cut);
        uint256 once = _buyFor(other, 0, whole);
        assertLe(parts, once + 6);
        assertLe(once, parts + 6);
    }

    /// @dev Under one name a hundred buyers of 10,000 dollars have 10.5 % more, as the manual says.
    function test_buy_underOneNameIsCheaper() public {
        uint256 alone = _buy(makeAddr("alone"), 0, 10_000);
        assertEq((_buy(buyer, 0, 1_000_000) * 100) / alone, 11_047);
    }

    function test_buy_withEther() public {
        assertEq(_buyWithEther(buyer, 3 ether), (uint256(6_000e18) * 1e18) / 0.03e18);
        assertEq(sale.paidBy(buyer, ETHER), 3 ether);
    }

    function test_buy_withACoinThatReturnsNothing() public {
        TokenSale.Permit memory permit = _permit(buyer, 0, HARD_CAP);
        bytes memory signature = _sign(permit);
        silent.mint(buyer, 300e6);
        vm.startPrank(buyer);
        silent.approve(address(sale), 300e6);
        assertEq(sale.buy(permit, signature, address(silent), 300e6, 10_000e18), 10_000e18);
        vm.stopPrank();
    }

    function test_buy_countsWhatArrived() public {
        dollar.setFee(100_000);
        assertEq(_buy(buyer, 0, 300), 9_000e18, "a tenth stayed with the coin's issuer");
        assertEq(sale.paidBy(buyer, address(dollar)), 270e6);
    }

    function test_buy_refusesLessThanWasExpected() public {
        TokenSale.Permit memory permit = _permit(buyer, 0, HARD_CAP);
        bytes memory signature = _sign(permit);
        vm.deal(buyer, 1 ether);
        vm.expectRevert(
            abi.encodeWithSelector(TokenSale.PriceMoved.selector, (uint256(2_000e18) * 1e18) / 0.03e18, 7e22)
        );
        vm.prank(buyer);
        sale.buy{value: 1 ether}(permit, signature, ETHER, 1 ether, 7e22);
    }

    // ------------------------------------------------------------------ limits

    function test_buy_nearALimitTheRestStaysWithTheBuyer() public {
        TokenSale.Permit memory permit = _permit(buyer, 0, 3_000e18);
        bytes memory signature = _sign(permit);
        vm.deal(buyer, 5 ether);
        vm.startPrank(buyer);
        assertEq(sale.buy{value: 5 ether}(permit, signature, ETHER, 5 ether, 166_666e18), 100_000e18);
        assertEq(buyer.balance, 3.5 ether);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.LimitReached.selector, buyer, 3_000e18));
        sale.buy{value: 1 ether}(permit, signature, ETHER, 1 ether, 0);
        vm.stopPrank();
    }

    function test_buy_firstRoundByRegionSecondForAll() public {
        // At 0.027 dollars for most of it.
        _buy(buyer, 1, 14_000_000);
        assertEq(sale.purchaseOf(buyer).con, 500_000_000e18, "all of the region");
        assertGt(dollar.balanceOf(buyer), 0, "the rest was not taken");
        TokenSale.Permit memory permit = _permit(buyer, 1, HARD_CAP);
        bytes memory signature = _sign(permit);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.RegionSoldOut.selector, 1, 0));
        vm.prank(buyer);
        sale.buy(permit, signature, address(dollar), 1e6, 0);
        vm.warp(opens + 30 days);
        _feedAll();
        _buy(buyer, 1, 27_000);
        assertEq(sale.purchaseOf(buyer).con, 501_000_000e18);
        assertEq(sale.leftFor(1), TOKENS - 501_000_000e18);
        assertEq(sale.leftFor(2), 0, "no such region");
    }

    function test_buy_takesWhatFitsOfTheLastTokens() public {
        vm.warp(opens + 30 days);
        _feedAll();
        _buy(buyer, 0, 60_000_000);
        assertEq(sale.sums().con, TOKENS, "all are sold");
        assertLe(sale.sums().usd, HARD_CAP);
        assertEq(dollar.balanceOf(buyer) + dollar.balanceOf(address(sale)), 60_000_000e6);
        _close();
        _expectStatus(TokenSale.Status.Succeeded);
        sale.releaseUnsold();
        assertEq(con.balanceOf(UNSOLD), 0);
    }

    function test_buy_refusesWhatItDoesNotTake() public {
        TokenSale.Permit memory permit = _permit(buyer, 0, HARD_CAP);
        bytes memory signature = _sign(permit);
        vm.deal(buyer, 1 ether);
        vm.startPrank(buyer);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.AssetUnknown.selector, ETHER));
        sale.buy{value: 1}(permit, signature, address(dollar), 1e6, 0);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.AssetUnknown.selector, con));
        sale.buy(permit, signature, address(con), 1e18, 0);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NothingLeft.selector, buyer));
        sale.buy(permit, signature, ETHER, 0, 0);
        vm.stopPrank();
    }

    function test_buy_notBeforeAllThatIsForSaleIsThere() public {
        vm.prank(address(sale));
        con.transfer(address(this), 1);
        TokenSale.Permit memory permit = _permit(buyer, 0, HARD_CAP);
        bytes memory signature = _sign(permit);
        vm.deal(buyer, 1 ether);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotFunded.selector, TOKENS - 1, TOKENS));
        vm.prank(buyer);
        sale.buy{value: 1 ether}(permit, signature, ETHER, 1 ether, 0);
        _close();
        sale.releaseUnsold();
        assertEq(con.balanceOf(PROCEEDS), TOKENS - 1, "what it had is not lost");
    }

    function test_quote_isWhatAPurchaseBrings() public {
        (uint256 expected, uint256 usd, uint256 taken) = sale.quote(buyer, 0, HARD_CAP, address(dollar), 20_000e6);
        assertEq(taken, 20_000e6);
        assertEq(usd, 20_000e18);
        assertEq(_buy(buyer, 0, 20_000), expected);
    }

    // ------------------------------------------------------------------ permits

    function test_permit_onlyAsItWasSigned() public {
        TokenSale.Permit memory permit = _permit(buyer, 0, 100e18);
        bytes memory signature = _sign(permit);
        dollar.mint(buyer, 1_000e6);
        vm.prank(buyer);
        dollar.approve(address(sale), type(uint256).max);
        _refuse(makeAddr("thief"), permit, signature);
        permit.limitUsd = 1_000e18;
        _refuse(buyer, permit, signature);
        permit.limitUsd = 100e18;
        permit.terms = "others";
        _refuse(buyer, permit, _sign(permit));
        permit.terms = TERMS;
        permit.until = uint40(vm.getBlockTimestamp() - 1);
        _refuse(buyer, permit, _sign(permit));
        TokenSale.Permit memory next = _permit(buyer, 0, 1_000e18);
        next.nonce = 2;
        signature = _sign(next);
        vm.prank(buyer);
        sale.buy(next, signature, address(dollar), 10e6, 0);
        permit = _permit(buyer, 0, 100e18);
        _refuse(buyer, permit, _sign(permit));
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NotGovernor.selector, buyer));
        vm.prank(buyer);
        sale.setSigner(buyer);
        sale.setSigner(makeAddr("another"));
        _refuse(buyer, next, signature);
    }

    function test_revokePermits_endsThemWithoutTheBuyer() public {
        TokenSale.Permit memory permit = _permit(buyer, 0, HARD_CAP);
        uint256 bought = _buy(buyer, 0, 100);
        dollar.mint(buyer, 10e6);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NotSigner.selector, address(this)));
        sale.revokePermits(buyer, 2);
        vm.startPrank(vm.addr(signerKey));
        sale.revokePermits(buyer, 2);
        sale.revokePermits(buyer, 0);
        vm.stopPrank();
        _refuse(buyer, permit, _sign(permit));
        assertEq(sale.purchaseOf(buyer).con, bought, "what was bought stays");
        permit.nonce = 2;
        bytes memory signature = _sign(permit);
        vm.prank(buyer);
        assertGt(sale.buy(permit, signature, address(dollar), 10e6, 0), 0);
        _close();
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOpen.selector, TokenSale.Status.Failed));
        vm.prank(vm.addr(signerKey));
        sale.revokePermits(buyer, 3);
    }

    function _refuse(address sender, TokenSale.Permit memory permit, bytes memory signature) private {
        vm.expectRevert(abi.encodeWithSelector(TokenSale.PermitInvalid.selector, buyer));
        vm.prank(sender);
        sale.buy(permit, signature, address(dollar), 10e6, 0);
    }

    // ------------------------------------------------------------------ it failed

    function test_refund_everybodyGetsBackWhatItPaidWithAllFeedsDead() public {
        _buy(buyer, 0, 500);
        _buyWithEther(buyer, 2 ether);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOver.selector, TokenSale.Status.Open));
        vm.prank(buyer);
        sale.refund(ETHER, buyer);
        _close();
        _expectStatus(TokenSale.Status.Failed);
        etherFeed.die();
        dollarFeed.die();
        sequencer.die();
        dollar.block_(buyer);
        vm.startPrank(buyer);
        vm.expectRevert("blocked");
        sale.refund(address(dollar), buyer);
        sale.refund(address(dollar), address(0x5AFE));
        sale.refund(ETHER, buyer);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NothingLeft.selector, buyer));
        sale.refund(ETHER, buyer);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOver.selector, TokenSale.Status.Failed));
        sale.claimTo(buyer);
        vm.stopPrank();
        assertEq(dollar.balanceOf(address(0x5AFE)), 500e6);
        assertEq(buyer.balance, 2 ether);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOver.selector, TokenSale.Status.Failed));
        sale.collect(address(dollar));
        sale.releaseUnsold();
        assertEq(con.balanceOf(PROCEEDS), TOKENS, "another sale may follow");
        assertEq(address(sale).balance + dollar.balanceOf(address(sale)) + con.balanceOf(address(sale)), 0);
    }

    /// @dev A buyer that is a contract and refuses ether can have it sent elsewhere.
    function test_refund_toAnotherPlace() public {
        _buyWithEther(address(dollar), 2 ether);
        _close();
        vm.startPrank(address(dollar));
        vm.expectRevert();
        sale.refund(ETHER, address(dollar));
        sale.refund(ETHER, buyer);
        vm.stopPrank();
        assertEq(buyer.balance, 2 ether);
    }

    // ------------------------------------------------------------------ it succeeded

    function test_claim_afterListingAndLock() public {
        uint256 bought = _buy(buyer, 0, 25_000_000);
        _close();
        _expectStatus(TokenSale.Status.Succeeded);
        sale.setListing(uint40(vm.getBlockTimestamp() + 10 days));
        uint256 due = vm.getBlockTimestamp() + 40 days;
        vm.warp(due - 1);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NotAvailableBefore.selector, due));
        sale.claim(buyer);
        vm.warp(due);
        sale.claim(buyer);
        assertEq(con.balanceOf(buyer), bought);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NothingLeft.selector, buyer));
        sale.claim(buyer);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOver.selector, TokenSale.Status.Succeeded));
        vm.prank(buyer);
        sale.refund(address(dollar), buyer);
        sale.collect(address(dollar));
        assertEq(dollar.balanceOf(PROCEEDS), 25_000_000e6);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.AssetUnknown.selector, con));
        sale.collect(address(con));
        sale.releaseUnsold();
        assertEq(con.balanceOf(UNSOLD), TOKENS - bought);
        assertEq(con.balanceOf(address(sale)), 0);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NothingLeft.selector, sale));
        sale.releaseUnsold();
    }

    function test_collect_etherGoesToTheTreasuryOnceTheSaleSucceeded() public {
        // Exactly the soft cap.
        _buyWithEther(buyer, 12_000 ether);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOver.selector, TokenSale.Status.Open));
        sale.collect(ETHER);
        _close();
        sale.collect(ETHER);
        assertEq(PROCEEDS.balance, 12_000 ether);
    }

    function test_setListing_onceAndNotInThePast() public {
        uint256 closes = opens + 60 days;
        assertEq(sale.listing(), closes + 180 days, "at the latest");
        vm.expectRevert(abi.encodeWithSelector(TokenSale.ListingInvalid.selector, closes, closes + 180 days));
        sale.setListing(uint40(closes - 1));
        vm.expectRevert(abi.encodeWithSelector(TokenSale.ListingInvalid.selector, closes, closes + 180 days));
        sale.setListing(uint40(closes + 180 days + 1));
        vm.expectRevert(abi.encodeWithSelector(TokenSale.NotGovernor.selector, buyer));
        vm.prank(buyer);
        sale.setListing(uint40(closes));
        sale.setListing(uint40(closes + 5 days));
        assertEq(sale.listing(), closes + 5 days);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.ListingInvalid.selector, closes, closes + 180 days));
        sale.setListing(uint40(closes + 6 days));
    }

    function test_buy_onlyWhileItIsOpen() public {
        TokenSale.Permit memory permit = _permit(buyer, 0, HARD_CAP);
        bytes memory signature = _sign(permit);
        vm.warp(opens - 1);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOpen.selector, TokenSale.Status.Upcoming));
        vm.prank(buyer);
        sale.buy(permit, signature, address(dollar), 1e6, 0);
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOver.selector, TokenSale.Status.Upcoming));
        sale.releaseUnsold();
        _close();
        vm.expectRevert(abi.encodeWithSelector(TokenSale.SaleNotOpen.selector, TokenSale.Status.Failed));
        vm.prank(buyer);
        sale.buy(permit, signature, address(dollar), 1e6, 0);
    }
}

/// @notice A sale whose hard cap is reached before its CON is sold.
contract HardCapTest is SaleTest {
    uint128 private constant CAP = 25_000_000e18;

    function _plan() internal view override returns (TokenSale.Plan memory plan) {
        plan = super._plan();
        plan.hardCap = CAP;
    }

    function test_hardCap_theLastPurchaseTakesWhatFits() public {
        _buy(buyer, 0, 24_400_000);
        address last = makeAddr("last");
        _buy(last, 0, 1_000_000);
        assertEq(sale.sums().usd, CAP, "dollars that came in");
        assertEq(dollar.balanceOf(last), 400_000e6, "what did not fit stays with the buyer");
        uint256 left = sale.leftFor(0);
        assertGt(left, 0, "there is CON, and nobody gets it");
        vm.expectRevert(abi.encodeWithSelector(TokenSale.RegionSoldOut.selector, 0, left));
        sale.quote(buyer, 0, HARD_CAP, address(dollar), 1e6);
    }
}
