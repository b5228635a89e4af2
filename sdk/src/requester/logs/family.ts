import { toHex } from "@conun/vm";
import { keccak } from "@conun/vm/internal";
import type { PostedJob } from "../../client/events/jobs.ts";
import { ConunError } from "../../errors/error.ts";
import type { LogCipher } from "../../logs/chunk.ts";
import { isPrivate } from "../../private/spec.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { readTree, treeJobOf } from "../children/find.ts";
import { sameTasks } from "../children/same.ts";
import { BILLED_ROLES, DEPENDENT_ROLES, type JobTree, type Role, TASK_ROLES } from "../children/tree.ts";
import type { Backup } from "../pools/backup-plan.ts";
import { type CheckRecord, decodeRecord } from "../pools/record.ts";
import { getJobState } from "../track/job-state.ts";
import type { JobView } from "../types/job-view.ts";
import { isNotFound } from "./feed.ts";
import { LogSource } from "./source.ts";
import type { LogOptions, LogOrigin } from "./types.ts";

const PURPOSES: Readonly<Record<CheckRecord["purpose"], LogOrigin["purpose"]>> = {
  trial: "trial",
  check: "check",
  tiebreak: "check",
  redo: "retry",
  backup: "backup",
};

/** What reading logs needs of the `Job` class. */
export interface LogAccess {
  readonly open: (posted: Omit<PostedJob, "log">) => JobView;
  readonly keysOf: (job: JobView) => Promise<LogCipher>;
}

/** A job and all others that run tasks of it. */
export class JobFamily {
  /** The original first. */
  readonly sources: LogSource[] = [];
  readonly #access: LogAccess;
  readonly #options: LogOptions;
  readonly #known = new Set<string>();
  /** Of trials, checks and backups, which have no children of their own. */
  readonly #records = new Map<LogSource, CheckRecord & { readonly parent: LogSource }>();
  readonly #runs = new Map<number, number>();
  #searched: { readonly tree: JobTree<PostedJob>; readonly block: number | undefined } | undefined;

  private constructor(access: LogAccess, options: LogOptions) {
    this.#access = access;
    this.#options = options;
  }

  static async of(job: JobView, access: LogAccess, options: LogOptions): Promise<JobFamily> {
    const { task, retries = [], signal } = options;
    const family = new JobFamily(access, options);
    const original = await family.#add(job, "task", task === undefined ? undefined : new Map([[task, task]]));
    for (const { jobId, tasks } of retries) {
      const { spec, hint } = await getJobState(job.client, { jobId: jobId as JobId, signal });
      const retry = access.open({ jobId: jobId as JobId, spec, hint });
      await family.#add(retry, "retry", wantedOf(original, tasks.entries()));
      family.#known.add(jobId);
    }
    return family;
  }

  /** Undefined for a job that cannot have backups. */
  backupsOf(source: LogSource): Backup[] | undefined {
    if (this.#records.has(source)) return undefined;
    return [...this.#records].flatMap(([{ parts, state }, { parent, ...record }]) =>
      parent === source && record.purpose === "backup" && state
        ? { ...record, job: parts.job, state, exclude: [] }
        : [],
    );
  }

  /** Appends the new children of a job that has been read. The original's turn reads the tree for all. */
  async findChildren(parent: LogSource): Promise<void> {
    if (this.#records.has(parent)) return;
    const { isBrief, tree, signal } = this.#options;
    const { job, purpose } = parent.parts;
    const block = parent.state?.block;
    let searched = this.#searched;
    if (searched === undefined || (purpose === "task" && searched.block !== block)) {
      searched = { block, tree: tree ?? (await readTree(job, searched ? DEPENDENT_ROLES : BILLED_ROLES, signal)) };
    }
    // A summary covers only the retries whose results the run has delivered.
    for (const { job: posted, role } of searched.tree.childrenOf(treeJobOf(job), isBrief ? BILLED_ROLES : TASK_ROLES)) {
      if (this.#known.has(posted.jobId)) continue;
      await this.#addChild(parent, this.#access.open(posted), role).catch((error: unknown) => {
        // Its manifest has expired, or it is a private retry of a public job.
        if (!isNotFound(error) && !(error instanceof ConunError && error.code === "JOB_PRIVATE")) throw error;
      });
      this.#known.add(posted.jobId);
    }
    this.#searched = searched;
  }

  async #addChild(parent: LogSource, child: JobView, role: Role): Promise<void> {
    const { signal } = this.#options;
    if (role === "repost" || role === "retry") {
      await this.#add(child, "retry", wantedOf(parent, await repostedTasks(parent, child, signal)));
      return;
    }
    const record = decodeRecord(child.id, await child.manifest({ signal }));
    const purpose = Object.hasOwn(PURPOSES, record.purpose) ? PURPOSES[record.purpose] : "check";
    const source = await this.#add(child, purpose, wantedOf(parent, record.tasks.entries()));
    this.#records.set(source, { ...record, parent });
  }

  async #add(job: JobView, purpose: LogOrigin["purpose"], tasks: Map<number, number> | undefined): Promise<LogSource> {
    const cipher = isPrivate(job.spec) ? await this.#access.keysOf(job) : undefined;
    const numberRun = (task: number): number => {
      const run = (this.#runs.get(task) ?? 0) + 1;
      this.#runs.set(task, run);
      return run;
    };
    const { text, isBrief = false } = this.#options;
    const source = new LogSource({ job, purpose, tasks, cipher, onlyEnds: text === false, isBrief, numberRun });
    this.sources.push(source);
    return source;
  }
}

/** @param tasks A child's tasks with their numbers in its parent. */
function wantedOf(parent: LogSource, tasks: Iterable<[number, number]>): Map<number, number> {
  const wanted = new Map<number, number>();
  for (const [own, inParent] of tasks) {
    const original = parent.originalOf(inParent);
    if (original !== undefined) wanted.set(own, original);
  }
  return wanted;
}

/** Reposts and retries do not name their tasks, so the inputs are compared. The likely ones are read first. */
async function repostedTasks(parent: LogSource, repost: JobView, signal?: AbortSignal): Promise<Map<number, number>> {
  const allOf = ({ spec }: JobView): Iterable<number> => Array(Number(spec.taskCount)).keys();
  const { job, tasks } = parent.parts;
  const unmatched = new Map<string, number[]>();
  for await (const { index, region } of sameTasks(repost, allOf(repost), signal)) {
    const hash = toHex(keccak(region));
    unmatched.set(hash, [...(unmatched.get(hash) ?? []), index]);
  }
  const found = new Map<number, number>();
  const candidates = new Set([...parent.timedOut, ...(tasks?.keys() ?? allOf(job))]);
  for await (const { index, region } of sameTasks(job, candidates, signal)) {
    const own = unmatched.get(toHex(keccak(region)))?.shift();
    if (own !== undefined) found.set(own, index);
    if (found.size >= repost.spec.taskCount) break;
  }
  return found;
}
