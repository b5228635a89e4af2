// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Deploy} from "../helpers/Deploy.sol";
import {JudgedTest} from "../helpers/JudgedTest.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {FeeSplitter} from "../../../contracts/payment/FeeSplitter.sol";
import {ResearchFund} from "../../../contracts/payment/ResearchFund.sol";
import {RewardDistributor} from "../../../contracts/payment/RewardDistributor.sol";
import {Treasury} from "../../../contracts/payment/Treasury.sol";
import {JobId, MONTH} from "../../../contracts/types/Types.sol";

/// @dev A market whose fees go through the splitter. The test contract is timelock and deployer.
abstract contract EconomyTest is JudgedTest {
    address internal constant COUNCIL = address(0xC0);
    address internal constant LEAD = address(0x1EAD);
    uint96 internal constant CEILING = 3e18;

    Treasury internal treasury;
    FeeSplitter internal splitter;
    ResearchFund internal research;
    RewardDistributor internal rewards;
    uint256 private _salt;

    function setUp() public virtual override {
        super.setUp();
        treasury = Treasury(payable(Deploy.contractNamed("Treasury", abi.encode(token, address(this), COUNCIL))));
        splitter = FeeSplitter(Deploy.contractNamed("FeeSplitter", abi.encode(token, address(this), treasury)));
        market.setFeeReceiver(address(splitter));
        research = ResearchFund(
            Deploy.contractNamed("ResearchFund", abi.encode(market, address(this), COUNCIL, CEILING))
        );
        rewards = RewardDistributor(Deploy.contractNamed("RewardDistributor", abi.encode(market, splitter, research)));
        splitter.connect(research, address(rewards));
    }

    /// @dev A job of one task that a worker does and is paid for: `price` CON of work for 10^9 steps.
    function _work(uint256 worker, uint96 price) internal returns (IMarketTypes.JobSpec memory done) {
        done = _job(price);
        JobId job = _post(done);
        _complete(done, job, worker);
    }

    /// @dev One task of 2 * 10^7 steps and a fee of `price` wei.
    function _job(uint96 price) internal returns (IMarketTypes.JobSpec memory one) {
        one = _provable(1);
        one.salt = bytes32(++_salt);
        one.taskCount = 1;
        one.batchSize = 1;
        // So much that no batch has to be audited.
        one.bond = 400e18;
        one.taskFee = price;
        (one.minStepPrice, one.maxStepPrice, one.rampSeconds) = (0, 0, 0);
        // An audit would be paid as well.
        one.budget = 2 * price + price / 10;
    }

    /// @dev A job that a project's pot may pay for: its one batch pays 0.06 CON at most.
    function _researchJob(bytes32 project) internal returns (IMarketTypes.JobSpec memory one) {
        one = _job(0);
        (one.project, one.bond) = (project, 6e18);
        (one.minStepPrice, one.maxStepPrice) = (CEILING, CEILING);
        one.postingDeadline = uint32(vm.getBlockTimestamp() + 30 days);
    }

    function _complete(IMarketTypes.JobSpec memory done, JobId job, uint256 worker) internal {
        _claimAndCommit(done, workers[worker], 0, 0, A, 100);
        _reveal(done, 0, 0, A, 100);
        _pass(1_001);
        _settle(done, 0, true);
        assertEq(uint256(_status(job, 0)), uint256(IMarketTypes.BatchStatus.Settled));
    }

    function _month() internal view returns (uint256) {
        return vm.getBlockTimestamp() / MONTH;
    }

    function _toMonth(uint256 month) internal {
        vm.warp(month * MONTH + 1);
    }

    /// @dev An approved project with a member.
    function _project(address member) internal returns (bytes32 project) {
        vm.startPrank(LEAD);
        project = research.register(bytes32(++_salt), "Protein folding");
        research.setMember(project, member, true);
        vm.stopPrank();
        research.approve(project, uint40(vm.getBlockTimestamp() + 365 days));
    }
}
