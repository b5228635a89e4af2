// One job of a trusted lab, as its requester, the machines, the mailbox and the chain see it.
import { type Conun, type Job, type RunSummary, runJob, type TaskResult } from "@conun/sdk";
import type { RunEvent, RunPolicy } from "@conun/sdk/internal";
import { expect } from "chai";
import type { MarketLogEvent } from "../lib/simulation/market-log.ts";
import { outputOf } from "../lib/simulation/waiting-program.ts";
import { until } from "../lib/until.ts";
import type { MailboxEvent } from "./mailbox-tap.ts";
import type { World } from "./world.ts";

export interface TaskStart {
  readonly worker: string;
  readonly name: string;
}

interface LeasedJobParts {
  readonly world: World;
  readonly conun: Conun;
  readonly job: Job;
  /** Of its tasks. */
  readonly names: readonly string[];
  /** Of all jobs. */
  readonly starts: readonly TaskStart[];
}

const PATIENCE_MS = 300_000;

export class LeasedJob {
  readonly job: Job;
  readonly events: RunEvent[] = [];
  readonly #parts: LeasedJobParts;
  readonly #left = new AbortController();
  #run: Promise<RunSummary> | undefined;

  constructor(parts: LeasedJobParts) {
    this.#parts = parts;
    this.job = parts.job;
  }

  get expected(): string[] {
    return this.#parts.names.map(outputOf);
  }

  get delivered(): TaskResult[] {
    return this.events.flatMap((event) => (event.type === "result" ? [event.result] : []));
  }

  /** The worker of each start of a task. A process counts once for each task. */
  get starts(): string[] {
    const { names, starts } = this.#parts;
    return starts.filter(({ name }) => names.includes(name)).map(({ worker }) => worker);
  }

  /** The worker of each such event of the mailbox or the chain. */
  workersIn(name: MailboxEvent["name"] | MarketLogEvent["name"]): string[] {
    const { world } = this.#parts;
    return [...world.traffic.mailbox.events, ...world.log.events]
      .filter((event) => event.name === name && event.jobId === this.job.id)
      .map((event) => event.worker ?? world.nameOf(event.owner));
  }

  async started(count: number): Promise<void> {
    await until(`${count} tasks have started`, () => this.starts.length >= count);
  }

  /** The requester is away until the first call. */
  follow(policy?: RunPolicy): Promise<RunSummary> {
    const signal = AbortSignal.any([this.#left.signal, AbortSignal.timeout(PATIENCE_MS)]);
    const onEvent = (event: RunEvent) => void this.events.push(event);
    this.#run ??= runJob(this.#parts.conun, this.job, { policy, signal, onEvent });
    this.#run.catch(() => undefined);
    return this.#run;
  }

  async expectDeliveredOnce(): Promise<void> {
    await this.follow();
    expect(this.delivered.map((result) => `${result.index} ${result.text()}`)).to.have.members(
      this.expected.map((output, task) => `${task} ${output}`),
    );
  }

  /** Counts the payments of all jobs that the requester has posted since this one, each batch of which has one task. */
  async expectPaidOnce({ tasks = this.expected.length, backupJobs = 0 } = {}): Promise<void> {
    const { conun, world } = this.#parts;
    await world.log.update();
    const own = world.log.named("JobPosted").filter(({ requester }) => requester === conun.address);
    const ids = own.slice(own.findIndex(({ jobId }) => jobId === this.job.id)).map(({ jobId }) => jobId);
    expect(ids, "jobs").to.have.length(1 + backupJobs);
    const paid = world.log.named("AssignmentPaid").filter(({ jobId }) => ids.includes(jobId));
    expect(paid, "payments").to.have.length(tasks);
  }

  /** @param repeats How many starts the tasks may have had beside their first. */
  async expectOnce({ repeats = 0, backupJobs = 0 } = {}): Promise<void> {
    await this.expectDeliveredOnce();
    await this.expectPaidOnce({ backupJobs });
    expect(this.starts, "starts").to.have.length.within(this.expected.length, this.expected.length + repeats);
  }

  async abandon(): Promise<void> {
    this.#left.abort();
    if (!(await this.job.state()).closed) await this.job.cancel({ now: true, wait: false });
  }
}
