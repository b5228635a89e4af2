// Programs in C: compiled for this machine, as plain WebAssembly, and as workers run them, with their meter, in turns.
// Then as somebody replays them who proves a result wrong.
// Needs clang with a library for WASI (Debian: clang lld wasi-libc libclang-rt-14-dev-wasm32).
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { FastMachine, inputRegion, lower, pin } from "@conun/vm";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { build, sources } from "./build.ts";
import { Side } from "./side-process.ts";

const execute = promisify(execFile);

export async function kernelRows(
  values: Partial<Record<"polybench" | "coremark" | "only", string>>,
  rounds: number,
  { signal, log }: BenchContext,
): Promise<Row[]> {
  const only = values.only?.split(",");
  const folder = await mkdtemp(join(tmpdir(), "conun-programs-"));
  const found: { name: string; toNative: number; toPlain: number; replay: number }[] = [];
  try {
    for (const source of sources(values).filter(({ name }) => only?.includes(name) ?? true)) {
      const { native, wasm } = await build(folder, source, signal);
      const side = new Side(wasm);
      try {
        await side.ready;
        const ask = async (form: "plain" | "native"): Promise<number> => {
          const { ms, ending } = await side.sample(form);
          if (ending !== "halted 0") throw new Error(`${source.name}, ${form}, ended with ${ending}`);
          return ms;
        };
        const times: { native: number; plain: number; here: number }[] = [];
        for (let turn = 0; turn <= rounds; turn++) {
          const time = { native: await timeOf(native, signal), plain: await ask("plain"), here: await ask("native") };
          if (turn > 0) times.push(time); // the first run warms all of them
        }
        const toNative = median(times.map(({ here, native }) => here / native));
        const toPlain = median(times.map(({ here, plain }) => here / plain));
        const ms = median(times.map((time) => time.native));
        const replay = (await replayMs(wasm)) / ms;
        log(
          `${source.name}: ${ms.toFixed(0)} ms, ${toNative.toFixed(2)} x native, ${toPlain.toFixed(3)} x plain, replay ${replay.toFixed(1)} x native`,
        );
        found.push({ name: source.name, toNative, toPlain, replay });
      } finally {
        side.stop();
      }
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
  const row = (name: string, value: number, goal: number | null, unit = "x native"): Row => ({
    ...{ name, value: round(value), unit, goal },
  });
  return [
    row("median_to_native", median(found.map(({ toNative }) => toNative)), 1.25),
    row("median_to_plain", median(found.map(({ toPlain }) => toPlain)), 1.03, "x plain"),
    row("worst_to_plain", Math.max(...found.map(({ toPlain }) => toPlain)), null, "x plain"),
    row("worst_replay", Math.max(...found.map(({ replay }) => replay)), 15),
    ...found.flatMap(({ name, toNative, toPlain, replay }) => [
      row(name, toNative, null),
      row(`${name}_plain`, toPlain, null, "x plain"),
      row(`${name}_replay`, replay, null),
    ]),
  ];
}

/** Processor time of a replay from the first step to the last, in ms. */
async function replayMs(wasm: string): Promise<number> {
  const image = lower(pin(await readFile(wasm)).module);
  const before = process.threadCpuUsage();
  const machine = new FastMachine(image, {
    ...{ input: inputRegion({ stdin: new Uint8Array(0) }), steps: 1n << 50n, pages: 65_536, outputLimit: 1 << 20 },
  });
  machine.run();
  const { user, system } = process.threadCpuUsage(before);
  const { kind, code } = machine.result();
  if (kind !== "halted" || code !== 0) throw new Error(`a replay ended with ${kind} ${code}`);
  return (user + system) / 1000;
}

/** Processor time of a run, in ms: other processes of a busy machine do not count. */
async function timeOf(program: string, signal: AbortSignal): Promise<number> {
  const script = 'TIMEFORMAT="%U %S"; time "$1" >/dev/null 2>&1';
  const { stderr } = await execute("bash", ["-c", script, "bash", program], { signal });
  return (
    1000 *
    stderr
      .trim()
      .split(" ")
      .reduce((sum, part) => sum + Number(part), 0)
  );
}
