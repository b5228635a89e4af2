import { isOutage } from "../../outages/retry.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { Downloads, type DownloadsOptions } from "../track/downloads.ts";
import { bytesOf, mayHaveSegments, type TaskResult } from "../track/outputs.ts";
import { isAllRevealed } from "../track/progress.ts";
import type { Suspects } from "../track/suspects.ts";
import type { Look } from "../track/tracker.ts";
import type { CheckOptions } from "../verify/options.ts";
import { type CheckedJob, SpotChecker } from "../verify/spot-checker.ts";
import { HeldResults } from "./held-results.ts";

/** Bytes of results that may wait for the reader or for their checks before downloads pause. */
const WAITING_BYTES = 128 * 2 ** 20;

/** A job whose results are read. */
export interface FollowedJob extends Pick<CheckedJob, "id" | "spec" | "source" | "runtime" | "lab"> {
  /** Its state at each look at the chain, without end. */
  readonly looks: (signal: AbortSignal) => AsyncIterator<Look>;
  /** Its failure ends the reading. */
  readonly suspects: (state: JobState, signal: AbortSignal) => Promise<Suspects>;
  readonly fetch: (...asked: [...Parameters<DownloadsOptions["fetch"]>, AbortSignal]) => Promise<readonly TaskResult[]>;
}

export interface ReadOptions extends Pick<DownloadsOptions, "final" | "timeout"> {
  readonly check: CheckOptions | false;
  /** Whether final results are checked as soon as they are revealed, in time for a challenge. Such a reader also does without offline workers. */
  readonly checksEarly: boolean;
  readonly untilRevealed: boolean;
  readonly signal: AbortSignal | undefined;
}

/**
 * The results of a job, until no further one can come. Looks at the chain, downloads and checks run at the same time. The
 * chain is polled only while the reader asks for results.
 */
export async function* readResults(
  job: FollowedJob,
  options: ReadOptions,
): AsyncGenerator<TaskResult, void, undefined> {
  const { final, timeout, check, untilRevealed } = options;
  const over = new AbortController();
  const signal = AbortSignal.any([over.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  let changed = Promise.withResolvers<void>();
  const onChange = (): void => changed.resolve();
  signal.addEventListener("abort", onChange);
  const ready: (readonly TaskResult[])[] = [];
  let readyBytes = 0;
  const deliver = (results: readonly TaskResult[]): void => {
    if (results.length > 0) ready.push(results);
    readyBytes += bytesOf(results);
    onChange();
  };
  const held = options.checksEarly && final && check !== false && !untilRevealed ? new HeldResults() : undefined;
  const emit = (results: readonly TaskResult[]): void => {
    if (held === undefined) deliver(results);
    else held.add(results);
    onChange();
  };
  // A signal for each download: Node warns of many listeners on one.
  const fetch: DownloadsOptions["fetch"] = (...asked) => job.fetch(...asked, AbortSignal.any([signal]));
  const downloads = new Downloads({ final, timeout, onChange, fetch, mayPrefetch: held && (() => !held.isFull) });
  const hooks = { emit, onChange, onError: (error: unknown) => over.abort(error), signal };
  // A contract that is called back needs every result on chain, and a long run replaces its own segments.
  const needsWorkers = job.spec.callback !== NOBODY || mayHaveSegments(job.spec);
  const backsUpOffline = options.checksEarly && check !== false && check.backup === undefined && !needsWorkers;
  const checked: CheckedJob = {
    ...job,
    ...hooks,
    final,
    backsUpOffline,
    fetch: (batch, root) => downloads.again(batch, root),
  };
  const checker = check === false ? undefined : new SpotChecker(checked, check);
  // Suspects are looked up at the start, when all results are revealed, and at the end. No result is taken meanwhile.
  let [lookedUpAt, lookups] = ["", 0];
  const lookFailed = new AbortController();
  const lookUpSuspects = async (state: JobState, stage: string): Promise<void> => {
    if (checker === undefined || stage === lookedUpAt) return;
    [lookedUpAt, lookups] = [stage, lookups + 1];
    const suspects = await job.suspects(state, AbortSignal.any([signal, lookFailed.signal]));
    lookups--;
    if (!signal.aborted) checker.suspect(suspects);
    onChange();
  };
  const looks = job.looks(signal);
  let next: PromiseSettledResult<IteratorResult<Look>> | "asked" | undefined;
  let isDone = false;
  let isFinished = (final && held === undefined) || untilRevealed;
  try {
    for (;;) {
      signal.throwIfAborted();
      changed = Promise.withResolvers();
      if (typeof next === "object" && next.status === "fulfilled") {
        const { state, progress } = next.value.value as Look;
        const batches = downloads.see(state);
        held?.see(batches);
        checker?.see(state, batches, progress);
        lookUpSuspects(state, progress.done ? "end" : isAllRevealed(progress) ? "revealed" : "start").catch(
          hooks.onError,
        );
        [isDone, next] = [progress.done || (untilRevealed && isAllRevealed(progress)), undefined];
        isDone ||= backsUpOffline && checker?.isBackedUp === true;
      }
      const hasRoom = checker === undefined ? ready.length === 0 : readyBytes + checker.heldBytes < WAITING_BYTES;
      for (const { candidate, results } of hasRoom && lookups === 0 ? downloads.take() : []) {
        if (checker === undefined) emit(results);
        else checker.arrive(candidate, results);
      }
      const isOver = isDone && downloads.isIdle && lookups === 0;
      if (isOver && !isFinished) checker?.finish();
      if (isOver || (typeof next === "object" && !downloads.isBusy)) checker?.drain();
      isFinished ||= isOver;
      for (const results of held?.take((batch) => lookups === 0 && checker?.isCertain(batch) === true, isOver) ?? [])
        deliver(results);
      const isQuiet = ready.length === 0 && lookups === 0 && checker?.isIdle !== false;
      // Results that were revealed before a timeout or an outage are still handed out.
      if (typeof next === "object" && isQuiet && !isOver && !downloads.isBusy)
        throw (next as PromiseRejectedResult).reason;
      if (next === undefined && !(isOver && isQuiet)) {
        next = "asked";
        void Promise.allSettled([looks.next()]).then(([look]) => {
          next = look;
          // After a timeout the chain still answers, and the revealed results need the look-up.
          if (look.status === "rejected" && isOutage(look.reason)) lookFailed.abort(look.reason);
          onChange();
        });
      }
      const results = ready.shift();
      readyBytes -= bytesOf(results ?? []);
      yield* results ?? [];
      checker?.tellProgress(ready.length === 0 && lookups === 0 && downloads.isIdle && held?.isEmpty !== false);
      if (isOver && isQuiet) return;
      if (results === undefined) await changed.promise;
    }
  } finally {
    over.abort();
  }
}
