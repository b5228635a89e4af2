/** How the tasks of one job have ended, and where and when they ran, for a reader who downloads no outputs. */
import { isSuspended, trapName } from "@conun/vm/internal";
import { mapAtOnce } from "../concurrent.ts";
import { hasStoredOutput } from "../files/stored-output.ts";
import { decodePiece } from "../logs/chunk.ts";
import { fetchLogPage, logServicesOf } from "../logs/http.ts";
import { isPrivate } from "../private/spec.ts";
import { type Address, sameAddress } from "../protocol/primitives.ts";
import { batchOf, batchRange } from "../protocol/spec.ts";
import type { BatchState, JobState } from "../protocol/state.ts";
import { tasksOf } from "../requester/pools/backup-plan.ts";
import { fetchLeaves } from "../requester/track/fetch-leaves.ts";
import { type Candidate, candidateOf, Places } from "../requester/track/outputs.ts";
import { CONTAINER_STEPS_PER_SECOND } from "../runtimes/container-program.ts";
import { mayBePublicContainer } from "../runtimes/metering.ts";
import type { TaskResult } from "../storage/codec/outputs-bundle.ts";
import type { Storage } from "../storage/storage.ts";
import { type Ending, LoggedRuns, type TaskRun } from "./logged-runs.ts";
import { READS_AT_ONCE } from "./open-jobs.ts";
import { liveClaims } from "./tasks.ts";

/** Batches without logs whose results one reading asks for. The others follow in later readings. */
const LEAVES_PER_READ = 128;
/** Results that could not be had are asked for again after so long. */
const AGAIN_MS = 20_000;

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
  readonly #logged: LoggedRuns | undefined;
  /** By result root: the endings of its batch, or when the last attempt to read them failed. */
  readonly #results = new Map<string, readonly Ending[] | number>();
  /** By task and operator. */
  readonly #starts = new Map<string, number | undefined>();

  /** @param job Its hint names only services that may be asked. */
  constructor({ jobId, hint, spec }: JobState, storage: Required<Pick<Storage, "describeOutputs">>) {
    this.#storage = storage;
    this.#hint = hint;
    this.#logged = mayBePublicContainer(spec) ? new LoggedRuns({ id: jobId, hint }) : undefined;
  }

  /** @param now Unix seconds. */
  async read(state: JobState, now: number, signal: AbortSignal): Promise<TaskRun[]> {
    await this.#logged?.read(signal);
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
    const others = [...(this.#logged?.byTask ?? [])].flatMap(([task, runs]) => {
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
    if (this.#logged === undefined || batchRange(spec, batchOf(spec, task)).count > 1) return undefined;
    if (this.#starts.get(key) !== undefined) return this.#starts.get(key);
    const [url = ""] = logServicesOf({ hint: this.#hint });
    const page = await fetchLogPage(url, jobId, { after: 0, task, onlyEnds: false }, { signal }).catch(() => undefined);
    const last = page?.chunks.findLast((chunk) => sameAddress(chunk.operator, operator));
    this.#starts.set(key, last && !last.isEnd ? (await decodePiece(last))?.startedAt : undefined);
    return this.#starts.get(key);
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
      const endings = found?.leaves.map((leaf) => endingOfResult(leaf, this.#logged !== undefined));
      this.#results.set(candidate.root, endings ?? performance.now());
    });
  }

  #loggedEnding(task: number, operator: Address): Ending | undefined {
    const runs = [...(this.#logged?.byTask.get(task)?.values() ?? [])];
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
