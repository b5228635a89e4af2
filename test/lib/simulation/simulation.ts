// The simulation: our real commands, workers and storage services in this process, on a virtual clock, with real contracts in
// anvil and real sandboxes. See docs/contributing/simulation.md.
import { syncBuiltinESMExports } from "node:module";
import { run as runConun } from "../../../cli/src/run.ts";
import { LocalRuntime } from "../../../sdk/src/node/local-runtime.ts";
import { run as runWorker } from "../../../worker-node/src/run.ts";
import { simulatedPrograms } from "../process.ts";
import { runFaultyWorker } from "../worker-faults.ts";
import { simulateChainProcesses } from "./chain-processes.ts";
import { startClock } from "./clock.ts";
import { Machine } from "./machine.ts";
import { simulatePower } from "./power.ts";
import { livingProcesses, SimulatedProcess } from "./process.ts";
import { replaceProcessGlobals } from "./process-globals.ts";
import { ownResources } from "./resources.ts";
import { connectRpcDirectly } from "./rpc-endpoint.ts";
import { simulateSandboxProcesses } from "./sandbox-processes.ts";

const PROGRAMS: Readonly<Record<string, (args: readonly string[]) => Promise<number>>> = {
  // A task in the command's own thread would take no time on the clock.
  "cli/src/main.ts": (args) => runConun(args, { runtime: new LocalRuntime(0) }),
  "worker-node/src/main.ts": runWorker,
  "test/lib/faulty-worker.ts": runFaultyWorker,
};

const EXACT = { timerSlackMs: 0, idleSeconds: 1 } as const;
const COARSE = { timerSlackMs: 1_000, idleSeconds: 5 } as const;

export interface SimulationOptions {
  /** Makes waiting cheap: the timers of simulated processes fire once a second, and an idle chain makes fewer blocks. */
  readonly isCoarse?: boolean;
  /** The machine on which a process of this name runs; one of ordinary speed by default. */
  readonly machineFor?: (name: string) => Machine;
}

let isInstalled = false;
let resolution: typeof EXACT | typeof COARSE = EXACT;

function install(): void {
  if (isInstalled) return;
  isInstalled = true;
  replaceProcessGlobals();
  ownResources();
  connectRpcDirectly();
  simulateSandboxProcesses();
  simulatePower();
  simulateChainProcesses(() => resolution.idleSeconds);
  syncBuiltinESMExports();
}

/**
 * Until the result is disposed of, `startAnvil` and `start` of test/lib give simulated chains and processes, and so does all
 * that uses them. Disposing of it kills the processes that still run.
 */
export function startSimulation({
  isCoarse,
  machineFor = () => new Machine(),
}: SimulationOptions = {}): AsyncDisposable {
  resolution = isCoarse ? COARSE : EXACT;
  install();
  const stopClock = startClock(resolution.timerSlackMs);
  simulatedPrograms.start = (source, args, { env = {}, ...options }) => {
    const main = PROGRAMS[source];
    if (main === undefined) throw new Error(`The simulation cannot run ${source}.`);
    return new SimulatedProcess(() => main(args), { ...options, env, spawn: machineFor(options.name).spawn });
  };
  return {
    async [Symbol.asyncDispose]() {
      await Promise.all([...livingProcesses().values()].map((one) => one.end("SIGKILL")));
      simulatedPrograms.start = undefined;
      await stopClock();
    },
  };
}
