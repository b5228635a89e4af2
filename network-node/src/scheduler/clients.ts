// What the scheduler does with its clients' messages, and what it tells them.
import { type ClientMessage, WITHDRAWN } from "@conun/sdk/internal/scheduler";
import type { Cluster, Job, Peer } from "./cluster.ts";
import { obstacleOf } from "./placement.ts";
import { hasEnded } from "./table.ts";

type Message<Type> = Extract<ClientMessage, { type: Type }>;
/** Why a request is refused, as a sentence for the user. */
type Refusal = string | undefined;

/** A client has at most this many unconfirmed results on their way. */
const WINDOW = 1024;
/** An open job takes no more tasks after this time without a client. Its tasks still finish. */
const ABANDONED_AFTER_MS = 24 * 3_600_000;

export class Clients {
  readonly #cluster: Cluster;
  /** The jobs that each connection has opened, by their names. */
  readonly #opened = new Map<Peer, Map<string, Job>>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  receive(peer: Peer, message: ClientMessage, payload: Uint8Array): void {
    const refusal = message.type === "open" ? this.#open(peer, message, payload) : this.#act(peer, message, payload);
    if (refusal !== undefined) this.#refuse(peer, message.job, refusal);
  }

  disconnect(peer: Peer): void {
    for (const job of this.#opened.get(peer)?.values() ?? []) this.#detach(job);
    this.#opened.delete(peer);
  }

  /** Tells a job's client of its new tasks and results, and of its end. */
  report(job: Job): void {
    const cluster = this.#cluster;
    const { row, watcher } = job;
    if (watcher === undefined) return;
    const { peer } = watcher;
    if (watcher.accepted < row.tasks) cluster.send(peer, { type: "accepted", job: row.name, count: row.tasks });
    watcher.accepted = row.tasks;
    const until = Math.min(row.results, row.fetched + WINDOW);
    for (const { bytes, ...result } of cluster.table.results(row.id, watcher.results, until)) {
      const needsReply = ++watcher.results === until;
      cluster.send(peer, { type: "result", job: row.name, needsReply, ...result }, bytes);
    }
    if (!hasEnded(row) || row.fetched < row.results) return;
    cluster.send(peer, { type: "ended", job: row.name, isCancelled: row.status === "cancelled" });
    this.#detach(job);
  }

  /** Tells clients why their jobs stand still, and ends the jobs of users who were revoked or do not come back. */
  sweep(): void {
    const cluster = this.#cluster;
    for (const job of cluster.jobs.values()) {
      const { row, watcher, share, account } = job;
      if (account.quota.isRevoked && !hasEnded(row)) this.#cancel(job);
      if (watcher === undefined) {
        const isAbandoned = cluster.now - (row.unwatchedSince ?? cluster.now) > ABANDONED_AFTER_MS;
        if (row.status === "open" && isAbandoned) cluster.setStatus(job, "complete");
        continue;
      }
      const obstacle = share.units > 0 ? null : (obstacleOf(cluster, job) ?? null);
      if (obstacle === watcher.obstacle) continue;
      watcher.obstacle = obstacle;
      const [detail] = job.declined.entries().map(([machine, { reason }]) => `${machine}: ${reason}`);
      cluster.send(watcher.peer, { type: "blocked", job: row.name, obstacle, detail, index: job.next?.index });
    }
  }

  #open(peer: Peer, { job: name, accepted, fetched }: Message<"open">, description: Uint8Array): Refusal {
    const cluster = this.#cluster;
    const { table } = cluster;
    const stored = table.job(peer.name, name);
    const { tasks = 0, results = 0 } = (stored && cluster.jobs.get(stored.id)?.row) ?? stored ?? {};
    if (accepted > tasks || fetched > results) {
      return "The server has lost a part of this job, probably because it was restored from a backup.";
    }
    if (stored !== undefined && Buffer.compare(table.description(stored.id), description) !== 0) {
      return "You already have another job of this name.";
    }
    const job = cluster.load(stored ?? table.addJob(peer.name, name, description, cluster.now));
    if (fetched < job.row.fetched) return `The job's first ${job.row.fetched} results have already been fetched.`;
    if (job.watcher !== undefined && job.watcher.peer !== peer) {
      this.#refuse(job.watcher.peer, name, "Another connection has opened this job.");
    }
    job.watcher = { peer, accepted, results: fetched, obstacle: null };
    job.row.unwatchedSince = null;
    this.#opened.getOrInsertComputed(peer, () => new Map()).set(name, job);
    this.#free(job, fetched);
    return undefined;
  }

  #act(peer: Peer, message: Exclude<ClientMessage, { type: "open" }>, payload: Uint8Array): Refusal {
    const job = this.#opened.get(peer)?.get(message.job);
    // The client sent this before it heard of a refusal or of the job's end.
    if (job?.watcher === undefined) return undefined;
    switch (message.type) {
      case "submit":
        return this.#submit(job, message, payload);
      case "end":
        if (job.row.status !== "open") return undefined;
        if (message.tasks !== job.row.tasks) return `The job has ${job.row.tasks} tasks, not ${message.tasks}.`;
        this.#cluster.setStatus(job, "complete");
        return undefined;
      case "withdraw":
        if (!hasEnded(job.row)) this.#withdraw(job, message.index);
        return undefined;
      case "cancel":
        if (!hasEnded(job.row)) this.#cancel(job);
        return undefined;
      case "fetched":
        if (message.count > job.watcher.results) return "The client confirmed results that it has not been sent.";
        this.#free(job, message.count);
        return undefined;
    }
  }

  #submit(job: Job, task: Message<"submit">, input: Uint8Array): Refusal {
    const cluster = this.#cluster;
    const { row, account } = job;
    if (task.index < row.tasks || row.status === "cancelled") return undefined;
    if (row.status !== "open") return "The job takes no more tasks.";
    if (task.index > row.tasks) return `The job's next task has index ${row.tasks}, not ${task.index}.`;
    if (account.inputBytes + input.length > account.quota.bytes) {
      return `The inputs of your waiting tasks would exceed your storage quota of ${account.quota.bytes} bytes.`;
    }
    cluster.table.addTask(row.id, row.tasks++, task, input);
    cluster.addBytes(job, "inputBytes", input.length);
    if (job.next === undefined) cluster.findNext(job);
    return undefined;
  }

  #withdraw({ row, next, declined, watcher }: Job, index: number): void {
    const cluster = this.#cluster;
    const stored = cluster.table.unfinishedTask(row.id, index);
    if (stored === undefined) return;
    // The tasks of a job may differ, so the following one is judged anew.
    if (watcher?.obstacle && index === next?.index) {
      declined.clear();
      watcher.obstacle = null;
    }
    const task = cluster.assigned.get(stored.id) ?? stored;
    cluster.apply(task, { type: "withdraw" });
    cluster.addResult(task, { code: WITHDRAWN, micros: 0, machine: "" }, new Uint8Array(0));
  }

  #cancel(job: Job): void {
    const cluster = this.#cluster;
    cluster.setStatus(job, "cancelled");
    for (const task of cluster.assigned.values()) {
      if (task.job !== job.row.id) continue;
      for (const machine of task.state.machines) cluster.apply(task, { type: "release", machine });
    }
    cluster.findNext(job);
    cluster.table.deleteInputs(job.row.id);
    cluster.addBytes(job, "inputBytes", -job.row.inputBytes);
  }

  #free(job: Job, count: number): void {
    job.row.fetched = Math.max(job.row.fetched, count);
    this.#cluster.addBytes(job, "outputBytes", -this.#cluster.table.deleteOutputs(job.row.id, count));
  }

  #refuse(peer: Peer, name: string, message: string): void {
    const job = this.#opened.get(peer)?.get(name);
    if (job !== undefined) this.#detach(job);
    this.#cluster.send(peer, { type: "refused", job: name, message });
  }

  #detach(job: Job): void {
    if (job.watcher !== undefined) this.#opened.get(job.watcher.peer)?.delete(job.row.name);
    job.watcher = undefined;
    job.row.unwatchedSince = this.#cluster.now;
    this.#cluster.changedJobs.add(job);
  }
}
