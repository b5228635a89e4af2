// Decides which task gets a free thread, and on which machine.
import type { Obstacle } from "@conun/sdk/internal/scheduler";
import { type Attempt, type Cluster, canAfford, type Job, type Machine } from "./cluster.ts";
import { UNITS_PER_THREAD } from "./share.ts";
import type { TaskRow } from "./table.ts";

/** Each thread holds about this much work ahead, which covers a round trip and a commit. */
const AHEAD_MS = 20;
/** Longer tasks are not sent ahead: a round trip is small beside them, and another user may come meanwhile. */
const SHORT_MS = 500;
/** A task is slow after this multiple of its job's usual duration, and this time more. */
const SLOW = { factor: 1.5, ms: 2_000 } as const;

const freeUnitsOf = ({ threads, usedUnits }: Machine): number => threads * UNITS_PER_THREAD - usedUnits;

function unitsOf({ usualMs = Number.POSITIVE_INFINITY }: Job, { threads }: TaskRow): number {
  const depth = usualMs > SHORT_MS ? 1 : Math.min(UNITS_PER_THREAD, 1 + Math.ceil(AHEAD_MS / usualMs));
  return threads * Math.floor(UNITS_PER_THREAD / depth);
}

function accountObstacle({ account }: Job, task: TaskRow): Obstacle | undefined {
  if (!canAfford(account, task)) return "quota";
  return account.outputBytes >= account.quota.bytes ? "storage" : undefined;
}

const usableMachines = ({ machines, now }: Cluster): Machine[] =>
  [...machines.values()].filter(({ peer, restsUntil }) => peer !== undefined && restsUntil <= now);

/** Why a job's next task would not start even if the lab were idle. */
export function obstacleOf(cluster: Cluster, job: Job): Obstacle | undefined {
  const { next } = job;
  if (next === undefined) return undefined;
  const fits = cluster.machines.values().some(({ peer, threads }) => peer !== undefined && threads >= next.threads);
  return fits ? accountObstacle(job, next) : "machine";
}

/** The machine with the most room among those that are large enough for a task. */
function roomiest(machines: Iterable<Machine>, { threads }: TaskRow): Machine | undefined {
  let best: Machine | undefined;
  for (const machine of machines) {
    if (machine.threads >= threads && (best === undefined || freeUnitsOf(machine) > freeUnitsOf(best))) best = machine;
  }
  return best;
}

const firstInLine = (jobs: ReadonlySet<Job>): Job =>
  jobs.values().reduce((a, b) => ((a.account.share.compare(b.account.share) || a.share.compare(b.share)) > 0 ? b : a));

function assign(cluster: Cluster, task: TaskRow, machine: Machine, units: number): void {
  const { id, job, index, threads, seconds } = task;
  if (!cluster.apply(task, { type: "assign", machine: machine.name })) return;
  cluster.setUnits(machine, machine.attempts.get(id) as Attempt, units);
  if (!machine.jobs.has(job)) cluster.send(machine.peer, { type: "job", job }, cluster.table.description(job));
  machine.jobs.add(job);
  cluster.send(machine.peer, { type: "run", task: id, job, index, threads, seconds }, cluster.table.input(id));
}

/** Starts the tasks whose reserved machines have room now. @returns The machines that others may use. */
function useReservations(cluster: Cluster): Machine[] {
  const machines = new Set(usableMachines(cluster));
  for (const job of cluster.jobs.values()) {
    const { reservation: machine, next: task } = job;
    if (machine === undefined) continue;
    job.reservation = undefined;
    if (task === undefined || accountObstacle(job, task) !== undefined) continue;
    if (!machines.has(machine) || machine.threads < task.threads) continue;
    if (unitsOf(job, task) <= freeUnitsOf(machine)) assign(cluster, task, machine, unitsOf(job, task));
    else {
      job.reservation = machine;
      machines.delete(machine);
    }
  }
  return [...machines];
}

/** The jobs whose next task is within its user's quotas, and not too large for all of these machines. */
function startable(jobs: Iterable<Job>, machines: ReadonlySet<Machine>): Set<Job> {
  const largest = machines.values().reduce((most, { threads }) => Math.max(most, threads), 0);
  const canStart = (job: Job): boolean =>
    job.next !== undefined && job.next.threads <= largest && accountObstacle(job, job.next) === undefined;
  return new Set(Iterator.from(jobs).filter(canStart));
}

/** Gives each free thread to the user who has least, and among their jobs to the one that has least. */
export function dispatch(cluster: Cluster): void {
  const available = new Set(useReservations(cluster).filter((machine) => freeUnitsOf(machine) > 0));
  let waiting = startable(cluster.jobs.values(), available);
  while (waiting.size > 0 && available.size > 0) {
    const job = firstInLine(waiting);
    const task = job.next as TaskRow;
    const machine = accountObstacle(job, task) === undefined ? roomiest(available, task) : undefined;
    if (machine === undefined) waiting = startable(waiting, available);
    else if (unitsOf(job, task) <= freeUnitsOf(machine)) {
      assign(cluster, task, machine, unitsOf(job, task));
      job.reservation = undefined;
      if (freeUnitsOf(machine) === 0) available.delete(machine);
      if (job.next === undefined) waiting.delete(job);
    } else {
      waiting.delete(job);
      if (job.reservation !== undefined) continue;
      // The jobs behind this one leave the machine alone. Emptying several threads lowers their shares, and would
      // put them in front again, so that reservation lasts until the task starts.
      available.delete(machine);
      if (task.threads > 1) job.reservation = machine;
    }
  }
}

/** Copies slow tasks to idle machines, and withdraws the copies as soon as a job waits for a thread. */
export function balanceCopies(cluster: Cluster): void {
  const isContended = cluster.jobs.values().some((job) => job.next && obstacleOf(cluster, job) === undefined);
  for (const task of cluster.assigned.values()) {
    const [first, copy] = task.state.machines as [string, string?];
    if (copy !== undefined && isContended) cluster.apply(task, { type: "release", machine: copy });
    if (copy !== undefined || isContended) continue;
    const { usualMs = Number.POSITIVE_INFINITY } = cluster.jobOf(task);
    const { startedAt } = cluster.machine(first).attempts.get(task.id) as Attempt;
    if (cluster.now - startedAt <= SLOW.factor * usualMs + SLOW.ms) continue;
    const others = usableMachines(cluster).filter(({ name }) => name !== first);
    const machine = roomiest(others, task);
    const units = task.threads * UNITS_PER_THREAD;
    if (machine !== undefined && freeUnitsOf(machine) >= units) assign(cluster, task, machine, units);
  }
}
