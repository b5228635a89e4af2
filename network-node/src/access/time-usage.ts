import { readFileSync } from "node:fs";
import { deserialize, serialize } from "node:v8";
import { decodeEvent, type JobSpec } from "@conun/sdk";
import type { LogPlace, UserUsage } from "@conun/sdk/internal";
import { writePrivate } from "@conun/sdk/internal/node";
import { type Metering, mayBePublicContainer, meteringOf } from "@conun/sdk/internal/pools";
import { httpStorage, type Storage } from "@conun/sdk/storage";
import { toQuantity } from "ethers";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import type { OwnDeployment } from "../folder/genesis.ts";
import { portsOf } from "../folder/settings.ts";
import { LIMITS } from "../gateway/limits.ts";
import type { Ledger } from "./ledger.ts";
import { dayOf, type Period, within } from "./periods.ts";
import { type Ask, type Log, MARKET, marketsOf, msOf } from "./read-ledger.ts";
import { storedTraits } from "./stored-traits.ts";

type Time = NonNullable<UserUsage["time"]>;
type PlacedLog = Log & Omit<LogPlace, "blockNumber" | "logIndex">;
type Day = Record<keyof Time, number>;

interface OpenJob {
  readonly user: string;
  readonly spec: JobSpec;
  readonly hint: string;
  /** Set at the job's first result; null if its time cannot be told. */
  metering?: Metering | null;
  /** Failed attempts to read its program. */
  failures?: number;
}

interface State {
  /** The first block that was not read yet. */
  next: number;
  /** Users' jobs that may still get results, oldest first. */
  readonly jobs: Map<string, OpenJob>;
  /** By user and day. */
  readonly days: Map<string, Record<number, Day>>;
}

export const TIME_USAGE_FILE = "time-usage.bin";
const TOPICS = ["JobPosted", "ResultRevealed"].map((event) => MARKET.getEvent(event)?.topicHash);
const NOTHING: Time = { threadHours: 0, gpuHours: 0, estimatedThreadHours: 0, uncountedBatches: 0 };
/** The oldest job is forgotten for one more. */
const MAX_JOBS = 200_000;
/** Seconds for which a job is kept after its last claim's deadline: reveals and audits come later. */
const GRACE_SECONDS = 7 * 86_400;
/** A count that is further behind the ledger is not reported. */
const MAX_LAG_BLOCKS = 60;
/** After so many, a job is metered by its price: one program must not hold up the count for good. */
const MAX_FAILURES = 20;
const SAVE_BLOCKS = 600;

/** Adds the steps of one batch's result to a day. */
function count(day: Day, steps: bigint, metering: Metering | null | undefined): void {
  if (!metering) {
    day.uncountedBatches++;
    return;
  }
  const hours = Number(steps) / metering.stepsPerSecond / 3_600;
  day.threadHours += hours * metering.threads;
  day.gpuHours += hours * metering.gpus;
  if (metering.isEstimate) day.estimatedThreadHours += hours * metering.threads;
}

/** The time for which each user's tasks ran, from the results that workers revealed. It never delays the ledger. */
export class TimeUsage {
  readonly #state: State;
  readonly #file: string;
  readonly #ledger: Ledger;
  readonly #ask: Ask;
  readonly #storage: Storage;
  #reading: Promise<void> | undefined;
  #savedAt: number;
  /** Blocks per query. It shrinks after a failure, because a busy market's events may not fit in one response. */
  #span: number = LIMITS.logBlocks;

  constructor(folder: MemberFolder, ledger: Ledger, ask: Ask) {
    this.#file = dataPath(folder, TIME_USAGE_FILE);
    this.#ledger = ledger;
    this.#ask = ask;
    this.#storage = httpStorage({ url: `http://127.0.0.1:${portsOf(folder.settings).storage}` });
    try {
      this.#state = deserialize(readFileSync(this.#file));
    } catch {
      // Missing or damaged: the chain is read from its start.
      this.#state = { next: 0, jobs: new Map(), days: new Map() };
    }
    this.#savedAt = this.#state.next;
  }

  /** Reads the blocks that the ledger has read. After a failure, the next call resumes. */
  sync(deployment: OwnDeployment): Promise<void> {
    this.#reading ??= this.#catchUp(deployment).finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  /** Undefined while the count is catching up with the chain. */
  totalOf(user: string, period: Period): Time | undefined {
    if (this.#ledger.state.next - this.#state.next > MAX_LAG_BLOCKS) return undefined;
    const total: Day = { ...NOTHING };
    for (const day of within(this.#state.days.get(user), period)) {
      for (const key of Object.keys(total) as (keyof Time)[]) total[key] += day[key];
    }
    return total;
  }

  async #catchUp(deployment: OwnDeployment): Promise<void> {
    const state = this.#state;
    while (state.next < this.#ledger.state.next) {
      const span = this.#span;
      this.#span = Math.ceil(span / 2);
      await this.#readUpTo(Math.min(this.#ledger.state.next, state.next + span) - 1, deployment);
      this.#span = Math.min(LIMITS.logBlocks, 2 * span);
    }
    if (state.next - this.#savedAt < SAVE_BLOCKS) return;
    this.#savedAt = state.next;
    await writePrivate(this.#file, serialize(state), true);
  }

  /** Results are counted only when the whole range is read, so that a failure counts none twice. */
  async #readUpTo(last: number, deployment: OwnDeployment): Promise<void> {
    const state = this.#state;
    const range = { fromBlock: toQuantity(state.next), toBlock: toQuantity(last) };
    const logs = await this.#ask<PlacedLog[]>("eth_getLogs", {
      address: marketsOf(deployment),
      topics: [TOPICS],
      ...range,
    });
    const results: { job: OpenJob; steps: bigint; ms: number }[] = [];
    for (const log of logs) {
      const event = decodeEvent("market", log, {
        ...log,
        blockNumber: Number(log.blockNumber),
        logIndex: Number(log.logIndex),
      });
      if (event?.name === "JobPosted") {
        const user = this.#ledger.state.accounts.get(event.requester.toLowerCase());
        if (user !== undefined) state.jobs.set(event.jobId, { user: user.name, spec: event.spec, hint: event.hint });
      } else if (event?.name === "ResultRevealed") {
        const job = state.jobs.get(event.jobId);
        if (job === undefined) continue;
        if (job.metering === undefined) job.metering = await this.#meter(job);
        results.push({ job, steps: event.totalSteps, ms: await msOf(this.#ask, log) });
      }
    }
    for (const { job, steps, ms } of results) count(this.#dayOf(job.user, ms), steps, job.metering);
    state.next = last + 1;
    if (logs.length > 0) this.#forgetOldJobs(results.at(-1)?.ms ?? 0);
  }

  async #meter(job: OpenJob): Promise<Metering | null> {
    const { spec, hint, failures = 0 } = job;
    const isReadable = mayBePublicContainer(spec) && failures < MAX_FAILURES;
    try {
      return meteringOf(spec, isReadable ? await storedTraits(this.#storage, spec, hint) : undefined) ?? null;
    } catch (error) {
      job.failures = failures + 1;
      throw error;
    }
  }

  #dayOf(user: string, ms: number): Day {
    const days = this.#state.days.get(user) ?? {};
    this.#state.days.set(user, days);
    days[dayOf(ms)] ??= { ...NOTHING };
    return days[dayOf(ms)] as Day;
  }

  #forgetOldJobs(ms: number): void {
    const { jobs } = this.#state;
    for (const [id, { spec }] of jobs) {
      const isOver = spec.postingDeadline + spec.commitTimeout + GRACE_SECONDS < ms / 1000;
      if (isOver || jobs.size > MAX_JOBS) jobs.delete(id);
    }
  }
}
