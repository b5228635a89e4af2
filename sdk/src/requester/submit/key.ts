import { inputRegion, inputRoots, type TaskInput as Task, TasksTree, toHex } from "@conun/vm";
import { abortable } from "../../abort.ts";
import { getJob } from "../../client/actions/market/jobs.ts";
import type { Client } from "../../client/client.ts";
import { earlierClients } from "../../client/earlier.ts";
import { deepBlock, SHALLOW } from "../../client/events/depth.ts";
import { type PostedJob, postedJob } from "../../client/events/jobs.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import { requireLogs } from "../../client/events/proof.ts";
import { newestBlock } from "../../client/head.ts";
import { eventsOf, signing } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import type { PrivateJob } from "../../private/private-job.ts";
import { isPrivate } from "../../private/spec.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { Address, Hex, JobId } from "../../protocol/primitives.ts";
import { MAX_POLLS, pollUntilFound } from "../../rpc/poll.ts";
import { deriveSeed, type JobSeed } from "../../storage/publish/seeds.ts";
import type { Storages } from "../../storage/storages.ts";
import { TxChain } from "../../transactions/chain.ts";
import type { TxLogs } from "../../transactions/record.ts";
import type { MapOptions } from "../options.ts";
import { readTask, type TaskInputs, toTask } from "../plan/inputs.ts";
import { seedOfKey } from "../plan/job-seed.ts";
import type { LoadedProgram } from "../plan/program.ts";
import { isSameProgram } from "../plan/segments.ts";
import { saltOf } from "../track/salt.ts";
import { othersMined } from "./pending.ts";

/** Inputs, a power of two, and bytes of them that are hashed in one go. */
const HASHED_AT_ONCE = 4_096;
const HASHED_BYTES = 16 * 2 ** 20;

/** The job that the signer has posted with a key, on this market or on one that it has replaced. Throws as {@link findBySalt}. */
export async function findByKey(
  current: Client,
  key: string,
  signal: AbortSignal | undefined,
): Promise<{ readonly client: Client; readonly posted: PostedJob } | undefined> {
  const requester = signing(current).address;
  for (const client of [...(await earlierClients(current)), current]) {
    const posted = await findBySalt(client, requester, saltOf(requester, key), signal);
    if (posted !== undefined) return { client, posted };
  }
  return undefined;
}

/**
 * The job that an account has posted with a salt.
 *
 * Transactions of the account that are still on their way, from a run that was killed say, are waited for first: one
 * of them may be the posting. That no log tells of it counts only where the node has all logs; and the newest blocks,
 * which a node may lack, are told by the account's transactions.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE` if nobody can tell.
 */
async function findBySalt(
  client: Client,
  requester: Address,
  salt: Hex,
  signal?: AbortSignal,
): Promise<PostedJob | undefined> {
  await nothingPending(client, requester, signal);
  const { deployment } = client;
  await requireLogs(client, deployment.block, { again: true, signal });
  const head = await newestBlock(client, 0, signal);
  // Where blocks come fast a node may lack more of them than the transactions tell of: these are asked for many times.
  const unsure = (await deepBlock(client, head, signal)) + 1;
  const again = unsure < head.number - SHALLOW ? Array<number>(MAX_POLLS).fill(unsure) : [];
  for (const fromBlock of [deployment.block, ...again]) {
    const span = { fromBlock, signal };
    for await (const event of eventsNamed(client, "market", ["JobPosted"], [undefined, [requester]], span)) {
      const job = withSalt(client, [event], salt);
      if (job !== undefined) return job;
    }
  }
  await requireLogs(client, deployment.block, { again: true, signal });
  for await (const receipt of newestReceipts(client, requester, signal)) {
    const job = withSalt(client, eventsOf(client, "market", receipt), salt);
    if (job !== undefined) return job;
  }
  return undefined;
}

function withSalt(client: Client, events: readonly MarketEvent[], salt: Hex): PostedJob | undefined {
  return events.map((event) => postedJob(client, event)).find((job) => job?.spec.salt === salt);
}

/** Receipts of the transactions that an account sent in the newest blocks. */
async function* newestReceipts(
  client: Client,
  account: Address,
  signal: AbortSignal | undefined,
): AsyncGenerator<TxLogs, void, undefined> {
  const { provider, pollingMs } = client;
  const chain = new TxChain(provider);
  const old = Math.max(0, (await abortable(chain.head(), signal)) - SHALLOW);
  const before = await abortable(provider.getTransactionCount(account, old), signal);
  const counts = await abortable(
    Promise.all(Array.from({ length: MAX_POLLS }, () => chain.nonce(account, "latest"))),
    signal,
  );
  for (let nonce = before; nonce < Math.max(...counts); nonce++) {
    const look = async () => {
      const owner = await chain.ownerOf(account, nonce);
      if (owner === undefined || owner === "forgotten") return undefined;
      return chain.logsOf(owner.hash);
    };
    const receipt = await pollUntilFound(look, pollingMs, signal);
    if (receipt === undefined) {
      throw failure("CHAIN_UNAVAILABLE", `No node knows what ${account} did in its transaction ${nonce}.`, {
        hint: "It may be the posting: try again in a minute, with the same key.",
      });
    }
    yield receipt;
  }
}

/**
 * Whether a job stands on the chain. Transactions of its requester that are still on their way are waited for first: one of
 * them may be its posting.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 */
export async function isPosted(client: Client, { requester }: JobSpec, jobId: JobId, signal?: AbortSignal) {
  await nothingPending(client, requester, signal);
  const look = async () => (await getJob(client, { jobId, signal })).postedAt !== 0 || undefined;
  return (await pollUntilFound(look, client.pollingMs, signal)) === true;
}

async function nothingPending(client: Client, account: Address, signal?: AbortSignal): Promise<void> {
  await client.tx?.idle(signal);
  await othersMined(client, account, signal);
}

type WorkOptions = Pick<MapOptions, "seed" | "key" | "signal">;

/** See `Conun.isSameWork`. @param storages Needed only for a private job. */
export async function isSameWork(
  client: Client,
  storages: () => Storages,
  { spec, hint = "", seed }: { readonly spec: JobSpec; readonly hint?: string; readonly seed?: JobSeed | undefined },
  { program, inputs, options }: { program: LoadedProgram; inputs: TaskInputs; options: WorkOptions },
): Promise<boolean> {
  const opened = isPrivate(spec)
    ? await (await import("../../private/index.ts")).openOwnJob(client, storages(), { spec, hint }, options.signal)
    : undefined;
  if (!(await isSameProgram(opened?.plainSpec ?? spec, program))) return false;
  const seeded = { ...options, seed: options.seed ?? seed };
  return (await seedingOf(spec, program, inputs, seeded, opened)) !== undefined;
}

/**
 * A job's seed, if it has these inputs: they are read and hashed. Without a seed, earlier releases used the
 * job seed 0 or a task's index, and the first ones gave it no program name; such jobs are the same work, too.
 */
export async function seedingOf(
  spec: JobSpec,
  program: Pick<LoadedProgram, "name">,
  inputs: TaskInputs,
  options: WorkOptions,
  opened?: PrivateJob,
): Promise<JobSeed | undefined> {
  const { seed: jobSeed, key, signal } = options;
  const taskCount = Number(spec.taskCount);
  const form = (seeding: JobSeed, unnamed: readonly string[]) => {
    return { seeding, unnamed, tree: new TasksTree({ taskCount, chunkTasks: HASHED_AT_ONCE }) };
  };
  const earlier =
    (jobSeed ?? "index") === "index" && opened === undefined ? [form("index", [program.name]), form("index", [])] : [];
  const ofKey =
    jobSeed === undefined && key !== undefined ? [form(seedOfKey(spec.requester, key), [program.name])] : [];
  const forms = [...ofKey, form(jobSeed ?? 0, [program.name]), ...earlier];
  let tasks: Task[] = [];
  let [added, bytes] = [0, 0];
  const flush = async () => {
    for (const { seeding, unnamed, tree } of forms) {
      const region = ({ stdin, args = unnamed, seed }: Task, i: number) =>
        inputRegion({ stdin, args, seed: seed ?? deriveSeed({ stdin, args }, added + i, seeding) });
      const regions = tasks.map(region);
      const encrypted = opened && (await Promise.all(regions.map((one, i) => opened.encryptInput(added + i, one))));
      tree.add(inputRoots(encrypted?.map(inputRegion) ?? regions));
    }
    added += tasks.length;
    [tasks, bytes] = [[], 0];
  };
  for await (const input of inputs) {
    signal?.throwIfAborted();
    if (added + tasks.length === taskCount) return undefined;
    const read = await readTask(toTask(input));
    bytes += read.stdin.length;
    if (tasks.push(read) === HASHED_AT_ONCE || bytes >= HASHED_BYTES) await flush();
  }
  if (tasks.length > 0) await flush();
  return added === taskCount ? forms.find(({ tree }) => toHex(tree.root()) === spec.tasksRoot)?.seeding : undefined;
}
