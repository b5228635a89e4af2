import type { Client } from "../../client/client.ts";
import { openedPaths } from "../../dispute/demand/search.ts";
import { type Examination, examine } from "../../dispute/examine.ts";
import type { PlayedGame } from "../../dispute/player/player-types.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import { sum } from "../../protocol/amounts.ts";
import { current } from "../../protocol/batch.ts";
import type { AssignmentRef } from "../../protocol/dispute.ts";
import { type Address, type Hex, NOBODY, type ResultRoot, sameAddress } from "../../protocol/primitives.ts";
import type { AssignmentState, BatchState, JobState } from "../../protocol/state.ts";
import type { Storages } from "../../storage/storages.ts";
import { Places } from "../track/outputs.ts";
import { type ChallengeOptions, type ChallengeProgress, challengeResults, type Withheld } from "./challenge.ts";
import { challengeEnd } from "./contest.ts";

/** What to verify, and what to do about it. */
export interface VerifyOptions extends ChallengeOptions {
  /** Part of each batch's tasks that is computed again, above 0 and at most 1; all if left out. */
  readonly share?: number | undefined;
  /** Only results of these batches; all if left out. */
  readonly batches?: readonly bigint[] | undefined;
  /** Only batches that workers of these owners have claimed; all if left out. */
  readonly owners?: readonly Address[] | undefined;
  /** Of long tasks, verifies only the segments in this job. */
  readonly segment?: boolean | undefined;
  /** Which tasks are drawn; random if left out. */
  readonly seed?: Hex | undefined;
  /** Consent to challenge what is wrong and to play the games to their end; takes bonds. Nothing is sent if left out. */
  readonly challenge?: boolean | undefined;
  /** Runs the tasks, where somebody has better means than this thread: a browser its worker. */
  readonly run?: DisputeSource["run"] | undefined;
  readonly onProgress?: ((progress: VerifyProgress) => void) | undefined;
}

/** How far verifying is. */
export type VerifyProgress =
  | { readonly stage: "computing"; readonly batch: bigint; readonly done: number; readonly tasks: number }
  | { readonly stage: "verified"; readonly result: VerifiedResult }
  | ChallengeProgress;

/** One result that was looked at: what one worker revealed for one batch. That of a later segment has another `jobId`. */
export interface VerifiedResult extends AssignmentRef, Omit<Examination, "ask" | "truth"> {
  /** Set if it counts as `withheld` only because it is a final segment, whose run no longer keeps the checkpoint before it. */
  readonly isReleased?: boolean;
  readonly owner: Address;
  readonly status: AssignmentState["status"];
  /** Numbers in the job of the tasks that are wrong. */
  readonly tasks: readonly bigint[];
  /** What finding a wrong position takes, where it is wrong (`ask`) and its leaves are withheld. */
  readonly withheld: Withheld | undefined;
  /** Where it is wrong: the true leaves that were computed, by position. */
  readonly truth?: Examination["truth"] | undefined;
  /**
   * Unix seconds until which it can be challenged; 0 while the window has not begun, because other results of the batch
   * are not there yet; undefined if it cannot be: votes decide, or it is over.
   */
  readonly challengeUntil: number | undefined;
}

/** What verifying a job found. */
export interface Verification {
  readonly results: readonly VerifiedResult[];
  readonly recomputed: number;
  readonly steps: bigint;
  readonly seconds: number;
  /** Results that are wrong, or that are withheld or released and cannot be told right. */
  readonly wrong: readonly VerifiedResult[];
  /** Games that were played, with their ends. */
  readonly games: readonly PlayedGame[];
}

/** Computes revealed results of a job again, and challenges what is wrong if that is wanted. */
export async function verifyJob(
  client: Client,
  storages: Storages,
  stored: DisputeSource,
  state: JobState,
  options: VerifyOptions,
): Promise<Verification> {
  const { challenge = false, signal } = options;
  const started = performance.now();
  const source: DisputeSource = options.run === undefined ? stored : { ...stored, run: options.run };
  const places = new Places(state.timeline);
  const results: VerifiedResult[] = [];
  for (const batch of chosenBatches(state, options)) {
    for (const assignment of revealed(batch)) {
      signal?.throwIfAborted();
      const result = await verifyOne(client, storages, source, state, places, batch, assignment, options);
      options.onProgress?.({ stage: "verified", result });
      results.push(result);
    }
  }
  const wrong = results.filter(({ verdict }) => verdict === "wrong" || verdict === "ask" || verdict === "withheld");
  const games = challenge ? await challengeResults(client, source, state.spec, wrong, options) : [];
  return {
    results,
    recomputed: results.reduce((sum, result) => sum + result.recomputed, 0),
    steps: sum(results.map(({ steps }) => steps)),
    seconds: (performance.now() - started) / 1000,
    wrong,
    games,
  };
}

export function chosenBatches(state: JobState, { batches, owners }: VerifyOptions): BatchState[] {
  const isTheirs = ({ owner }: AssignmentState): boolean => owners?.some((one) => sameAddress(one, owner)) === true;
  return [...state.batches.values()]
    .filter(({ batch }) => batches?.includes(batch) !== false)
    .filter(({ assignments }) => owners === undefined || assignments.some(isTheirs))
    .sort((a, b) => Number(a.batch - b.batch));
}

/** Results that say something: revealed ones, and those that were paid. */
export function revealed(batch: BatchState): AssignmentState[] {
  return current(batch).filter(({ resultRoot, status }) => {
    return resultRoot !== undefined && (status === "revealed" || status === "paid");
  });
}

async function verifyOne(
  client: Client,
  storages: Storages,
  source: DisputeSource,
  { jobId, spec }: JobState,
  places: Places,
  whole: BatchState,
  assignment: AssignmentState,
  { share, seed, onProgress, signal }: VerifyOptions,
): Promise<VerifiedResult> {
  const { batch, firstTask, count } = whole;
  const { slot, turn, resultRoot: root, totalSteps, owner, status } = assignment;
  const ref = { jobId, batch, slot, turn };
  const judged = spec.resolver !== NOBODY;
  const found: Examination = await examine({
    source,
    ref,
    root: root as Hex,
    totalSteps: totalSteps ?? 0n,
    hints: places.of(batch, root as ResultRoot),
    storages,
    share,
    seed,
    shown: judged ? await openedPaths(client, ref, { resolver: spec.resolver, count, signal }) : [],
    signal,
    onProgress: ({ done, tasks }) => onProgress?.({ stage: "computing", batch, done, tasks }),
  });
  const { verdict, wrong, recomputed, steps, seconds, truth } = found;
  return {
    ...ref,
    owner,
    status,
    verdict,
    tasks: wrong.filter((position) => position < BigInt(count)).map((position) => firstTask + position),
    wrong,
    withheld: verdict === "ask" ? { root: root as Hex, totalSteps: totalSteps ?? 0n, truth } : undefined,
    ...(verdict === "wrong" && { truth }),
    recomputed,
    steps,
    seconds,
    challengeUntil: await challengeEnd(client, { spec }, whole, assignment, signal),
  };
}
