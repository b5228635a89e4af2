// What a worker costs whoever uses its machine: somebody types and watches a film on an X server, beside a worker that
// leaves the machine to its user (`run.mode = "auto"`), beside one that never does, and with none. The worker's gate, its
// processes and the X server are the real ones; jobs are a loop without end on every processor.
// Arguments: --rounds N, --seconds N (of each measurement).
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs, promisify } from "node:util";
import { inputRegion } from "@conun/vm";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { endless } from "../vm/test/lib/programs.ts";
import { parseConfig } from "../worker-node/src/config/load.ts";
import { RunGate } from "../worker-node/src/idle/gate.ts";
import { LinuxMachine } from "../worker-node/src/idle/linux/machine.ts";
import { X11Source } from "../worker-node/src/idle/linux/x11.ts";
import { rulesOf } from "../worker-node/src/idle/rules.ts";
import { createLog } from "../worker-node/src/log.ts";
import { median, round } from "./lib/figures.ts";
import type { Bench, Row } from "./lib/report.ts";

const USER = fileURLToPath(new URL("./idle/user.ts", import.meta.url));
const MODES = ["none", "auto", "always"] as const;
type Mode = (typeof MODES)[number];
/** Minutes after which the machine counts as left alone here. */
const IDLE_MINUTES = 0.02;
const LIMITS = { steps: 2n ** 45n, pages: 64, outputBytes: 1024 };
const NOTE = "keys typed and 60 frames a second beside it, medians of rounds that took turns";

interface Measured {
  readonly keys: readonly number[];
  readonly frames: readonly number[];
}

export const run: Bench = async ({ args, log, signal }) => {
  const { values } = parseArgs({
    args: [...args],
    options: { rounds: { type: "string" }, seconds: { type: "string" } },
  });
  const seconds = Number(values.seconds ?? 6);
  const { server, display } = await startDisplay();
  const found: Record<Mode, Measured[]> = { none: [], auto: [], always: [] };
  const stops: number[] = [];
  try {
    for (let n = 0; n < Number(values.rounds ?? 7); n++) {
      for (const mode of MODES) {
        signal.throwIfAborted();
        await using worker = mode === "none" ? undefined : await startWorker(mode, display);
        if (worker !== undefined && mode === "auto") stops.push(await worker.timeToStop());
        found[mode].push(await use(display, seconds));
      }
      log(`round ${n + 1} of ${values.rounds ?? 7}`);
    }
  } finally {
    server.kill();
  }
  const delay = (mode: Mode, what: keyof Measured): number => {
    const middle = (measured: readonly Measured[]) => median(measured.map((one) => median([...one[what]])));
    return round((middle(found[mode]) / middle(found.none) - 1) * 100);
  };
  const rows: Row[] = [
    { name: "idle_key_delay", value: delay("auto", "keys"), unit: "%", goal: 2, note: NOTE },
    { name: "idle_frame_delay", value: delay("auto", "frames"), unit: "%", goal: 2, note: NOTE },
    { name: "always_key_delay", value: delay("always", "keys"), unit: "%", goal: null, note: 'run.mode = "always"' },
    {
      name: "always_frame_delay",
      value: delay("always", "frames"),
      unit: "%",
      goal: null,
      note: 'run.mode = "always"',
    },
    {
      ...{ name: "idle_time_to_stop", value: round(median(stops)), unit: "ms", goal: 1000 },
      note: `from the first key until all tasks stand still; the longest of ${stops.length}: ${round(Math.max(...stops))} ms`,
    },
  ];
  return { rows };
};

async function startDisplay(): Promise<{ readonly server: ChildProcess; readonly display: string }> {
  const options = ["-displayfd", "3", "-screen", "0", "640x480x24", "-nolisten", "tcp", "-noreset"];
  const server = spawn("Xvfb", options, { stdio: ["ignore", "ignore", "ignore", "pipe"] });
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  server.once("error", () => reject(new Error("This benchmark needs Xvfb: apt-get install xvfb")));
  (server.stdio[3] as Readable).once("data", (number) => resolve(`:${String(number).trim()}`));
  return { server, display: await promise };
}

async function use(display: string, seconds: number): Promise<Measured> {
  const { stdout } = await promisify(execFile)(process.execPath, [USER, display, String(seconds)], { env: ENV });
  const { rounds, ...measured } = JSON.parse(stdout) as Measured & { readonly rounds: number };
  // All measurements do the same work as the first.
  ENV.ROUNDS ??= String(rounds);
  return measured;
}
const ENV: NodeJS.ProcessEnv = { ...process.env };

/** Processes that compute on every processor, and the gate that holds them. */
async function startWorker(mode: "auto" | "always", display: string) {
  const size = availableParallelism();
  const stateDir = await mkdtemp(join(tmpdir(), "conun-bench-idle-"));
  const pool = createPool({ size, memoryMiB: 64 });
  const gate = new RunGate({
    ...{ rules: rulesOf(parseConfig({ run: { mode, idle_minutes: IDLE_MINUTES, max_other_load: 1 } }).run), stateDir },
    ...{ runner: pool, log: createLog("silent"), onChange: () => undefined },
    machine: () => new LinuxMachine(new X11Source(display)),
  });
  await pool.start();
  const { programId } = await pool.load(endless);
  const region = inputRegion({ stdin: new Uint8Array(0) });
  const tasks = Array.from({ length: size }, () => pool.run(programId, region, LIMITS).catch(() => undefined));
  await gate.start();
  while (gate.hold !== undefined) await sleep(50);
  await sleep(1000);
  return {
    timeToStop: () => timeToStop(pool, display),
    async [Symbol.asyncDispose]() {
      gate.stop();
      await pool.stop();
      await Promise.all(tasks);
      await rm(stateDir, { recursive: true, force: true });
    },
  };
}

/** Presses a key. Returns the milliseconds until no process of the pool runs any more. */
async function timeToStop({ pids }: Pool, display: string): Promise<number> {
  const began = performance.now();
  await promisify(execFile)("xdotool", ["key", "a"], { env: { ...process.env, DISPLAY: display } });
  while (pids.some((pid) => stateOf(pid) !== "T")) await sleep(1);
  return performance.now() - began;
}

function stateOf(pid: number): string | undefined {
  const line = readFileSync(`/proc/${pid}/stat`, "utf8");
  return line.slice(line.lastIndexOf(")") + 2)[0];
}
