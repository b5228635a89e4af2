// Loaded on demand. It takes jobs from its caller, because importing `Job` here would split the SDK's entry into more files.

import pLimit from "p-limit";
import pTimeout from "p-timeout";
import { sleep } from "../../abort.ts";
import { transfer } from "../../client/actions/token.ts";
import type { Client } from "../../client/client.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import { signing, type Written } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { lab } from "../../extensions/requester.ts";
import { outageLimit } from "../../outages/limit.ts";
import { isOutage, throughOutage } from "../../outages/retry.ts";
import { type Address, type Hex, type JobId, NOBODY, sameAddress, ZERO_HASH } from "../../protocol/primitives.ts";
import { nextLook } from "../../rpc/poll.ts";
import { StorageError } from "../../storage/errors.ts";
import type { Storages } from "../../storage/storages.ts";
import { stopJobs } from "../children/stop.ts";
import { isConfirmable } from "../plan/confirmable.ts";
import { DEFAULT_UNCONFIRMED, LONG_RUN_LIMITS } from "../plan/segment-limits.ts";
import { closeOnce, refundAll, Settling } from "../settle/settling.ts";
import { requireBalance } from "../submit/pay.ts";
import { othersMined } from "../submit/pending.ts";
import { fetchResults } from "../track/fetch-results.ts";
import { Places, type TaskResult } from "../track/outputs.ts";
import { isDone } from "../track/progress.ts";
import type {
  CancelledLongRun,
  DriveOptions,
  FollowOptions,
  LongRun,
  LongRunOptions,
  LongRunState,
  SegmentJob,
  StartLongRunOptions,
  TopUpOptions,
} from "../types/long-run.ts";
import type { Chain } from "./chain.ts";
import { Chains } from "./chains.ts";
import { evidenceOf } from "./evidence.ts";
import { fillGas, gasFor, gasToEnd, getPrices, sendGas } from "./funds.ts";
import { RunJobs, type RunView } from "./jobs.ts";
import { accountOfKey, clientOfKey, deriveRunKey, mayReceiveKey, requireStableKey } from "./key.ts";
import { Loop, type LoopOptions } from "./loop.ts";
import { readConfirms, readNoRelay, readRecord, writeConfirms, writeNoRelay, writeRecord } from "./record.ts";
import { stateOf } from "./state.ts";

export { gasFor, requireStableKey };

/** A follower that drives makes sure this often that a relay still has the run. */
const HAND_OVER_MS = 60_000;
/** A follower gives up after the storage has failed for this long, or after a lab's longer outage limit. */
const STORAGE_PATIENCE_MS = 600_000;
/** A follower that drives waits this long for the next step of a finished run's refund, which may lack gas or a relay. */
const REFUND_PATIENCE_MS = 90_000;

/** What a run needs of its caller. */
export interface RunParts {
  readonly storages: Storages;
  readonly jobOf: (client: Client, posted: PostedJob) => SegmentJob;
}

/** What keeps a run going for all who follow it with `drive`. */
interface Driver {
  followers: number;
  /** Aborted when the last one leaves, or with the error that has ended it. */
  readonly over: AbortController;
  ended?: Promise<void>;
  /** The last loop that ran in this process. */
  loop?: Promise<void>;
}

type Signal = Pick<DriveOptions, "signal">;

/** Whether the storage service would take a long run of this client. */
export async function hasRelay(client: Client, { storage }: Storages, { signal }: Signal = {}): Promise<boolean> {
  return (await storage.hasRelay?.({ mayReceive: (url) => mayReceiveKey(client, url), signal })) === true;
}

/** See `Conun.longRun`. */
export async function openLongRun(
  job: SegmentJob,
  parts: RunParts,
  options: LongRunOptions = {},
): Promise<LongRun | undefined> {
  const record = await readRecord(job, { signal: options.signal });
  if (record === undefined) return undefined;
  const confirms = await readConfirms(job, { signal: options.signal });
  return new Run(job, record.account, confirms, parts, () => deriveRunKey(job, options.key));
}

/** See `Conun.startLongRun`. */
export async function startLongRun(job: SegmentJob, parts: RunParts, options: StartLongRunOptions): Promise<LongRun> {
  const { budget, gas, maxUnconfirmed = DEFAULT_UNCONFIRMED, signal } = options;
  const { client, spec } = job;
  requireRequester(job);
  requireContinuable(job);
  requireAmounts(budget, gas);
  if (!Number.isInteger(maxUnconfirmed) || maxUnconfirmed < 1 || maxUnconfirmed > 65_535) {
    throw failure("ARGUMENT_INVALID", `maxUnconfirmed: ${maxUnconfirmed} is not a whole number from 1 to 65,535.`);
  }
  await client.tx?.idle(signal);
  await othersMined(client, spec.requester, signal);
  const key = await deriveRunKey(job, options.key);
  const account = accountOfKey(key);
  const record = await readRecord(job, { signal });
  if (record !== undefined) requireAccount(job, key, record.account);
  else if (options.key === undefined) await requireStableKey(client);
  const missing = record?.cancelled ? 0n : budget - (await transferred(job, spec.requester, account, { signal }));
  if (missing > 0n) await requireBalance(client, missing, signal);
  if (options.relay === false) await writeNoRelay(job, signal);
  let confirms = await readConfirms(job, { signal });
  if (record === undefined) {
    confirms ||= options.sample !== true && isConfirmable(spec);
    if (confirms) await writeConfirms(job, signal);
    await writeRecord(job, { account, maxUnconfirmed, cancelled: false }, signal);
  }
  if (missing > 0n) {
    await fillGas(client, account, gas ?? (await gasFor(client, spec, missing, signal)), signal);
    await transfer(client, { to: account, amount: missing, signal });
  }
  const run = new Run(job, account, confirms, parts, async () => key);
  await run.handOver({ signal });
  return run;
}

class Run implements LongRun {
  readonly id: JobId;
  readonly job: SegmentJob;
  readonly account: Address;
  readonly confirms: boolean;
  readonly #parts: RunParts;
  readonly #deriveKey: () => Promise<Hex>;
  readonly #jobs: RunJobs;
  readonly #chains: Chains;
  readonly #inTurn = pLimit(1);
  readonly #states = new WeakMap<object, { readonly view: RunView; readonly state: LongRunState }>();
  #key: Hex | undefined;
  #driver: Driver | undefined;
  #relayed = false;

  constructor(job: SegmentJob, account: Address, confirms: boolean, parts: RunParts, deriveKey: () => Promise<Hex>) {
    this.id = job.id;
    this.job = job;
    this.account = account;
    this.confirms = confirms;
    this.#parts = parts;
    this.#deriveKey = deriveKey;
    this.#jobs = this.#jobsOf(job.client);
    this.#chains = new Chains(parts.storages);
  }

  get relayed(): boolean {
    return this.#relayed;
  }

  async handOver({ signal, onTrouble }: DriveOptions = {}): Promise<boolean> {
    if (await readNoRelay(this.job, { signal })) return false;
    const { client } = this.job;
    const [key, { postedBlock: fromBlock }] = [await this.#getKey(), await this.job.state({ signal })];
    const options = { mayReceive: (url: string) => mayReceiveKey(client, url), signal };
    try {
      this.#relayed =
        (await this.#parts.storages.storage.relayRun?.({ jobId: this.id, fromBlock, key }, options)) === true;
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      onTrouble?.(error);
      this.#relayed = false;
    }
    return this.#relayed;
  }

  async drive(options: DriveOptions = {}): Promise<LongRunState> {
    await this.#loop(options);
    return this.state(options);
  }

  async state({ signal }: Signal = {}): Promise<LongRunState> {
    return (await this.#read(signal)).state;
  }

  async *follow(options: FollowOptions = {}): AsyncGenerator<LongRunState, void, undefined> {
    const { until = "final", drive = false, onTrouble } = options;
    if (drive) await this.#getKey();
    const driver = drive ? this.#joinDriver(onTrouble) : undefined;
    const signal = AbortSignal.any([options.signal, driver?.over.signal].filter((one) => one !== undefined));
    try {
      let [last, changedAt] = ["", 0];
      let summarised: LongRunState | undefined;
      for (; ; await nextLook(this.job.client.pollingMs, signal)) {
        const { view, state } = await this.#readThroughOutage(signal, onTrouble);
        const readAt = performance.now();
        if (state.status === "running")
          await lab.cancelIfStopped(this.job, () => this.cancel({ now: true, wait: false }));
        const summary = state === summarised ? last : summaryOf(state);
        summarised = state;
        if (summary !== last) {
          yield state;
          changedAt = performance.now();
        }
        last = summary;
        if (until === "revealed" && state.tasks.every(({ status }) => status === "ended" || status === "unsolved"))
          return;
        const isOwed = state.status === "finished" && state.left > 0n;
        if (state.status === "running" || (isOwed && drive && readAt < changedAt + REFUND_PATIENCE_MS)) continue;
        if (drive && isDone(view.first.state, view.now)) await this.#closeFirst(signal);
        // The loop's last steps renew the pins and return the gas.
        if (driver?.loop !== undefined && state.status !== "cancelled" && !isOwed)
          await pTimeout(driver.loop, { milliseconds: STORAGE_PATIENCE_MS, message: false, signal });
        return;
      }
    } finally {
      if (driver !== undefined && --driver.followers === 0) {
        driver.over.abort();
        await driver.ended;
      }
    }
  }

  async result(task: number, { signal }: Signal = {}): Promise<TaskResult | undefined> {
    const { chains } = await this.#read(signal);
    const chain = chains[task];
    if (chain === undefined) {
      throw failure("ARGUMENT_INVALID", `task: ${task} is not one of ${chains.length}, which are counted from 0.`);
    }
    const { status, steps, final } = chain.task;
    if (status !== "ended" || chain.head === undefined) return undefined;
    const { state, candidate, leaf } = chain.head;
    const hints = new Places(state.timeline).of(candidate.batch.batch, candidate.root);
    const results = await fetchResults(state.spec, candidate, hints, this.#parts.storages, signal);
    const result = results.find(({ index }) => index === leaf.taskIndex);
    const isDisputed = chain.task.segments.some(({ evidence }) => evidence === "disputed");
    const { confirmed } = evidenceOf([chain.task]);
    return (
      result && {
        ...result,
        index: task,
        steps,
        final,
        confirmed,
        ...(isDisputed && { doubt: "unverified" as const }),
        ...(state.jobId !== this.id && { repost: state.jobId }),
      }
    );
  }

  returned({ signal }: Signal = {}): Promise<bigint> {
    return transferred(this.job, this.account, this.job.spec.requester, { signal });
  }

  async topUp(amount: bigint, { gas, ...write }: TopUpOptions = {}): Promise<Written<"token"> | undefined> {
    const { signal } = write;
    const { client, spec } = this.job;
    requireAmounts(amount, gas);
    await this.#getKey();
    await requireBalance(client, amount, signal);
    const { record, balance, held } = await this.#view(signal);
    if (record.cancelled) {
      const maxUnconfirmed = record.maxUnconfirmed || DEFAULT_UNCONFIRMED;
      await writeRecord(this.job, { ...record, maxUnconfirmed, cancelled: false }, signal);
    }
    if (gas !== undefined) await sendGas(client, this.account, gas, signal);
    else await fillGas(client, this.account, await gasFor(client, spec, balance + held + amount, signal), signal);
    const sent = amount > 0n ? await transfer(client, { ...write, to: this.account, amount }) : undefined;
    await this.handOver({ signal });
    return sent;
  }

  async cancel(options: Parameters<LongRun["cancel"]>[0] = {}): Promise<CancelledLongRun> {
    const { wait = true, now = false, signal, onTrouble } = options;
    const { client, spec } = this.job;
    requireRequester(this.job);
    const before = await this.#view(signal);
    // First, because a relay then returns the money even if the key is lost.
    if (!before.record.cancelled) await writeRecord(this.job, { ...before.record, cancelled: true }, signal);
    await this.#closeFirst(signal);
    await this.#getKey();
    const view = await this.#view(signal);
    if (view.balance + view.held > 0n) {
      await fillGas(client, this.account, gasToEnd(view) * (await getPrices(client, signal)).fee, signal);
    }
    const stopped = now ? { unstopped: await this.#stop({ signal, onTrouble }) } : {};
    await Promise.all([this.#loop({ signal, onTrouble, leaves: !wait }), wait ? this.#settleFirst(signal) : undefined]);
    const returned = await transferred(this.job, this.account, spec.requester, { fromBlock: before.block + 1, signal });
    return { returned, reserved: (await this.#view(signal)).held, ...stopped };
  }

  /** Has the workers of a cancelled run abandon its segments. @returns The number of those that they still hold. */
  async #stop({ signal, onTrouble }: DriveOptions): Promise<number> {
    const client = await clientOfKey(this.job.client, await this.#getKey());
    const list = async () => {
      const { open } = await this.#view(signal);
      const later = open.map(({ job }) => ({ job, requester: client }));
      return [{ job: this.job, requester: this.job.client }, ...later];
    };
    const close = (): Promise<void> => this.#loop({ signal, onTrouble, leaves: true });
    const unstopped = await stopJobs({ list, close, signal }).finally(() => client.close());
    const closed = (await this.#view(signal)).open.filter(({ state }) => state.closed);
    await Promise.all(closed.map(({ state }) => refundAll(this.job.client, state, { signal })));
    await this.#closeFirst(signal);
    return unstopped;
  }

  #jobsOf(client: Client): RunJobs {
    return new RunJobs(client, this.job, this, (posted) => this.#parts.jobOf(client, posted));
  }

  async #getKey(): Promise<Hex> {
    requireRequester(this.job);
    const key = this.#key ?? (await this.#deriveKey());
    requireAccount(this.job, key, this.account);
    this.#key = key;
    return key;
  }

  #view(signal: AbortSignal | undefined): Promise<RunView> {
    return this.#inTurn(() => this.#jobs.read(signal));
  }

  async #read(
    signal: AbortSignal | undefined,
  ): Promise<{ view: RunView; chains: readonly Chain[]; state: LongRunState }> {
    const view = await this.#view(signal);
    const reading = await this.#chains.read(view, signal);
    const { chains } = reading;
    const known = this.#states.get(chains);
    // Whether a run without open jobs is paused depends on the block's prices.
    const isCurrent = known !== undefined && (known.view === view || view.keptUntil === undefined);
    const state = isCurrent ? known.state : await stateOf(this.job.client, view, reading, signal);
    this.#states.set(chains, { view, state });
    return { view, chains, state };
  }

  async #loop(options: LoopOptions): Promise<void> {
    const client = await clientOfKey(this.job.client, await this.#getKey());
    try {
      await new Loop(this.#jobsOf(client), this.#chains, this.#parts.storages, options).run();
    } finally {
      await client.close();
    }
  }

  /** A run can take days, so the chain is awaited without a limit. */
  #readThroughOutage(signal: AbortSignal, onTrouble: DriveOptions["onTrouble"]) {
    const { client } = this.job;
    const began = performance.now();
    return throughOutage(() => this.#read(signal), signal, {
      seconds: Infinity,
      pauseMs: 10 * client.pollingMs,
      isTransient(error) {
        if (!(error instanceof StorageError)) return isOutage(error);
        return (
          performance.now() < began + Math.max(STORAGE_PATIENCE_MS, isOutage(error) ? 1000 * outageLimit(client) : 0)
        );
      },
      onRetry: (error) => void onTrouble?.(error),
    });
  }

  #joinDriver(onTrouble: DriveOptions["onTrouble"]): Driver {
    if (this.#driver === undefined || this.#driver.over.signal.aborted) {
      const driver: Driver = { followers: 0, over: new AbortController() };
      driver.ended = this.#keepDriven(driver, onTrouble).catch((error: unknown) => driver.over.abort(error));
      this.#driver = driver;
    }
    this.#driver.followers++;
    return this.#driver;
  }

  /** Leaves the run to a relay for as long as one takes it, and runs the loop here otherwise. */
  async #keepDriven(driver: Driver, onTrouble: DriveOptions["onTrouble"]): Promise<void> {
    const { signal } = driver.over;
    for (; ; await sleep(HAND_OVER_MS, signal)) {
      const isRelayed = await throughOutage(() => this.handOver({ signal, onTrouble }), signal).catch(
        (error: unknown) => {
          signal.throwIfAborted();
          onTrouble?.(error);
        },
      );
      if (isRelayed === true) continue;
      driver.loop = throughOutage(() => this.#loop({ signal, onTrouble }), signal, {
        seconds: outageLimit(this.job.client),
      });
      await driver.loop;
    }
  }

  async #closeFirst(signal: AbortSignal | undefined): Promise<void> {
    const { client } = this.job;
    await closeOnce(client, await this.job.state({ signal }), { signal });
    await refundAll(client, await this.job.state({ signal }), { signal });
  }

  async #settleFirst(signal: AbortSignal | undefined): Promise<void> {
    const settling = new Settling(this.job.client, { signal });
    for (; ; await nextLook(this.job.client.pollingMs, signal)) {
      const { first, now } = await this.#view(signal);
      if (isDone(first.state, now)) return this.#closeFirst(signal);
      await settling.moveOn(first.state, now);
    }
  }
}

function summaryOf({ status, paused, shortage, tasks, spent, left, jobs }: LongRunState): string {
  const ofTasks = tasks.map(({ status, problem, segments }) => {
    const final = segments.filter(({ result }) => result?.final).length;
    const evidence = segments.map((one) => [one.evidence?.[0], one.rivals?.length]);
    return [status, problem, evidence, final, segments.at(-1)?.result?.root];
  });
  return [status, (paused ?? shortage)?.reason, spent, left, jobs.length, ofTasks].join();
}

/** Wei of CON that one account has sent another, since the job was posted unless a block is given. */
async function transferred(
  job: SegmentJob,
  from: Address,
  to: Address,
  { fromBlock, signal }: Signal & { readonly fromBlock?: number },
): Promise<bigint> {
  const { postedBlock, block: toBlock } = await job.state({ signal });
  const span = { fromBlock: fromBlock ?? postedBlock, toBlock, signal };
  let total = 0n;
  for await (const { value } of eventsNamed(job.client, "token", ["Transfer"], [[from], [to]], span)) total += value;
  return total;
}

function requireRequester({ client, id, spec }: SegmentJob): void {
  if (sameAddress(signing(client).address, spec.requester)) return;
  throw failure("ARGUMENT_INVALID", `Only ${spec.requester}, who posted job ${id}, controls its long run.`);
}

function requireAccount({ id }: SegmentJob, key: Hex, account: Address): void {
  if (sameAddress(accountOfKey(key), account)) return;
  throw failure("RUN_KEY_INVALID", `The long run ${id} was started with another key: its account is ${account}.`);
}

function requireAmounts(con: bigint, gas: bigint | undefined): void {
  if (con < 0n || (gas ?? 0n) < 0n) throw failure("AMOUNT_INVALID", "The funds of a long run cannot be negative.");
}

/** Throws `ARGUMENT_INVALID` for a job that later jobs cannot continue. */
export function requireContinuable({ id, spec }: SegmentJob): void {
  const { tasks, batchSize } = LONG_RUN_LIMITS;
  const reasons = [
    spec.project !== ZERO_HASH && "it belongs to a research project",
    spec.callback !== NOBODY && "it has a callback",
    spec.taskCount > tasks && `it has more than ${tasks} tasks`,
    Math.min(spec.batchSize, Number(spec.taskCount)) > batchSize && `its batches have more than ${batchSize} tasks`,
  ];
  const reason = reasons.find((one) => one !== false);
  if (reason !== undefined) throw failure("ARGUMENT_INVALID", `Job ${id} cannot start a long run: ${reason}.`);
}
