import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { SHALLOW } from "../../client/events/depth.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import { blockAt, newestBlock } from "../../client/head.ts";
import type { WriteOptions } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { hasCode } from "../../errors/has-code.ts";
import { hasSoleValidator } from "../../extensions/rpc.ts";
import { operations } from "../../outages/operation.ts";
import { throughOutage } from "../../outages/retry.ts";
import { hasMembers } from "../../protocol/own-chain.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { ZERO_HASH } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { nextLook, pollUntilFound, TOGETHER_MS } from "../../rpc/poll.ts";
import { getJobState } from "./job-state.ts";
import type { Candidate } from "./outputs.ts";
import { candidatesOf, Places } from "./outputs.ts";
import type { Progress } from "./progress.ts";
import { progressOf } from "./progress.ts";
import { Sponsoring } from "./sponsoring.ts";
import type { WaitOptions } from "./waiting.ts";
import { retryOptionsOf, StallTimeouts } from "./waiting.ts";

/** What a look at the chain tells of a job; the same object as long as that is the same. */
export interface Look {
  readonly state: JobState;
  readonly progress: Progress;
  /** Unix seconds of the chain. */
  readonly now: number;
}

/** Seconds, from any start. */
export const clock = (): number => performance.now() / 1000;

/** In the middle of a longer job nothing waits for the next block, so it is polled less often. */
function pollingPause(pollingMs: number, progress: Progress | undefined, seconds: number): number {
  if (progress === undefined || progress.closed || progress.waiting === 0) return pollingMs;
  const isMidway = progress.revealed + progress.settled > 0;
  return isMidway && seconds > 5 ? Math.max(pollingMs, Math.min(5 * pollingMs, 500)) : pollingMs;
}

const lostJob = (jobId: JobId): Error =>
  failure("JOB_UNKNOWN", `Job ${jobId} no longer exists: the network has gone back to a time before it was posted.`, {
    hint: "This happens when a network is restored from a backup, or started afresh. Run the same command or program again.",
  });

/** Reads one job from the chain. All who follow it share its polls, and only new blocks are read again. */
export class JobTracker {
  readonly #client: Client;
  readonly #id: JobId;
  /** The first block that can be about the job, if that is known. */
  readonly #fromBlock: number | undefined;
  readonly #sponsoring: Sponsoring | undefined;
  readonly #onPoll: (options: WaitOptions) => unknown;
  #state: JobState | undefined;
  /** The last poll, and when it began, in milliseconds from any start. */
  #look: { readonly at: number; readonly found: Promise<Look> } | undefined;
  #found: Look | undefined;

  /** @param onPoll Awaited after each poll. What it throws ends all following. */
  constructor(
    client: Client,
    { jobId, spec, log }: Pick<PostedJob, "jobId" | "spec"> & Partial<Pick<PostedJob, "log">>,
    onPoll: (options: WaitOptions) => unknown,
  ) {
    this.#client = client;
    this.#id = jobId;
    this.#onPoll = onPoll;
    this.#sponsoring = spec.project === ZERO_HASH ? undefined : new Sponsoring(client, spec);
    // After a reorganisation, it may be posted again in an earlier block.
    this.#fromBlock = log && Math.max(client.deployment.block, log.blockNumber - SHALLOW);
  }

  async state(options: { signal?: AbortSignal | undefined } = {}): Promise<JobState> {
    const known = { from: this.#state, fromBlock: this.#fromBlock };
    const reading = getJobState(this.#client, { jobId: this.#id, ...known, signal: options.signal });
    this.#state = await reading.catch(async (error: unknown) => {
      throw hasCode(error, "JOB_UNKNOWN") && !(await this.#mayBeBehind()) ? lostJob(this.#id) : error;
    });
    return this.#state;
  }

  /** The state as far as it is about one batch: whoever follows the job has all, others read no more than they need. */
  stateOf(batch: bigint, signal: AbortSignal | undefined): Promise<JobState> {
    if (this.#state !== undefined) return this.state({ signal });
    return getJobState(this.#client, { jobId: this.#id, batch, fromBlock: this.#fromBlock, signal });
  }

  /** The state at a block or later: a node that lags tells an older one. */
  async stateSince(block: number, { signal }: WriteOptions): Promise<JobState> {
    const look = async (): Promise<JobState | undefined> => {
      const state = await this.state({ signal });
      return state.block >= block ? state : undefined;
    };
    return (await pollUntilFound(look, this.#client.pollingMs, signal)) ?? this.state({ signal });
  }

  /** The root of a batch that is accepted or leads, and where its outputs are said to be. */
  async published(
    batch: bigint,
    signal: AbortSignal | undefined,
  ): Promise<[candidate: Candidate, hints: readonly string[]] | undefined> {
    const isSettled = this.#state?.batches.get(batch)?.status === "settled"; // which ends it
    const known = isSettled ? this.#state : undefined;
    const { batches, ...state } = known ?? (await this.stateOf(batch, signal));
    const found = batches.get(batch);
    const only = new Map(found && [[batch, found]]);
    const [candidate] = candidatesOf({ ...state, batches: only }, false);
    if (candidate === undefined) return undefined;
    const events = state.timeline.filter((event) => "batch" in event && event.batch === batch);
    return [candidate, new Places(events).of(batch, candidate.root)];
  }

  /**
   * Its state now and whenever there are new blocks, until it is done.
   *
   * @param goesOn Whether to go on after that.
   */
  async *follow(options: WaitOptions, goesOn = false): AsyncGenerator<Look, void, undefined> {
    const { signal, timeouts = {} } = options;
    const stalls = new StallTimeouts(timeouts, clock());
    const retrying = retryOptionsOf(this.#client, timeouts);
    const end = clock() + (timeouts.total ?? Infinity);
    const began = clock();
    const pause = (): number => pollingPause(this.#client.pollingMs, this.#found?.progress, clock() - began);
    for (; ; await nextLook(pause(), signal)) {
      const look = await throughOutage(() => this.#lookTogether(signal), signal, retrying).catch(
        async (error: unknown) => {
          const isBehind = hasCode(error, "JOB_UNKNOWN") && (await this.#mayBeBehind());
          if (!isBehind || clock() > end) throw error;
        },
      );
      await this.#onPoll(options);
      if (look === undefined) continue;
      options.onAnswer?.();
      yield look;
      const { state, progress } = look;
      if (progress.done && !goesOn) return;
      if (!progress.done) await this.#sponsoring?.moveOn(look.now, signal);
      const late = stalls.check(progress, state, clock());
      if (late !== undefined) throw late;
    }
  }

  /** Several validators undo no block. One that lacks the job's is behind, and stays so while their network stands still. */
  async #mayBeBehind(): Promise<boolean> {
    return hasMembers(this.#client.deployment) && !(await hasSoleValidator(this.#client));
  }

  /** One look for all who follow the job at this moment. */
  #lookTogether(signal: AbortSignal | undefined): Promise<Look> {
    const at = performance.now();
    if (this.#look === undefined || at - this.#look.at >= TOGETHER_MS) this.#look = { at, found: this.#lookOnce() };
    const { found } = this.#look;
    return abortable(operations.share?.(this.#client, found) ?? found, signal);
  }

  async #lookOnce(): Promise<Look> {
    const state = await this.state();
    const newest = await newestBlock(this.#client, this.#client.pollingMs); // that of the state, mostly
    // By a later time what was done in between would seem to have run out.
    const block = newest.number === state.block ? newest : await blockAt(this.#client, state.block);
    const now = block?.timestamp ?? this.#found?.now ?? newest.timestamp;
    if (this.#found?.state !== state || this.#found.now !== now) {
      this.#found = { state, now, progress: progressOf(state, now) };
    }
    return this.#found;
  }
}
