// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {DisputeAnnex} from "./DisputeAnnex.sol";
import {Entrance} from "./Entrance.sol";
import {Requests} from "./Requests.sol";
import {Results} from "./Results.sol";
import {IDefences} from "../interfaces/IDefences.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IStateMachine} from "../interfaces/IStateMachine.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {DemandId, JobId} from "../types/Types.sol";

/// @title Data requests at a game's address: it tells where they stand, and its annex carries them out
abstract contract Demands is Requests, Results {
    address private immutable ANNEX;

    /// @dev The call is carried out by `DisputeAnnex`, and ends as it ends there.
    modifier inAnnex() {
        _;
        LowLevel.forward(ANNEX);
    }

    constructor(
        IJobMarket market_,
        IStateMachine machine_,
        Parameters memory values,
        GasParameters memory gas
    ) Entrance(market_, machine_, values, gas) {
        ANNEX = address(new DisputeAnnex(market_, machine_, values, gas));
    }

    /// @inheritdoc IDemands
    function demand(
        IJobMarket.JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn,
        DemandKind kind,
        uint64 position,
        uint32 index
    ) external payable inAnnex returns (DemandId id) {}

    /// @inheritdoc IDemands
    function demandAfter(
        Demand calldata shown,
        IJobMarket.JobSpec calldata spec,
        DemandKind kind,
        uint64 position,
        uint32 index
    ) external payable inAnnex returns (DemandId id) {}

    /// @inheritdoc IDefences
    function demandChunks(
        Demand calldata shown,
        IJobMarket.JobSpec calldata spec,
        uint64 position,
        uint32 first,
        uint32 count
    ) external payable inAnnex {}

    /// @inheritdoc IDemands
    function answer(Demand calldata asked, IJobMarket.JobSpec calldata spec, Answer calldata shown) external inAnnex {}

    /// @inheritdoc IDemands
    function timeoutDemand(Demand calldata asked, IJobMarket.JobSpec calldata spec) external inAnnex {}

    /// @inheritdoc IDemands
    function collectDemand(Demand calldata asked) external inAnnex {}

    /// @inheritdoc IDemands
    function cancelDemand(Demand calldata asked) external inAnnex {}

    /// @inheritdoc IDemands
    function closeDemand(Demand calldata asked, IJobMarket.JobSpec calldata spec) external inAnnex {}

    // ------------------------------------------------------------------ views

    /// @inheritdoc IDemands
    function demandIdOf(Demand calldata asked) external view returns (DemandId) {
        return _idOf(asked);
    }

    /// @inheritdoc IDemands
    function demandStatus(DemandId id) external view returns (DemandStatus memory) {
        Stored memory stored = _requests[id];
        uint64 payment = stored.payment == HELD ? _holds[id].kept : stored.payment;
        return DemandStatus(_stateOf(stored), _demanderOf(stored), stored.until, payment);
    }

    /// @inheritdoc IDemands
    function demandPlaces(
        JobId jobId,
        uint64 batch,
        uint8 slot,
        uint8 turn
    ) external view returns (uint32[4] memory until) {}

    /// @inheritdoc IDefences
    function busyUntil(address owner) external view returns (uint256) {
        return _busyUntil(owner);
    }
}
