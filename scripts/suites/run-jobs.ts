import { CpuMeter } from "./cpu-meter.ts";
import { usesAny } from "./fixtures.ts";
import type { TestJob } from "./jobs.ts";
import { add, type Outcome } from "./outcome.ts";
import { type Concurrency, runQueue } from "./queue.ts";
import { type ProcessOptions, TestProcess, type TestRequest } from "./test-process.ts";

export interface JobResult {
  readonly job: TestJob;
  readonly outcome: Outcome;
  readonly seconds: number;
  /** CPU seconds of the test process and its descendants, where the system reports them. */
  readonly cpu?: number | undefined;
  /** The same seconds by program, with {@link RunOptions.splitsCpu}. */
  readonly cpuByProgram?: ReadonlyMap<string, number> | undefined;
  readonly output: string;
}

export interface RunOptions extends ProcessOptions, Omit<TestRequest, "files"> {
  readonly concurrency: Concurrency;
  /** No job starts after this time, in milliseconds since 1970. */
  readonly startUntil?: number | undefined;
  /** Gives each job its own process, so that its result includes any leak. */
  readonly isolated?: boolean | undefined;
  /** Splits each job's CPU time by program, which takes more samples. */
  readonly splitsCpu?: boolean | undefined;
  onResult(result: JobResult): unknown;
}

/** A process, and the jobs that it has run. */
interface Slot {
  readonly tests: TestProcess;
  readonly jobs: TestJob[];
}

type Pool = "hardhat" | "vm" | "simulation" | "plain";

/**
 * Tests that create thousands of WebAssembly memories. That keeps the garbage collector running, so they take up to five
 * times as long in a process whose heap holds the other packages.
 */
const VM_TESTS = /^(vm\/test\/|test\/conformance\/|examples\/test\/|sdk\/test\/(script|snapshots))/;

/**
 * Jobs of one pool share processes. End-to-end and soak files have none: they hold much memory, and may change their
 * environment. Hardhat replaces Chai's numeric assertions for the whole process, so its users stay among themselves.
 * So do those of the simulation, which replaces the timers for good.
 */
function poolOf({ mode, tier, files }: TestJob): Pool | undefined {
  if (mode === "simulation") return mode;
  if (mode !== "mocha" || tier === "e2e" || tier === "soak") return undefined;
  if (VM_TESTS.test(files[0])) return "vm";
  return usesAny(files[0], ["hardhat", "hardhat/hre"]) ? "hardhat" : "plain";
}

/** A leak shows only when the process should exit, so the failure names every file that may have caused it. */
async function close({ tests, jobs }: Slot): Promise<Outcome> {
  const outcome = await tests.close();
  const suspects = `The process ran: ${jobs.map(({ name }) => name).join(" ")}`;
  return { ...outcome, failed: outcome.failed.map((one) => ({ ...one, message: `${one.message}\n${suspects}` })) };
}

/** Runs each job once, in the given order. A process in which a test failed is not used again. */
export async function runJobs(jobs: readonly TestJob[], options: RunOptions): Promise<void> {
  const { grep, bail, concurrency, startUntil = Number.POSITIVE_INFINITY, onResult } = options;
  using meter = new CpuMeter(options.splitsCpu);
  const idle: Record<Pool, Slot[]> = { hardhat: [], vm: [], simulation: [], plain: [] };
  await runQueue(jobs, concurrency, async (job) => {
    const began = Date.now();
    if (began > startUntil) return false;
    const pool = options.isolated ? undefined : poolOf(job);
    const reused = pool && idle[pool].pop();
    const slot = reused ?? { tests: new TestProcess(job.mode, options), jobs: [] };
    slot.jobs.push(job);
    const running = slot.tests.run({ files: job.files, grep, bail });
    meter.watch(slot.tests.pid);
    let outcome = await running;
    const { seconds: cpu, programs: cpuByProgram } = meter.take(slot.tests.pid) ?? {};
    const output = slot.tests.takeOutput();
    // A file may load Hardhat through a script, which its imports do not show.
    const next = pool && (slot.tests.hasHardhatMatchers && pool !== "simulation" ? "hardhat" : pool);
    if (next !== undefined && outcome.failed.length === 0) idle[next].push(slot);
    else outcome = add(outcome, await close(slot));
    await onResult({ job, outcome, output, cpu, cpuByProgram, seconds: (Date.now() - began) / 1000 });
    return !bail || outcome.failed.length === 0;
  });
  await Promise.all(
    Object.values(idle)
      .flat()
      .map(async (slot) => {
        const [outcome, job] = [await close(slot), slot.jobs.at(-1)];
        if (job !== undefined && outcome.failed.length > 0) await onResult({ job, outcome, output: "", seconds: 0 });
      }),
  );
}
