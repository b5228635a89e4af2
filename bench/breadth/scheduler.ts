// The scheduler in a process of its own, with its database on disk. This process holds the clients and the machines,
// whose tasks wait instead of computing. Each of them has a TLS connection.
import { fork } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { JobSession, MachineSession } from "@conun/sdk/internal/scheduler";
import { keepConnected } from "../../network-node/test/lib/scheduler-sockets.ts";
import { median, round } from "../lib/figures.ts";
import { ownSeconds } from "../lib/processes.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const MACHINES = 300;
const TASKS = 30_000;
const RUNS = 3;
const INPUT_BYTES = 200;
const RESOURCES = { threads: 1, memoryMib: 2_048, gpus: 0, seconds: 4 * 3_600 };

/** A machine with one thread. A task waits for the milliseconds that its job's description gives, and returns its input. */
const simulatedMachine = (): MachineSession =>
  new MachineSession({
    offer: { threads: 1, memoryMib: 8_192, gpus: 0 },
    now: () => performance.now(),
    run({ job, input }, done) {
      const [ms = 0] = job.description;
      const outcome = { code: 0, output: input, micros: 1000 * ms };
      if (ms === 0) setImmediate(done, outcome);
      else setTimeout(done, ms, outcome);
      return { stop: () => undefined, progress: () => undefined };
    },
  });

/** @returns A connected job, and a function that submits all its tasks and waits for the right results. */
async function openJob(
  stack: AsyncDisposableStack,
  url: string,
  taskMs: number,
): Promise<(tasks: number) => Promise<void>> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const right = new Set<number>();
  const job = new JobSession({
    name: randomUUID(),
    description: Uint8Array.of(taskMs),
    onResult: ({ index }, output) => Number(Buffer.from(output).toString()) === index && right.add(index),
    onBlocked: () => undefined,
    onEnd: () => resolve(),
  });
  await stack.use(keepConnected(url, job)).connected;
  return async (tasks) => {
    for (let index = 0; index < tasks; index++) job.submit(Buffer.from(`${index}`.padEnd(INPUT_BYTES)), RESOURCES);
    job.end();
    await promise;
    if (right.size !== tasks) throw new Error(`Only ${right.size} of ${tasks} results are right.`);
  };
}

/** The median time from the first submission to the last result. Jobs belong to 20 users in turn. */
async function secondsOf(url: string, { jobs = 1, tasks = TASKS, taskMs = 0 }): Promise<number> {
  const times: number[] = [];
  while (times.length < RUNS) {
    await using stack = new AsyncDisposableStack();
    const opening = Array.from({ length: jobs }, (_, at) => openJob(stack, `${url}/client/user-${at % 20}`, taskMs));
    const opened = await Promise.all(opening);
    const began = performance.now();
    await Promise.all(opened.map((run) => run(tasks / jobs)));
    times.push((performance.now() - began) / 1000);
  }
  return median(times);
}

export async function schedulerRows({ log, signal }: BenchContext): Promise<Row[]> {
  await using stack = new AsyncDisposableStack();
  const folder = stack.use(mkdtempDisposableSync(join(tmpdir(), "conun-scheduler-")));
  const script = join(import.meta.dirname, "scheduler-process.ts");
  const server = stack.use(fork(script, [join(folder.path, "scheduler.db")]));
  const [url] = (await once(server, "message", { signal })) as [string];
  const machines = Array.from({ length: MACHINES }, simulatedMachine);
  stack.use(
    setInterval(() => {
      for (const machine of machines) machine.tick();
    }, 250),
  );
  const links = machines.map((machine, at) => stack.use(keepConnected(`${url}/machine/pc-${at}`, machine)));
  await Promise.all(links.map(({ connected }) => connected));

  const rate = async (name: string, goal: number | null, shape: Parameters<typeof secondsOf>[1]): Promise<Row> => {
    log(name);
    return { name, value: Math.round(TASKS / (await secondsOf(url, shape))), unit: "tasks/s", goal };
  };
  const cpuBefore = ownSeconds(server.pid as number);
  const instant = await rate("scheduler_tasks_s", 3_000, {});
  const cpuMs = (1000 * (ownSeconds(server.pid as number) - cpuBefore)) / (RUNS * TASKS);
  return [
    instant,
    { name: "scheduler_cpu_ms", value: round(cpuMs), unit: "ms", goal: null },
    await rate("scheduler_50ms_tasks_s", null, { taskMs: 50 }),
    await rate("scheduler_500_jobs_tasks_s", null, { jobs: 500 }),
    {
      name: "scheduler_one_task_ms",
      value: round(1000 * (await secondsOf(url, { tasks: 1 }))),
      unit: "ms",
      goal: null,
    },
  ];
}
