// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EconomyTest} from "./EconomyTest.sol";
import {IFeeWaiver} from "../../../contracts/interfaces/IFeeWaiver.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {FeeSplitter} from "../../../contracts/payment/FeeSplitter.sol";
import {RewardDistributor} from "../../../contracts/payment/RewardDistributor.sol";
import {JobId} from "../../../contracts/types/Types.sol";

/// @notice Where protocol fees go, and what comes back to whoever works and stakes.
contract FeesTest is EconomyTest {
    // ------------------------------------------------------------------ splitter

    function testFuzz_split_partsAreAllThatCameIn(uint96 amount, uint32 share) public {
        amount = uint96(bound(amount, 0, 1e27));
        share = uint32(bound(share, 100_000, 400_000));
        splitter.setResearchShare(share);
        uint256[3] memory before = _balances();
        token.transfer(address(splitter), amount);
        splitter.split();
        uint256[3] memory afterwards = _balances();
        assertEq(afterwards[0] - before[0], (uint256(amount) * 4) / 10, "rewards");
        assertEq(afterwards[1] - before[1], (uint256(amount) * share) / 1_000_000, "research");
        uint256 sum = afterwards[0] + afterwards[1] + afterwards[2] - before[0] - before[1] - before[2];
        assertEq(sum, amount, "to the wei");
        assertEq(token.balanceOf(address(splitter)), 0);
    }

    function _balances() private view returns (uint256[3] memory) {
        return
            [token.balanceOf(address(rewards)), token.balanceOf(address(research)), token.balanceOf(address(treasury))];
    }

    function test_connect_onceByTheDeployer() public {
        FeeSplitter other = new FeeSplitter(token, address(this), address(treasury));
        vm.expectRevert(FeeSplitter.NotConnected.selector);
        other.split();
        assertFalse(other.waives("project", REQUESTER), "nothing is waived yet");
        vm.expectRevert(abi.encodeWithSelector(FeeSplitter.NotDeployer.selector, STRANGER));
        vm.prank(STRANGER);
        other.connect(research, address(rewards));
        vm.expectRevert(FeeSplitter.NotConnected.selector);
        other.connect(research, address(0));
        vm.expectRevert(FeeSplitter.NotConnected.selector);
        other.connect(IFeeWaiver(address(0)), address(rewards));
        other.connect(research, address(rewards));
        vm.expectRevert(FeeSplitter.AlreadyConnected.selector);
        other.connect(research, address(rewards));
    }

    function test_setResearchShare_onlyGovernorWithinBounds() public {
        vm.expectRevert(abi.encodeWithSelector(FeeSplitter.NotGovernor.selector, STRANGER));
        vm.prank(STRANGER);
        splitter.setResearchShare(200_000);
        vm.expectRevert(abi.encodeWithSelector(FeeSplitter.ShareOutOfBounds.selector, 99_999, 100_000, 400_000));
        splitter.setResearchShare(99_999);
        vm.expectRevert(abi.encodeWithSelector(FeeSplitter.ShareOutOfBounds.selector, 400_001, 100_000, 400_000));
        splitter.setResearchShare(400_001);
    }

    function test_terms_providerFeeIsAtMostTwiceTheRequesters() public {
        IMarketTypes.Terms memory terms = _terms();
        (terms.requesterFee, terms.providerFee) = (10_000, 20_001);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.TermsOutOfBounds.selector, "providerFee"));
        market.setTerms(terms);
        terms.providerFee = 20_000;
        market.setTerms(terms);
    }

    // ------------------------------------------------------------------ rewards for work

    function test_claim_paysForProvenWorkAndStake() public {
        _toMonth(rewards.firstMonth());
        uint256 month = _month();
        _work(0, 10e18);
        // Providers paid 3 %, requesters 2 %: half a CON, of which 0.2 are for rewards.
        assertEq(market.feesOf(workers[0], month), 0.3e18, "the record of the month");
        assertEq(market.feesOf(workers[0], month + 1), 0, "it has not begun");
        market.collectFees();
        splitter.split();
        vm.expectRevert(abi.encodeWithSelector(RewardDistributor.MonthNotClaimable.selector, month, month));
        rewards.claim(workers[0], month);
        assertEq(rewards.arrivedIn(month), 0.2e18);
        _toMonth(month + 1);
        (uint256 work, uint256 base) = rewards.claimable(workers[0], month);
        assertEq(work, 0.09e18, "30 % of its own fees");
        // Eight workers with the same stake share 0.05 CON.
        assertEq(base, 0.05e18 / WORKERS);
        uint256 before = token.balanceOf(workers[0]);
        vm.prank(STRANGER);
        rewards.claim(workers[0], month);
        assertEq(token.balanceOf(workers[0]) - before, work + base);
        vm.expectRevert(abi.encodeWithSelector(RewardDistributor.AlreadyClaimed.selector, workers[0], month));
        rewards.claim(workers[0], month);
        (work, base) = rewards.claimable(workers[0], month);
        assertEq(work + base, 0);
    }

    function test_claim_fetchesFeesThatNobodySent() public {
        _toMonth(rewards.firstMonth());
        uint256 month = _month();
        _work(0, 10e18);
        _toMonth(month + 2);
        (uint256 work, uint256 base) = rewards.claim(workers[0], month);
        assertEq(work, 0.09e18);
        assertEq(base, 0.05e18 / WORKERS);
        assertEq(token.balanceOf(address(rewards)), 0.2e18 - work - base);
    }

    function test_claim_stakeHasNothingOfFeesFromBeforeItCame() public {
        _toMonth(rewards.firstMonth());
        uint256 month = _month();
        _work(0, 100e18);
        _toMonth(month + 1);
        token.approve(address(registry), 72_000e18);
        registry.stake(STRANGER, 72_000e18);
        // Only now they are fetched.
        (, uint256 base) = rewards.claim(workers[0], month);
        assertEq(base, 0.5e18 / WORKERS);
        _toMonth(month + 2);
        for (uint256 i = month; i < month + 2; i++) {
            vm.expectRevert(abi.encodeWithSelector(RewardDistributor.NothingToClaim.selector, STRANGER, i));
            rewards.claim(STRANGER, i);
        }
        (, base) = rewards.claim(workers[1], month);
        assertEq(base, 0.5e18 / WORKERS);
    }

    /// @dev Whenever they are collected, whichever months pass without any, and whatever terms are set.
    /// hardhat-config: default.fuzz.runs = 32
    function testFuzz_feesIn_theMonthInWhichTheyWerePaid(uint256 seed) public {
        uint256 first = rewards.firstMonth();
        _toMonth(first);
        uint256[24] memory paid;
        for (uint256 step = 0; step < 8; step++) {
            seed = uint256(keccak256(abi.encode(seed)));
            if (seed % 3 != 0) {
                _work(0, uint96(step + 1) * 1e18);
                paid[_month() - first] += (step + 1) * 0.05e18;
            }
            if ((seed >> 8) % 2 == 0) _toMonth(_month() + 1 + ((seed >> 16) % 2));
            if ((seed >> 24) % 3 == 0) market.collectFees();
        }
        market.setTerms(_terms());
        assertEq(market.currentTerms(), 2);
        for (uint256 i = 0; i < paid.length; i++) assertEq(market.feesIn(first + i), paid[i]);
    }

    /// @dev Where governance sends fees elsewhere, what is there is paid, and nothing stands still.
    function test_claim_paysWhatIsThereWhereFeesGoElsewhere() public {
        _toMonth(rewards.firstMonth());
        uint256 month = _month();
        _work(0, 10e18);
        market.collectFees();
        vm.prank(address(splitter));
        token.transfer(FEES, 0.5e18);
        token.transfer(address(rewards), 0.05e18);
        _toMonth(month + 1);
        (uint256 work, uint256 base) = rewards.claim(workers[0], month);
        assertEq(work, 0.05e18, "of 0.09");
        assertEq(base, 0);
        assertEq(token.balanceOf(address(rewards)), 0);
    }

    function test_releaseRest_keepsWhatCanStillBeClaimed() public {
        _toMonth(rewards.firstMonth());
        uint256 month = _month();
        _work(0, 10e18);
        _collect();
        token.transfer(address(rewards), 1e18);
        _toMonth(month + 2);
        assertEq(rewards.releaseRest(), 1e18, "what is no fee");
        assertEq(token.balanceOf(address(rewards)), 0.2e18);
    }

    function test_claim_aMonthLastsTwoMore() public {
        _toMonth(rewards.firstMonth());
        uint256 month = _month();
        _work(0, 10e18);
        _toMonth(month + 3);
        vm.expectRevert(abi.encodeWithSelector(RewardDistributor.MonthNotClaimable.selector, month, month + 3));
        rewards.claim(workers[0], month);
        (uint256 work, uint256 base) = rewards.claimable(workers[0], month);
        assertEq(work + base, 0, "nor is anything promised");
        market.collectFees();
        splitter.split();
        uint256 before = token.balanceOf(address(research));
        rewards.releaseRest();
        assertEq(token.balanceOf(address(research)) - before, 0.2e18, "the rest goes to research");
        assertEq(token.balanceOf(address(rewards)), 0);
    }

    function test_claim_aRefutationTakesTheReward() public {
        _toMonth(rewards.firstMonth());
        uint256 month = _month();
        _work(0, 10e18);
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, B);
        _show(0, B);
        _contest(0, 0);
        _refuteSlot(0, 0);
        assertEq(market.feesOf(workers[0], month), 0);
        _toMonth(month + 1);
        (uint256 work, ) = rewards.claim(workers[0], month);
        assertEq(work, 0);
    }

    function test_claim_workBeforeTheFirstWholeMonthCountsNothing() public {
        uint256 month = _month();
        _work(0, 10e18);
        _toMonth(month + 1);
        vm.expectRevert(abi.encodeWithSelector(RewardDistributor.MonthNotClaimable.selector, month, month + 1));
        rewards.claim(workers[0], month);
    }

    /// @dev Whoever splits stake and work over several owners gets what one would.
    function testFuzz_claim_identitiesGainNothing(uint96 first, uint96 second) public {
        first = uint96(bound(first, 1e15, 10e18));
        second = uint96(bound(second, 1e15, 10e18));
        _toMonth(rewards.firstMonth());
        uint256 month = _month();
        _work(0, first);
        _work(0, second);
        _work(1, first);
        _work(2, second);
        _collect();
        _toMonth(month + 1);
        (uint256 work, ) = rewards.claim(workers[0], month);
        (uint256 one, ) = rewards.claim(workers[1], month);
        (uint256 other, ) = rewards.claim(workers[2], month);
        assertLe(one + other, work + 1);
        assertLe(work, one + other + 2);
    }

    /// @dev Rewards never exceed 40 % of what came in, whoever works and claims when.
    function testFuzz_claim_isAlwaysCovered(uint256 seed) public {
        _toMonth(rewards.firstMonth());
        uint256 paid = 0;
        uint256 fees = 0;
        for (uint256 step = 0; step < 12; step++) {
            seed = uint256(keccak256(abi.encode(seed)));
            uint256 worker = seed % 3;
            uint96 price = uint96(1 + ((seed >> 8) % 10e18));
            if ((seed >> 200) % 3 != 0) {
                _work(worker, price);
                fees += (uint256(price) * 2) / 100 + (uint256(price) * 3) / 100;
            }
            if ((seed >> 210) % 3 == 0) _collect();
            if ((seed >> 220) % 2 == 0) _toMonth(_month() + 1);
            for (uint256 age = 1; age <= 2; age++) {
                if (_month() - age < rewards.firstMonth()) continue;
                (uint256 work, uint256 base) = rewards.claimable(workers[worker], _month() - age);
                if (work + base == 0) continue;
                (uint256 gotWork, uint256 gotBase) = rewards.claim(workers[worker], _month() - age);
                assertEq(gotWork, work, "in full");
                assertEq(gotBase, base, "in full");
                paid += work + base;
            }
        }
        assertLe(paid, (fees * 4) / 10 + 12, "at most 40 %");
    }

    function _collect() private {
        market.collectFees();
        splitter.split();
        rewards.releaseRest();
    }

    /// @dev Fees of which 160 CON are for rewards. So large a batch is audited, unless nobody comes for it.
    function _bring160() private {
        IMarketTypes.JobSpec memory job = _job(8_000e18);
        _post(job);
        _claimAndCommit(job, workers[0], 0, 0, A, 100);
        _pass(2_001);
        _reveal(job, 0, 0, A, 100);
        _pass(1_001);
        _settle(job, 0, true);
        _collect();
    }

    /// @dev Stake that comes for an instant counts at that instant only, and is tied up for the week of unbonding.
    function test_claim_stakeCountsAtFourInstants() public {
        uint256 month = rewards.firstMonth();
        _toMonth(month);
        _bring160();
        vm.warp(month * 30 days + 7 days);
        token.approve(address(registry), 8_000e18);
        registry.stake(STRANGER, 8_000e18);
        vm.warp(month * 30 days + 8 days);
        vm.prank(STRANGER);
        registry.unbond(8_000e6);
        _toMonth(month + 1);
        (, uint256 base) = rewards.claimable(STRANGER, month);
        assertEq(base, 5e18, "half of a quarter of a quarter");
        (, base) = rewards.claimable(workers[0], month);
        assertEq(base, uint256(3 * 10e18) / 8 + uint256(10e18) / 16);
    }

    /// @dev Everybody left after the first of the four instants: what is for the others goes to research.
    function test_claim_nobodyHasThePartOfAnInstantWithoutStake() public {
        uint256 month = rewards.firstMonth();
        _toMonth(month);
        _bring160();
        vm.warp(month * 30 days + 8 days);
        for (uint256 i = 0; i < WORKERS; i++) {
            vm.startPrank(workers[i]);
            registry.setAllotment(registry.allotmentOf(workers[i], JUDGE), 0);
            registry.unbond(STAKE / UNIT);
            vm.stopPrank();
        }
        _toMonth(month + 1);
        for (uint256 i = 0; i < WORKERS; i++) {
            (, uint256 expected) = rewards.claimable(workers[i], month);
            (, uint256 base) = rewards.claim(workers[i], month);
            assertEq(base, 10e18 / WORKERS);
            assertEq(base, expected, "as it was said before");
        }
        _toMonth(month + 3);
        assertEq(rewards.releaseRest(), 160e18 - 10e18 - 72e18, "all but one instant's part, and that for work");
    }

    // ------------------------------------------------------------------ jobs without fees

    function test_waiver_aPotsMoneyPaysNoFees() public {
        bytes32 project = _project(REQUESTER);
        token.approve(address(research), 4e18);
        research.donate(project, 4e18);
        IMarketTypes.JobSpec memory job = _researchJob(project);
        JobId posted = _post(job);
        vm.prank(REQUESTER);
        research.sponsor(job, 1e18);
        _pass(research.NOTICE());
        research.pay(job);
        _complete(job, posted, 0);
        assertEq(token.balanceOf(workers[0]), 300e9, "all that was paid");
        assertEq(market.fees(), 0);
        assertEq(market.record(workers[0]), 0, "and no record");
        vm.prank(COUNCIL);
        research.suspend(project);
        job.salt = "later";
        _expect(abi.encodeWithSelector(IMarketTypes.SpecInvalid.selector, "project"));
        _post(job);
    }

    function test_waiver_aMembersOwnBudgetPaysFees() public {
        IMarketTypes.JobSpec memory job = _job(100e18);
        job.project = _project(REQUESTER);
        _complete(job, _post(job), 0);
        assertEq(market.fees(), 5e18, "as any job for 100 CON of work");
    }

    /// @dev Not the requester's, not a friend's, not that of a contract that is a member, not another project's.
    function test_waiver_noOtherMoneyGetsIntoAJobWithoutFees() public {
        bytes32 project = _project(REQUESTER);
        vm.prank(LEAD);
        research.setMember(project, address(this), true);
        IMarketTypes.JobSpec memory job = _researchJob(project);
        JobId posted = _post(job);
        address[4] memory payers = [REQUESTER, SPONSOR, address(this), research.potOf(_project(REQUESTER))];
        for (uint256 i = 0; i < payers.length; i++) {
            _expect(abi.encodeWithSelector(IMarketTypes.JobPaidByPot.selector, posted));
            _fund(job, payers[i], 1e18);
            vm.expectRevert(abi.encodeWithSelector(IMarketTypes.NotPot.selector, posted, payers[i]));
            vm.prank(payers[i]);
            market.fundByPot(job, 1e18);
        }
    }

    function test_waiver_onlyMembersAndOnlyWhereTheReceiverWaives() public {
        bytes32 project = _project(SPONSOR);
        IMarketTypes.JobSpec memory job = _job(10e18);
        job.project = project;
        _expect(abi.encodeWithSelector(IMarketTypes.SpecInvalid.selector, "project"));
        _post(job);
        market.setFeeReceiver(FEES);
        job.requester = SPONSOR;
        _expect(abi.encodeWithSelector(IMarketTypes.SpecInvalid.selector, "project"));
        _post(job);
        market.setFeeReceiver(address(splitter));
        _post(job);
        assertTrue(IFeeWaiver(address(splitter)).waives(project, SPONSOR));
    }
}
