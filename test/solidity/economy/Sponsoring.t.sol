// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EconomyTest} from "./EconomyTest.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {ProjectPot} from "../../../contracts/payment/ProjectPot.sol";
import {ResearchFund} from "../../../contracts/payment/ResearchFund.sol";
import {JobId} from "../../../contracts/types/Types.sol";

/// @notice A pot pays with notice, a part of itself a week, for jobs that are open to all; and can be stopped.
contract SponsoringTest is EconomyTest {
    uint256 private constant NOTICE = 3 days;

    bytes32 private _id;
    address private _pot;

    function setUp() public override {
        super.setUp();
        _id = _project(REQUESTER);
        _pot = research.potOf(_id);
        token.approve(address(research), type(uint256).max);
        research.donate(_id, 1_000e18);
    }

    function _announce(IMarketTypes.JobSpec memory job, uint96 amount) private {
        vm.prank(REQUESTER);
        research.sponsor(job, amount);
    }

    function _announced(uint96 amount) private returns (IMarketTypes.JobSpec memory job, JobId posted) {
        job = _researchJob(_id);
        posted = _post(job);
        _announce(job, amount);
    }

    function _refuse(IMarketTypes.JobSpec memory job, uint96 amount, bytes memory reason) private {
        vm.expectRevert(reason);
        _announce(job, amount);
    }

    function _refuseField(IMarketTypes.JobSpec memory job, string memory field) private {
        _refuse(job, 1e18, abi.encodeWithSelector(ResearchFund.JobNotSponsorable.selector, field));
    }

    function _refusePay(IMarketTypes.JobSpec memory job, bytes memory reason) private {
        vm.expectRevert(reason);
        research.pay(job);
    }

    function _suspend() private {
        vm.prank(COUNCIL);
        research.suspend(_id);
    }

    // ------------------------------------------------------------------ notice

    function test_pay_aJobLivesOnGrantsAloneAfterItsNotice() public {
        (IMarketTypes.JobSpec memory job, JobId posted) = _announced(4e18);
        uint256 readyAt = vm.getBlockTimestamp() + NOTICE;
        _pass(NOTICE - 1);
        _refusePay(job, abi.encodeWithSelector(ResearchFund.SponsorshipNotDue.selector, posted, readyAt));
        assertEq(market.job(posted).free, 0);
        _pass(1);
        vm.prank(STRANGER);
        research.pay(job);
        assertEq(token.balanceOf(_pot), 996e18);
        _refusePay(job, abi.encodeWithSelector(ResearchFund.SponsorshipNotAnnounced.selector, posted));
        uint256 before = token.balanceOf(workers[0]);
        _complete(job, posted, 0);
        uint256 earned = token.balanceOf(workers[0]) - before;
        assertEq(earned, 300e9, "100 steps at 3 CON for 10^9");
        _close(job, REQUESTER);
        _expect(abi.encodeWithSelector(IMarketTypes.NothingToRefund.selector, posted, REQUESTER));
        _refund(job, REQUESTER);
        _refund(job, _pot);
        assertEq(token.balanceOf(_pot), 1_000e18 - earned, "what it did not spend");
    }

    function test_sponsor_moreBeginsTheNoticeAnew() public {
        (IMarketTypes.JobSpec memory job, JobId posted) = _announced(1);
        _pass(NOTICE);
        _announce(job, 200e18);
        uint256 readyAt = vm.getBlockTimestamp() + NOTICE;
        _refusePay(job, abi.encodeWithSelector(ResearchFund.SponsorshipNotDue.selector, posted, readyAt));
        _pass(NOTICE);
        assertEq(research.pay(job), 200e18 + 1);
    }

    function test_sponsor_onlyMembersForJobsThatAllCanSee() public {
        IMarketTypes.JobSpec memory job = _researchJob(_id);
        JobId posted = market.jobIdOf(job);
        _refuse(job, 1e18, abi.encodeWithSelector(IMarketTypes.JobUnknown.selector, posted));
        _post(job);
        _refuse(job, 1_000e18 + 1, abi.encodeWithSelector(ResearchFund.PotTooSmall.selector, _id, 1_000e18));
        vm.expectRevert(abi.encodeWithSelector(ResearchFund.NotMember.selector, _id, STRANGER));
        vm.prank(STRANGER);
        research.sponsor(job, 1e18);
        _close(job, REQUESTER);
        _refuse(job, 1e18, abi.encodeWithSelector(IMarketTypes.JobIsClosed.selector, posted));
        _suspend();
        _refuse(job, 1e18, abi.encodeWithSelector(ResearchFund.ProjectNotActive.selector, _id));
    }

    // ------------------------------------------------------------------ which jobs

    function test_sponsor_noNumberRaisesWhatAStepCosts() public {
        IMarketTypes.JobSpec memory job = _researchJob(_id);
        job.taskFee = 1;
        _refuseField(job, "taskFee");
        job = _researchJob(_id);
        (job.minStepPrice, job.maxStepPrice, job.rampSeconds) = (1, CEILING + 1, 1);
        _refuseField(job, "maxStepPrice");
        job = _researchJob(_id);
        job.resolver = address(0);
        _refuseField(job, "resolver");
        job = _researchJob(_id);
        job.auditRate = 250_001;
        _refuseField(job, "auditRate");
        job = _researchJob(_id);
        job.postingDeadline = uint32(vm.getBlockTimestamp() + NOTICE);
        _refuseField(job, "postingDeadline");
        job = _researchJob(_id);
        (job.replicas, job.maxReplicas) = (2, 2);
        _refuseField(job, "replicas");
        (job.minStepPrice, job.maxStepPrice, job.bond) = (CEILING / 2, CEILING / 2, 3e18);
        _post(job);
        _announce(job, 1e18);
        _pass(NOTICE);
        research.setHighestStepPrice(CEILING / 2 - 1);
        _refusePay(job, abi.encodeWithSelector(ResearchFund.JobNotSponsorable.selector, "maxStepPrice"));
    }

    function test_sponsor_theWindowAllowsTheSlowestReplay() public {
        _refuseField(_version2(_researchJob(_id), 21, 0), "extension");
        IMarketTypes.JobSpec memory job = _version2(_researchJob(_id), 20, 60);
        _post(job);
        _announce(job, 1e18);
    }

    function test_sponsor_refusesAJobInAPool() public {
        uint32 pool = market.pools().create("friends", workers);
        _refuseField(_inPool(_version2(_researchJob(_id), 20, 60), pool), "pool");
    }

    /// @dev A batch pays 24 CON.
    function test_sponsor_theBondIsInProportion() public {
        IMarketTypes.JobSpec memory job = _researchJob(_id);
        (job.taskCount, job.limits.steps) = (45, 8e9);
        uint96[3] memory wrong = [uint96(5_000e18), 2_400e18 + 4e12, 240e18 - 2e12];
        for (uint256 i = 0; i < wrong.length; i++) {
            job.bond = wrong[i];
            _refuseField(job, "bond");
        }
        for (job.bond = 240e18; job.bond <= 2_400e18; job.bond *= 10) {
            _post(job);
            _announce(job, 1e18);
        }
        // Neither tasks that the job does not have raise it, nor batches of any length.
        (job.taskCount, job.batchSize) = (1, 100);
        _refuseField(job, "bond");
        (job.taskCount, job.batchSize) = (200, 200);
        _refuseField(job, "batchSize");
    }

    function test_sponsor_theSmallestJobsHaveABondToo() public {
        IMarketTypes.JobSpec memory job = _researchJob(_id);
        (job.limits.steps, job.bond) = (1, 0.1e18 + 2e12);
        _refuseField(job, "bond");
        job.bond = 0.1e18;
        _post(job);
        _announce(job, 1e18);
    }

    // ------------------------------------------------------------------ a part a week

    function test_pay_aQuarterOfThePotAWeek() public {
        (IMarketTypes.JobSpec memory job, JobId posted) = _announced(1_000e18);
        _pass(NOTICE);
        assertEq(research.pay(job), 250e18);
        _pass(7 days - 1);
        _refusePay(job, abi.encodeWithSelector(ResearchFund.PotPaceExceeded.selector, _id));
        _pass(1);
        assertEq(research.pay(job), 187.5e18);
        assertEq(market.job(posted).free, 437.5e18);
        assertEq(research.sponsorship(posted).waiting, 562.5e18);
    }

    /// @dev Neither many jobs get more, nor money that goes out and comes back.
    /// hardhat-config: default.fuzz.runs = 32
    function testFuzz_pay_howeverItIsSplit(uint96[6] memory amounts, uint8 closes) public {
        IMarketTypes.JobSpec[6] memory jobs;
        for (uint256 i = 0; i < jobs.length; i++) (jobs[i], ) = _announced(uint96(bound(amounts[i], 1, 300e18)));
        _pass(NOTICE);
        for (uint256 i = 0; i < jobs.length && research.allowanceOf(_id) != 0; i++) {
            research.pay(jobs[i]);
            assertLe(750e18, token.balanceOf(_pot));
            _pass(1 days);
            if ((closes >> i) & 1 == 0) continue;
            _close(jobs[i], REQUESTER);
            _refund(jobs[i], _pot);
        }
    }

    // ------------------------------------------------------------------ stopping

    function test_suspend_duringTheNoticeNothingIsEverPaid() public {
        (IMarketTypes.JobSpec memory job, JobId posted) = _announced(1_000e18);
        _pass(NOTICE - 1);
        _suspend();
        _pass(1);
        _refusePay(job, abi.encodeWithSelector(ResearchFund.ProjectNotActive.selector, _id));
        research.approve(_id, type(uint40).max);
        _refusePay(job, abi.encodeWithSelector(ResearchFund.SponsorshipNotAnnounced.selector, posted));
        assertEq(token.balanceOf(_pot), 1_000e18);
    }

    function test_suspend_stopsWhatHasNotBegunAndPaysWhatHas() public {
        IMarketTypes.JobSpec memory job = _researchJob(_id);
        job.taskCount = 45;
        JobId posted = _post(job);
        _announce(job, 250e18);
        _pass(NOTICE);
        research.pay(job);
        _claim(job, workers[0], 0, 0);
        _suspend();
        _expect(abi.encodeWithSelector(IMarketTypes.JobIsClosed.selector, posted));
        _claim(job, workers[1], 1, 0);
        _commit(job, workers[0], 0, 0, A, 20e6);
        _reveal(job, 0, 0, A, 20e6);
        _pass(1_001);
        _settle(job, 0, true);
        assertEq(token.balanceOf(workers[0]), 0.06e18);
        _refund(job, _pot);
        assertEq(token.balanceOf(_pot), 1_000e18 - 0.06e18);
    }

    /// @dev No number of jobs makes it too dear, and none that can still be claimed is forgotten.
    function test_suspend_reachesAllJobs() public {
        IMarketTypes.JobSpec[64] memory jobs;
        for (uint256 i = 0; i < jobs.length; i++) (jobs[i], ) = _announced(2e18);
        _pass(NOTICE);
        for (uint256 i = 0; i < jobs.length; i++) research.pay(jobs[i]);
        IMarketTypes.JobSpec memory next = _researchJob(_id);
        _post(next);
        _refuse(next, 1e18, abi.encodeWithSelector(ResearchFund.TooManySponsorships.selector, _id, 64));
        _close(jobs[7], REQUESTER);
        _announce(next, 1e18);
        _pass(NOTICE);
        research.pay(next);
        jobs[7] = next;
        vm.prank(COUNCIL);
        research.suspend{gas: 4_000_000}(_id);
        for (uint256 i = 0; i < jobs.length; i++) assertEq(market.job(market.jobIdOf(jobs[i])).seed, 0, "closed");
    }

    function test_cancel_oneJobByLeadCouncilOrTimelock() public {
        address[3] memory allowed = [LEAD, COUNCIL, address(this)];
        for (uint256 i = 0; i < allowed.length; i++) {
            (IMarketTypes.JobSpec memory job, JobId posted) = _announced(500e18);
            _pass(7 days);
            research.pay(job);
            vm.expectRevert(abi.encodeWithSelector(ResearchFund.NotLead.selector, _id, STRANGER));
            vm.prank(STRANGER);
            research.cancel(posted);
            vm.prank(allowed[i]);
            research.cancel(posted);
            bytes memory gone = abi.encodeWithSelector(ResearchFund.SponsorshipNotAnnounced.selector, posted);
            _refusePay(job, gone);
            vm.expectRevert(gone);
            research.cancel(posted);
            _refund(job, _pot);
            assertEq(token.balanceOf(_pot), 1_000e18);
        }
    }

    function test_closeByPot_onlyAPotThatPaid() public {
        (IMarketTypes.JobSpec memory job, JobId posted) = _announced(1e18);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.NotPot.selector, posted, _pot));
        vm.prank(_pot);
        market.closeByPot(posted);
        _pass(NOTICE);
        research.pay(job);
        vm.expectRevert(abi.encodeWithSelector(ProjectPot.NotFund.selector, LEAD));
        vm.prank(LEAD);
        ProjectPot(_pot).close(posted);
        // Wherever fees go by then.
        market.setFeeReceiver(FEES);
        _suspend();
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.JobIsClosed.selector, posted));
        vm.prank(_pot);
        market.closeByPot(posted);
    }
}
