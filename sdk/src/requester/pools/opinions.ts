/** Gets further runs of tasks: from other members of the pool, or from this machine. */
import type { PoolWorker } from "../../pools/workers.ts";
import { isPrivate, UNDECRYPTABLE } from "../../private/spec.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";
import { StorageError } from "../../storage/errors.ts";
import { wasStopped } from "../children/stop.ts";
import { offlineAmong } from "../track/liveness.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { CheckOptions, PostedCheck } from "../verify/options.ts";
import type { CheckJob, CheckJobs } from "./check-jobs.ts";
import type { PoolJob } from "./job.ts";
import { LocalRuns } from "./local-runs.ts";
import { type Comparison, inParts } from "./record.ts";
import { type Author, HERE, type Runs } from "./runs.ts";
import type { Obstacle } from "./verdict.ts";

const PATIENCE_SECONDS = 300;
/** The default patience while all members report that they take no work. It outlasts a restart or a cooling pause. */
const ABSENCE_SECONDS = 45;
/** Tasks that must be redone wait this many times as long as a check. */
const REDO_PATIENCE = 12;
/** Jobs that one process loses to members that break the rules or go offline before it stops posting. */
const MOST_LOST_JOBS = 8;

export interface Question {
  readonly purpose: PostedCheck["purpose"];
  readonly tasks: readonly number[];
  readonly mayAnswer: (author: Author) => boolean;
}

interface Parts {
  readonly pool: PoolJob;
  readonly jobs: CheckJobs;
  readonly runs: Runs;
  /** The workers that can run the job. */
  readonly able: readonly PoolWorker[];
  /** All that could claim. */
  readonly members: readonly Address[];
  readonly mayRunHere: boolean;
  readonly comparison: Comparison;
  readonly compareIgnore: string | undefined;
  readonly options: CheckOptions;
  readonly signal: AbortSignal | undefined;
}

const MESSAGES: Readonly<Record<PostedCheck["purpose"], (tasks: string) => string>> = {
  check: (tasks) => `Another member checks ${tasks}.`,
  tiebreak: (tasks) => `Results differ: members run ${tasks} again.`,
  redo: (tasks) => `Other members redo ${tasks} of a member whose results were discarded.`,
};

export function announce(
  { onPosted }: CheckOptions,
  jobId: JobId,
  purpose: PostedCheck["purpose"],
  tasks: number,
): void {
  onPosted?.({ jobId, purpose, tasks, message: MESSAGES[purpose](`${tasks} task${tasks === 1 ? "" : "s"}`) });
}

function asFreed(error: unknown): "freed" {
  if (error instanceof StorageError && error.code === "STORAGE_NOT_FOUND") return "freed";
  throw error;
}

export class Opinions {
  /** Why the last question to the members went unanswered. */
  obstacle: Obstacle | undefined;
  /** Tasks that were run on this machine. */
  ranHere = 0;
  readonly #parts: Parts;
  /** Members that let a check pass by; they are not waited for again, except for a redo. */
  readonly #absent = new Set<Address>();
  #lostJobs = 0;
  readonly #local: LocalRuns;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#local = new LocalRuns(parts.pool, parts.options, parts.signal);
  }

  /** Waits for a job, and adds its answers to the runs. @returns Its tasks that have none, and whether a member that claimed some has failed. */
  async collect(check: CheckJob, waits = true): Promise<{ readonly open: number[]; readonly isLost: boolean }> {
    const { jobs, runs, able, options } = this.#parts;
    const patience = waits ? (options.patience ?? PATIENCE_SECONDS) : 0;
    // A redo is worth waiting for a member to return.
    const { authors, intruders, isStranded } =
      check.purpose === "redo"
        ? await jobs.answers(check, patience * REDO_PATIENCE)
        : await jobs.answers(check, patience, able, options.patience ?? ABSENCE_SECONDS);
    for (const owner of intruders) runs.disqualify(owner, "intrusion");
    const answers = runs.addAnswers(check, authors);
    const unreadable = new Set<Author>();
    for (const { author, result } of isPrivate(check.job.spec) ? answers.values() : []) {
      if ((await result())?.trap === UNDECRYPTABLE) unreadable.add(author);
    }
    for (const author of unreadable) runs.disqualify(author, "undecryptable");
    const open = check.tasks.filter((_, position) => {
      const answer = answers.get(position);
      return answer === undefined || unreadable.has(answer.author);
    });
    return { open, isLost: isStranded || intruders.length + unreadable.size > 0 };
  }

  readonly addLocal = (result: TaskResult): void => {
    this.#parts.runs.add(result.index, { author: HERE, source: "here", result: async () => result });
    this.ranHere++;
  };

  /** @returns Whether anything new is known: a run, or a violation. */
  async ask(question: Question): Promise<boolean> {
    if (await this.#isStopped()) return false;
    const { violations } = this.#parts.runs;
    const known = violations.size;
    const parts = await Promise.all(inParts(question.tasks).map((tasks) => this.#askMembers({ ...question, tasks })));
    const open = parts.flat();
    const ranHere =
      open.length > 0 &&
      this.obstacle !== "freed" &&
      question.mayAnswer(HERE) &&
      !(await this.#isStopped()) &&
      (await this.#runHere(open));
    return ranHere || open.length < question.tasks.length || violations.size > known;
  }

  /** Releases the program, if it was loaded on this machine. */
  close(): void {
    this.#local.close();
  }

  /** A stop ends paid checks, unless the reader has asked for a share. */
  async #isStopped(): Promise<boolean> {
    const { pool, able, options, signal } = this.#parts;
    const isStopped = able.length > 0 && options.share === undefined && (await wasStopped(pool.job, signal));
    if (isStopped) this.obstacle = "stopped";
    return isStopped;
  }

  /** @returns The tasks that no member has answered. */
  async #askMembers({ purpose, tasks, mayAnswer }: Question): Promise<readonly number[]> {
    const { pool, jobs, runs, able, members, comparison: tolerance, compareIgnore, options, signal } = this.#parts;
    const isAllowed = (owner: Address): boolean => mayAnswer(owner) && !runs.ignored.has(owner);
    let open = tasks;
    while (jobs.canPost && open.length > 0 && this.#lostJobs < MOST_LOST_JOBS) {
      const asked = able.filter(({ owner }) => isAllowed(owner) && (purpose === "redo" || !this.#absent.has(owner)));
      if (asked.length === 0) break;
      const operators = asked.map(({ operator }) => operator);
      if (purpose !== "redo" && (await offlineAmong(pool.job, operators, signal)).size === operators.length) {
        this.obstacle = "offline";
        break;
      }
      const findings = purpose === "redo" && { liars: [...runs.ignored] as Address[], vouched: [...runs.vouched] };
      const check = await jobs
        .post(
          { purpose, tasks: open, tolerance, compareIgnore, ...findings },
          members.filter((owner) => !isAllowed(owner)),
        )
        .catch(asFreed);
      if (check === "freed") {
        this.obstacle = check;
        break;
      }
      this.obstacle = check === undefined ? "budget" : "unanswered";
      if (check === undefined) break;
      announce(options, check.job.id, purpose, open.length);
      const collected = await this.collect(check);
      const isUnanswered = collected.open.length === open.length;
      open = collected.open;
      if (!collected.isLost) {
        for (const { owner } of isUnanswered ? asked : []) this.#absent.add(owner);
        break;
      }
      if (isUnanswered) this.#lostJobs++;
    }
    return open;
  }

  /** @returns Whether any task has run. */
  async #runHere(tasks: readonly number[]): Promise<boolean> {
    const before = this.ranHere;
    if (this.#parts.mayRunHere) await this.#local.run(tasks, this.addLocal);
    return this.ranHere > before;
  }
}
