import { Dispatcher, type Place } from "../../worker-node/src/fleet/dispatcher.ts";
import type { Task } from "../../worker-node/src/runtime/execute.ts";

const OUTCOME = { kind: "halted", code: 0, output: new Uint8Array(0), steps: 1n } as const;
const LIMITS = { steps: 1n, pages: 1n, outputBytes: 1n };

export interface Simulated {
  /** Share of the machines' time in which they had a task. */
  readonly efficiency: number;
  /** Milliseconds of the hub's processor for a thousand tasks. */
  readonly cpuMs: number;
}

/** The hub's own dispatcher with machines that only wait. */
export async function simulate(machines: number, seconds: number, rounds: number): Promise<Simulated> {
  const dispatcher = new Dispatcher();
  let busy = 0;
  const place = (): Place => {
    let queue = Promise.resolve();
    return {
      who: { seat: "waiting", name: "waiting" },
      cores: 1,
      run: async () => {
        // What a machine has ahead waits for what it runs.
        queue = queue.then(() => new Promise((resolve) => setTimeout(resolve, seconds * 1000)));
        await queue;
        busy += seconds;
        return { outcome: OUTCOME, seconds };
      },
    };
  };
  for (let i = 0; i < machines; i++) dispatcher.changed(place());
  const task: Task = {
    ...{ jobId: "", programId: "0x" as Task["programId"], index: 0n, input: new Uint8Array(0) },
    ...{ limits: LIMITS, timeoutSeconds: 60 },
  };
  const tasks = Array<Task>(machines * rounds).fill(task);
  const { signal } = new AbortController();
  const [began, before] = [performance.now(), process.cpuUsage()];
  await dispatcher.run({ tasks, signal });
  const { user, system } = process.cpuUsage(before);
  const took = (performance.now() - began) / 1000;
  return { efficiency: busy / (machines * took), cpuMs: (user + system) / tasks.length };
}
