import type { DatabaseSync } from "node:sqlite";
import { TracePool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import type { Logger } from "pino";
import { snapshotBytes } from "../config/policy.ts";
import type { Config } from "../config/schema.ts";
import { type Fleet, openFleet } from "../fleet/open-fleet.ts";
import { openPublicBooks, openPublicFleet } from "../fleet/public/open.ts";
import { openScheduler, type Scheduler } from "../fleet/scheduler.ts";
import { RunGate, type Runner } from "../idle/gate.ts";
import { thisMachine } from "../idle/machine.ts";
import { rulesOf } from "../idle/rules.ts";
import type { Counts } from "../monitor/counts.ts";
import { MeteredComputer } from "../monitor/metered-computer.ts";
import type { DirectoryWatch } from "../services/directory-watch.ts";
import { TaskTally } from "../services/status/task-tally.ts";
import type { Keeper } from "../store/keeper.ts";
import type { Notes } from "../store/notes.ts";
import type { Policy } from "../strategy/policy.ts";
import type { WorkerModules } from "../worker.ts";
import { Computer } from "./computer.ts";
import { Containers } from "./containers.ts";
import { poolExecute, poolReplay } from "./execute.ts";
import { IdleRepeats } from "./self-test/idle-repeats.ts";
import { passesSelfTest } from "./self-test/known-answer.ts";
import { Soundness } from "./self-test/soundness.ts";
import { TestedComputer } from "./self-test/tested-computer.ts";

interface Given {
  readonly cacheDir: string;
  readonly config: Config;
  readonly counts: Counts;
  readonly database: DatabaseSync;
  readonly dataDir: string;
  readonly directory: () => DirectoryWatch;
  readonly idleMs: number | undefined;
  readonly keeper: Pick<Keeper, "neighbours">;
  readonly log: Logger;
  readonly modules: WorkerModules;
  readonly notes: Notes;
  readonly policy: Policy;
  readonly signal: AbortSignal;
  /** Has the worker look again. */
  readonly wake: () => void;
  readonly works: boolean;
}

function runnerOf(pool: Runner, containers: Containers): Runner {
  return {
    get pids() {
      return pool.pids;
    },
    get cpuSeconds() {
      return containers.cpuSeconds;
    },
    pause() {
      pool.pause();
      containers.pause();
    },
    resume() {
      pool.resume();
      containers.resume();
    },
  };
}

/** Makes what runs tasks: this machine's processes, the gate that holds them, and other machines where there is a fleet. */
export function openComputing({ cacheDir, config, counts, dataDir, modules, signal, wake, works, ...given }: Given) {
  const { directory, idleMs, keeper, log, policy } = given;
  const { cores, max_memory_mib: memoryMiB } = config.work;
  const pool = (modules.pool ?? createPool)({ size: cores, memoryMiB: memoryMiB + 64, cache: cacheDir, idleMs });
  const traces = new TracePool({ size: cores, memoryBytes: snapshotBytes(config), cache: cacheDir, idleMs });
  const replay = poolReplay(pool);
  const hardware = modules.hardware?.(poolExecute(pool)) ?? poolExecute(pool);
  const soundness = new Soundness({ passes: () => passesSelfTest(pool, hardware, signal), dataDir, log, signal, wake });
  const containers = new Containers({ config, dataDir, directory, log, policy, wake });
  const ownGate = new RunGate({
    ...{
      rules: rulesOf(config.run),
      stateDir: dataDir,
      runner: runnerOf(pool, containers),
      log,
      ordered: () => soundness.hold,
    },
    ...{ onChange: () => onGate(), machine: modules.machine ?? thisMachine },
  });
  const honest = new IdleRepeats({ execute: soundness.repeating(hardware), cores, soundness, signal }).execute;
  const execute = modules.execute?.(honest) ?? honest;
  // Looks at results of others leave the worker's own tasks cores.
  const concurrency = works ? Math.max(1, Math.floor(cores / 2)) : cores;
  const own = new Computer(execute, cores + 1, ownGate.workingMs, concurrency, cores, () => containers.capacity);
  const publicBooks = openPublicBooks(given.database, works && config.public?.enabled ? config.public : undefined);
  const scheduler: Scheduler | undefined =
    config.fleet.enabled || (works && config.phones.enabled) || publicBooks !== undefined
      ? openScheduler({
          ...{ ...given, config, execute, gate: ownGate, interpret: replay },
          ...{ alone: config.fleet.enabled ? undefined : own, onHubWrong: (task) => soundness.fail(task) },
        })
      : undefined;
  const fleet: Fleet | undefined =
    scheduler && config.fleet.enabled
      ? openFleet({
          ...given,
          config,
          dataDir,
          gate: ownGate,
          neighbours: () => keeper.neighbours,
          pool,
          scheduler,
          wake,
        })
      : undefined;
  const onGate = (): void => {
    scheduler?.dispatcher.changed(scheduler.own);
    fleet?.look();
    wake();
  };
  const isTrusted = (): boolean => directory().isTrusted;
  const tested = new TestedComputer({ soundness, isTrusted, computer: scheduler?.computer ?? own });
  const isClosed = (): boolean => directory().isClosed;
  const publicFleet =
    publicBooks && scheduler && openPublicFleet(publicBooks, { computer: tested, isClosed, log, scheduler, signal });
  const tally = new TaskTally(dataDir);
  const computer = new MeteredComputer({ counts, tally, computer: tested });
  const gate = soundness.before(fleet?.standstill ?? ownGate);
  return {
    computer,
    concurrency,
    containers,
    fleet,
    gate,
    ownGate,
    pool,
    programs: fleet?.programs ?? pool,
    publicFleet,
    replay,
    scheduler,
    soundness,
    tally,
    traces,
  };
}
