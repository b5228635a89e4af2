/** Reads or follows the logs of a job. Loaded on demand. */

import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { blockAt } from "../../client/head.ts";
import { chainTime } from "../../client/time.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { lab } from "../../extensions/requester.ts";
import { isOutage } from "../../outages/retry.ts";
import type { Address } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import { type Backup, planBackups } from "../pools/backup-plan.ts";
import { holdersIn, watchOffline } from "../track/liveness.ts";
import { isDone, isOver } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";
import { JobFamily, type LogAccess } from "./family.ts";
import type { LogSource } from "./source.ts";
import type { LogEntry, LogOptions } from "./types.ts";

const POLL_MS = 1_000;
/** Polls between two searches for checks and backups. */
const SEARCH_POLLS = 3;
/** Further polls after a job's end: for its checks to begin, and at most for logs that are slower than their results. */
const LAST_POLLS = { least: 3, most: 8 } as const;
/** The age of a result from which its log is no longer waited for. */
const RECENT_SECONDS = 60;
/** As long as a requester waits for a check. One whose requester has left may stay open for a day. */
const CLAIM_SECONDS = 300;

/** As `Job.logs`. */
export async function* readLogs(
  job: JobView,
  access: LogAccess,
  options: LogOptions,
): AsyncGenerator<LogEntry, void, undefined> {
  if ((await job.traits(options)).isDeterministic) {
    throw failure("ARGUMENT_INVALID", "This is a WebAssembly job, and workers keep logs only of containers.", {
      hint: `A task gives the same standard error on any machine: run \`conun job explain ${job.id.slice(0, 10)} ${options.task ?? 0} --replay\`, or call \`job.replay\`.`,
    });
  }
  const left = new AbortController();
  const signal = AbortSignal.any([left.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  try {
    const family = await JobFamily.of(job, access, { ...options, signal });
    const reader = new FamilyReader(job.client, family, signal);
    yield* options.follow === true ? reader.follow() : reader.readAll(options.isBrief === true);
    for (const source of family.sources) yield* source.partials(Number.POSITIVE_INFINITY);
  } finally {
    left.abort();
  }
}

/** Whether more logs are to be expected of a job. @param backups Undefined for a trial, check or backup. */
function isActive(state: JobState, backups: Backup[] | undefined, offline: ReadonlySet<Address>, now: number): boolean {
  if (isDone(state, now)) return false;
  if (backups !== undefined && planBackups(state, backups, { offline, owners: [] }).isComplete) return false;
  const awaitsWorkers = backups !== undefined && !isOver(state, now);
  return awaitsWorkers || holdersIn(state).some((operator) => !offline.has(operator));
}

class FamilyReader {
  readonly #client: Client;
  readonly #family: JobFamily;
  readonly #signal: AbortSignal;
  readonly #offline = new Map<LogSource, ReturnType<typeof watchOffline>>();

  constructor(client: Client, family: JobFamily, signal: AbortSignal) {
    this.#client = client;
    this.#family = family;
    this.#signal = signal;
  }

  async *readAll(isBrief: boolean): AsyncGenerator<LogEntry, void, undefined> {
    yield* this.#read(true);
    if (!isBrief) yield* this.#readLateEnds();
  }

  /** Once it has read anything, it waits for the end of any outage. */
  async *follow(): AsyncGenerator<LogEntry, void, undefined> {
    const { sources } = this.#family;
    for (let polls = 0, pollsLeft = 1; ; polls++) {
      try {
        yield* this.#read(polls % SEARCH_POLLS === 0 || pollsLeft < LAST_POLLS.least);
        pollsLeft = (await this.#isActive()) ? LAST_POLLS.least : pollsLeft - 1;
        if (pollsLeft <= 0) return yield* this.#readLateEnds();
      } catch (error) {
        const isPassing = isOutage(error) || (error instanceof ConunError && error.code === "JOB_UNKNOWN");
        if (!isPassing || sources[0]?.state === undefined) throw error;
      }
      for (const source of sources) yield* source.partials(performance.now());
      await sleep(POLL_MS, this.#signal);
    }
  }

  /** @param isThorough Also looks for new jobs of the family, and reads those that have ended. */
  async *#read(isThorough: boolean): AsyncGenerator<LogEntry, void, undefined> {
    for (const source of this.#family.sources) {
      const { state } = source;
      if (!isThorough && state?.closed && holdersIn(state).length === 0 && !source.lacksEnds) continue;
      do yield* source.read(this.#signal);
      while (source.feed.hasMore);
      if (isThorough) await this.#family.findChildren(source);
    }
  }

  async *#readLateEnds(): AsyncGenerator<LogEntry, void, undefined> {
    for (let polls = 0; polls < LAST_POLLS.most && (await this.#expectsEnds()); polls++) {
      await sleep(POLL_MS, this.#signal);
      yield* this.#read(false);
    }
  }

  /** Whether the logs of recent results may still be on their way. */
  async #expectsEnds(): Promise<boolean> {
    for (const { lacksEnds, state } of this.#family.sources) {
      const revealed = state?.timeline.findLast(({ name }) => name === "ResultRevealed");
      if (!lacksEnds || revealed === undefined) continue;
      const block = await blockAt(this.#client, revealed.log.blockNumber);
      if ((await chainTime(this.#client)) - (block?.timestamp ?? 0) < RECENT_SECONDS) return true;
    }
    return false;
  }

  /** Whether a check, a redo or a backup is young, and no worker has taken it yet. */
  async #awaitsClaim(state: JobState, now: number): Promise<boolean> {
    if (isOver(state, now) || state.batches.size >= batchCount(state.spec)) return false;
    return now - ((await blockAt(this.#client, state.postedBlock))?.timestamp ?? 0) < CLAIM_SECONDS;
  }

  async #isActive(): Promise<boolean> {
    const now = await chainTime(this.#client, this.#signal);
    const names = await lab.names(this.#client, this.#signal);
    for (const source of this.#family.sources) {
      const { parts, state } = source;
      if (state === undefined) return true;
      const offlineIn = this.#offline.get(source) ?? watchOffline(parts.job, this.#signal);
      this.#offline.set(source, offlineIn);
      if (isActive(names.withStop(state), this.#family.backupsOf(source), offlineIn(state), now)) return true;
      if (await this.#awaitsClaim(names.withStop(state), now)) return true;
    }
    return false;
  }
}
