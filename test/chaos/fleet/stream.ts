import { setTimeout as sleep } from "node:timers/promises";
import { type Conun, con, type Job, type JobState } from "@conun/sdk";
import type { JobOptions } from "@conun/sdk/internal";
import { exits } from "../../../vm/test/lib/programs.ts";
import { MIXER_JOB } from "../../lib/market.ts";

const HOUR = 3600;
/** Seconds between two jobs. */
const PAUSE_SECONDS = 18;
/** Nobody posts to a market that is so far behind. */
const MOST_UNPAID = 5;

/** What people ask for: short batches and long ones, judged by votes and by proofs. */
const KINDS: readonly Partial<JobOptions>[] = [
  { resolver: "votes", batchSize: 20 },
  { resolver: "proofs", batchSize: 20, auditRate: 0 },
  { resolver: "proofs", batchSize: 60, auditRate: 0 },
  { resolver: "votes", batchSize: 120 },
];
const TASKS = 120;
/** What each task writes. */
export const OUTPUT = "hi";

/** Jobs, one after another, whatever happens. */
export class Stream {
  readonly jobs: Job[] = [];
  /** What posting failed with; the same job is posted again. */
  readonly failures: string[] = [];
  readonly #requester: Conun;
  readonly #stopping = new AbortController();
  #running: Promise<void> | undefined;

  constructor(requester: Conun) {
    this.#requester = requester;
  }

  start(): void {
    this.#running = this.#run();
  }

  /** Posts nothing more; resolves when the last job is on chain. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#running;
  }

  async #run(): Promise<void> {
    const { signal } = this.#stopping;
    let unpaid: readonly Job[] = [];
    while (!signal.aborted) {
      try {
        unpaid = await unpaidOf(unpaid);
        if (unpaid.length < MOST_UNPAID) {
          const job = await this.#post(this.jobs.length);
          this.jobs.push(job);
          unpaid = [...unpaid, job];
        }
      } catch (error) {
        this.failures.push(String(error));
      }
      await sleep(PAUSE_SECONDS * 1000, undefined, { signal }).catch(() => undefined);
    }
  }

  #post(number: number): Promise<Job> {
    const inputs = Array.from({ length: TASKS }, (_, i) => new TextEncoder().encode(`${number}/${i}`));
    return this.#requester.map(exits, inputs, {
      ...MIXER_JOB,
      bond: con("1"),
      key: `chaos-${number}`,
      limits: { steps: 10n ** 6n, memoryBytes: 2 ** 17, outputBytes: 64 },
      // A hub that is killed all the time does the best-paid jobs first: the others may have to wait for days.
      timeouts: { match: 7 * 24 * HOUR, execute: 12 * HOUR, verify: HOUR },
      ...KINDS[number % KINDS.length],
    });
  }
}

/** Those of which not all batches are paid. */
export async function unpaidOf(jobs: readonly Job[]): Promise<readonly Job[]> {
  const paid = await Promise.all(jobs.map(async (job) => isPaid(await job.state())));
  return jobs.filter((_, i) => !paid[i]);
}

function isPaid({ spec, batches }: JobState): boolean {
  const count = Math.ceil(Number(spec.taskCount) / spec.batchSize);
  return batches.size === count && [...batches.values()].every(({ status }) => status === "settled");
}
