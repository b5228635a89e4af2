import { isSuspended } from "@conun/vm/internal";
import { abortable } from "../../abort.ts";
import { getChainParameters } from "../../client/actions/market/rules.ts";
import { lab } from "../../extensions/requester.ts";
import { isPrivate } from "../../private/spec.ts";
import { lotteryBlocksOf } from "../../protocol/lottery.ts";
import { runtimeOf } from "../local/runtime.ts";
import type { JobGuard } from "../submit/early.ts";
import { fetchWithoutOutputs } from "../track/fetch-leaves.ts";
import { fetchResults } from "../track/fetch-results.ts";
import type { JobData } from "../track/job-data.ts";
import { withNodes } from "../track/nodes.ts";
import type { Candidate, TaskResult } from "../track/outputs.ts";
import { mayHaveSegments } from "../track/outputs.ts";
import { findSuspects } from "../track/suspects.ts";
import type { JobTracker } from "../track/tracker.ts";
import type { JobView } from "../types/job-view.ts";
import type { ResultsOptions } from "../types/results-options.ts";
import { DEFAULT_CONFIDENCE, isLocalConfidence } from "../verify/confidence.ts";
import type { CheckOptions } from "../verify/options.ts";
import { postedConfidence } from "./posted-confidence.ts";
import type { FollowedJob } from "./read.ts";
import { readResults } from "./read.ts";

export interface ReaderParts {
  readonly job: JobView;
  readonly tracker: JobTracker;
  readonly data: JobData;
  /** The tasks that ran on this machine before the job was posted, and those that still do. */
  readonly tried: CheckOptions["tried"];
  readonly trial: (Pick<CheckOptions, "running"> & Pick<JobGuard, "cleared">) | undefined;
}

/** Downloads and decrypts what the workers of one job have published. Every verifier reads through it. */
export class ResultReader {
  readonly #parts: ReaderParts;

  constructor(parts: ReaderParts) {
    this.#parts = parts;
  }

  /**
   * The results as they come, with local spot checks unless `check` is false. A checkpoint is a result like others here.
   *
   * @param checksEarly Whether final results are checked as soon as they are revealed, in time for a challenge.
   */
  async *read(options: ResultsOptions, checksEarly = false): AsyncIterable<TaskResult> {
    const { job, tracker, data, tried, trial } = this.#parts;
    const { final = true, check = {}, untilRevealed = false, signal, timeouts = {} } = options;
    const usesPosted = check !== false && check.confidence === undefined && check.share !== 0;
    const posted = usesPosted ? await postedConfidence(data, signal) : undefined;
    const named = (check || undefined)?.confidence ?? posted?.confidence;
    const trusted = await lab.trustFor(job, { ...options, check: check && { ...check, confidence: named } });
    const isLong = usesPosted && mayHaveSegments(job.spec) && (await job.longRun({ signal })) !== undefined;
    const hasDefault = usesPosted && trusted === undefined && !isLong;
    const confidence = named ?? (hasDefault ? DEFAULT_CONFIDENCE : undefined);
    const chain = confidence === undefined ? undefined : await getChainParameters(job.client, { signal });
    const checking = check && {
      ...check,
      confidence,
      lacksLottery: chain && lotteryBlocksOf(job.spec, chain) === 0,
      // A confidence that was asked for holds for a worker as a whole, so its pseudonyms must not spare it any check.
      redoesWorkers: check.redoesWorkers === true || named !== undefined,
      isLocal: isLocalConfidence(named),
      tried: check.tried ?? tried,
      running: check.running ?? trial?.running,
    };
    const followed: FollowedJob = {
      id: job.id,
      spec: job.spec,
      source: posted?.source ?? data.source(),
      runtime: runtimeOf(job.client),
      lab: trusted,
      looks: (either) => tracker.follow({ ...options, signal: either }, true),
      suspects: (state, either) => findSuspects(job.client, state, either),
      fetch: async (candidate, hints, either) =>
        withNodes(candidate, await this.#fetch(candidate, hints, options.outputs !== false, either)),
    };
    const results = readResults(followed, {
      final,
      checksEarly,
      untilRevealed,
      check: checking,
      timeout: timeouts.outputs,
      signal,
    });
    if (trial?.cleared === undefined) return yield* results;
    for await (const result of results) {
      if (!isSuspended(result)) await abortable(trial.cleared(), signal);
      yield result;
    }
  }

  /** The accepted or leading results of one batch; undefined if it has none. */
  async batch(batch: bigint, signal: AbortSignal | undefined): Promise<readonly TaskResult[] | undefined> {
    const place = await this.#parts.tracker.published(batch, signal);
    return place && withNodes(place[0], await this.#fetch(...place, true, signal ?? new AbortController().signal));
  }

  /** Checkpoints are not downloaded where the storage allows it, nor other outputs unless they are wanted. */
  async #fetch(
    candidate: Candidate,
    hints: readonly string[],
    wanted: boolean,
    signal: AbortSignal,
  ): Promise<readonly TaskResult[]> {
    const { job, data } = this.#parts;
    const storages = data.storages();
    if (isPrivate(job.spec)) {
      // Whoever cannot read the job learns that before any download.
      const keys = await data.keys(signal);
      const published = await fetchResults(job.spec, candidate, hints, storages, signal);
      return (await import("../../private/index.ts")).decryptResults(keys, candidate, published);
    }
    if (!wanted || mayHaveSegments(job.spec)) {
      const described = await fetchWithoutOutputs(candidate, hints, storages.storage, signal);
      if (described !== undefined && !wanted) return described;
      if (described?.every(isSuspended) && (await job.longRun({ signal })) !== undefined) return described;
    }
    return fetchResults(job.spec, candidate, hints, storages, signal);
  }
}
