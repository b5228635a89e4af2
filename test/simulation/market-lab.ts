// A trusted lab without a scheduler, whose jobs all go to the market. Its machines record each task that they start.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { con } from "@conun/sdk";
import type { JobOptions } from "@conun/sdk/internal";
import { Conun } from "@conun/sdk/node";
import { POOL } from "../guarantees/lib/network.ts";
import { PRIMES } from "../lib/default-market.ts";
import { Machine } from "../lib/simulation/machine.ts";
import { startSimulation } from "../lib/simulation/simulation.ts";
import { type SimulatedProgram, waitingTask } from "../lib/simulation/waiting-program.ts";
import type { Plan } from "./plan.ts";
import { StreamedTasks, type TaskStart } from "./streamed-tasks.ts";
import { World } from "./world.ts";

const SLOWNESS = { ada: 1, bob: 1 } as const;
type WorkerName = keyof typeof SLOWNESS;

const PLAN: Plan = {
  seed: 0,
  hasInstantBlocks: false,
  isTrusted: true,
  workers: Object.entries(SLOWNESS).map(([name, slowness]) => ({
    name,
    slowness,
    cores: 2,
  })),
  jobs: [{ user: "ann", kind: "private waiting", sizes: [], startsAfterMs: 0, flags: ["--final"] }],
  faults: [],
};
/** With these, no task is measured on the requester's machine. */
const PLANNED = {
  private: true,
  pool: POOL,
  batchSize: 1,
  trial: false,
  bond: con("0.01"),
  limits: { steps: 2n * 10n ** 11n, outputBytes: 4096 },
} as const;
/** With fraud proofs, and with a bond so far above the pay that only `auditRate` draws audits. */
export const PUBLIC = {
  private: undefined,
  pool: undefined,
  trial: undefined,
  bond: con(1),
  price: { taskFee: 0n, stepPrice: 10n ** 9n },
} as const;

export class MarketLab {
  world: World;
  readonly #opened = new AsyncDisposableStack();
  readonly #machines = new Map<string, Machine>();
  readonly #requesters = new Map<string, Conun>();
  readonly #starts: TaskStart[] = [];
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

  async stream(options: Partial<JobOptions> = {}): Promise<StreamedTasks> {
    const name = `stream${this.#streams.length}`;
    const run = new StreamedTasks({ conun: this.#requesters.get("ann"), name, starts: this.#starts });
    this.#streams.push(run);
    await run.open(readFileSync(PRIMES), { ...PLANNED, ...options });
    return run;
  }

  async withoutStorage(seconds: number): Promise<void> {
    await this.world.storage.stop("SIGKILL");
    await sleep(1000 * seconds);
    await this.world.storage.start();
  }

  /** Removes what a scenario has left behind. */
  async reset(): Promise<void> {
    await this.#streams.at(-1)?.abandon();
  }

  #machineFor(process: string): Machine {
    const worker = process.replace(/-\d+$/, "");
    const started = new Set<string>();
    const program: SimulatedProgram = (region, limits) => {
      const result = waitingTask(region, limits);
      if (result?.kind !== "halted") return result;
      if (!(worker in SLOWNESS)) return result;
      const name = Buffer.from(result.output).toString().replaceAll(".", "");
      // A worker runs a few tasks twice to test its own machine.
      if (!started.has(name)) this.#starts.push({ worker, name });
      started.add(name);
      return result;
    };
    this.#machines.set(worker, new Machine(SLOWNESS[worker], program));
    return this.#machines.get(worker);
  }
}
