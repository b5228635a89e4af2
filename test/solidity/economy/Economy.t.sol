// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EconomyTest} from "./EconomyTest.sol";
import {SaleTest} from "./SaleTest.sol";
import {Dice} from "../invariant/campaign/Dice.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {Treasury} from "../../../contracts/payment/Treasury.sol";
import {TokenSale} from "../../../contracts/token/TokenSale.sol";
import {VestingVault} from "../../../contracts/token/VestingVault.sol";

/// @notice Everybody at once: buyers, workers, researchers, a team with locked CON and a treasury. Whatever they do,
/// each contract holds what it owes; and from every state time and strangers' calls bring all of it where it belongs.
contract EconomyCampaignTest is EconomyTest, SaleTest, Dice {
    uint256 private constant SHORT = 60;
    uint256 private constant BUYERS = 4;
    uint256 private constant LOCKED = 250_000_000e18;

    uint256 private _steps;
    VestingVault[2] private _vaults;
    bytes32[2] private _projects;
    IMarketTypes.JobSpec[] private _sponsored;
    bool private _listed;

    function setUp() public override(EconomyTest, SaleTest) {
        EconomyTest.setUp();
        _openSale(token, address(treasury), address(research));
        _vaults[0] = new VestingVault(address(token), sale, address(0x7E1), 0, 360 days, 0);
        _vaults[1] = new VestingVault(address(token), sale, address(0x7E2), 90 days, 360 days, 4);
        for (uint256 i = 0; i < 2; i++) _projects[i] = _project(REQUESTER);
        _steps = vm.envOr("CONUN_CAMPAIGN_STEPS", SHORT);
        token.approve(address(research), type(uint256).max);
        for (uint256 i = 0; i < 2; i++) token.transfer(address(_vaults[i]), LOCKED);
        token.transfer(address(treasury), 1_000_000_000e18);
    }

    /// @dev One episode: everything in it follows from the seed.
    /// hardhat-config: default.fuzz.runs = 24
    function testFuzz_economy(bytes32 seed) public {
        _startDice(seed);
        for (uint256 i = 0; i < _steps; i++) {
            this.step();
            this.check();
        }
        this.depart();
    }

    // ------------------------------------------------------------------ what they do

    // Calls of their own, so that each has fresh memory.

    function step() external {
        uint256 act = _below(12);
        if (act == 0) _pass(_below(12 days));
        else if (act < 4) _trade();
        else if (act < 6) _work(_below(3), uint96(1 + _below(10e18)));
        else if (act == 6) _share();
        else if (act < 9) _researchSomething();
        else if (act == 9) _spend();
        else if (act == 10) _stakeSomething();
        else _vaults[_below(2)].release(address(token));
    }

    function _buyer(uint256 i) private pure returns (address) {
        return address(uint160(0xB0B0 + i));
    }

    function _trade() private {
        address who = _buyer(_below(BUYERS));
        TokenSale.Status now_ = sale.status();
        if (now_ == TokenSale.Status.Open) {
            _feedAll();
            dollar.setFee(_chance(20) ? 1_000 : 0);
            bool ether_ = _chance(30);
            uint8 region = ether_ ? 0 : uint8(_below(2));
            if (sale.leftFor(region) < 1e18 || sale.purchaseOf(who).usd >= HARD_CAP - 1e18) return;
            if (sale.sums().usd >= HARD_CAP - 1e18) return;
            if (ether_) _buyWithEther(who, 1 + _below(2_000 ether));
            else _buyFor(who, region, 1e6 + _below(_chance(30) ? 20_000_000e6 : 50_000e6));
        } else if (now_ == TokenSale.Status.Failed) {
            vm.prank(who);
            try sale.refund(_chance(50) ? ETHER : address(dollar), who) {} catch {}
        } else if (now_ == TokenSale.Status.Succeeded) {
            if (!_listed && _chance(50)) _list();
            try sale.claim(who) {} catch {}
            if (_chance(30)) sale.collect(_chance(50) ? ETHER : address(dollar));
        }
        if (_chance(10)) try sale.releaseUnsold() {} catch {}
    }

    function _list() private {
        try sale.setListing(uint40(vm.getBlockTimestamp() + _below(60 days))) {
            _listed = true;
        } catch {}
    }

    function _share() private {
        if (_chance(60)) market.collectFees();
        if (_chance(60)) splitter.split();
        if (_chance(30)) rewards.releaseRest();
        for (uint256 age = 1; age <= 2; age++) {
            address owner = workers[_below(4)];
            (uint256 work, uint256 base) = rewards.claimable(owner, _month() - age);
            if (work + base == 0) continue;
            uint256 before = token.balanceOf(owner);
            rewards.claim(owner, _month() - age);
            assertEq(token.balanceOf(owner) - before, work + base, "rewards are paid in full");
        }
    }

    function _researchSomething() private {
        uint256 act = _below(6);
        bytes32 id = _projects[_below(2)];
        if (act == 0 && research.isActive(id)) research.donate(_chance(30) ? bytes32(0) : id, _below(100e18));
        if (act == 1 && _month() != research.grantedMonth()) research.grant();
        if (act == 2) {
            vm.prank(COUNCIL);
            research.suspend(id);
        }
        if (act == 3) research.approve(id, uint40(vm.getBlockTimestamp() + _below(365 days)));
        if (act == 4) _weigh();
        if (act == 5) _sponsor(id);
    }

    function _weigh() private {
        bytes32[] memory ids = new bytes32[](2);
        uint32[] memory parts = new uint32[](2);
        for (uint256 i = 0; i < 2; i++) (ids[i], parts[i]) = (_projects[i], uint32(1 + _below(250_000)));
        research.setWeights(ids, parts);
    }

    function _sponsor(bytes32 id) private {
        uint256 left = token.balanceOf(address(research.project(id).pot));
        if (!research.isActive(id) || left < 1e18) return;
        IMarketTypes.JobSpec memory job = _researchJob(id);
        _post(job);
        uint256 amount = 1e18 + _below(left < 1_000e18 ? left - 1e18 + 1 : 1_000e18);
        vm.prank(REQUESTER);
        research.sponsor(job, uint96(amount));
        _sponsored.push(job);
        _pass(research.NOTICE());
        if (!research.isActive(id) || research.allowanceOf(id) == 0) return;
        uint256 paid = research.pay(job);
        assertEq(token.balanceOf(research.potOf(id)), left - paid, "out of its pot");
        assertLe(paid, left / 4, "a quarter at most");
        if (paid >= market.worstCase(job, 0) && _chance(60)) _complete(job, market.jobIdOf(job), _below(3));
    }

    function _spend() private {
        address asset =
            _chance(50)
                ? address(token)
                : _chance(50)
                    ? ETHER
                    : address(dollar);
        uint40 time = uint40(vm.getBlockTimestamp());
        uint256 tenth = treasury.balanceOf(asset) / 10;
        Treasury.Budget memory budget = Treasury.Budget({
            spender: SPONSOR,
            asset: asset,
            purpose: Treasury.Purpose(_below(3)),
            from: time,
            until: time + uint40(1 + _below(90 days)),
            limit: uint128(1 + _below(tenth + 1)),
            spent: 0
        });
        try treasury.open(budget) returns (uint256 id) {
            vm.prank(SPONSOR);
            treasury.announce(id, address(0x5B), _below(budget.limit + 1), "document", "");
        } catch {}
        uint256 count = treasury.paymentCount();
        if (count != 0) try treasury.pay(_below(count)) {} catch {}
        if (count != 0 && _chance(30)) try treasury.cancel(_below(count)) {} catch {}
        if (count != 0 && _chance(20)) try treasury.close(_below(treasury.budgetCount())) {} catch {}
    }

    function _stakeSomething() private {
        address who = _buyer(_below(BUYERS));
        uint256 units = registry.account(who).stake;
        vm.startPrank(who);
        if (units != 0 && _chance(50)) registry.unbond(1 + _below(units));
        vm.stopPrank();
        token.approve(address(registry), 1_000e18);
        if (_chance(50)) registry.stake(who, UNIT * (1 + _below(1_000e6)));
    }

    // ------------------------------------------------------------------ what always holds

    function check() external view {
        (uint256 con_, uint256 usd, uint256 ether_, uint256 dollars) = (0, 0, 0, 0);
        for (uint256 i = 0; i < BUYERS; i++) {
            TokenSale.Purchase memory purchase = sale.purchaseOf(_buyer(i));
            con_ += purchase.con;
            usd += purchase.usd;
            ether_ += sale.paidBy(_buyer(i), ETHER);
            dollars += sale.paidBy(_buyer(i), address(dollar));
        }
        TokenSale.Sums memory sums = sale.sums();
        assertEq(sums.usd, usd, "dollars of all buyers");
        assertLe(sums.usd, HARD_CAP, "the hard cap");
        assertLe(sums.con, TOKENS, "tokens for sale");
        if (sale.status() != TokenSale.Status.Succeeded) {
            assertEq(address(sale).balance, ether_, "ether that can go back");
            assertEq(dollar.balanceOf(address(sale)), dollars, "dollars that can go back");
        }
        if (sale.status() != TokenSale.Status.Failed) {
            uint256 unsold = sums.unsoldReleased ? 0 : TOKENS - sums.con;
            assertEq(token.balanceOf(address(sale)), con_ + unsold, "CON that the sale owes");
        }
        for (uint256 i = 0; i < 2; i++) {
            uint256 released = _vaults[i].released(address(token));
            assertEq(token.balanceOf(address(_vaults[i])) + released, LOCKED, "what is locked");
        }
    }

    // ------------------------------------------------------------------ how all of it ends

    /// @dev Time and strangers' calls: nobody's CON stays behind, but in vaults that wait for another sale.
    function depart() external {
        if (vm.getBlockTimestamp() < opens + 60 days) vm.warp(opens + 60 days);
        bool failed = sale.status() == TokenSale.Status.Failed;
        if (!sale.sums().unsoldReleased) sale.releaseUnsold();
        vm.warp(vm.getBlockTimestamp() + 700 days);
        for (uint256 i = 0; i < BUYERS; i++) {
            if (failed) _refundAll(_buyer(i));
            else if (sale.purchaseOf(_buyer(i)).con != 0) sale.claim(_buyer(i));
        }
        if (!failed) {
            sale.collect(ETHER);
            sale.collect(address(dollar));
        }
        assertEq(address(sale).balance + dollar.balanceOf(address(sale)), 0, "money in the sale");
        assertEq(token.balanceOf(address(sale)), 0, "CON in the sale");
        for (uint256 i = 0; i < 2; i++) {
            _vaults[i].release(address(token));
            assertEq(token.balanceOf(address(_vaults[i])), failed ? LOCKED : 0, "CON in a vault");
            research.end(_projects[i]);
        }
        for (uint256 i = 0; i < _sponsored.length; i++) _bringBack(_sponsored[i]);
        market.collectFees();
        splitter.split();
        rewards.releaseRest();
        vm.warp(vm.getBlockTimestamp() + 120 days);
        rewards.releaseRest();
        assertEq(token.balanceOf(address(splitter)) + token.balanceOf(address(rewards)), 0, "fees on their way");
        for (uint256 i = 0; i < 2; i++) {
            research.end(_projects[i]);
            assertEq(token.balanceOf(address(research.project(_projects[i]).pot)), 0, "a project's pot");
        }
    }

    function _refundAll(address who) private {
        vm.startPrank(who);
        if (sale.paidBy(who, ETHER) != 0) sale.refund(ETHER, who);
        if (sale.paidBy(who, address(dollar)) != 0) sale.refund(address(dollar), who);
        vm.stopPrank();
    }

    function _bringBack(IMarketTypes.JobSpec memory job) private {
        address pot = address(research.project(job.project).pot);
        if (market.job(market.jobIdOf(job)).seed != 0) _close(job, STRANGER);
        if (market.refundable(job, pot) != 0) _refund(job, pot);
    }
}
