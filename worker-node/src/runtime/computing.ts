import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { createPool, TracePool } from "@conun/vm/pool";
import type { Logger } from "pino";
import type { Config } from "../config/schema.ts";
import { type Fleet, openFleet } from "../fleet/open-fleet.ts";
import { RunGate } from "../idle/gate.ts";
import { thisMachine } from "../idle/machine.ts";
import { rulesOf } from "../idle/rules.ts";
import type { Counts } from "../monitor/counts.ts";
import { MeteredComputer } from "../monitor/metered-computer.ts";
import type { Keeper } from "../store/keeper.ts";
import type { Notes } from "../store/notes.ts";
import type { WorkerModules } from "../worker.ts";
import { Computer } from "./computer.ts";
import { answering, poolExecute, poolReplay } from "./execute.ts";
import { replaying } from "./replay.ts";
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
  readonly idleMs: number | undefined;
  readonly keeper: Pick<Keeper, "neighbours">;
  readonly log: Logger;
  readonly modules: WorkerModules;
  readonly notes: Notes;
  readonly signal: AbortSignal;
  /** Has the worker look again. */
  readonly wake: () => void;
  readonly works: boolean;
}

/** Bytes of snapshots that the replays for games keep together. */
export function snapshotBytes({ work }: Config): number {
  return 2 * work.maxMemoryBytes;
}

/** Makes what runs tasks: this machine's processes, the gate that holds them, and other machines where there is a fleet. */
export function openComputing({ cacheDir, config, counts, dataDir, modules, signal, wake, works, ...given }: Given) {
  const { idleMs, keeper, log } = given;
  const { cores, max_memory_mib: memoryMiB, replay_share: share } = config.work;
  const pool = (modules.pool ?? createPool)({ size: cores, memoryMiB: memoryMiB + 64, cache: cacheDir, idleMs });
  const traces = new TracePool({ size: cores, memoryBytes: snapshotBytes(config), cache: cacheDir, idleMs });
  const replay = poolReplay(pool);
  const hardware = modules.hardware?.(poolExecute(pool)) ?? poolExecute(pool);
  const soundness = new Soundness({ passes: () => passesSelfTest(pool, hardware, signal), dataDir, log, signal, wake });
  const ownGate = new RunGate({
    ...{ rules: rulesOf(config.run), stateDir: dataDir, runner: pool, log, ordered: () => soundness.hold },
    ...{ onChange: () => (fleet === undefined ? wake() : fleet.look()), machine: modules.machine ?? thisMachine },
  });
  const honest = new IdleRepeats({ execute: soundness.repeating(hardware), cores, soundness, signal }).execute;
  const execute = replaying(modules.execute?.(honest) ?? honest, {
    ...{ share, replay, folder: join(dataDir, "reports"), log },
  });
  const fleet: Fleet | undefined = config.fleet.enabled
    ? openFleet({
        ...{ ...given, config, dataDir, execute, gate: ownGate, neighbours: () => keeper.neighbours, pool, wake },
        onHubWrong: (task) => soundness.fail(task),
      })
    : undefined;
  // Looks at results of others leave the worker's own tasks cores.
  const concurrency = Math.min(cores, config.watch.cores ?? (works ? Math.max(1, Math.floor(cores / 2)) : cores));
  const own = new Computer(answering(execute), cores + 1, ownGate.workingMs, concurrency, cores);
  const tested = new TestedComputer({ soundness, computer: fleet?.computer ?? own });
  const computer = new MeteredComputer({ counts, computer: tested });
  const gate = soundness.before(fleet?.standstill ?? ownGate);
  return {
    computer,
    concurrency,
    execute,
    fleet,
    gate,
    ownGate,
    pool,
    programs: fleet?.programs ?? pool,
    replay,
    soundness,
    traces,
  };
}
