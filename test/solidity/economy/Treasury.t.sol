// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Dollar} from "./Coins.sol";
import {Deploy} from "../helpers/Deploy.sol";
import {Test} from "../lib/Test.sol";
import {Overseen} from "../../../contracts/governance/Overseen.sol";
import {Treasury} from "../../../contracts/payment/Treasury.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @notice No payment without an open budget and a week's notice; limits hold in every order of calls.
contract TreasuryTest is Test {
    address private constant COUNCIL = address(0xC0);
    address private constant SPENDER = address(0x59);
    address private constant SUPPLIER = address(0x5B);

    IERC20 private _con;
    Dollar private _dollar;
    Treasury private _treasury;

    function setUp() public {
        vm.warp(1_800_000_000);
        _con = IERC20(Deploy.contractNamed("ConunToken", abi.encode(address(this))));
        _dollar = new Dollar();
        _treasury = new Treasury(_con, address(this), COUNCIL);
        _dollar.mint(address(_treasury), 1_000_000e6);
        vm.deal(address(_treasury), 1_000 ether);
        _con.transfer(address(_treasury), 1_500_000_000e18);
    }

    function _budget(
        address asset,
        Treasury.Purpose purpose,
        uint128 limit
    ) private view returns (Treasury.Budget memory) {
        uint40 time = uint40(vm.getBlockTimestamp());
        return Treasury.Budget(SPENDER, asset, purpose, time, time + 60 days, limit, 77);
    }

    function _open(address asset, uint128 limit) private returns (uint256) {
        return _treasury.open(_budget(asset, Treasury.Purpose.Operation, limit));
    }

    function _announce(uint256 id, uint256 amount) private returns (uint256) {
        vm.prank(SPENDER);
        return _treasury.announce(id, SUPPLIER, amount, keccak256("invoice"), "ipfs://invoice");
    }

    function test_announce_refusesAPaymentToItself() public {
        uint256 id = _open(address(0), 100 ether);
        vm.expectRevert(Treasury.PaymentToItself.selector);
        vm.prank(SPENDER);
        _treasury.announce(id, address(_treasury), 100 ether, "invoice", "");
    }

    function test_council_stopsNothingAfterItsTerm() public {
        uint256 last = vm.getBlockTimestamp() + 4 * 365 days;
        vm.warp(last);
        uint256 id = _open(address(0), 100 ether);
        (uint256 first, uint256 second) = (_announce(id, 1 ether), _announce(id, 1 ether));
        vm.startPrank(COUNCIL);
        _treasury.cancel(first);
        vm.warp(last + 1);
        vm.expectRevert(abi.encodeWithSelector(Treasury.NotAllowed.selector, COUNCIL));
        _treasury.cancel(second);
        vm.expectRevert(abi.encodeWithSelector(Treasury.NotAllowed.selector, COUNCIL));
        _treasury.close(id);
        vm.stopPrank();
    }

    function test_setCouncil_namesAnotherForATerm() public {
        uint256 id = _open(address(0), 100 ether);
        uint40 most = uint40(vm.getBlockTimestamp() + 4 * 365 days);
        vm.expectRevert(abi.encodeWithSelector(Overseen.NotGovernor.selector, COUNCIL));
        vm.prank(COUNCIL);
        _treasury.setCouncil(COUNCIL, most);
        vm.expectRevert(abi.encodeWithSelector(Overseen.TermTooLong.selector, most));
        _treasury.setCouncil(SUPPLIER, most + 1);
        _treasury.setCouncil(SUPPLIER, most);
        vm.expectRevert(abi.encodeWithSelector(Treasury.NotAllowed.selector, COUNCIL));
        vm.prank(COUNCIL);
        _treasury.close(id);
        vm.prank(SUPPLIER);
        _treasury.close(id);
        assertEq(_treasury.budget(id).limit, 0);
    }

    function test_pay_aWeekAfterItWasAnnounced() public {
        uint256 id = _open(address(0), 100 ether);
        uint256 payment = _announce(id, 60 ether);
        vm.expectRevert(abi.encodeWithSelector(Treasury.BudgetExceeded.selector, id, 40 ether));
        _announce(id, 40 ether + 1);
        vm.expectRevert(abi.encodeWithSelector(Treasury.NotAllowed.selector, SUPPLIER));
        vm.prank(SUPPLIER);
        _treasury.cancel(payment);
        uint256 readyAt = vm.getBlockTimestamp() + 7 days;
        vm.expectRevert(abi.encodeWithSelector(Treasury.NoticeNotOver.selector, payment, readyAt));
        _treasury.pay(payment);
        vm.warp(readyAt);
        _treasury.pay(payment);
        assertEq(SUPPLIER.balance, 60 ether);
        vm.expectRevert(abi.encodeWithSelector(Treasury.PaymentNotAnnounced.selector, payment));
        _treasury.pay(payment);
        vm.expectRevert(abi.encodeWithSelector(Treasury.PaymentNotAnnounced.selector, 9));
        _treasury.pay(9);
    }

    function test_pay_lapsesAndIsFreeAgain() public {
        uint256 id = _open(address(_dollar), 100_000e6);
        uint256 payment = _announce(id, 100_000e6);
        vm.warp(vm.getBlockTimestamp() + 37 days);
        vm.expectRevert(abi.encodeWithSelector(Treasury.PaymentLapsed.selector, payment));
        _treasury.pay(payment);
        vm.prank(SUPPLIER);
        _treasury.cancel(payment);
        assertEq(uint256(_treasury.payment(payment).status), uint256(Treasury.PaymentStatus.Cancelled));
        assertEq(_treasury.budget(id).spent, 0);
        _announce(id, 100_000e6);
    }

    function test_announce_onlyInTheBudgetsTime() public {
        Treasury.Budget memory budget = _budget(address(0), Treasury.Purpose.Operation, 1 ether);
        budget.from += 10 days;
        uint256 id = _treasury.open(budget);
        vm.warp(budget.from - 1);
        vm.expectRevert(abi.encodeWithSelector(Treasury.BudgetNotOpen.selector, id));
        _announce(id, 1);
        vm.warp(budget.from);
        _announce(id, 1);
        vm.warp(budget.until - 1);
        _announce(id, 1);
        vm.warp(budget.until);
        vm.expectRevert(abi.encodeWithSelector(Treasury.BudgetNotOpen.selector, id));
        _announce(id, 1);
    }

    function test_cancel_freesThePaymentWhoeverMayDoIt() public {
        uint256 id = _open(address(0), 1 ether);
        address[3] memory allowed = [SPENDER, COUNCIL, address(this)];
        for (uint256 i = 0; i < 3; i++) {
            // All of the budget each time.
            uint256 payment = _announce(id, 1 ether);
            vm.prank(allowed[i]);
            _treasury.cancel(payment);
        }
        assertEq(_treasury.budget(id).spent, 0);
    }

    function test_close_byAnyoneOnceNothingCanBePaid() public {
        uint256 id = _open(address(_dollar), 100_000e6);
        uint256 payment = _announce(id, 40_000e6);
        uint256 over = _treasury.budget(id).until + 37 days;
        vm.warp(vm.getBlockTimestamp() + 7 days);
        _treasury.pay(payment);
        assertEq(_dollar.balanceOf(SUPPLIER), 40_000e6);
        uint256 before = _treasury.leftFor(address(_dollar), Treasury.Purpose.Operation);
        vm.warp(over);
        vm.expectRevert(abi.encodeWithSelector(Treasury.NotAllowed.selector, SUPPLIER));
        vm.prank(SUPPLIER);
        _treasury.close(id);
        vm.warp(over + 1);
        vm.prank(SUPPLIER);
        _treasury.close(id);
        uint256 left = _treasury.leftFor(address(_dollar), Treasury.Purpose.Operation);
        assertEq(left - before, 60_000e6, "what was not spent is free again");
        vm.expectRevert(abi.encodeWithSelector(Treasury.BudgetNotOpen.selector, id));
        _treasury.close(id);
    }

    function test_close_byTheGovernorWhileItLasts() public {
        uint256 id = _open(address(0), 1 ether);
        _treasury.close(id);
        vm.expectRevert(abi.encodeWithSelector(Treasury.BudgetNotOpen.selector, id));
        _announce(id, 1);
        // What it had left is free again.
        assertEq(_treasury.leftFor(address(0), Treasury.Purpose.Operation), 500 ether);
    }

    function test_close_stopsWhatWasAnnounced() public {
        uint256 id = _open(address(0), 100 ether);
        uint256 payment = _announce(id, 60 ether);
        uint256 before = _treasury.leftFor(address(0), Treasury.Purpose.Operation);
        vm.expectRevert(abi.encodeWithSelector(Treasury.NotAllowed.selector, SUPPLIER));
        vm.prank(SUPPLIER);
        _treasury.close(id);
        vm.prank(COUNCIL);
        _treasury.close(id);
        vm.warp(vm.getBlockTimestamp() + 7 days);
        vm.expectRevert(abi.encodeWithSelector(Treasury.BudgetNotOpen.selector, id));
        _treasury.pay(payment);
        vm.expectRevert(abi.encodeWithSelector(Treasury.BudgetNotOpen.selector, id));
        _announce(id, 1);
        vm.prank(COUNCIL);
        _treasury.cancel(payment);
        assertEq(_treasury.leftFor(address(0), Treasury.Purpose.Operation) - before, 100 ether, "all is free again");
    }

    function test_open_aTenthWithinNinetyDays() public {
        _open(address(_con), 100_000_000e18);
        vm.warp(vm.getBlockTimestamp() + 90 days - 1);
        vm.expectRevert(abi.encodeWithSelector(Treasury.PaceExceeded.selector, _con, 50_000_000e18));
        _open(address(_con), 50_000_000e18 + 1);
        vm.warp(vm.getBlockTimestamp() + 1);
        _open(address(_con), 150_000_000e18);
    }

    /// @dev What was paid is not there any more, and a tenth of the rest was opened already.
    function test_open_nothingWhereTheTreasuryShrankBelowItsPace() public {
        uint256 id = _open(address(0), 100 ether);
        uint256 payment = _announce(id, 100 ether);
        vm.warp(vm.getBlockTimestamp() + 7 days);
        _treasury.pay(payment);
        vm.expectRevert(abi.encodeWithSelector(Treasury.PaceExceeded.selector, address(0), 0));
        _open(address(0), 1);
    }

    function test_open_aPurposeCanBeUsedUp() public {
        uint128[3] memory limits = [uint128(100_000e6), 100_000e6, 50_000e6];
        for (uint256 i = 0; i < 3; i++) {
            _treasury.open(_budget(address(_dollar), Treasury.Purpose.Services, limits[i]));
            vm.warp(vm.getBlockTimestamp() + 90 days);
        }
        assertEq(_treasury.leftFor(address(_dollar), Treasury.Purpose.Services), 0);
        Treasury.Budget memory more = _budget(address(_dollar), Treasury.Purpose.Services, 1);
        vm.expectRevert(
            abi.encodeWithSelector(Treasury.PurposeExceeded.selector, _dollar, Treasury.Purpose.Services, 0)
        );
        _treasury.open(more);
        more.purpose = Treasury.Purpose.Platform;
        _treasury.open(more);
    }

    /// @dev Of what was raised a quarter for each of two purposes, however it is cut up and whenever it is spent.
    function testFuzz_open_purposesHold(uint256 seed) public {
        uint256 opened = 0;
        for (uint256 i = 0; i < 20; i++) {
            seed = uint256(keccak256(abi.encode(seed)));
            vm.warp(vm.getBlockTimestamp() + 91 days);
            uint256 most = _treasury.balanceOf(address(_dollar)) / 10;
            uint128 limit = uint128(1 + (seed % most));
            try _treasury.open(_budget(address(_dollar), Treasury.Purpose.Services, limit)) returns (uint256 id) {
                opened += limit;
                if (seed >> 255 == 0) continue;
                uint256 payment = _announce(id, limit);
                vm.warp(vm.getBlockTimestamp() + 7 days);
                _treasury.pay(payment);
            } catch (bytes memory reason) {
                assertTrue(bytes4(reason) == Treasury.PurposeExceeded.selector);
            }
        }
        assertLe(opened, 250_000e6);
    }

    function test_open_refusesWhatMakesNoSense() public {
        Treasury.Budget memory budget = _budget(address(0), Treasury.Purpose.Platform, 0);
        _refuse(budget, "limit");
        budget.limit = 1;
        budget.until = budget.from;
        _refuse(budget, "until");
        // In order, and over.
        budget.from -= 1 days;
        _refuse(budget, "until");
        budget.spender = address(0);
        _refuse(budget, "spender");
        vm.expectRevert(abi.encodeWithSelector(Treasury.NotAllowed.selector, SPENDER));
        vm.prank(SPENDER);
        _treasury.open(budget);
        uint256 id = _open(address(0), 1 ether);
        assertEq(_treasury.budget(id).spent, 0, "whatever was said");
        vm.expectRevert(abi.encodeWithSelector(Treasury.NotAllowed.selector, address(this)));
        _treasury.announce(id, SUPPLIER, 1, 0, "");
    }

    function _refuse(Treasury.Budget memory budget, string memory field) private {
        vm.expectRevert(abi.encodeWithSelector(Treasury.BudgetInvalid.selector, field));
        _treasury.open(budget);
    }
}
