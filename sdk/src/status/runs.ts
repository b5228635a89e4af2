/** How the tasks of one job have ended, and where and when they ran, for a reader who downloads no outputs. */
import { isSuspended, trapName } from "@conun/vm/internal";
import { mapAtOnce } from "../concurrent.ts";
import { hasStoredOutput } from "../files/stored-output.ts";
import { decodePiece, type TaskEnd } from "../logs/chunk.ts";
import { fetchLogPage, logServicesOf } from "../logs/http.ts";
import { isPrivate } from "../private/spec.ts";
import { type Address, address, sameAddress } from "../protocol/primitives.ts";
import { batchOf, batchRange } from "../protocol/spec.ts";
import type { BatchState, JobState } from "../protocol/state.ts";
import { LogFeed } from "../requester/logs/feed.ts";
import { tasksOf } from "../requester/pools/backup-plan.ts";
import { fetchLeaves } from "../requester/track/fetch-leaves.ts";
import { type Candidate, candidateOf, Places } from "../requester/track/outputs.ts";
import { CONTAINER_STEPS_PER_SECOND } from "../runtimes/container-program.ts";
import { CONTAINER_LIMITS } from "../runtimes/container-result.ts";
import { mayBePublicContainer } from "../runtimes/metering.ts";
import type { TaskResult } from "../storage/codec/outputs-bundle.ts";
import type { Storage } from "../storage/storage.ts";
import { READS_AT_ONCE } from "./open-jobs.ts";
import { liveClaims } from "./tasks.ts";

/** Batches without logs whose results one reading asks for. The others follow in later readings. */
const LEAVES_PER_READ = 128;
/** Results that could not be had are asked for again after so long. */
const AGAIN_MS = 20_000;

/** An exit code other than zero, or the name of a trap such as `memoryLimit`. */
export type Cause = number | string;

/** One run of a task. It has `finished` if its result is encrypted, has expired, or is still to be read. */
export interface TaskRun {
  readonly task: number;
  readonly operator: Address;
  readonly state: "running" | "succeeded" | "failed" | "finished" | "interrupted";
  readonly cause?: Cause | undefined;
  /** False for a run that was interrupted, or whose task has its result from another run. */
  readonly counts: boolean;
  /** Running time, without pauses. */
  readonly seconds?: number | undefined;
  /** Unix seconds by its machine's clock, if its log tells them. */
  readonly startedAt?: number | undefined;
  readonly endedAt?: number | undefined;
}

type Ending = Pick<TaskRun, "state" | "cause" | "seconds" | "startedAt" | "endedAt">;

function endingOfLog({ exitCode, exceeded, seconds }: TaskEnd): Ending {
  const cause = exceeded === undefined ? exitCode : trapName(CONTAINER_LIMITS[exceeded].code);
  if (cause === undefined) return { state: "interrupted" };
  return cause === 0 ? { state: "succeeded", seconds } : { state: "failed", cause, seconds };
}

function endingOfResult(result: Omit<TaskResult, "output">, isContainer: boolean): Ending {
  const { kind, code, steps } = result;
  const seconds = isContainer ? Number(steps) / CONTAINER_STEPS_PER_SECOND : undefined;
  if (isSuspended(result)) return { state: "finished" };
  if (hasStoredOutput(result) || (kind === "halted" && code === 0)) return { state: "succeeded", seconds };
  return { state: "failed", cause: kind === "halted" ? code : trapName(code), seconds };
}

/** Reads the ends of a job's logs, and for tasks without one the heads of their results. Later readings fetch what is new. */
export class JobRuns {
  readonly #storage: Required<Pick<Storage, "describeOutputs">>;
  readonly #hint: string;
  readonly #feed: LogFeed | undefined;
  /** By task and the id of the run, oldest first. */
  readonly #logged = new Map<number, Map<string, Ending & { readonly operator: Address }>>();
  /** By result root: the endings of its batch, or when the last attempt to read them failed. */
  readonly #results = new Map<string, readonly Ending[] | number>();
  /** By task and operator. */
  readonly #starts = new Map<string, number | undefined>();

  /** @param job Its hint names only services that may be asked. */
  constructor({ jobId, hint, spec }: JobState, storage: Required<Pick<Storage, "describeOutputs">>) {
    this.#storage = storage;
    this.#hint = hint;
    this.#feed = mayBePublicContainer(spec) ? new LogFeed({ id: jobId, hint }, { onlyEnds: true }) : undefined;
  }

  /** @param now Unix seconds. */
  async read(state: JobState, now: number, signal: AbortSignal): Promise<TaskRun[]> {
    await this.#readLogs(signal);
    await this.#readResults(state, signal);
    const counting = new Map<number, TaskRun>();
    const add = (tasks: readonly number[], operator: Address, endingOf: (task: number) => Ending | undefined): void => {
      for (const task of tasks) {
        const run: TaskRun = { state: "running", ...endingOf(task), task, operator, counts: true };
        // A second machine may repeat a task, and the first to finish wins.
        if ((counting.get(task)?.state ?? "running") === "running") counting.set(task, run);
      }
    };
    for (const batch of state.batches.values()) {
      const candidate = candidateOf(state, batch, false);
      const author = authorOf(batch, candidate);
      if (author !== undefined) add(tasksOf(batch), author, (task) => this.#endingOf(task, author, candidate));
      for (const { operator } of author === undefined ? liveClaims(batch, now) : []) {
        add(tasksOf(batch), operator, (task) => this.#loggedEnding(task, operator));
      }
    }
    const others = [...this.#logged].flatMap(([task, runs]) => {
      const operator = counting.get(task)?.operator;
      const counted = operator && this.#loggedEnding(task, operator);
      const rest = task < state.spec.taskCount ? [...runs.values()].filter((run) => run !== counted) : [];
      return rest.map((run): TaskRun => ({ ...run, task, counts: false }));
    });
    return [...counting.values(), ...others];
  }

  /** When a task that still runs began, if its log tells. */
  async startOf(
    { jobId, spec }: JobState,
    { task, operator }: TaskRun,
    signal: AbortSignal,
  ): Promise<number | undefined> {
    const key = `${task} ${operator}`;
    // Of a batch, only one task runs at a time.
    if (this.#feed === undefined || batchRange(spec, batchOf(spec, task)).count > 1) return undefined;
    if (this.#starts.get(key) !== undefined) return this.#starts.get(key);
    const [url = ""] = logServicesOf({ hint: this.#hint });
    const page = await fetchLogPage(url, jobId, { after: 0, task, onlyEnds: false }, { signal }).catch(() => undefined);
    const last = page?.chunks.findLast((chunk) => sameAddress(chunk.operator, operator));
    this.#starts.set(key, last && !last.isEnd ? (await decodePiece(last))?.startedAt : undefined);
    return this.#starts.get(key);
  }

  async #readLogs(signal: AbortSignal): Promise<void> {
    if (this.#feed === undefined) return;
    do {
      // The results tell how tasks ended, too.
      for (const chunk of await this.#feed.read(signal).catch(() => [])) {
        const { end, startedAt, endedAt } = (await decodePiece(chunk)) ?? {};
        if (end === undefined) continue;
        const run = { ...endingOfLog(end), startedAt, endedAt, operator: address(chunk.operator) };
        this.#logged.set(chunk.task, (this.#logged.get(chunk.task) ?? new Map()).set(chunk.run, run));
      }
    } while (this.#feed.hasMore);
  }

  async #readResults(state: JobState, signal: AbortSignal): Promise<void> {
    if (isPrivate(state.spec)) return;
    const isDue = ({ batch, root }: Candidate): boolean => {
      const known = this.#results.get(root) ?? -Infinity;
      const author = authorOf(batch, { root }) as Address;
      const lacksLog = (task: number): boolean => this.#loggedEnding(task, author) === undefined;
      return typeof known === "number" && performance.now() > known + AGAIN_MS && tasksOf(batch).some(lacksLog);
    };
    const due = [...state.batches.values()].flatMap((batch) => candidateOf(state, batch, false) ?? []).filter(isDue);
    if (due.length === 0) return;
    const places = new Places(state.timeline);
    await mapAtOnce(READS_AT_ONCE, due.slice(0, LEAVES_PER_READ), async (candidate) => {
      const hints = places.of(candidate.batch.batch, candidate.root);
      const found = await fetchLeaves(candidate, hints, this.#storage, signal).catch(() => undefined);
      const endings = found?.leaves.map((leaf) => endingOfResult(leaf, this.#feed !== undefined));
      this.#results.set(candidate.root, endings ?? performance.now());
    });
  }

  #loggedEnding(task: number, operator: Address): Ending | undefined {
    const runs = [...(this.#logged.get(task)?.values() ?? [])];
    return runs.findLast((run) => run.state !== "interrupted" && sameAddress(run.operator, operator));
  }

  #endingOf(task: number, operator: Address, candidate: Candidate | undefined): Ending {
    const results = this.#results.get(candidate?.root ?? "");
    const result = typeof results === "object" ? results[task - Number(candidate?.batch.firstTask)] : undefined;
    return this.#loggedEnding(task, operator) ?? result ?? { state: "finished" };
  }
}

/** The operator whose result a batch has, or is about to reveal. */
function authorOf(batch: BatchState, candidate: Pick<Candidate, "root"> | undefined): Address | undefined {
  return batch.assignments.find(({ status, resultRoot }) =>
    candidate === undefined ? status === "committed" || status === "revealed" : resultRoot === candidate.root,
  )?.operator;
}
