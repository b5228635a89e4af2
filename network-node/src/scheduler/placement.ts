// Decides which task gets a free thread, and on which machine.
import { type Obstacle, type Offer, RESOURCES } from "@conun/sdk/internal/scheduler";
import { checkedJobOf } from "./checks.ts";
import {
  type Attempt,
  type Cluster,
  canAfford,
  fits,
  isStranded,
  type Job,
  LOST_AFTER_MS,
  type Machine,
  type Save,
} from "./cluster.ts";
import { PARTS } from "./share.ts";
import type { TaskRow } from "./table.ts";

/** Each thread holds about this much work ahead. The results of half of it share a commit, which costs more than a short task. */
const AHEAD_MS = 200;
/** Longer tasks are not sent ahead: a round trip is small beside them, and another user may come meanwhile. */
const SHORT_MS = 500;
/** A task is slow after this multiple of its job's usual duration, and this time more. */
const SLOW = { factor: 1.5, ms: 2_000 } as const;
/** A running task gives way to a stranded one that is this far behind it. */
const LEAD_SECONDS = 4 * 3_600;

const freeOn = ({ offer, used }: Machine, resource: keyof Offer): number => offer[resource] * PARTS - used[resource];

/** The parts of such tasks that a machine has room for. */
const roomOn = (machine: Machine, task: TaskRow): number =>
  RESOURCES.reduce((least, resource) => Math.min(least, roomIn(machine, task, resource)), Number.POSITIVE_INFINITY);

const roomIn = (machine: Machine, task: TaskRow, resource: keyof Offer): number =>
  task[resource] === 0 ? Number.POSITIVE_INFINITY : freeOn(machine, resource) / task[resource];

/** Whether a machine would take a task if it were idle. */
const suits = ({ name, offer }: Machine, { declined, checkState }: Job, task: TaskRow): boolean =>
  fits(task, offer) && !declined.has(name) && !task.avoid.includes(name) && !checkState.faulty.includes(name);

function partsOf({ usualMs = Number.POSITIVE_INFINITY }: Job): number {
  const depth = usualMs > SHORT_MS ? 1 : Math.min(PARTS, 1 + Math.ceil(AHEAD_MS / usualMs));
  return Math.floor(PARTS / depth);
}

const hasFullStorage = ({ account }: Job): boolean => account.outputBytes >= account.quota.bytes;

const isWithinQuotas = (job: Job, task: TaskRow): boolean => canAfford(job, task) && !hasFullStorage(job);

const usableMachines = ({ machines, now }: Cluster): Machine[] =>
  [...machines.values()].filter(({ peer, restsUntil }) => peer !== undefined && restsUntil <= now);

/** Why a job's next task would not start even if the lab were idle. */
function obstacleOf(cluster: Cluster, job: Job): Obstacle | undefined {
  const { next } = job;
  if (next === undefined) return undefined;
  if (!canAfford(job, next, 0)) return "quota";
  if (hasFullStorage(job)) return "storage";
  const hasMachine = cluster.machines.values().some((one) => one.peer !== undefined && suits(one, job, next));
  return hasMachine ? undefined : "machine";
}

/** Whether the next task of a job of checks must be withdrawn. It waits only for a machine that may soon reconnect. */
export function cannotBePlaced(cluster: Cluster, job: Job): boolean {
  const obstacle = obstacleOf(cluster, job);
  if (obstacle !== "machine") return obstacle !== undefined;
  const { loadedAt, machines, now } = cluster;
  const isAfterRestart = now < loadedAt + LOST_AFTER_MS && (checkedJobOf(cluster, job) as Job).row.createdAt < loadedAt;
  return !isAfterRestart && !machines.values().some((one) => suits(one, job, job.next as TaskRow));
}

export interface WaitReason {
  readonly obstacle: Obstacle;
  /** A machine that has declined the job, with its reason. */
  readonly detail: string | undefined;
}

/** Why a job stands still. Undefined while a task of it runs, or only waits for its turn. */
export function waitReasonOf(cluster: Cluster, job: Job): WaitReason | undefined {
  const lacksRoom = ({ id, state }: TaskRow): boolean =>
    cluster.machines.get(state.machines[0] as string)?.attempts.get(id)?.lacksRoom === true;
  if (job.assigned.values().some(lacksRoom)) return { obstacle: "room", detail: undefined };
  const obstacle = job.share.units > 0 ? undefined : obstacleOf(cluster, job);
  const [detail] = job.declined.entries().map(([machine, { reason }]) => `${machine}: ${reason}`);
  return obstacle && { obstacle, detail };
}

/** The machine with the most room for a task, among those that suit it. */
function roomiest(machines: Iterable<Machine>, job: Job, task: TaskRow): Machine | undefined {
  let best: Machine | undefined;
  for (const machine of machines) {
    if (suits(machine, job, task) && (best === undefined || roomOn(machine, task) > roomOn(best, task))) best = machine;
  }
  return best;
}

const firstInLine = (jobs: ReadonlySet<Job>): Job =>
  jobs.values().reduce((a, b) => ((a.account.share.compare(b.account.share) || a.share.compare(b.share)) > 0 ? b : a));

function assign(cluster: Cluster, task: TaskRow, machine: Machine, parts: number, isBackground?: true): void {
  const { id, job, index, threads, memoryMib, gpus, seconds } = task;
  if (!cluster.apply(task, { type: "assign", machine: machine.name })) return;
  const attempt = machine.attempts.get(id) as Attempt;
  if (isBackground) {
    cluster.setParts(machine, attempt, 0);
    attempt.isBackground = true;
  }
  cluster.setParts(machine, attempt, parts);
  const { user, name, isPrivate } = cluster.jobOf(task).row;
  const { peer, jobs } = machine;
  const { table } = cluster;
  if (!jobs.has(job))
    cluster.send(peer, { type: "job", job, user, name, isPrivate: isPrivate === 1 }, table.description(job));
  jobs.add(job);
  if (parts === PARTS) cluster.noteStart(task, machine);
  const isRepeated = task.state.starts > 1;
  cluster.send(
    peer,
    { type: "run", task: id, job, index, threads, memoryMib, gpus, seconds, isRepeated, isBackground },
    table.input(id),
  );
}

/** Starts the tasks whose reserved machines have room now. @returns The machines that others may use. */
function useReservations(cluster: Cluster): Machine[] {
  const machines = new Set(usableMachines(cluster));
  for (const job of cluster.jobs.values()) {
    const { reservation: machine, next: task } = job;
    if (machine === undefined) continue;
    job.reservation = undefined;
    if (task === undefined || !isWithinQuotas(job, task)) continue;
    if (!machines.has(machine) || !suits(machine, job, task)) continue;
    if (partsOf(job) <= roomOn(machine, task)) assign(cluster, task, machine, partsOf(job));
    else {
      job.reservation = machine;
      machines.delete(machine);
    }
  }
  return [...machines];
}

function hasBackgroundRoom(machine: Machine, task: TaskRow): boolean {
  const { attempts, offer } = machine;
  const taken = attempts.values().reduce((sum, one) => sum + (one.isBackground ? one.task.threads : 0), 0);
  const hasRest = Math.min(roomIn(machine, task, "memoryMib"), roomIn(machine, task, "gpus")) >= PARTS;
  return hasRest && taken + task.threads <= (offer.backgroundThreads ?? 0);
}

/** In a full lab, a few checks on ordinary threads could make a job longer by a whole round of its tasks. */
function startBackgroundChecks(cluster: Cluster, job: Job): void {
  // Only containers reserve memory, and only they can be slowed down.
  for (let task = job.next; task?.replaces === null && task.memoryMib > 0; task = job.next) {
    if (!isWithinQuotas(job, task) || (checkedJobOf(cluster, job)?.usualMs ?? 0) <= SHORT_MS) return;
    const machines = usableMachines(cluster).filter((one) => hasBackgroundRoom(one, task));
    const machine = roomiest(machines, job, task);
    if (machine === undefined) return;
    assign(cluster, task, machine, PARTS, true);
  }
}

/** The jobs whose next task is within its user's quotas, and suits one of its machines. */
function startable(jobs: Iterable<Job>, machinesFor: (task: TaskRow) => ReadonlySet<Machine>): Set<Job> {
  const canStart = (job: Job): boolean => {
    const { next } = job;
    return (
      next !== undefined &&
      isWithinQuotas(job, next) &&
      machinesFor(next)
        .values()
        .some((one) => suits(one, job, next))
    );
  };
  return new Set(Iterator.from(jobs).filter(canStart));
}

/** Gives each free thread to the user who has least, and among their jobs to the one that has least. */
export function dispatch(cluster: Cluster): void {
  for (const job of cluster.jobs.values()) if (job.row.checks !== null) startBackgroundChecks(cluster, job);
  const hasRoom = (machine: Machine): boolean => freeOn(machine, "threads") > 0;
  const available = new Set(useReservations(cluster).filter(hasRoom));
  /** A job waits for their GPUs. That may take hours, so they stay open to tasks without GPUs. */
  const awaited = new Set<Machine>();
  const machinesFor = ({ gpus }: TaskRow): Set<Machine> => (gpus === 0 ? available : available.difference(awaited));
  let waiting = startable(cluster.jobs.values(), machinesFor);
  while (waiting.size > 0 && available.size > 0) {
    const job = firstInLine(waiting);
    const task = job.next as TaskRow;
    const machine = isWithinQuotas(job, task) ? roomiest(machinesFor(task), job, task) : undefined;
    if (machine === undefined) waiting = startable(waiting, machinesFor);
    else if (partsOf(job) <= roomOn(machine, task)) {
      assign(cluster, task, machine, partsOf(job));
      job.reservation = undefined;
      if (!hasRoom(machine)) available.delete(machine);
      if (job.next === undefined) waiting.delete(job);
    } else if (partsOf(job) > roomIn(machine, task, "gpus")) awaited.add(machine);
    else {
      waiting.delete(job);
      if (job.reservation !== undefined) continue;
      // The jobs behind this one leave the machine alone. Waiting for several of their tasks lowers their shares, and
      // would put them in front again, so that reservation lasts until the task starts.
      available.delete(machine);
      const lacksOnlyMemory = freeOn(machine, "threads") >= partsOf(job) * task.threads;
      if (task.threads > 1 || lacksOnlyMemory) job.reservation = machine;
    }
  }
}

/**
 * The tasks of a job that have checkpoints take turns while it has too few machines. Otherwise the job would end a
 * whole task's time later, with all but one machine idle.
 */
export function mustGiveWay(cluster: Cluster, task: TaskRow, { machine, seconds }: Save): boolean {
  const job = cluster.jobOf(task);
  const { next, saves } = job;
  const behind = next && saves.get(next.id);
  if (next === undefined || behind === undefined) return false;
  const isDue = isStranded(behind, cluster.now) && seconds >= behind.seconds + LEAD_SECONDS;
  const canReplace = fits(next, task) && suits(cluster.machine(machine), job, next) && isWithinQuotas(job, next);
  return isDue && canReplace && job.assigned.values().every(({ id }) => (saves.get(id)?.seconds ?? 0) <= seconds);
}

/** Copies slow tasks to idle machines, and withdraws the copies as soon as a job waits for a thread. */
export function balanceCopies(cluster: Cluster): void {
  const waits = (job: Job): boolean =>
    job.next !== undefined && isWithinQuotas(job, job.next) && obstacleOf(cluster, job) === undefined;
  const isContended = cluster.jobs.values().some(waits);
  for (const task of cluster.assigned.values()) {
    const [first, copy] = task.state.machines as [string, string?];
    if (copy !== undefined && isContended) cluster.apply(task, { type: "release", machine: copy });
    if (copy !== undefined || isContended) continue;
    const job = cluster.jobOf(task);
    const { usualMs = Number.POSITIVE_INFINITY } = job;
    const { startedAt } = cluster.machine(first).attempts.get(task.id) as Attempt;
    // A copy would start from the same checkpoint, and overwrite the later ones.
    if (job.saves.has(task.id) || cluster.now - startedAt <= SLOW.factor * usualMs + SLOW.ms) continue;
    const others = usableMachines(cluster).filter(({ name }) => name !== first);
    const machine = roomiest(others, job, task);
    if (machine !== undefined && roomOn(machine, task) >= PARTS) assign(cluster, task, machine, PARTS);
  }
}
