// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IDemands} from "./IDemands.sol";
import {IMarketTypes} from "./IMarketTypes.sol";
import {JobId, ResultRoot} from "../types/Types.sol";

/// @title The market for jobs that name who keeps their outputs
/// @notice A result of such a job is paid once it is delivered: the keeper has signed that it holds the outputs, or
/// they were shown here. Its batch is settled all the same, and the requester pays: so refusing a receipt saves
/// nothing. Until the delivery, however late that comes, the market withholds what the result earned.
///
/// A receipt is signed by EIP-712, or ERC-1271:
///
///     domain  name "CONUN deliveries", version "1", chainId, verifyingContract = the market
///     Receipt(bytes32 jobId,uint64 batch,bytes32 resultRoot)
///
/// It holds for all results of the batch that have this root.
interface IMarketDelivery is IMarketTypes {
    /// @notice A keeper's word that it holds all outputs below a root.
    struct Receipt {
        uint64 batch;
        ResultRoot resultRoot;
        bytes signature;
    }

    /// @notice Where the delivery of a result stands.
    /// @param delivered Whether it was delivered.
    /// @param position The task of the batch whose output `showOutputs` goes on with.
    /// @param index The chunk of that output.
    /// @param withheld Wei that it earned, and that wait for the delivery.
    struct Delivery {
        bool delivered;
        uint64 position;
        uint32 index;
        uint96 withheld;
    }

    /// @notice Results with this root are delivered. `by` is the keeper or the requester, whoever said so; zero: the
    /// outputs were shown.
    event OutputsDelivered(JobId indexed jobId, uint64 indexed batch, ResultRoot resultRoot, address by);
    /// @notice A chunk of an output was shown in place of a receipt.
    event OutputShown(
        JobId indexed jobId,
        uint64 indexed batch,
        uint8 slot,
        uint64 position,
        uint32 index,
        IDemands.Answer shown
    );
    /// @notice Pay that was withheld went to its owner.
    event PayReleased(JobId indexed jobId, uint64 indexed batch, address indexed owner, uint8 slot, uint256 amount);

    error KeeperNone(JobId jobId);
    error ReceiptInvalid(JobId jobId, uint64 batch, address keeper);
    error ReceiptsMissing(uint256 openings, uint256 signatures);
    error NothingToDeliver(JobId jobId, uint64 batch);
    error OutputsOutOfOrder(JobId jobId, uint64 batch, uint8 slot, uint64 position, uint32 index);

    /// @notice `reveal` and `deliver` in one. An opening that somebody else sent first is left out.
    /// @param signatures The receipt of each opening; empty: it is only revealed.
    function revealAndDeliver(JobSpec calldata spec, Opening[] calldata openings, bytes[] calldata signatures) external;

    /// @notice Delivers results that were revealed, and pays what was withheld of them. Anyone may bring receipts;
    /// keeper and requester need no signature. What is delivered already stays so.
    function deliver(JobSpec calldata spec, Receipt[] calldata receipts) external;

    /// @notice Shows outputs in place of a receipt: chunk after chunk, task after task, in as many calls as it takes.
    /// An empty output is one chunk without data. The last one delivers the result.
    /// @param position Where the chunks begin, with `index`: what `delivery` says.
    function showOutputs(
        JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint64 position,
        uint32 index,
        IDemands.Answer[] calldata chunks
    ) external;

    /// @notice Of the current attempt at a slot.
    function delivery(JobId jobId, uint64 batch, uint8 slot) external view returns (Delivery memory);
}
