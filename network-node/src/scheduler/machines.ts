// What the scheduler does with its machines' messages, and with their silence.
import type { MachineMessage } from "@conun/sdk/internal/scheduler";
import { dayOf } from "../access/periods.ts";
import { type Cluster, canAfford, limitMicrosOf, type Machine, type Peer } from "./cluster.ts";
import { appendLeaf, sha256 } from "./result-tree.ts";
import { UNITS_PER_THREAD } from "./share.ts";
import { hasEnded, type TaskRow } from "./table.ts";

type Message<Type> = Extract<MachineMessage, { type: Type }>;

/** The tasks of a machine return to the queue when it has been away for this long. */
const LOST_AFTER_MS = 30_000;
/** A machine enforces time limits. The scheduler withdraws a task if that has not happened after this time more. */
const GRACE_MS = 60_000;
/** After a failure a machine gets no tasks for this long, so that the task goes to another one. */
const REST_MS = 10_000;
/** The weight of the newest result in a job's usual duration. */
const SMOOTHING = 0.2;

export function fromMachine(cluster: Cluster, peer: Peer, message: MachineMessage, payload: Uint8Array): void {
  const machine = cluster.machine(peer.name);
  if (message.type === "hello") {
    greet(cluster, machine, peer, message);
    return;
  }
  const task = machine.attempts.get(message.task)?.task;
  // A withdrawal can cross a result, and an older connection can outlive the next one's greeting.
  if (task === undefined || machine.peer !== peer) return;
  if (message.type === "result") finish(cluster, machine, task, message, payload);
  else if (message.hasFailed) fail(cluster, machine, task);
  else takeBack(cluster, machine, task);
}

export function disconnectMachine(cluster: Cluster, peer: Peer): void {
  const machine = cluster.machines.get(peer.name);
  if (machine?.peer !== peer) return;
  machine.peer = undefined;
  machine.heardAt = cluster.now;
}

/** Queues the tasks of lost machines again, and those that are far beyond their time limits. */
export function expireAttempts(cluster: Cluster): void {
  for (const machine of cluster.machines.values()) {
    const { name, peer, heardAt, attempts } = machine;
    const isLost = peer === undefined && cluster.now - heardAt > LOST_AFTER_MS;
    for (const { task, startedAt } of attempts.values()) {
      if (isLost) cluster.apply(task, { type: "lose", machine: name });
      else if (cluster.now - startedAt > task.seconds * 1000 + GRACE_MS) fail(cluster, machine, task);
    }
    if (isLost) cluster.machines.delete(name);
  }
}

/** Makes the table and the machine agree on what the machine holds. */
function greet(cluster: Cluster, machine: Machine, peer: Peer, { threads, tasks }: Message<"hello">): void {
  Object.assign(machine, { peer, threads });
  machine.jobs.clear();
  const held = new Set(tasks);
  for (const { task } of machine.attempts.values()) {
    if (!held.has(task.id)) cluster.apply(task, { type: "release", machine: machine.name });
  }
  for (const id of held) {
    if (!machine.attempts.has(id) && !resume(cluster, machine, id)) cluster.send(peer, { type: "drop", task: id });
  }
}

/** Lets a machine that was lost go on with a task. */
function resume(cluster: Cluster, { name }: Machine, id: number): boolean {
  const task = cluster.assigned.get(id) ?? cluster.table.task(id);
  const job = task && cluster.jobs.get(task.job);
  if (task === undefined || job === undefined || hasEnded(job.row)) return false;
  if (task.state.status === "queued" && !canAfford(job.account, task)) return false;
  return cluster.apply(task, { type: "resume", machine: name });
}

function finish(
  cluster: Cluster,
  { name }: Machine,
  task: TaskRow,
  result: Message<"result">,
  output: Uint8Array,
): void {
  cluster.apply(task, { type: "finish", machine: name });
  const { table } = cluster;
  const job = cluster.jobOf(task);
  const { row, account } = job;
  const input = table.takeInput(task.id);
  const micros = Math.min(result.micros * task.threads, limitMicrosOf(task));
  const hashes = { inputHash: sha256(input), outputHash: sha256(output) };
  const leaf = { index: task.index, code: result.code, micros, machine: name, ...hashes };
  table.addResult(row.id, row.results, leaf, output);
  table.addUsage(row.user, dayOf(cluster.now), micros);
  row.peaks = appendLeaf(row.peaks, row.results++, leaf);
  row.micros += micros;
  account.usedMicros += micros;
  cluster.addBytes(job, "inputBytes", -input.length);
  cluster.addBytes(job, "outputBytes", output.length);
  cluster.setStatus(job, row.status);
  const ms = micros / task.threads / 1000;
  job.usualMs = SMOOTHING * ms + (1 - SMOOTHING) * (job.usualMs ?? ms);
}

function fail(cluster: Cluster, machine: Machine, task: TaskRow): void {
  cluster.apply(task, { type: "release", machine: machine.name });
  machine.restsUntil = cluster.now + REST_MS;
}

/** A machine returns a task if those before it are not short after all, so these take whole threads from now on. */
function takeBack(cluster: Cluster, machine: Machine, task: TaskRow): void {
  cluster.apply(task, { type: "release", machine: machine.name });
  for (const attempt of machine.short) {
    cluster.setUnits(machine, attempt, attempt.task.threads * UNITS_PER_THREAD);
  }
}
