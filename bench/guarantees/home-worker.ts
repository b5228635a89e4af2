// A real worker with the settings of an idle home PC, whose threads wait instead of computing.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createPool } from "@conun/vm/pool";
import { createWorker, type Worker, type WorkerModules } from "@conun/worker-node/internal";
import type { Wallet } from "ethers";
import type { Logger } from "pino";
import { Forger, firstHalf } from "../../cli/src/local/forger.ts";
import { runCounter } from "../../test/lib/simulation/counter-program.ts";
import { Machine } from "../../test/lib/simulation/machine.ts";
import type { Network } from "../scale/network.ts";

export type Role = "honest" | "corrupts" | "forges" | "killed";

/** The default on a PC with 16 logical processors. */
const THREADS = 8;
const KILLED_EVERY = 10;
const OFF_MS = 300_000;
const IDLE = { inputIdle: 86_400, fullScreen: false, onBattery: false, otherLoad: 0, temperature: undefined } as const;

/** Dishonest workers do not answer challenges, which keeps a dispute open for longest. */
const FAULTS: Partial<Record<Role, WorkerModules>> = {
  forges: new Forger(firstHalf).modules,
  corrupts: {
    disputes: false,
    execute: (honest) => async (task, signal) => {
      const outcome = await honest(task, signal);
      return { ...outcome, output: outcome.output.map((byte, at) => (at === 1 ? byte ^ 1 : byte)) };
    },
  },
};

interface Setting extends Pick<Network, "connect" | "deployment"> {
  readonly storage: string;
  readonly folder: string;
  readonly log: Logger;
}

export class HomeWorker {
  readonly machine: Machine = new Machine(1, runCounter);
  readonly role: Role;
  readonly operator: Wallet;
  kills = 0;
  readonly #setting: Setting;
  #running: Worker | undefined;

  constructor(role: Role, operator: Wallet, setting: Setting) {
    this.role = role;
    this.operator = operator;
    this.#setting = setting;
  }

  async start(): Promise<void> {
    const { connect, deployment, storage, folder, log } = this.#setting;
    const worker = await createWorker(
      {
        operator: this.operator,
        rpc: await connect(),
        deployment,
        storage: [storage],
        log,
        dataDir: join(folder, this.operator.address),
        lockDir: join(folder, "locks"),
        config: { run: { mode: "auto" }, work: { cores: THREADS } },
      },
      {
        pool: (options) => createPool({ ...options, spawn: this.machine.spawn }),
        machine: () => ({ read: async () => IDLE, close: () => undefined }),
        ...FAULTS[this.role],
      },
    );
    await worker.start();
    this.#running = worker;
  }

  /** Stops it without warning if that is due, and starts it again later. @param committed Its segments so far. */
  async killIfDue(committed: number): Promise<void> {
    const worker = this.#running;
    if (this.role !== "killed" || worker === undefined || committed < KILLED_EVERY * (this.kills + 1)) return;
    this.kills++;
    this.#running = undefined;
    await worker.stop();
    await sleep(OFF_MS);
    await this.start();
  }
}
