// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IMarketTypes} from "./IMarketTypes.sol";
import {JobId} from "../types/Types.sol";

/// @title The market for those who pay for jobs
interface IMarketPaying is IMarketTypes {
    /// @notice Adds to a job's budget; anyone may, and becomes one of its payers. A job's money is spent in the order
    /// in which it came: this pays only for what is claimed once all that came before is spent or reserved. A job that
    /// is judged by votes takes money from its requester alone. Payers can take turns 64 times. A job that pays no
    /// fees takes none this way.
    function fund(JobSpec calldata spec, uint96 amount) external;

    /// @notice As `fund`; only the pot of the job's project, as the fee receiver names it.
    function fundByPot(JobSpec calldata spec, uint96 amount) external;

    /// @notice Closes a job; only a pot that has paid for it. Batches that are claimed run on.
    function closeByPot(JobId jobId) external;

    /// @notice Closes a job: no batch is begun any more, what is free goes back to the payers, the requester's share at
    /// once. The requester at any time; anyone after the posting deadline. Batches that are claimed run on.
    function close(JobSpec calldata spec) external;

    /// @notice Pays a payer what of its money a closed job has not spent and not reserved; anyone may call, again and
    /// again as reservations come back.
    function refund(JobSpec calldata spec, address payer) external;
}
