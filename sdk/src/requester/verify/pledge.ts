import { type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { LONGEST_TIMER_MS } from "../../abort.ts";
import { getAssignment, getWindowEnd } from "../../client/actions/market/batches.ts";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import type { WriteOptions } from "../../client/write.ts";
import { pledgeRoot } from "../../dispute/pledges.ts";
import { inOrder, recompute } from "../../dispute/recompute.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import type { AssignmentRef } from "../../protocol/dispute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { TxReceipt } from "../../transactions/record.ts";

/** How the right result is found out and pledged. */
export interface PledgeOptions extends Pick<WriteOptions, "signal" | "maxFeePerGas"> {
  /** True leaves that need not be computed again, by position. */
  readonly known?: ReadonlyMap<number, ResultLeaf> | undefined;
  /** Runs the tasks, where somebody has better means than this thread: a browser its worker. */
  readonly run?: DisputeSource["run"] | undefined;
}

/**
 * Computes the batch of a wrong result, and pledges its root. It gives up when half of the time for a challenge is over.
 *
 * @param isChallenged Whether a game runs already: that holds the result open, so the window sets no limit.
 * @returns Undefined where nothing was sent.
 */
export async function pledgeAgainst(
  client: Client,
  source: DisputeSource,
  { jobId, batch, slot, turn }: AssignmentRef,
  { known, run, signal, maxFeePerGas }: PledgeOptions = {},
  isChallenged = false,
): Promise<TxReceipt | undefined> {
  const held = await getAssignment(client, { jobId, batch, slot, signal });
  if (held.turn !== turn || held.status !== "revealed") return undefined;
  const material = await source.job(jobId, { signal });
  const seconds = isChallenged ? Number.POSITIVE_INFINITY : await secondsLeft(client, material.spec, batch, signal);
  if (seconds <= 0) return undefined;
  const late = AbortSignal.timeout(Math.min(LONGEST_TIMER_MS, Math.floor(seconds * 500)));
  const computing = { known, signal: signal === undefined ? late : AbortSignal.any([signal, late]) };
  const leaves = await recompute(run === undefined ? source : { ...source, run }, material, batch, computing).catch(
    (error: unknown) => (late.aborted ? undefined : Promise.reject(error)),
  );
  if (leaves === undefined) return undefined;
  const root = toHex(resultTree(inOrder(leaves)).root);
  return pledgeRoot(client, { jobId, batch, slot, turn, root, signal, maxFeePerGas });
}

async function secondsLeft(
  client: Client,
  spec: JobSpec,
  batch: bigint,
  signal: AbortSignal | undefined,
): Promise<number> {
  const end = await getWindowEnd(client, { spec, batch, signal });
  return end === 0 ? spec.challengeWindow : end - (await chainTime(client, signal));
}
