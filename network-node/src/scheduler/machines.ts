// What the scheduler does with its machines' messages, and with their silence.
import { billedThreadsOf, hasEnded, type MachineMessage } from "@conun/sdk/internal/scheduler";
import { enforceBudget, restOfBudget } from "./budget.ts";
import { checkedJobOf, replaceResult } from "./checks.ts";
import { type Cluster, canAfford, LOST_AFTER_MS, limitMicrosOf, type Machine, type Peer } from "./cluster.ts";
import { dispatch, mustGiveWay } from "./placement.ts";
import { PARTS } from "./share.ts";
import type { TaskRow } from "./table.ts";

type Message<Type> = Extract<MachineMessage, { type: Type }>;

/** A machine enforces time limits. The scheduler withdraws a task if that has not happened after this time more. */
const GRACE_MS = 60_000;
/** A machine that lets a task run on gets no tasks for this long, so that the task goes to another one. */
const REST_MS = 10_000;
/** A machine that has declined a job is asked again after this time, because its owner or its disk may change. */
const DECLINED_MS = 30_000;
/** The weight of the newest result in a job's usual duration. */
const SMOOTHING = 0.2;

export function fromMachine(cluster: Cluster, peer: Peer, message: MachineMessage, payload: Uint8Array): void {
  const machine = cluster.machine(peer.name);
  if (message.type === "hello") {
    greet(cluster, machine, peer, message);
    return;
  }
  if (message.type === "paused") {
    notePause(cluster, machine, peer, message.tasks);
    return;
  }
  // An older connection can outlive the next one's greeting.
  if (machine.peer !== peer) return;
  if (message.type === "offer") {
    machine.offer = message;
    return;
  }
  const attempt = machine.attempts.get(message.task);
  // A withdrawal can cross a result.
  if (attempt === undefined) return;
  const { task } = attempt;
  if (message.type === "result") finish(cluster, machine, task, message, payload);
  else if (message.type === "running") {
    attempt.micros = message.micros;
    attempt.lacksRoom = message.lacksRoom;
    if (message.savedSeconds !== undefined) noteSave(cluster, machine, task, message.savedSeconds);
    enforceBudget(cluster, cluster.jobOf(task));
  } else if (message.type === "decline") decline(cluster, machine, task, message.reason);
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
      else if (cluster.now - startedAt > task.seconds * 1000 + GRACE_MS) withdrawOverdue(cluster, machine, task);
    }
    if (isLost) cluster.machines.delete(name);
  }
}

/** Makes the table and the machine agree on what the machine holds. */
function greet(cluster: Cluster, machine: Machine, peer: Peer, { tasks, ...offer }: Message<"hello">): void {
  Object.assign(machine, { peer, offer });
  machine.jobs.clear();
  const held = new Set(tasks);
  for (const { task } of machine.attempts.values()) {
    if (!held.has(task.id)) cluster.apply(task, { type: "release", machine: machine.name });
  }
  for (const id of held) {
    if (!machine.attempts.has(id) && !resume(cluster, machine, id)) cluster.send(peer, { type: "drop", task: id });
  }
}

/** A paused machine keeps its tasks until another one has continued them. */
function notePause(cluster: Cluster, machine: Machine, peer: Peer, tasks: readonly number[]): void {
  disconnectMachine(cluster, peer);
  for (const id of tasks) {
    const task = machine.attempts.get(id)?.task ?? resumable(cluster, machine, id);
    if (task === undefined) cluster.send(peer, { type: "drop", task: id });
    const save = task && cluster.jobOf(task).saves.get(id);
    if (save !== undefined) save.heldAt = cluster.now;
  }
}

/** The task of a lost machine, unless its work there is of no more use. */
function resumable(cluster: Cluster, { name }: Machine, id: number): TaskRow | undefined {
  const task = cluster.assigned.get(id) ?? cluster.table.task(id);
  const job = task && cluster.jobs.get(task.job);
  if (task === undefined || job === undefined || hasEnded(job.row) || task.state.status === "finished")
    return undefined;
  // The machine that has taken the task over from a checkpoint is further ahead.
  return (job.saves.get(id)?.machine ?? name) === name ? task : undefined;
}

/** Lets a machine that was lost go on with a task. */
function resume(cluster: Cluster, machine: Machine, id: number): boolean {
  const task = resumable(cluster, machine, id);
  if (task === undefined || cluster.jobOf(task).checkState.faulty.includes(machine.name)) return false;
  if (task.state.status === "queued" && !canAfford(cluster.jobOf(task), task)) return false;
  return cluster.apply(task, { type: "resume", machine: machine.name });
}

/** A task gives way only when it has just stored a checkpoint, because it then loses next to nothing. */
function noteSave(cluster: Cluster, machine: Machine, task: TaskRow, seconds: number): void {
  const job = cluster.jobOf(task);
  const { saves } = job;
  const isNew = seconds > (saves.get(task.id)?.seconds ?? seconds);
  const save = { task: task.id, seconds, machine: machine.name, heldAt: cluster.now };
  saves.set(task.id, save);
  if (!isNew) return;
  cluster.findNext(job);
  if (!mustGiveWay(cluster, task, save)) return;
  cluster.apply(task, { type: "release", machine: machine.name });
  // Otherwise further tasks would give way to the same one.
  dispatch(cluster);
}

function finish(
  cluster: Cluster,
  { name }: Machine,
  task: TaskRow,
  result: Message<"result">,
  output: Uint8Array,
): void {
  cluster.apply(task, { type: "finish", machine: name });
  const job = cluster.jobOf(task);
  const used = Math.min(result.micros * billedThreadsOf(task), limitMicrosOf(task));
  const micros = Math.min(used, restOfBudget(cluster, job));
  const mayRetry = result.isFailure === true || job.row.isPrivate === 1;
  const stored = { code: result.code, micros, machine: name, mayRetry };
  cluster.addResult(task, stored, output);
  const checked = checkedJobOf(cluster, job);
  if (checked !== undefined) {
    checked.row.checkMicros += micros;
    cluster.changedJobs.add(checked);
    if (task.replaces !== null) replaceResult(cluster, checked, task.replaces, stored, output);
  }
  if (result.isFailure) job.row.failed++;
  const ms = used / billedThreadsOf(task) / 1000;
  job.usualMs = SMOOTHING * ms + (1 - SMOOTHING) * (job.usualMs ?? ms);
  enforceBudget(cluster, job);
}

function decline(cluster: Cluster, { name }: Machine, task: TaskRow, reason: string): void {
  cluster.jobOf(task).declined.set(name, { reason, until: cluster.now + DECLINED_MS });
  cluster.apply(task, { type: "release", machine: name });
}

function withdrawOverdue(cluster: Cluster, machine: Machine, task: TaskRow): void {
  cluster.apply(task, { type: "release", machine: machine.name });
  machine.restsUntil = cluster.now + REST_MS;
}

/** A machine returns a task if those before it are not short after all, so these take whole threads from now on. */
function takeBack(cluster: Cluster, machine: Machine, task: TaskRow): void {
  cluster.apply(task, { type: "release", machine: machine.name });
  for (const attempt of machine.short) cluster.setParts(machine, attempt, PARTS);
}
