// What the scheduler does with its clients' messages, and what it tells them.
import {
  type ClientMessage,
  DEFAULT_CONFIDENCE,
  hasEnded,
  NO_OFFER,
  type RefusalCode,
  WITHDRAWN,
} from "@conun/sdk/internal/scheduler";
import { enforceBudget } from "./budget.ts";
import { cancel, close, finishClosing } from "./cancellation.ts";
import { checkedJobOf, repetitionOf } from "./checks.ts";
import type { Cluster, Job, Peer, Watcher } from "./cluster.ts";
import { noteFetched } from "./kept-outputs.ts";
import { cannotBePlaced, type WaitReason, waitReasonOf } from "./placement.ts";
import type { JobRow, TaskSettings } from "./table.ts";

type Message<Type> = Extract<ClientMessage, { type: Type }>;
/** Why a request is refused, with a sentence for the user. */
type Refusal = readonly [code: RefusalCode, message: string] | undefined;

/** A client has at most this many unconfirmed results on their way. */
const WINDOW = 1024;
/** An open job that has had no client for this long may lack tasks. It is cancelled once those that it has are done. */
const ABANDONED_AFTER_MS = 24 * 3_600_000;
/** Stands in for a repetition whose input is no longer kept. It is withdrawn at once. */
const LOST_TASK: TaskSettings = { ...NO_OFFER, threads: 1, seconds: 1, avoid: [], replaces: null };
const NOTHING = new Uint8Array(0);
const LOST: Refusal = [
  "JOB_UNKNOWN",
  "The server has lost a part of this job, probably because it was restored from a backup.",
];

export class Clients {
  readonly #cluster: Cluster;
  /** The jobs that each connection has opened, by their names. */
  readonly #opened = new Map<Peer, Map<string, Job>>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  receive(peer: Peer, message: ClientMessage, payload: Uint8Array): void {
    const refusal = this.#answer(peer, message, payload);
    if (refusal === undefined) return;
    const [code, reason] = refusal;
    this.#detach(peer, message.job);
    this.#cluster.send(peer, { type: "refused", job: message.job, code, message: reason });
  }

  disconnect(peer: Peer): void {
    for (const name of this.#opened.get(peer)?.keys() ?? []) this.#detach(peer, name);
    this.#opened.delete(peer);
  }

  /** Tells a job's clients of its new tasks and results, and of its end. */
  report(job: Job): void {
    finishClosing(this.#cluster, job);
    for (const [peer, watcher] of job.watchers) this.#reportTo(peer, watcher, job);
    job.starts.length = 0;
  }

  /** Tells clients why their jobs stand still, and ends the jobs of users who were revoked or do not come back. */
  sweep(): void {
    const cluster = this.#cluster;
    for (const job of cluster.jobs.values()) {
      const { row, watchers, account } = job;
      if (account.quota.isRevoked) cancel(cluster, job);
      finishClosing(cluster, job);
      const isAbandoned = cluster.now - (row.unwatchedSince ?? cluster.now) > ABANDONED_AFTER_MS;
      if (row.status === "open" && isAbandoned && job.next === undefined) close(cluster, job);
      if (row.checks !== null) this.#withdrawUnplaceable(job);
      if (row.checks !== null && isAbandoned) {
        cancel(cluster, job);
        noteFetched(cluster, job, row.results);
      }
      for (const [peer, watcher] of watchers) this.#tellObstacle(peer, watcher, job, waitReasonOf(cluster, job));
    }
  }

  #reportTo(peer: Peer, watcher: Watcher, job: Job): void {
    const cluster = this.#cluster;
    const { row } = job;
    const isSealed = row.status !== "open";
    if (watcher.accepted < row.tasks || watcher.isSealed !== isSealed) {
      // A client that leaves once its tasks are stored must first hear that they cannot be paid.
      const reason = job.share.units > 0 ? undefined : waitReasonOf(cluster, job);
      if (reason?.obstacle === "quota") this.#tellObstacle(peer, watcher, job, reason);
      cluster.send(peer, { type: "accepted", job: row.name, count: row.tasks, isSealed });
      Object.assign(watcher, { accepted: row.tasks, isSealed });
    }
    if (watcher.checkState !== job.checkState) {
      watcher.checkState = job.checkState;
      const sampleFrom = hasEnded(row) ? row.results : row.fetched;
      const facts = { isOwn: peer.name === row.user, createdAt: row.createdAt, sampleFrom };
      cluster.send(peer, { type: "checks", job: row.name, ...job.checkState, ...facts });
    }
    for (const start of peer.name === row.user ? job.starts : [])
      cluster.send(peer, { type: "started", job: row.name, ...start });
    const results = row.isProvisional ? 0 : row.results;
    const until = Math.min(results, watcher.confirmed + WINDOW);
    for (const { bytes, ...result } of cluster.table.results(row.id, watcher.results, until)) {
      const needsReply = ++watcher.results === until;
      cluster.send(peer, { type: "result", job: row.name, needsReply, ...result }, bytes);
    }
    if (!hasEnded(row) || watcher.confirmed < results) return;
    const ending = {
      isCancelled: row.status === "cancelled",
      isOverBudget: row.isOverBudget === 1,
      isPaused: row.isPaused === 1,
      isRevoked: job.account.quota.isRevoked === true,
    };
    const isByAdministrator = row.isStoppedByAdministrator === 1;
    cluster.send(peer, { type: "ended", job: row.name, ...ending, isByAdministrator, results });
    this.#detach(peer, row.name);
  }

  #tellObstacle(peer: Peer, watcher: Watcher, { row, next }: Job, reason: WaitReason | undefined): void {
    const { obstacle = null, detail } = reason ?? {};
    if (obstacle === watcher.obstacle) return;
    watcher.obstacle = obstacle;
    this.#cluster.send(peer, { type: "blocked", job: row.name, obstacle, detail, index: next?.index });
  }

  #answer(peer: Peer, message: ClientMessage, payload: Uint8Array): Refusal {
    if (message.type === "open") return this.#open(peer, message, payload);
    if (message.type === "watch") return this.#watch(peer, message);
    const job = this.#opened.get(peer)?.get(message.job);
    // The client sent this before it heard of a refusal or of the job's end.
    if (job === undefined) return undefined;
    if (message.type === "fetched") return this.#confirm(peer, job, message.count);
    if (job.row.user !== peer.name) return ["JOB_PRIVATE", "Only the job's user can change it."];
    switch (message.type) {
      case "submit":
        return this.#submit(job, message.index, { ...message, avoid: [], replaces: null }, payload);
      case "repeat":
        return this.#repeat(job, message);
      case "end":
        if (job.row.status !== "open") return undefined;
        if (job.row.isProvisional) return ["ARGUMENT_INVALID", "A job stays open until its date check has passed."];
        if (message.tasks !== job.row.tasks)
          return ["ARGUMENT_INVALID", `The job has ${job.row.tasks} tasks, not ${message.tasks}.`];
        this.#cluster.setStatus(job, "complete");
        return undefined;
      case "withdraw":
        if (!hasEnded(job.row)) this.#withdraw(job, message.index);
        return undefined;
      case "cancel":
        cancel(this.#cluster, job);
        return undefined;
    }
  }

  #open(peer: Peer, { job: name, accepted, fetched, ...settings }: Message<"open">, payload: Uint8Array): Refusal {
    const { table, now, rules } = this.#cluster;
    const stored = table.job(peer.name, name);
    if (stored === undefined && accepted + fetched > 0) return LOST;
    const checked = settings.checks === undefined ? undefined : table.job(peer.name, settings.checks);
    if (settings.checks !== undefined && checked === undefined) return LOST;
    const description = checked === undefined ? payload : table.description(checked.id);
    if (checked !== undefined) settings.isPrivate = checked.isPrivate === 1;
    // Each encryption of a description gives other bytes.
    const isSame = ({ id, isPrivate }: JobRow): boolean =>
      settings.isPrivate ? isPrivate === 1 : Buffer.compare(table.description(id), description) === 0;
    if (stored !== undefined && !isSame(stored)) {
      return ["ARGUMENT_INVALID", "You already have another job of this name."];
    }
    if (!rules.isTrusted() && !settings.isUnchecked) settings.confidence ??= DEFAULT_CONFIDENCE;
    const row = stored ?? table.addJob({ ...settings, user: peer.name, name }, description, now);
    if (!settings.isProvisional && row.status === "open") this.#cluster.load(row).row.isProvisional = 0;
    return this.#attach(peer, row, { accepted, fetched });
  }

  #watch(peer: Peer, { job: name, user, fetched }: Message<"watch">): Refusal {
    const stored = this.#cluster.table.job(user, name);
    if (user !== peer.name && !peer.isAdministrator && !stored?.isShared)
      return ["JOB_PRIVATE", "Only its user and the administrator can read a job that is not shared."];
    return stored === undefined ? LOST : this.#attach(peer, stored, { accepted: 0, fetched });
  }

  #attach(peer: Peer, stored: JobRow, { accepted, fetched }: Pick<Message<"open">, "accepted" | "fetched">): Refusal {
    const job = this.#cluster.load(stored);
    const { row } = job;
    if (accepted > row.tasks) return LOST;
    // A table from a backup may have other results after those that it knows to be fetched, so these are sent again.
    const first = Math.max(Math.min(fetched, row.fetched), row.freed);
    this.#detach(peer, row.name);
    job.watchers.set(peer, { accepted, isSealed: false, results: first, confirmed: first, obstacle: null });
    row.unwatchedSince = null;
    this.#opened.getOrInsertComputed(peer, () => new Map()).set(row.name, job);
    this.#cluster.changedJobs.add(job);
    return undefined;
  }

  #confirm(peer: Peer, job: Job, count: number): Refusal {
    const watcher = job.watchers.get(peer) as Watcher;
    if (count > watcher.results) return ["ARGUMENT_INVALID", "The client confirmed results that it has not been sent."];
    watcher.confirmed = Math.max(watcher.confirmed, count);
    if (peer.name === job.row.user) noteFetched(this.#cluster, job, count);
    this.#cluster.changedJobs.add(job);
    return undefined;
  }

  #repeat(job: Job, message: Message<"repeat">): Refusal {
    const cluster = this.#cluster;
    const checked = checkedJobOf(cluster, job);
    if (checked === undefined) return ["ARGUMENT_INVALID", "Only a job of checks repeats tasks."];
    if (message.index < job.row.tasks) return undefined;
    const repetition = repetitionOf(cluster, checked, message);
    const refusal = this.#submit(job, message.index, ...(repetition ?? [LOST_TASK, NOTHING]));
    if (repetition === undefined && !hasEnded(job.row)) this.#withdraw(job, message.index);
    enforceBudget(cluster, job);
    this.#withdrawUnplaceable(job);
    return refusal;
  }

  #withdrawUnplaceable(checks: Job): void {
    while (checks.next && cannotBePlaced(this.#cluster, checks)) this.#withdraw(checks, checks.next.index);
  }

  #submit(job: Job, index: number, task: TaskSettings, input: Uint8Array): Refusal {
    const cluster = this.#cluster;
    const { row, account } = job;
    if (index < row.tasks || row.status === "closing" || row.status === "cancelled") return undefined;
    if (row.status !== "open") return ["ARGUMENT_INVALID", "The job takes no more tasks."];
    if (index > row.tasks) return ["ARGUMENT_INVALID", `The job's next task has index ${row.tasks}, not ${index}.`];
    if (account.inputBytes + input.length > account.quota.bytes) {
      cancel(cluster, job);
      return [
        "QUOTA_EXCEEDED",
        `The inputs of your waiting tasks would exceed your storage quota of ${account.quota.bytes} bytes.`,
      ];
    }
    cluster.table.addTask(row.id, row.tasks++, task, input);
    cluster.addBytes(job, "inputBytes", input.length);
    if (job.next === undefined) cluster.findNext(job);
    return undefined;
  }

  #withdraw({ row, next, declined, watchers }: Job, index: number): void {
    const cluster = this.#cluster;
    const stored = cluster.table.unfinishedTask(row.id, index);
    if (stored === undefined) return;
    // The tasks of a job may differ, so the following one is judged anew.
    for (const watcher of index === next?.index ? watchers.values() : []) {
      if (watcher.obstacle !== null) declined.clear();
      watcher.obstacle = null;
    }
    const task = cluster.assigned.get(stored.id) ?? stored;
    cluster.apply(task, { type: "withdraw" });
    cluster.addResult(task, { code: WITHDRAWN, micros: 0, machine: "", mayRetry: false }, NOTHING);
  }

  #detach(peer: Peer, name: string): void {
    const opened = this.#opened.get(peer);
    const job = opened?.get(name);
    if (job === undefined) return;
    opened?.delete(name);
    job.watchers.delete(peer);
    if (job.watchers.size === 0) job.row.unwatchedSince = this.#cluster.now;
    this.#cluster.changedJobs.add(job);
  }
}
