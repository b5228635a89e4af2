// The CPU time of the same tasks on the executable for Windows, under Wine, and on the one for Linux. It needs root, and
// takes the Windows archive that `pnpm release:build win-x64` has made.
import { con } from "@conun/sdk";
import { buildProgram } from "@conun/sdk/node";
import { forProofs } from "../test/lib/dispute/stage.ts";
import { Market } from "../test/lib/market.ts";
import { until } from "../test/lib/until.ts";
import { writeWalk } from "../test/windows/lib/walk.ts";
import { median, round } from "./lib/figures.ts";
import type { Bench, Row } from "./lib/report.ts";
import { linuxHost, type WorkerHost, windowsHost } from "./windows/hosts.ts";
import { cpuSecondsDuring } from "./windows/meter.ts";

const ROUNDS = 3;
const TASKS = 8;
const PYTHON = "total = 0\nfor i in range(int(input())):\n    total = (total * 31 + i) % 1000003\nprint(total)";
/** Each task takes about two seconds. */
const CASES = {
  c: { program: (folder: string) => buildProgram(writeWalk(folder)), input: 1_000_000_000 },
  python: { program: () => buildProgram(PYTHON, { language: "python" }), input: 6_000_000 },
} as const;
const JOB = {
  resolver: "proofs",
  auditRate: 0,
  budget: con("20"),
  batchSize: TASKS,
  limits: { steps: 10n ** 11n, memoryBytes: 2 ** 27, outputBytes: 64 },
  trial: false,
  checkpoints: false,
} as const;

export const run: Bench = async ({ log }) => {
  await using opened = new AsyncDisposableStack();
  const market = await Market.open();
  opened.defer(() => market.stop().then(() => market.remove()));
  const requester = await market.requester(con("1000"));
  for (const name of ["linux", "windows"]) await market.hire(forProofs(name, { proofs: con("10000") }));
  const hosts = { linux: await linuxHost(market), windows: opened.use(await windowsHost(market)) };

  /** A new worker computes one job. */
  async function measure(host: WorkerHost, program: Uint8Array, input: number) {
    const inputs = Array.from({ length: TASKS }, (_, index) => `${input + index}\n`);
    const worker = await host.start();
    const { seconds, result } = await cpuSecondsDuring(host.pids, async () => {
      const job = await requester.map(program, inputs, JOB);
      return until("the results", () => job.resultsOf(0n), { seconds: 600, context: () => worker.log });
    });
    await worker.end();
    return { seconds, outputs: result.map(({ output, steps }) => `${steps} ${output}`).join() };
  }

  const totals = { linux: 0, windows: 0 };
  const rows: Row[] = [];
  for (const [name, { program, input }] of Object.entries(CASES)) {
    const { bytes } = await program(market.folder);
    const times = { linux: [] as number[], windows: [] as number[] };
    for (let turn = 0; turn < ROUNDS; turn++) {
      const linux = await measure(hosts.linux, bytes, input + TASKS * turn);
      const windows = await measure(hosts.windows, bytes, input + TASKS * turn);
      if (linux.outputs !== windows.outputs) throw new Error(`The ${name} tasks gave other results under Wine.`);
      log(`${name}: ${round(linux.seconds)} s on Linux, ${round(windows.seconds)} s under Wine`);
      times.linux.push(linux.seconds);
      times.windows.push(windows.seconds);
    }
    const [linux, windows] = [median(times.linux), median(times.windows)];
    totals.linux += linux;
    totals.windows += windows;
    const note = `${round(windows)} s over ${round(linux)} s`;
    rows.push({ name: `${name}_over_linux`, value: round(windows / linux), unit: "times", goal: null, note });
  }
  return {
    rows: [
      { name: "windows_over_linux", value: round(totals.windows / totals.linux), unit: "times", goal: 1.2 },
      ...rows,
    ],
  };
};
