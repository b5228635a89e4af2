// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

import {IMarketAnnex} from "./IMarketAnnex.sol";
import {IMarketCore} from "./IMarketCore.sol";
import {IMarketPrepaid} from "./IMarketPrepaid.sol";

/// @title The market: jobs are posted, claimed, run, revealed, settled and paid here
/// @notice A requester posts a job: one program, many tasks, a budget in CON. Workers claim batches of tasks, commit to
/// their results, reveal them, and are paid by metered steps.
///
/// A job's specification is not stored: `jobId` is its hash, and every call that needs it brings it along.
///
/// A batch is first filled with commitments, while nothing is public, and then revealed; from its first reveal on
/// nobody new is let in. Legal transitions of a batch (every other pair reverts):
///
/// | from | to | by |
/// |---|---|---|
/// | Open | Revealed | `reveal` of the last one that committed; `settle`, others withheld theirs |
/// | Revealed | Settled | `settle`, the window over: one result stands, or votes have a quorum |
/// | Revealed | Refunded | `settle`, the window over: results differ, without a quorum or a challenge |
/// | Open | Open, Refunded | `settle`, too few committed for a quorum: the next round, or `onNoQuorum` = Refund |
/// | Open, Revealed | Open | `refute` or `settle`, the last result that stood is refuted: as if it was never claimed |
/// | Revealed | Revealed | `refute` or `settle`, another one stands: its window begins again |
/// | Open, Revealed | Refunded | `settle` under a void resolver, of what was not due before |
///
/// Legal transitions of an assignment:
///
/// | from | to | by |
/// |---|---|---|
/// | None, Released, Expired, Refuted | Claimed | `claim`, `claimFree`, the next turn of the slot |
/// | Claimed | Committed | `commit`, `claimAndCommit`, `claimFreeAndCommit` |
/// | Claimed | Released | `release` or `handBack` by its holder; a backup's `claimAndCommit`, `claimFreeAndCommit` |
/// | Claimed | Expired | `expire`, a claim that displaces it, or `settle` |
/// | Committed | Revealed | `reveal` |
/// | Committed | Refuted | `settle`, not revealed in time |
/// | Committed | Released | `settle`, too few committed for a quorum of votes |
/// | Revealed | Paid | `settle`, in full; under a void resolver each one that can be a result |
/// | Revealed | Refuted | `refute`; `settle` of a result that cannot be, or that was outvoted |
/// | Revealed | Released | `settle`, results differ and nobody is known to be right |
/// | Claimed, Committed, Revealed | Released | `settle` under a void resolver, of all others |
///
/// A result is a root with its total steps. A root of zero, or more steps than the batch's limits allow, is none.
///
/// A batch that everybody left before anything was committed is as if it was never claimed: its reservation is free. A
/// batch that somebody has committed to can be filled to its end, whatever becomes of its job.
///
/// Structs, enums, events and errors are in `IMarketTypes`. The market's code is in several contracts, which all
/// run on the storage of the first: whoever calls need not know.
interface IJobMarket is IMarketCore, IMarketAnnex, IMarketPrepaid {}
