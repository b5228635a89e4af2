import {
  billedThreadsOf,
  type CheckState,
  hasEnded,
  type MachineOffer,
  NO_OFFER,
  type Obstacle,
  type Offer,
  RESOURCES,
  type Resources,
  type TaskStart,
  type ToClient,
  type ToMachine,
} from "@conun/sdk/internal/scheduler";
import type { Period } from "../access/periods.ts";
import { appendLeaf, sha256 } from "./result-tree.ts";
import { PARTS, Share } from "./share.ts";
import type { JobRow, StoredBytes, StoredResult, TaskRow, TaskTable } from "./table.ts";
import { type TaskEvent, transition } from "./transition.ts";

/** One authenticated connection. */
export interface Peer {
  readonly role: "client" | "machine";
  /** The name of the user, or of the machine. */
  readonly name: string;
  /** The administrator can read every user's results. */
  readonly isAdministrator?: boolean | undefined;
}

export interface Outgoing {
  readonly peer: Peer;
  readonly message: ToClient | ToMachine;
  readonly payload?: Uint8Array;
}

export interface Quota {
  /** The thread-microseconds of the current period. */
  readonly micros: number;
  readonly period: Period;
  /** The limit of the user's waiting inputs, and that of their outputs. */
  readonly bytes: number;
  /** The jobs of a user whose invitation has ended are cancelled. */
  readonly isRevoked?: boolean;
}

/** What the lab's administrator decides. It may change at any time. */
export interface Rules {
  quotaOf(user: string): Quota;
  /** Otherwise a job gets the default confidence, and its results wait for their checks. */
  isTrusted(): boolean;
}

export interface Account extends StoredBytes {
  readonly user: string;
  readonly share: Share;
  quota: Quota;
  usedMicros: number;
  /** The time limits of the user's assigned tasks. */
  reservedMicros: number;
}

/** What a connection that gets a job's results has been told. */
export interface Watcher {
  accepted: number;
  isSealed: boolean;
  results: number;
  /** How many of those results it has confirmed. */
  confirmed: number;
  obstacle: Obstacle | null;
  checkState?: CheckState;
}

/** A task's checkpoint in storage, as a machine has last reported it. */
export interface Save {
  readonly task: number;
  /** The running time that it holds. */
  readonly seconds: number;
  readonly machine: string;
  /** When a machine last held the task, running or paused. */
  heldAt: number;
}

export interface Job {
  readonly row: JobRow;
  readonly account: Account;
  readonly share: Share;
  readonly assigned: Set<TaskRow>;
  /** It is replaced when it changes. */
  checkState: CheckState;
  /** Of its unfinished tasks, by their ids. */
  readonly saves: Map<number, Save>;
  /**
   * The queued task whose checkpoint is furthest behind, with stranded ones first, or else the one with the lowest
   * index. In a mixed job, one that fits a connected machine comes first.
   */
  next: TaskRow | undefined;
  /** A moving average of its tasks' durations. */
  usualMs: number | undefined;
  readonly watchers: Map<Peer, Watcher>;
  /** The tasks that the current transaction has started. */
  readonly starts: TaskStart[];
  /** The machine that is being emptied for its next task, which needs several threads or much memory. */
  reservation: Machine | undefined;
  /** The machines that have declined it, by name. Each is asked again after its time. */
  readonly declined: Map<string, { readonly reason: string; readonly until: number }>;
}

export interface Attempt {
  readonly task: TaskRow;
  readonly startedAt: number;
  /** The parts of its task's resources that it takes. */
  parts: number;
  /** Whether it takes its machine's background threads, which are not among the `used` ones. */
  isBackground?: boolean;
  /** Its running time, as its machine has last reported it. */
  micros: number;
  /** Whether it has ended, and its output waits for room in storage. */
  lacksRoom?: boolean | undefined;
}

export interface Machine {
  readonly name: string;
  readonly attempts: Map<number, Attempt>;
  /** The attempts that count as less than their resources, because their tasks are expected to be short. */
  readonly short: Set<Attempt>;
  /** The jobs whose descriptions it has got on this connection. */
  readonly jobs: Set<number>;
  /** The parts of threads, mebibytes and GPUs that its attempts take. */
  readonly used: Record<keyof Offer, number>;
  offer: MachineOffer;
  peer: Peer | undefined;
  heardAt: number;
  /** It gets no tasks until then, because it has failed to run one. */
  restsUntil: number;
}

/** The tasks of a machine return to the queue when it has been away for this long. */
export const LOST_AFTER_MS = 30_000;
const STRANDED_AFTER_MS = 300_000;

/** Whether no machine has held a task for so long that none is likely to be free for it. */
export const isStranded = ({ heldAt }: Save, now: number): boolean => now >= heldAt + STRANDED_AFTER_MS;

export const limitMicrosOf = (task: Resources): number => billedThreadsOf(task) * task.seconds * 1e6;

export const fits = (task: Resources, offer: Offer): boolean =>
  RESOURCES.every((resource) => task[resource] <= offer[resource]);

/** The part of its user's quota that an assigned task holds. It cannot cost more than its job's budget. */
export const reservationOf = ({ row }: Job, task: Resources): number =>
  Math.min(limitMicrosOf(task), row.budget ?? Number.POSITIVE_INFINITY);

export const canAfford = (job: Job, task: Resources, reserved = job.account.reservedMicros): boolean =>
  job.account.usedMicros + reserved + reservationOf(job, task) <= job.account.quota.micros;

/** The part of the task table that is in use, with the machines and users that share it out. */
export class Cluster {
  readonly table: TaskTable;
  /** The jobs that have not ended, or that a client watches. */
  readonly jobs = new Map<number, Job>();
  readonly machines = new Map<string, Machine>();
  readonly assigned = new Map<number, TaskRow>();
  /** What the current transaction has to save, and to send after its commit. */
  readonly changedJobs = new Set<Job>();
  readonly outbox: Outgoing[] = [];
  /** The time of the current transaction, in milliseconds since 1970. */
  now: number;
  readonly accounts = new Map<string, Account>();
  readonly rules: Rules;
  /** When it was read from the table, after a start or a failed commit. */
  readonly loadedAt: number;

  constructor(table: TaskTable, rules: Rules, now: number) {
    this.table = table;
    this.rules = rules;
    this.now = now;
    this.loadedAt = now;
    for (const row of table.liveJobs()) this.load(row);
  }

  load(row: JobRow): Job {
    const known = this.jobs.get(row.id);
    if (known !== undefined) return known;
    const account = this.accounts.getOrInsertComputed(row.user, (user) => this.#loadAccount(user));
    const unknown = { next: undefined, usualMs: undefined, reservation: undefined };
    const empty = { share: new Share(), assigned: new Set<TaskRow>(), declined: new Map(), watchers: new Map() };
    const checkState = JSON.parse(row.checkState);
    const job: Job = { row, account, saves: new Map(), starts: [], checkState, ...empty, ...unknown };
    this.jobs.set(row.id, job);
    row.unwatchedSince ??= this.now;
    this.changedJobs.add(job);
    this.findNext(job);
    for (const task of hasEnded(row) ? [] : this.table.assignedTasks(row.id)) {
      this.#reserve(task);
      for (const name of task.state.machines) this.#beginAttempt(this.machine(name), task);
    }
    return job;
  }

  machine(name: string): Machine {
    return this.machines.getOrInsertComputed(name, () => {
      const offline = { offer: NO_OFFER, peer: undefined, heardAt: this.now, restsUntil: 0 };
      return { name, attempts: new Map(), short: new Set(), jobs: new Set(), used: { ...NO_OFFER }, ...offline };
    });
  }

  jobOf(task: TaskRow): Job {
    return this.jobs.get(task.job) as Job;
  }

  findNext(job: Job): void {
    const { id, status, isMixed } = job.row;
    const first = status === "open" || status === "complete" ? this.#firstQueued(job) : undefined;
    job.next = first;
    if (first === undefined || !isMixed) return;
    // A step of a workflow may fit only a machine that is off.
    const offers = [...this.machines.values()].filter(({ peer }) => peer !== undefined).map(({ offer }) => offer);
    if (!offers.some((offer) => fits(first, offer))) job.next = this.table.firstFitting(id, offers) ?? first;
  }

  send(peer: Peer | undefined, message: Outgoing["message"], payload?: Uint8Array): void {
    if (peer !== undefined) this.outbox.push({ peer, message, ...(payload && { payload }) });
  }

  /** Applies an event to a task, its machines and its user's reservations. @returns False if it changed nothing. */
  apply(task: TaskRow, event: TaskEvent): boolean {
    const before = task.state;
    const after = transition(before, event);
    if (after === undefined) return false;
    task.state = after;
    this.table.saveTask(task);
    for (const name of before.machines) if (!after.machines.includes(name)) this.#endAttempt(this.machine(name), task);
    for (const name of after.machines)
      if (!before.machines.includes(name)) this.#beginAttempt(this.machine(name), task);
    if (before.status !== "assigned" && after.status === "assigned") this.#reserve(task);
    if (before.status === "assigned" && after.status !== "assigned") this.#unreserve(task);
    if (after.status === "finished") this.jobOf(task).saves.delete(task.id);
    if (before.status === "queued" || after.status === "queued") this.findNext(this.jobOf(task));
    return true;
  }

  /** Has the job's user told of it at the end of the transaction. */
  noteStart(task: TaskRow, { name }: Machine): void {
    const job = this.jobOf(task);
    if (job.row.checks !== null || job.row.isProvisional) return;
    job.starts.push({ index: task.index, id: task.id, machine: name });
    this.changedJobs.add(job);
  }

  /** Changes the part of its machine that an attempt takes. */
  setParts(machine: Machine, attempt: Attempt, parts: number): void {
    const { task } = attempt;
    const { share, account } = this.jobOf(task);
    const added = parts - attempt.parts;
    attempt.parts = parts;
    if (parts > 0 && parts < PARTS) machine.short.add(attempt);
    else machine.short.delete(attempt);
    for (const resource of RESOURCES) {
      if (resource !== "threads" || !attempt.isBackground) machine.used[resource] += added * task[resource];
    }
    share.add(added * billedThreadsOf(task), this.now);
    account.share.add(added * billedThreadsOf(task), this.now);
  }

  /** Stores and bills the result of a task that has just become finished. */
  addResult(task: TaskRow, result: StoredResult, output: Uint8Array): void {
    const { table } = this;
    const job = this.jobOf(task);
    const { row, account } = job;
    const { micros } = result;
    const input = table.input(task.id);
    const leaf = { index: task.index, ...result, inputHash: sha256(input), outputHash: sha256(output) };
    table.addResult(task, row.results, leaf, output);
    const gpuMicros = Math.round((micros * task.gpus) / billedThreadsOf(task));
    table.addUsage(row.user, this.now, { micros, gpuMicros, jobs: 0 });
    row.peaks = appendLeaf(row.peaks, row.results++, leaf);
    row.micros += micros;
    account.usedMicros += micros;
    this.addBytes(job, "inputBytes", -input.length);
    this.addBytes(job, "outputBytes", output.length);
    if (row.checks === null) this.keep(job, input.length);
    else table.deleteInput(task.id);
    this.setStatus(job, row.status);
  }

  addBytes(job: Job, kind: keyof StoredBytes, bytes: number): void {
    job.row[kind] += bytes;
    job.account[kind] += bytes;
    this.changedJobs.add(job);
  }

  /** Counts bytes that may be freed later: see kept-outputs.ts. */
  keep(job: Job, bytes: number): void {
    this.addBytes(job, "keptBytes", bytes);
    job.row.fetchedAt = this.now;
  }

  setStatus(job: Job, status: JobRow["status"]): void {
    const { row } = job;
    row.status = status === "complete" && row.results === row.tasks ? "finished" : status;
    this.changedJobs.add(job);
    if (!hasEnded(row)) return;
    for (const { jobs, peer } of this.machines.values()) {
      if (jobs.delete(row.id)) this.send(peer, { type: "forget", job: row.id });
    }
  }

  /** Reads the quotas and the next tasks of mixed jobs again, and lets recent use and machines' refusals fade. */
  refresh(): void {
    for (const account of this.accounts.values()) {
      const quota = this.rules.quotaOf(account.user);
      if (quota.period.from !== account.quota.period.from) {
        account.usedMicros = this.table.usageIn(account.user, quota.period).micros;
      }
      account.quota = quota;
      account.share.add(0, this.now);
    }
    for (const job of this.jobs.values()) {
      const { row, share, declined } = job;
      if (row.isMixed) this.findNext(job);
      share.add(0, this.now);
      for (const [name, { until }] of declined) if (until <= this.now) declined.delete(name);
    }
  }

  #firstQueued({ row, saves }: Job): TaskRow | undefined {
    const waiting = [...saves.values()].filter(({ task }) => !this.assigned.has(task));
    const stranded = waiting.filter((save) => isStranded(save, this.now));
    const [behind] = (stranded.length > 0 ? stranded : waiting).sort((a, b) => a.seconds - b.seconds);
    return behind === undefined ? this.table.firstQueued(row.id) : this.table.task(behind.task);
  }

  #loadAccount(user: string): Account {
    const quota = this.rules.quotaOf(user);
    const usedMicros = this.table.usageIn(user, quota.period).micros;
    return { user, share: new Share(), quota, usedMicros, reservedMicros: 0, ...this.table.storedBytes(user) };
  }

  #reserve(task: TaskRow): void {
    this.assigned.set(task.id, task);
    const job = this.jobOf(task);
    job.assigned.add(task);
    job.account.reservedMicros += reservationOf(job, task);
  }

  #unreserve(task: TaskRow): void {
    this.assigned.delete(task.id);
    const job = this.jobOf(task);
    job.assigned.delete(task);
    job.account.reservedMicros -= reservationOf(job, task);
  }

  #beginAttempt(machine: Machine, task: TaskRow): void {
    const attempt = { task, startedAt: this.now, parts: 0, micros: 0 };
    machine.attempts.set(task.id, attempt);
    this.setParts(machine, attempt, PARTS);
  }

  #endAttempt(machine: Machine, task: TaskRow): void {
    this.setParts(machine, machine.attempts.get(task.id) as Attempt, 0);
    machine.attempts.delete(task.id);
    this.send(machine.peer, { type: "drop", task: task.id });
  }
}
