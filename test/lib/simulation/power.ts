// Simulated workers take no locks on the real machine, and a test can suspend their own.
import { machinePower } from "../../../worker-node/src/sleep/machine-power.ts";
import type { Power, SuspendListener } from "../../../worker-node/src/sleep/power.ts";
import { livingProcesses, type SimulatedProcess } from "./process.ts";
import { replaceMethod } from "./replace.ts";

/** logind's default. */
const DELAY_MS = 5_000;

const listeners = new WeakMap<SimulatedProcess, SuspendListener>();

export function simulatePower(): void {
  replaceMethod(machinePower, "open", (owner): Power => ({ watchSuspends: (one) => void listeners.set(owner, one) }));
}

/** Announces a suspend to a worker, waits for it as logind does, and stops it. @returns A function that wakes it. */
export async function suspendMachine(name: string): Promise<() => void> {
  const worker = [...livingProcesses().values()].find(
    (one) => listeners.has(one) && one.options.name.startsWith(`${name}-`),
  );
  const listener = worker && listeners.get(worker);
  if (worker === undefined || listener === undefined) throw new Error(`No worker named ${name} is running.`);
  await new Promise((resolve) => worker.schedule(() => listener.beforeSuspend(DELAY_MS).then(resolve)));
  worker.signal("SIGSTOP");
  return () => {
    worker.signal("SIGCONT");
    worker.schedule(() => listener.afterSuspend());
  };
}
