// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Dollar, Feed, SilentDollar} from "./Coins.sol";
import {Deploy} from "../helpers/Deploy.sol";
import {Test} from "../lib/Test.sol";
import {Brackets} from "../../../contracts/libraries/Brackets.sol";
import {Prices} from "../../../contracts/libraries/Prices.sol";
import {TokenSale} from "../../../contracts/token/TokenSale.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @dev The sale of the business paper: 1.75 thousand million CON at 0.03 dollars, two regions, ether and two
/// stablecoins. The test contract is governor and holder.
abstract contract SaleTest is Test {
    uint96 internal constant TOKENS = 1_750_000_000e18;
    uint128 internal constant SOFT_CAP = 24_000_000e18;
    uint128 internal constant HARD_CAP = 52_500_000e18;
    address internal constant PROCEEDS = address(0x7EA);
    address internal constant UNSOLD = address(0x5C1);
    bytes32 internal constant TERMS = keccak256("terms of sale");
    address internal constant ETHER = address(0);

    IERC20 internal con;
    Dollar internal dollar;
    SilentDollar internal silent;
    Feed internal etherFeed;
    Feed internal dollarFeed;
    Feed internal sequencer;
    TokenSale internal sale;
    uint256 internal opens;
    uint256 internal signerKey;
    address internal buyer = makeAddr("buyer");

    function setUp() public virtual {
        vm.warp(1_800_000_000);
        _openSale(IERC20(Deploy.contractNamed("ConunToken", abi.encode(address(this)))), PROCEEDS, UNSOLD);
    }

    /// @dev A sale that opens now.
    function _openSale(IERC20 token_, address proceeds, address unsold) internal {
        con = token_;
        opens = vm.getBlockTimestamp() + 1 days;
        (dollar, silent) = (new Dollar(), new SilentDollar());
        (etherFeed, dollarFeed, sequencer) = (new Feed(8), new Feed(8), new Feed(0));
        address signer;
        (signer, signerKey) = makeAddrAndKey("signer");
        uint96[] memory parts = new uint96[](2);
        (parts[0], parts[1]) = (1_000_000_000e18, 500_000_000e18);
        sale = TokenSale(
            Deploy.contractNamed(
                "TokenSale",
                abi.encode(con, proceeds, unsold, _saleGovernor(), signer, _plan(), parts, _assets())
            )
        );
        con.transfer(address(sale), TOKENS);
        vm.warp(opens);
        _feedAll();
    }

    function _saleGovernor() internal view virtual returns (address) {
        return address(this);
    }

    function _plan() internal view virtual returns (TokenSale.Plan memory plan) {
        plan.opens = uint40(opens);
        plan.secondRound = uint40(opens + 30 days);
        plan.closes = uint40(opens + 60 days);
        (plan.softCap, plan.hardCap, plan.tokens) = (SOFT_CAP, HARD_CAP, TOKENS);
        (plan.lock, plan.longestWait) = (30 days, 180 days);
        plan.terms = TERMS;
        plan.sequencer = sequencer;
        plan.prices = Brackets.Scale(0.03e18, 10_000e18, 0.0285e18, 100_000e18, 0.027e18);
    }

    function _assets() internal view returns (TokenSale.Asset[] memory assets) {
        assets = new TokenSale.Asset[](3);
        assets[0] = TokenSale.Asset(ETHER, Prices.Source(etherFeed, 3900, 8, 18, false, 100e8, 100_000e8));
        Prices.Source memory stable = Prices.Source(dollarFeed, 25 hours, 8, 6, true, 0.98e8, 10e8);
        assets[1] = TokenSale.Asset(address(dollar), stable);
        assets[2] = TokenSale.Asset(address(silent), stable);
    }

    /// @dev All feeds answer now: 2,000 dollars for ether, one for a dollar.
    function _feedAll() internal {
        uint256 time = vm.getBlockTimestamp();
        etherFeed.set(2_000e8, time, time);
        dollarFeed.set(1e8, time, time);
        sequencer.set(0, time - 1 days, time);
    }

    function _permit(address who, uint8 region, uint128 limit) internal pure returns (TokenSale.Permit memory) {
        return TokenSale.Permit(who, region, limit, type(uint40).max, 1, TERMS);
    }

    /// @dev A permit signed as EIP-712 has it, written out once more.
    function _sign(TokenSale.Permit memory permit) internal view returns (bytes memory) {
        bytes32 domain = keccak256(
            abi.encode(
                keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"),
                keccak256("CONUN sale"),
                keccak256("1"),
                block.chainid,
                address(sale)
            )
        );
        bytes32 hash = keccak256(
            abi.encode(
                keccak256(
                    "Permit(address buyer,uint8 region,uint128 limitUsd,uint40 until,uint56 nonce,bytes32 terms)"
                ),
                permit.buyer,
                permit.region,
                permit.limitUsd,
                permit.until,
                permit.nonce,
                permit.terms
            )
        );
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(signerKey, keccak256(abi.encodePacked(hex"1901", domain, hash)));
        return abi.encodePacked(r, s, v);
    }

    /// @dev Buys with stablecoins, in whole dollars, within a wide limit.
    function _buy(address who, uint8 region, uint256 dollars) internal returns (uint256 bought) {
        return _buyFor(who, region, dollars * 1e6);
    }

    function _buyFor(address who, uint8 region, uint256 amount) internal returns (uint256 bought) {
        TokenSale.Permit memory permit = _permit(who, region, HARD_CAP);
        bytes memory signature = _sign(permit);
        dollar.mint(who, amount);
        vm.startPrank(who);
        dollar.approve(address(sale), type(uint256).max);
        bought = sale.buy(permit, signature, address(dollar), amount, 0);
        vm.stopPrank();
    }

    function _buyWithEther(address who, uint256 amount) internal returns (uint256 bought) {
        TokenSale.Permit memory permit = _permit(who, 0, HARD_CAP);
        bytes memory signature = _sign(permit);
        vm.deal(who, who.balance + amount);
        vm.prank(who);
        return sale.buy{value: amount}(permit, signature, ETHER, amount, 0);
    }

    function _close() internal {
        vm.warp(opens + 60 days);
    }

    function _expectStatus(TokenSale.Status expected) internal view {
        assertEq(uint256(sale.status()), uint256(expected), "status of the sale");
    }
}
