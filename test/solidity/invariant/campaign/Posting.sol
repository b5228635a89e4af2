// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Results} from "./Results.sol";
import {Payers} from "./Payers.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {IWorkerPools} from "../../../../contracts/interfaces/IWorkerPools.sol";

/// @dev Jobs, some of them from the requester's balance, and those who hear of their results.
abstract contract Posting is Payers {
    /// @dev What callbacks are there: one that listens, one that uses up all its gas, one that reverts.
    address internal constant LISTENER = address(0xCA11);
    address internal constant BURNER = address(0xCA12);
    /// @dev Time for the honest ones to look at what others say.
    uint256 private constant LEAST_WINDOW = 600;
    uint32 private constant POOL = 1;

    /// @dev The first job that is still looked at: older ones have come to their end.
    uint256 internal firstLive;

    /// @dev Whether an honest watcher looks at every result of this episode.
    bool internal watched;

    function _post() internal {
        uint256 index = jobCount;
        JobBook storage job = jobs[index];
        IMarketTypes.JobSpec memory spec = _spec();
        job.scope = uint8(
            spec.resolver == address(0)
                ? 0
                : spec.resolver == address(resolvers[0])
                    ? 1
                    : 2
        );
        if (job.scope != 0 && _chance(50)) {
            uint32 speed = uint32(_between(1, 20));
            uint32 delay = _chance(20) ? 0 : uint32(_between(1, 30));
            (spec.version, spec.extension) = (2, bytes32(abi.encodePacked(delay, speed)));
            (job.replaySpeed, job.backupDelay) = (uint256(speed) * 1e6, spec.replicas == 1 ? delay : 0);
        }
        if ((job.scope == 0 || spec.version == 2) && _chance(40)) {
            _ensurePool();
            (spec.version, job.pooled) = (2, true);
            spec.extension |= bytes32(uint256(POOL) << 160);
        }
        job.spec = spec;
        job.terms = terms;
        (job.postedAt, job.postedIn) = (uint32(time), uint32(height));
        job.id = market.jobIdOf(spec);
        job.batches = uint8((spec.taskCount + spec.batchSize - 1) / spec.batchSize);
        bool prepaid = _chance(30);
        if (prepaid && deposits[REQUESTER] < spec.budget) _deposit(REQUESTER, spec.budget);
        bytes memory data = abi.encodeCall(market.post, (spec, ""));
        if (prepaid) data = abi.encodeCall(market.postPrepaid, (spec, ""));
        _require(_call(REQUESTER, address(market), 0, data), "a job that is right is posted");
        jobCount = index + 1;
        if (prepaid) {
            deposits[REQUESTER] -= spec.budget;
            _count(Count.Prepaid);
        } else {
            tokens[REQUESTER] -= spec.budget;
        }
        _bookPayment(index, REQUESTER, spec.budget);
    }

    /// @dev The requester creates the pool when it is first needed, with most owners in it.
    function _ensurePool() private {
        if (market.pools().poolCount() != 0) return;
        bytes memory data = abi.encodeCall(IWorkerPools.create, ("lab", new address[](0)));
        _require(_call(REQUESTER, address(market.pools()), 0, data), "anybody creates a pool");
        for (uint256 owner = 0; owner < OWNERS; owner++) if (_chance(70)) _toggleMember(owner);
    }

    /// @dev Adds an owner to the pool, or removes it whatever it is working on.
    function _toggleMember(uint256 owner) internal {
        _ensurePool();
        address[] memory one = new address[](1);
        one[0] = owners[owner];
        bytes memory data =
            inPool[owner]
                ? abi.encodeCall(IWorkerPools.remove, (POOL, one))
                : abi.encodeCall(IWorkerPools.add, (POOL, one));
        _require(_call(REQUESTER, address(market.pools()), 0, data), "the manager changes the members");
        inPool[owner] = !inPool[owner];
    }

    function _spec() private returns (IMarketTypes.JobSpec memory spec) {
        spec.version = 1;
        spec.requester = REQUESTER;
        spec.salt = _word();
        spec.programId = Results.program();
        spec.batchSize = uint32(_between(1, 8));
        spec.taskCount = uint64(spec.batchSize * _below(3) + _between(1, spec.batchSize));
        spec.tasksRoot = Results.tasksRoot(spec.salt, spec.taskCount);
        spec.limits = IMarketTypes.Limits({steps: 20e6, pages: 16, outputBytes: 1024});
        spec.taskFee = uint96(_between(0, 1e16));
        spec.minStepPrice = uint96(_between(1e15, 1e18));
        spec.maxStepPrice = spec.minStepPrice;
        spec.replicas = uint8(_between(1, 3));
        spec.maxReplicas = uint8(_between(spec.replicas, MAX_SLOTS));
        spec.onNoQuorum = IMarketTypes.NoQuorum(_below(2));
        // Where a bond is small the records of owners decide how often they are audited.
        spec.bond = uint96(2 * _between(1, _chance(30) ? 1e5 : 30e6) * UNIT);
        uint256 scope = _chance(20) ? 0 : 1 + _below(2);
        if (closedSince[scope] != 0) scope = closedSince[3 - scope] != 0 ? 0 : 3 - scope;
        if (scope != 0) {
            spec.resolver = address(resolvers[scope - 1]);
            if (_chance(50)) spec.maxStepPrice += uint96(_below(3e18));
            spec.rampSeconds = uint32(_below(5_000));
            spec.auditRate = _chance(50) ? 0 : uint32(_below(1_000_001));
        }
        if (spec.bond < terms.expiryFloor * UNIT) spec.bond = uint96(2 * uint256(terms.expiryFloor) * UNIT);
        spec.commitTimeout = uint32(_between(60, 800));
        spec.challengeWindow = uint32(_between(scope == 0 ? MIN_WINDOW : LEAST_WINDOW, 3_000));
        spec.postingDeadline = uint32(time + _between(1_000, 20_000));
        spec.terms = termsNumber;
        spec.manifestDigest = keccak256("manifest");
        spec.callback =
            _chance(50)
                ? address(0)
                : _chance(50)
                    ? LISTENER
                    : _chance(50)
                        ? BURNER
                        : REFUSER;
        spec.budget = _budget(spec);
    }

    /// @dev Some jobs have less than they need for all of their batches at once, few less than for one.
    function _budget(IMarketTypes.JobSpec memory spec) private returns (uint96) {
        uint256 most = spec.maxReplicas > spec.replicas ? spec.maxReplicas : spec.replicas + 1;
        uint256 each = spec.taskFee + _up(uint256(spec.maxStepPrice) * spec.limits.steps, 1e9);
        uint256 batch = (most * spec.batchSize * each * 21) / 20;
        return uint96((batch * _between(9, 40)) / 10);
    }

    function _notify(uint256 index, uint256 batch) internal returns (bool) {
        JobBook storage job = jobs[index];
        bool settled = batches[index][batch].head.status == IMarketTypes.BatchStatus.Settled;
        if (!settled || job.spec.callback == address(0)) return false;
        bytes memory data = abi.encodeCall(market.notify, (job.spec, uint64(batch)));
        _require(_call(STRANGER, address(market), 0, data), "a callback can be called");
        _book(index, batch, Kind.Other);
        _count(Count.Notified);
        return true;
    }
}
