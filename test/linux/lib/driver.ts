// Runs in the emulated machine, in place of a worker: `driver.cjs [PROGRAM TASK...]`. Prints a line for each task, or
// the result of the self-test, or with `share` of that mount's check, or with `memory` the usable memory.
// A task is its standard input, which is also its key. With AT_ONCE set, all tasks run together and share one thread.
import { readFile } from "node:fs/promises";
import { inputRegion } from "@conun/vm";
import { ContainerRuntime } from "../../../sdk/src/node/containers/runtime.ts";
import { usableMemory } from "../../../sdk/src/node/memory.ts";

const LIMITS = { steps: 3_600_000_000n, pages: 4096, outputBytes: 2 ** 20 };

const print = (value) => process.stdout.write(`${JSON.stringify(value)}\n`);

async function runTasks(runtime, name, tasks) {
  const check = await runtime.selfTest();
  if (!check.ok) throw new Error(check.cause);
  const storage = { get: (cid) => readFile(`/mnt/blocks/${cid}`) };
  using program = await runtime.load(await readFile(`/mnt/${name}`), { storage });
  const run = async (key) => {
    const region = inputRegion({ stdin: Buffer.from(key), args: ["task"] });
    const { kind, code, output, log, peakMemoryBytes } = await program.run({ region, limits: LIMITS, key });
    const text = (bytes) => Buffer.from(bytes).toString();
    const { cpuSeconds } = runtime;
    print({ kind, code, output: text(output), log: text(log), peakMemoryBytes, cpuSeconds });
  };
  if (process.env.AT_ONCE) await Promise.all(tasks.map(run));
  else for (const key of tasks) await run(key);
}

async function main(name, ...tasks) {
  // A stopping worker also goes on for a while.
  process.on("SIGTERM", () => undefined);
  const runtime = await ContainerRuntime.open({
    directory: "containers",
    maxMemoryBytes: 2 ** 30,
    maxThreads: 1,
    mounts: { share: "/srv/share" },
  });
  try {
    if (name === undefined) print(await runtime.selfTest());
    else if (name === "share") print(await runtime.tryMount(name));
    else if (name === "memory") print(usableMemory());
    else await runTasks(runtime, name, tasks);
  } finally {
    await runtime.close();
  }
}

void main(...process.argv.slice(2));
