import { duration } from "@conun/cli-kit/internal";
import { type Client, ConunError, findPool, isPoolName, listPools } from "@conun/sdk";
import {
  type Amount,
  describeMachineState,
  describeReason,
  knowsAllWorkers,
  type Machine,
  type NetworkStatus,
  type QueuedJob,
  readNames,
  type StatusOptions,
  StatusReader,
  shortLine,
  someNames,
} from "@conun/sdk/internal/status";
import { connect, networkOf } from "../connect.ts";
import type { Context } from "../globals.ts";
import { COMMAND } from "../name.ts";
import { count, table } from "../output/output.ts";
import { shortId } from "./job/job-id.ts";
import { readRecord } from "./job/record/record.ts";
import { trustText } from "./network/closed/trust-text.ts";
import { ownAddress } from "./wallet.ts";

/** Pools whose machines are listed without being asked for. */
const MAX_POOLS = 16;

/** `conun status [POOL]`. */
export async function statusCommand(context: Context, pool: string | undefined): Promise<void> {
  await using conun = await connect(context, { signer: "none" });
  const { storage = [] } = await networkOf(context);
  const scope = await scopeOf(context, conun.client, pool);
  const status = await new StatusReader(conun.client, { ...scope, storage }).read(context.signal);
  const isOwn = pool === undefined && scope.only !== undefined;
  const note = `\n\nOn an open network this lists your jobs and your pools. \`${COMMAND} status POOL\` shows another pool.`;
  context.out.result({ ok: true, ...status }, (await describeStatus(status)) + (isOwn ? note : ""));
}

async function scopeOf(
  context: Context,
  client: Client,
  pool: string | undefined,
): Promise<Omit<StatusOptions, "storage">> {
  const { signal } = context;
  // Whoever only looks needs no wallet.
  const own = () => ownAddress(context).catch(() => undefined);
  if (pool !== undefined) {
    const manager = isPoolName(pool) ? await own() : undefined;
    return { pools: [(await findPool(client, { pool, manager, signal })).id], only: {} };
  }
  const isWhole = knowsAllWorkers(client, await readNames(client, signal));
  const manager = isWhole ? undefined : await own();
  if (!isWhole && manager === undefined) return { only: {} };
  const pools = await listPools(client, { manager, limit: MAX_POOLS, signal }).catch((error: unknown) => {
    if (error instanceof ConunError && error.code === "POOLS_UNSUPPORTED") return [];
    throw error;
  });
  return { pools: pools.map(({ id }) => id), only: isWhole ? undefined : { requester: manager } };
}

/** A job without a public name has its private one or its program's, if it was posted from this machine. */
async function withLocalName(job: QueuedJob): Promise<QueuedJob> {
  const record = await readRecord(job.jobId).catch(() => undefined);
  const local = record?.name ?? record?.program;
  return { ...job, name: job.name ?? (local && shortLine(local, 40)) };
}

/** Counts the tasks that machines compute before they claim them as running. The machines' figures include a job's children. */
export function withUnclaimedRunning(job: QueuedJob, machines: readonly Machine[]): QueuedJob {
  const held = machines.flatMap(({ running }) => running).filter(({ jobId }) => jobId === job.jobId);
  const inHand = held.reduce((sum, { tasks }) => sum + tasks, 0);
  const counted = [job, ...job.children].reduce((sum, { tasks }) => sum + tasks.running, 0);
  const unclaimed = Math.min(job.tasks.waiting, inHand - counted);
  if (unclaimed <= 0 || job.machines.length === 0) return job;
  const tasks = { ...job.tasks, running: job.tasks.running + unclaimed, waiting: job.tasks.waiting - unclaimed };
  return { ...job, tasks, waitingFor: tasks.waiting === 0 ? [] : job.waitingFor };
}

async function describeStatus({ time, trusted, machines, queue, omittedJobs }: NetworkStatus): Promise<string> {
  const jobs = await Promise.all(
    queue.flatMap((user) => user.jobs).map((job) => withLocalName(withUnclaimedRunning(job, machines))),
  );
  return [
    machines.length === 0 ? "no machines" : describeMachines(machines),
    jobs.length === 0 ? "no job is waiting or running" : describeQueue(jobs, time),
    ...(omittedJobs === 0 ? [] : [`Not listed: ${count(omittedJobs, "older open job")}.`]),
    ...(trusted ? [`The lab's machines are ${trustText(true)}.`] : []),
  ].join("\n\n");
}

/** Puts lines below each row of a table. */
function withNotes(text: string, notes: readonly (readonly string[])[]): string {
  const [titles, ...rows] = text.split("\n");
  return [titles, ...rows.flatMap((row, at) => [row, ...(notes[at] ?? []).map((note) => `    ${note}`)])].join("\n");
}

/** Users without a name are listed by the beginning of their address. */
const userText = (user: string): string => user.replace(/^(0x[0-9a-f]{8})[0-9a-f]{32}$/i, "$1");

function amountText(amount: Amount | undefined, unit = 1, suffix = ""): string {
  if (amount === undefined || amount.total === 0) return "-";
  const figures = [amount.used, amount.total].filter((figure) => figure !== undefined);
  return `${figures.map((figure) => Number((figure / unit).toFixed(1))).join("/")} ${suffix}`.trim();
}

function describeMachines(machines: readonly Machine[]): string {
  const text = table(machines, {
    machine: ({ name }) => name,
    state: ({ state, secondsSinceHeartbeat = 0 }) =>
      state === "off" ? `off for ${duration(secondsSinceHeartbeat)}` : describeMachineState({ state }),
    threads: ({ threads }) => amountText(threads),
    memory: ({ memory }) => amountText(memory, 2 ** 30, "GiB"),
    GPUs: ({ gpus }) => amountText(gpus, 1, someNames([...new Set(gpus?.models)])),
    ...(machines.some(({ mounts }) => mounts) && { mounts: ({ mounts = [] }: Machine) => mounts.join(", ") }),
    tasks: ({ running }) =>
      someNames(running.map((one) => `${one.tasks} of ${shortId(one.jobId)} (${userText(one.user)})`)),
  });
  return withNotes(
    text,
    machines.map(({ detail }) => (detail === undefined ? [] : [detail])),
  );
}

function describeQueue(jobs: readonly QueuedJob[], now: number): string {
  const rows = jobs.flatMap((job) => [job, ...job.children]);
  const text = table(rows, {
    user: (job) => (jobs.includes(job) ? userText(job.user) : ""),
    job: (job) => `${jobs.includes(job) ? "" : "  "}${shortId(job.jobId)}`,
    name: ({ role, name }) => role ?? name ?? "-",
    age: ({ postedAt }) => duration(now - postedAt),
    done: ({ tasks }) => `${tasks.done}/${tasks.total}`,
    running: ({ tasks }) => tasks.running,
    waiting: ({ tasks }) => tasks.waiting,
    machines: ({ machines }) => someNames(machines),
  });
  return withNotes(
    text,
    rows.map(({ waitingFor }) => waitingFor.map(describeReason)),
  );
}
