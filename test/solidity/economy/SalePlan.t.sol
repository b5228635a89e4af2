// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SaleTest} from "./SaleTest.sol";
import {Deploy} from "../helpers/Deploy.sol";
import {IPriceFeed} from "../../../contracts/interfaces/IPriceFeed.sol";
import {TokenSale} from "../../../contracts/token/TokenSale.sol";

/// @notice A sale that could not end well is never deployed, and whoever reads one learns its plan.
contract SalePlanTest is SaleTest {
    TokenSale.Plan private _wanted;
    uint96[] private _parts;
    TokenSale.Asset[] private _taken;

    function setUp() public override {
        super.setUp();
        _reset();
    }

    function _reset() private {
        opens = vm.getBlockTimestamp() + 1 days;
        _wanted = _plan();
        _parts = [uint96(1_000_000_000e18), 500_000_000e18];
        delete _taken;
        TokenSale.Asset[] memory assets = _assets();
        for (uint256 i = 0; i < assets.length; i++) _taken.push(assets[i]);
    }

    function deploy() external returns (TokenSale) {
        bytes memory arguments = abi.encode(con, PROCEEDS, UNSOLD, this, vm.addr(signerKey), _wanted, _parts, _taken);
        return TokenSale(Deploy.contractNamed("TokenSale", arguments));
    }

    /// @dev Refuses what was changed since the last time, then begins again with a plan that holds.
    function _refuse(string memory field) private {
        vm.expectRevert(abi.encodeWithSelector(TokenSale.PlanInvalid.selector, field));
        this.deploy();
        _reset();
    }

    function test_plan_refusesTimesOutOfOrder() public {
        _wanted.opens = uint40(vm.getBlockTimestamp() - 1);
        _refuse("opens");
        _wanted.secondRound = _wanted.opens - 1;
        _refuse("secondRound");
        _wanted.closes = _wanted.secondRound;
        _refuse("closes");
        _wanted.longestWait = 365 days + 1;
        _refuse("longestWait");
    }

    function test_plan_refusesTimesThatKeepBuyersFromTheirMoney() public {
        _wanted.closes = _wanted.opens + 365 days + 1;
        _refuse("closes");
        _wanted.lock = 730 days + 1;
        _refuse("lock");
    }

    function test_plan_refusesCapsThatCannotHold() public {
        _wanted.softCap = 0;
        _refuse("softCap");
        _wanted.softCap = _wanted.hardCap + 1;
        _refuse("softCap");
        _wanted.hardCap = uint128(type(uint96).max) + 1;
        _refuse("hardCap");
        // At 0.027 dollars all of them bring 23,999,976.
        _wanted.tokens = 888_888_000e18;
        _parts = [uint96(1)];
        _refuse("tokens");
        _wanted.tokens = 1 << 95;
        _refuse("tokens");
    }

    function test_plan_refusesPricesAndPartsThatMakeNoSense() public {
        _wanted.prices.third = 0;
        _refuse("prices");
        _wanted.prices.third = _wanted.prices.second + 1;
        _refuse("prices");
        _wanted.prices.second = _wanted.prices.first + 1;
        _refuse("prices");
        _wanted.prices.above = _wanted.prices.farAbove + 1;
        _refuse("prices");
        _parts = [TOKENS, 1];
        _refuse("allocations");
        delete _parts;
        _refuse("allocations");
    }

    function test_plan_refusesAssetsWithoutAPrice() public {
        delete _taken;
        _refuse("assets");
        _taken[0].source.feed = IPriceFeed(address(0));
        _refuse("feed");
        _taken[1].source.longestAge = 0;
        _refuse("feed");
        _taken[0].source.least = 0;
        _refuse("bounds");
        _taken[0].source.most = _taken[0].source.least - 1;
        _refuse("bounds");
        _taken[0].source.feedDecimals = 18;
        _refuse("feedDecimals");
    }

    function test_views_tellWhatWasPlanned() public {
        sale = this.deploy();
        assertEq(abi.encode(sale.plan()), abi.encode(_wanted));
        assertEq(abi.encode(sale.allocations()), abi.encode(_parts));
        address[] memory assets = sale.assets();
        assertEq(assets.length, _taken.length);
        for (uint256 i = 0; i < assets.length; i++) {
            assertEq(assets[i], _taken[i].asset);
            assertEq(abi.encode(sale.sourceOf(assets[i])), abi.encode(_taken[i].source));
        }
    }

    function test_buy_takesWhatFitsOfASmallPart() public {
        _parts[1] = 100_000e18;
        sale = this.deploy();
        con.transfer(address(sale), TOKENS);
        vm.warp(opens);
        _feedAll();
        assertEq(_buy(buyer, 1, 10_000), 100_000e18);
        assertEq(dollar.balanceOf(buyer), 7_000e6, "the rest was not taken");
    }
}
