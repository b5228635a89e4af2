import { lab } from "../../extensions/requester.ts";
import { type LogCipher, mayHaveWarnings } from "../../logs/chunk.ts";
import type { StoredLogChunk } from "../../logs/http.ts";
import { type Address, address, sameAddress } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import type { AssignmentState, JobState } from "../../protocol/state.ts";
import { tasksOf } from "../pools/backup-plan.ts";
import type { JobView } from "../types/job-view.ts";
import { LogFeed } from "./feed.ts";
import { inReadingOrder, LogRuns } from "./runs.ts";
import type { LogEntry, LogOrigin } from "./types.ts";

/** Reads for which chunks wait for their claim: the reader's node may be behind the worker's. */
const CLAIM_READS = 10;

export interface SourceParts {
  readonly job: JobView;
  readonly purpose: LogOrigin["purpose"];
  /** The wanted tasks of this job, with their numbers in the original one. Undefined for all of the original's. */
  readonly tasks: ReadonlyMap<number, number> | undefined;
  readonly cipher: LogCipher | undefined;
  readonly onlyEnds: boolean;
  readonly isBrief: boolean;
  readonly numberRun: (task: number) => number;
}

type Waiting = StoredLogChunk & { readonly reads?: number };

const endKey = (operator: Address, task: number): string => `${operator} ${task}`;

const claimsOf = ({ batches, spec }: JobState, task: number): readonly AssignmentState[] =>
  batches.get(batchOf(spec, task))?.assignments ?? [];

/** Whether the chain shows that a task's result does not come from this operator. */
function isDiscarded(state: JobState, task: number, operator: Address): boolean {
  const claims = claimsOf(state, task);
  const results = claims.filter(({ status, resultRoot }) => status === "committed" || resultRoot !== undefined);
  const isOwn = (claim: AssignmentState): boolean => claim.operator === operator;
  return results.length > 0 ? !results.some(isOwn) : state.closed && !claims.some(isOwn);
}

/** The logs of one job on the chain: the original one, or one that runs some of its tasks again. */
export class LogSource {
  readonly parts: SourceParts;
  readonly feed: LogFeed;
  /** As of the last read. */
  state: JobState | undefined;
  /** Tasks that have exceeded their time limit. */
  readonly timedOut: Set<number> = new Set();
  readonly #finished = new Set<string>();
  readonly #runs = new LogRuns();
  #waiting: Waiting[] = [];
  #isTrusted = false;

  constructor(parts: SourceParts) {
    const { job, tasks, onlyEnds, isBrief } = parts;
    this.parts = parts;
    this.feed = new LogFeed(job, { task: tasks?.size === 1 ? [...tasks.keys()][0] : undefined, onlyEnds }, isBrief);
  }

  /** A task's number in the original job; undefined if it is not wanted. */
  originalOf(task: number): number | undefined {
    return this.parts.tasks === undefined ? task : this.parts.tasks.get(task);
  }

  /** Whether a task has a result, but the end of its author's log has not come. */
  get lacksEnds(): boolean {
    return [...(this.state?.batches.values() ?? [])].some((batch) => {
      const authors = batch.assignments.filter(({ resultRoot }) => resultRoot !== undefined);
      const hasEnd = (task: number): boolean => authors.some((one) => this.#finished.has(endKey(one.operator, task)));
      return authors.length > 0 && tasksOf(batch).some((task) => this.originalOf(task) !== undefined && !hasEnd(task));
    });
  }

  /** What is new, by task and run. */
  async *read(signal: AbortSignal): AsyncGenerator<LogEntry, void, undefined> {
    if (this.parts.tasks?.size !== 0) this.#waiting = this.#waiting.concat(await this.feed.read(signal));
    const state = await this.parts.job.state({ signal });
    this.state = state;
    for (const { reads = 0, ...chunk } of inReadingOrder(this.#waiting.splice(0))) {
      const operator = await this.#writerOf(state, chunk);
      if (operator !== undefined) yield* await this.#take(state, chunk, operator);
      else if (reads < CLAIM_READS) this.#waiting.push({ ...chunk, reads: reads + 1 });
    }
  }

  /** Unfinished lines that are due. */
  partials(now: number): Generator<LogEntry, void, undefined> {
    return this.#runs.partials(now);
  }

  /** The chunk's operator, if that has ever claimed its task. Up to 0.3.0, a trusted lab's runs needed no claim, so there the service's check counts. */
  async #writerOf(state: JobState, { operator, task }: StoredLogChunk): Promise<Address | undefined> {
    if (task >= state.spec.taskCount) return undefined;
    const claim = claimsOf(state, task).find((one) => sameAddress(one.operator, operator));
    if (claim !== undefined) return claim.operator;
    this.#isTrusted ||= await lab.isTrusted(this.parts.job.client, state.spec);
    return this.#isTrusted ? address(operator.toLowerCase()) : undefined;
  }

  async #take(state: JobState, chunk: StoredLogChunk, operator: Address): Promise<LogEntry[]> {
    const { cipher, isBrief, job, numberRun, onlyEnds, purpose } = this.parts;
    const task = this.originalOf(chunk.task);
    if (task === undefined || (isBrief && cipher === undefined && !mayHaveWarnings(chunk))) return [];
    const originOf = (): LogOrigin => ({ task, purpose, jobId: job.id, operator, run: numberRun(task) });
    const { end, entries = [] } = (await this.#runs.take(chunk, originOf, cipher)) ?? {};
    if (end?.seconds !== undefined) this.#finished.add(endKey(operator, chunk.task));
    if (end?.exceeded === "time") this.timedOut.add(chunk.task);
    const judged = (entry: LogEntry): LogEntry =>
      entry.kind === "end" && isDiscarded(state, chunk.task, operator) ? { ...entry, isDiscarded: true } : entry;
    return entries.filter(({ kind }) => kind === "end" || !onlyEnds).map(judged);
  }
}
