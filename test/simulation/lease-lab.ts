// One trusted lab for a series of scenarios, whose machines record each task that they start.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { con, transfer } from "@conun/sdk";
import type { JobOptions } from "@conun/sdk/internal";
import { Conun } from "@conun/sdk/node";
import { POOL } from "../guarantees/lib/network.ts";
import { PRIMES } from "../lib/default-market.ts";
import { Machine } from "../lib/simulation/machine.ts";
import { startSimulation } from "../lib/simulation/simulation.ts";
import { inputOf, type SimulatedProgram, waitingTask } from "../lib/simulation/waiting-program.ts";
import { until } from "../lib/until.ts";
import type { WorkerProcess } from "../lib/worker.ts";
import { LeasedJob, type TaskStart } from "./leased-job.ts";
import type { Plan } from "./plan.ts";
import { StreamedTasks } from "./streamed-tasks.ts";
import { World } from "./world.ts";

const SLOWNESS = { ada: 1, bob: 1, slow: 8, old: 1 } as const;
type WorkerName = keyof typeof SLOWNESS;

const PLAN: Plan = {
  seed: 0,
  hasInstantBlocks: false,
  isTrusted: true,
  workers: Object.entries(SLOWNESS).map(([name, slowness]) => ({
    name,
    slowness,
    cores: 2,
    ignoresTrust: name === "old",
  })),
  jobs: ["ann", "ben"].map((user) => ({ user, kind: "leased", sizes: [], startsAfterMs: 0, flags: ["--final"] })),
  faults: [],
};
/** With these, no task is measured on the requester's machine. */
const PLANNED = {
  private: true,
  pool: POOL,
  batchSize: 1,
  trial: false,
  budget: con(20),
  bond: con("0.01"),
  limits: { steps: 2n * 10n ** 11n, outputBytes: 4096 },
  timeouts: { execute: 7200 },
} as const;
/** With fraud proofs, and with a bond so far above the pay that only `auditRate` draws audits. */
export const PUBLIC = {
  private: undefined,
  pool: undefined,
  trial: undefined,
  bond: con(1),
  timeouts: { ...PLANNED.timeouts, verify: 5 },
  price: { taskFee: 0n, stepPrice: 10n ** 9n },
} as const;
export const WRONG_OUTPUT = "wrong";

export class LeaseLab {
  world: World;
  /** While this is set, each task that a worker starts gives a wrong output. */
  isMiscomputing = false;
  /** The numbers of the tasks that end their sandbox process. */
  fatalTasks: readonly number[] = [];
  /** How often a task was cut off, as the slice that times a job is. */
  slices = 0;
  readonly #opened = new AsyncDisposableStack();
  readonly #machines = new Map<string, Machine>();
  readonly #requesters = new Map<string, Conun>();
  readonly #starts: TaskStart[] = [];
  readonly #jobs: LeasedJob[] = [];
  readonly #streams: StreamedTasks[] = [];

  async open(): Promise<void> {
    this.#opened.use(startSimulation({ isCoarse: true, machineFor: (name) => this.#machineFor(name) }));
    const world = await World.open(PLAN);
    this.world = this.#opened.adopt(world, () => world.close());
    world.pace.stop();
    await world.populate();
    for (const [name, { key, network, storageUrl }] of world.users) {
      const place = { rpc: network.rpc, deployment: world.market.deployment, storage: storageUrl };
      this.#requesters.set(name, this.#opened.use(await Conun.connect({ ...place, signer: key, pollingMs: 1000 })));
    }
  }

  close(): Promise<void> {
    return this.#opened.disposeAsync();
  }

  worker(name: WorkerName): WorkerProcess {
    return this.world.workers.get(name);
  }

  /** How many tasks a worker's machine is computing. */
  running(name: WorkerName): number {
    return this.#machines.get(name).running.size;
  }

  /** Has exactly these workers run. */
  async staff(...names: WorkerName[]): Promise<void> {
    const changes = this.world.workers.entries().map(([name, worker]) => {
      if (!names.includes(name as WorkerName)) return worker.kill();
      return worker.running || worker.start();
    });
    await Promise.all(changes);
  }

  /** @param seconds Of each task on an ordinary machine. */
  async post(seconds: readonly number[], options: Partial<JobOptions> = {}, user = "ann"): Promise<LeasedJob> {
    const conun = this.#requesters.get(user);
    const names = seconds.map((_, task) => `job${this.#jobs.length}-${task}`);
    const inputs = names.map((name, task) => inputOf(name, 1000 * seconds[task]));
    const job = await conun.map(readFileSync(PRIMES), inputs, { ...PLANNED, ...options });
    this.#jobs.push(new LeasedJob({ world: this.world, conun, job, names, starts: this.#starts }));
    return this.#jobs.at(-1);
  }

  async stream(options: Partial<JobOptions> = {}): Promise<StreamedTasks> {
    const name = `stream${this.#streams.length}`;
    const run = new StreamedTasks({ conun: this.#requesters.get("ann"), name, starts: this.#starts });
    this.#streams.push(run);
    await run.open(readFileSync(PRIMES), { ...PLANNED, budget: undefined, timeouts: undefined, ...options });
    return run;
  }

  async withoutBlocks(work: () => Promise<unknown>): Promise<void> {
    const { market } = this.world;
    await market.request("evm_setIntervalMining", 0);
    await work().finally(() => market.request("evm_setIntervalMining", 1));
  }

  /** Waits until the newest job has paid its workers, and has sent back the rest. */
  async untilRefunded(): Promise<void> {
    const { log } = this.world;
    await until("the last refund", async () => {
      await log.update();
      const { jobId } = log.named("JobPosted").at(-1);
      const names = log.events.filter((event) => event.jobId === jobId).map(({ name }) => name);
      return names.includes("BatchSettled") && names.at(-1) === "JobRefunded";
    });
  }

  /** Moves all CON of the first user to the second for a while. */
  async withoutMoney(work: () => Promise<unknown>): Promise<void> {
    const [ann, ben] = this.#requesters.values();
    const amount = await ann.balance();
    await transfer(ann.client, { to: ben.address, amount });
    await work().finally(() => transfer(ben.client, { to: ann.address, amount }));
  }

  async withoutStorage(seconds: number): Promise<void> {
    await this.world.storage.stop("SIGKILL");
    await sleep(1000 * seconds);
    await this.world.storage.start();
  }

  /** Kills a worker when the mailbox has its next result, and before it gets the answer. */
  async killAfterStreaming(name: WorkerName): Promise<void> {
    const { mailbox } = this.world.traffic;
    const { onEvent } = mailbox;
    mailbox.onEvent = (event) => {
      onEvent(event);
      if (event.name === "ResultStreamed" && event.worker === name) void this.worker(name).kill();
    };
    await until("a streamed result", () => !this.worker(name).running);
    mailbox.onEvent = onEvent;
  }

  /** Removes what a scenario has left behind. */
  async reset(): Promise<void> {
    this.world.traffic.intercept = (_service, _kind, send) => send();
    this.world.traffic.mailbox.rewrite = undefined;
    this.isMiscomputing = false;
    this.fatalTasks = [];
    for (const job of this.#jobs.slice(-2)) await job.abandon();
    await this.#streams.at(-1)?.abandon();
  }

  #machineFor(process: string): Machine {
    const worker = process.replace(/-\d+$/, "");
    const started = new Set<string>();
    const program: SimulatedProgram = (region, limits) => {
      const result = waitingTask(region, limits);
      if (result?.kind === "trapped") this.slices++;
      if (result?.kind !== "halted") return result;
      if (!(worker in SLOWNESS)) return result;
      const name = Buffer.from(result.output).toString().replaceAll(".", "");
      // A worker runs a few tasks twice to test its own machine.
      if (!started.has(name)) this.#starts.push({ worker, name });
      started.add(name);
      if (this.fatalTasks.some((task) => name.endsWith(`-${task}`))) throw new Error("The machine has failed.");
      return this.isMiscomputing ? { ...result, output: Buffer.from(WRONG_OUTPUT) } : result;
    };
    this.#machines.set(worker, new Machine(SLOWNESS[worker], program));
    return this.#machines.get(worker);
  }
}
