import type { CheckState, JobSettings, JobStatus, Offer, Resources, TaskResult } from "@conun/sdk/internal/scheduler";
import { dayOf, type Period } from "../access/periods.ts";
import type { Database } from "./database.ts";
import { KeptInputs } from "./kept-inputs.ts";
import type { ResultLeaf } from "./result-tree.ts";
import { QUEUED, type TaskState } from "./transition.ts";

export interface JobRow {
  readonly id: number;
  readonly user: string;
  readonly name: string;
  readonly title: string;
  readonly createdAt: number;
  readonly isPrivate: 0 | 1;
  readonly isMixed: 0 | 1;
  readonly isBundled: 0 | 1;
  /** Whether every user may read its results and logs. */
  readonly isShared: 0 | 1;
  /** The name of the job whose tasks it repeats. */
  readonly checks: string | null;
  /** A {@link CheckState} in JSON, as it was when the row was read. */
  readonly checkState: string;
  /** The most thread-microseconds that it may cost, and whether it was cancelled for that. */
  budget: number | null;
  isOverBudget: 0 | 1;
  isStoppedByAdministrator: 0 | 1;
  /** Whether its results are withheld, because its client has not finished the date check. */
  isProvisional: 0 | 1;
  status: JobStatus;
  /** The part of the budget that was added later. */
  added: number;
  /** Whether it was cancelled for its budget with all its tasks, so that a larger one continues it. */
  isPaused: 0 | 1;
  tasks: number;
  results: number;
  failed: number;
  /** How many results its user has fetched, and when `keptBytes` last grew. */
  fetched: number;
  fetchedAt: number;
  /** How many of those outputs have been deleted. */
  freed: number;
  /** The billed thread-microseconds of its tasks, and of their repetitions. */
  micros: number;
  checkMicros: number;
  /** Of the tree of its results. */
  peaks: Uint8Array;
  /** Of the unfinished tasks' inputs, of the unfetched outputs, and of the fetched outputs and the inputs that are kept. */
  inputBytes: number;
  outputBytes: number;
  keptBytes: number;
  /** When its last client left. Null while it has one. */
  unwatchedSince: number | null;
}

export interface TaskSettings extends Resources {
  /** The machines that must not run it. */
  readonly avoid: readonly string[];
  /** In a job of checks: the position of the checked job's result that this task's result replaces. */
  readonly replaces: number | null;
}

export interface StoredResult extends Pick<TaskResult, "code" | "machine" | "micros"> {
  /** Whether the task has failed or its job is private, in which case the server cannot tell. */
  readonly mayRetry: boolean;
}

export interface TaskRow extends TaskSettings {
  readonly id: number;
  readonly job: number;
  readonly index: number;
  state: TaskState;
}

/** A user's billed thread-microseconds, and the number of jobs that they have opened. */
export interface Usage {
  readonly micros: number;
  /** The time of GPUs, which `micros` includes as that of several threads. */
  readonly gpuMicros: number;
  readonly jobs: number;
}

export type StoredBytes = Pick<JobRow, "inputBytes" | "outputBytes" | "keptBytes">;

type StoredTask = Omit<TaskRow, "avoid" | "state"> &
  Pick<TaskState, "starts" | "status"> &
  Record<"avoid" | "machines" | "lost", string>;
type Bytes = { readonly bytes: Uint8Array };

const JOBS = `SELECT id, user, name, title, created_at AS createdAt, status, tasks, results, failed,
  added, is_paused AS isPaused, is_bundled AS isBundled, is_provisional AS isProvisional,
  fetched, fetched_at AS fetchedAt, freed, micros, peaks, input_bytes AS inputBytes, output_bytes AS outputBytes,
  kept_bytes AS keptBytes, unwatched_since AS unwatchedSince, is_private AS isPrivate, checks, budget,
  is_over_budget AS isOverBudget, is_mixed AS isMixed, is_shared AS isShared, check_state AS checkState,
  check_micros AS checkMicros, is_stopped_by_administrator AS isStoppedByAdministrator FROM jobs`;
const RESULTS = `SELECT position, "index", code, micros, machine, is_corrected AS isCorrected, bytes FROM results`;
const IDS_PER_MS = 1_000;
const UNFINISHED = "FROM tasks WHERE job = ? AND status != 'finished'";

const columnsOf = ({ status, machines, lost, starts }: TaskState): (string | number)[] => [
  status,
  JSON.stringify(machines),
  JSON.stringify(lost),
  starts,
];

const taskOf = ({ avoid, status, machines, lost, starts, ...task }: StoredTask): TaskRow => ({
  ...task,
  avoid: JSON.parse(avoid),
  state: { status, machines: JSON.parse(machines), lost: JSON.parse(lost), starts },
});

/** The queries for jobs, tasks and results. The caller makes the transaction. */
export class TaskTable {
  readonly keptInputs: KeptInputs;
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
    this.keptInputs = new KeptInputs(database);
  }

  addJob(job: Pick<JobRow, "user" | "name"> & JobSettings, description: Uint8Array, now: number): JobRow {
    const { user, name, title, budget = null, isPrivate = false, isMixed = false, checks = null } = job;
    const { isUnchecked: isOff = false, confidence, comparison = {}, isBundled = false, isProvisional = false } = job;
    const checkState = JSON.stringify({ isOff, confidence, comparison, disputes: [], faulty: [] } satisfies CheckState);
    const sql = `INSERT INTO jobs (user, name, title, budget, is_private, is_mixed, checks, check_state,
      is_bundled, is_provisional, created_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`;
    const settings = [title, budget, Number(isPrivate), Number(isMixed), checks, checkState, Number(isBundled)];
    const id = this.#database.run(sql, user, name, ...settings, Number(isProvisional), now);
    this.#database.run("INSERT INTO descriptions VALUES (?, ?)", id, description);
    this.markUnsettled(id, now);
    this.addUsage(user, now, { micros: 0, gpuMicros: 0, jobs: checks === null ? 1 : 0 });
    return this.job(user, name) as JobRow;
  }

  /** Tells the ledger that a job has something to pay for. */
  markUnsettled(job: number, now: number): void {
    this.#database.run("INSERT OR IGNORE INTO unsettled VALUES (?, NULL, ?)", job, Math.floor(now));
  }

  job(user: string, name: string): JobRow | undefined {
    return this.#database.get(`${JOBS} WHERE user = ? AND name = ?`, user, name);
  }

  liveJobs(): JobRow[] {
    return this.#database.all(`${JOBS} WHERE status IN ('open', 'complete', 'closing') ORDER BY id`);
  }

  /** The newest jobs of one user, or of all. */
  newestJobs(user: string | undefined, limit: number): JobRow[] {
    if (user === undefined) return this.#database.all(`${JOBS} WHERE checks IS NULL ORDER BY id DESC LIMIT ?`, limit);
    return this.#database.all(`${JOBS} WHERE user = ? AND checks IS NULL ORDER BY id DESC LIMIT ?`, user, limit);
  }

  /** The jobs of a user that take most of the storage quota. */
  largestJobs(user: string, limit: number): JobRow[] {
    const bytes = "input_bytes + output_bytes + kept_bytes";
    return this.#database.all(`${JOBS} WHERE user = ? AND ${bytes} > 0 ORDER BY ${bytes} DESC LIMIT ?`, user, limit);
  }

  /** Jobs whose names begin with a prefix. Those of this user come first. */
  jobsNamed(prefix: string, user: string, limit: number): JobRow[] {
    const sql = `${JOBS} WHERE name >= ? AND name < ? AND checks IS NULL ORDER BY user != ?, id DESC LIMIT ?`;
    return this.#database.all(sql, prefix, `${prefix}\x7f`, user, limit);
  }

  /** The jobs with kept outputs that were last fetched before a time, oldest first. */
  keptJobs({ user, before }: { readonly user?: string; readonly before: number }, limit: number): JobRow[] {
    const sql = `${JOBS} INDEXED BY kept_jobs WHERE kept_bytes > 0 AND fetched_at < ? AND user = coalesce(?, user)
      ORDER BY fetched_at LIMIT ?`;
    return this.#database.all(sql, before, user ?? null, limit);
  }

  saveJob(row: JobRow): void {
    const sql = `UPDATE jobs SET status = ?, tasks = ?, results = ?, failed = ?, fetched = ?, freed = ?, micros = ?,
      added = ?, is_paused = ?, is_provisional = ?,
      input_bytes = ?, output_bytes = ?, kept_bytes = ?, fetched_at = ?, unwatched_since = ?, peaks = ?,
      budget = ?, is_over_budget = ?, check_micros = ?, is_stopped_by_administrator = ? WHERE id = ?`;
    const counts = [row.tasks, row.results, row.failed, row.fetched, row.freed, row.micros, row.added, row.isPaused];
    const bytes = [row.inputBytes, row.outputBytes, row.keptBytes];
    const rest = [row.fetchedAt, row.unwatchedSince, row.peaks, row.budget, row.isOverBudget, row.checkMicros];
    this.#database.run(
      sql,
      row.status,
      ...counts,
      row.isProvisional,
      ...bytes,
      ...rest,
      row.isStoppedByAdministrator,
      row.id,
    );
  }

  share(job: number): void {
    this.#database.run("UPDATE jobs SET is_shared = 1 WHERE id = ?", job);
  }

  saveCheckState(job: number, state: CheckState): void {
    this.#database.run("UPDATE jobs SET check_state = ? WHERE id = ?", JSON.stringify(state), job);
  }

  description(job: number): Uint8Array {
    return (this.#database.get("SELECT bytes FROM descriptions WHERE job = ?", job) as Bytes).bytes;
  }

  addTask(job: number, index: number, task: TaskSettings, input: Uint8Array): void {
    const { threads, memoryMib, gpus, seconds, avoid, replaces } = task;
    const settings = [threads, memoryMib, gpus, seconds, JSON.stringify(avoid), replaces];
    // Ids follow the clock, so that a restored table gives out none that a machine still holds a result for.
    const next = "max(?, coalesce((SELECT max(id) FROM tasks), 0) + 1)";
    const sql = `INSERT INTO tasks VALUES (${next}, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`;
    const id = this.#database.run(sql, Date.now() * IDS_PER_MS, job, index, ...settings, ...columnsOf(QUEUED));
    this.#database.run("INSERT INTO inputs VALUES (?, ?)", id, input);
  }

  task(id: number): TaskRow | undefined {
    const stored = this.#database.get<StoredTask>("SELECT * FROM tasks WHERE id = ?", id);
    return stored && taskOf(stored);
  }

  firstQueued(job: number): TaskRow | undefined {
    const sql = `SELECT * ${UNFINISHED} AND status = 'queued' ORDER BY "index" LIMIT 1`;
    const stored = this.#database.get<StoredTask>(sql, job);
    return stored && taskOf(stored);
  }

  /** The first queued task that one of these offers has room for. */
  firstFitting(job: number, offers: readonly Offer[]): TaskRow | undefined {
    const sql = `SELECT * ${UNFINISHED} AND status = 'queued' AND EXISTS (SELECT 1 FROM json_each(?)
      WHERE threads <= value ->> 'threads' AND memoryMib <= value ->> 'memoryMib' AND gpus <= value ->> 'gpus')
      ORDER BY "index" LIMIT 1`;
    const stored = this.#database.get<StoredTask>(sql, job, JSON.stringify(offers));
    return stored && taskOf(stored);
  }

  unfinishedTask(job: number, index: number): TaskRow | undefined {
    const sql = `SELECT * ${UNFINISHED} AND status IN ('queued', 'assigned') AND "index" = ?`;
    const stored = this.#database.get<StoredTask>(sql, job, index);
    return stored && taskOf(stored);
  }

  unfinishedInputBytes(job: number): number {
    const sql = `SELECT total(length(bytes)) AS size FROM inputs WHERE task IN (SELECT id ${UNFINISHED})`;
    return (this.#database.get(sql, job) as { size: number }).size;
  }

  assignedTasks(job: number): TaskRow[] {
    return this.#database.all<StoredTask>(`SELECT * ${UNFINISHED} AND status = 'assigned'`, job).map(taskOf);
  }

  saveTask({ id, state }: TaskRow): void {
    const sql = "UPDATE tasks SET status = ?, machines = ?, lost = ?, starts = ? WHERE id = ?";
    this.#database.run(sql, ...columnsOf(state), id);
  }

  input(task: number): Uint8Array {
    return (this.#database.get("SELECT bytes FROM inputs WHERE task = ?", task) as Bytes).bytes;
  }

  deleteInput(task: number): void {
    this.#database.run("DELETE FROM inputs WHERE task = ?", task);
  }

  addResult({ job, id }: TaskRow, position: number, leaf: ResultLeaf & StoredResult, output: Uint8Array): void {
    const { index, code, micros, machine, inputHash, outputHash, mayRetry } = leaf;
    const sql = "INSERT INTO results VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0)";
    this.#database.run(sql, job, position, index, code, micros, machine, inputHash, outputHash, id, Number(mayRetry));
    this.#database.run("INSERT INTO outputs VALUES (?, ?, ?)", job, position, output);
  }

  /** The result keeps its cost, and the hashes that the job's statements cover. @returns Whether a retry was possible. */
  replaceResult(job: number, position: number, result: StoredResult, output: Uint8Array): boolean {
    const where = "WHERE job = ? AND position = ?";
    const before = this.#database.get(`SELECT 1 FROM results ${where} AND may_retry`, job, position);
    const sql = `UPDATE results SET code = ?, machine = ?, may_retry = ?, is_corrected = 1 ${where}`;
    this.#database.run(sql, result.code, result.machine, Number(result.mayRetry), job, position);
    this.#database.run(`UPDATE outputs SET bytes = ? ${where}`, output, job, position);
    return before !== undefined;
  }

  /** The results from one position up to, but not including, another. */
  results(job: number, from: number, until: number): (TaskResult & Bytes)[] {
    const sql = `${RESULTS} JOIN outputs USING (job, position)
      WHERE job = ? AND position >= ? AND position < ? ORDER BY position`;
    return this.#database.all(sql, job, from, until);
  }

  /** It searches all of the job's results. The bytes are null if the output has been deleted. */
  resultOf(job: number, index: number): (TaskResult & { readonly bytes: Uint8Array | null }) | undefined {
    const sql = `${RESULTS} LEFT JOIN outputs USING (job, position) WHERE job = ? AND "index" = ?`;
    return this.#database.get(sql, job, index);
  }

  /** The size of the outputs from one position up to, but not including, another. */
  outputBytes(job: number, from: number, until: number): number {
    const sql = "SELECT total(length(bytes)) AS size FROM outputs WHERE job = ? AND position >= ? AND position < ?";
    return (this.#database.get(sql, job, from, until) as { size: number }).size;
  }

  /** @returns The number of bytes that were freed. */
  deleteOutputs(job: number, until: number): number {
    const sql = "DELETE FROM outputs WHERE job = ? AND position < ? RETURNING length(bytes) AS size";
    return this.#database.all<{ size: number }>(sql, job, until).reduce((sum, { size }) => sum + size, 0);
  }

  storedBytes(user: string): StoredBytes {
    const sql = `SELECT total(input_bytes) AS inputBytes, total(output_bytes) AS outputBytes,
      total(kept_bytes) AS keptBytes FROM jobs WHERE user = ?`;
    return this.#database.get(sql, user) as StoredBytes;
  }

  addUsage(user: string, now: number, { micros, gpuMicros, jobs }: Usage): void {
    const sql = `INSERT INTO usage VALUES (?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET micros = micros + excluded.micros,
      gpu_micros = gpu_micros + excluded.gpu_micros, jobs = jobs + excluded.jobs`;
    this.#database.run(sql, user, dayOf(now), micros, gpuMicros, jobs);
  }

  usageIn(user: string, { from, until }: Period): Usage {
    const sql = `SELECT total(micros) AS micros, total(gpu_micros) AS gpuMicros, total(jobs) AS jobs FROM usage
      WHERE user = ? AND day >= ? AND day < ?`;
    return this.#database.get(sql, user, from, until) as Usage;
  }
}
