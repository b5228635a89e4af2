import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { con } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { mustRun } from "../../scripts/lib/run.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { startCommand } from "../../test/lib/process.ts";
import { round } from "../lib/figures.ts";
import { residentBytes } from "../lib/processes.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const GOAL_MB = 160;
const IDLE_SECONDS = { start: 20, work: 45 } as const;
const INPUTS = Array.from({ length: 200 }, (_, n) => String(100_000 + n));

/** Has a job computed and paid. Returns the seconds from its posting to the first result. */
async function work(conun: Conun): Promise<number> {
  const job = await conun.map(at("examples", "primes", "primes.wasm"), INPUTS, { budget: con("50") });
  const began = performance.now();
  let first: number | undefined;
  for await (const _result of job.results({ final: false })) first ??= performance.now();
  await job.settle();
  return round(((first ?? Number.NaN) - began) / 1000);
}

/** Runs the only worker of a local network in each of these ways, one after the other. */
export async function memoryRows(
  ways: ReadonlyMap<string, readonly string[]>,
  { log, signal }: BenchContext,
): Promise<Row[]> {
  await using stage = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "conun-footprint-"));
  stage.defer(() => rm(folder, { recursive: true, force: true }));
  const places = { CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") };
  Object.assign(process.env, places);
  const password = join(folder, "password");
  await writeFile(password, "correct horse battery staple", { mode: 0o600 });
  const secret = ["--password-file", password, "--output", "json"];
  const call = async (command: string, ...args: string[]) =>
    JSON.parse(await mustRun(at("bin", command), [...args, ...secret]));
  const start = async (name: string, [file = "", ...args]: readonly string[]) => {
    // With npm's settings, for an older Node has to fetch ours.
    const env = { ...process.env, NODE_COMPILE_CACHE: undefined, XDG_CACHE_HOME: folder };
    const program = startCommand(file, [...args, ...secret], { name, folder, env });
    stage.defer(async () => void (await program.end("SIGINT")));
    await program.line();
    return program;
  };

  const [{ address }, { operator }] = await Promise.all([call("conun", "wallet", "new"), call("conun-worker", "init")]);
  const dev = ["dev", "--workers", "0", "--port", "0", "--storage-port", "0", "--fund", address, "--fund", operator];
  await start("dev", [process.execPath, "--conditions=conun-source", at("cli", "src", "main.ts"), ...dev]);
  await call("conun-worker", "stake", "setup", "1000", "--wallet-password-file", password, "--yes");
  const conun = stage.use(await Conun.connect({ network: "local" }));

  const rows: Row[] = [];
  for (const [way, command] of ways) {
    const worker = await start(way, [...command, "start"]);
    const idle = async (after: keyof typeof IDLE_SECONDS): Promise<void> => {
      await sleep(IDLE_SECONDS[after] * 1000, undefined, { signal });
      const value = Math.round(residentBytes(worker.pid) / 1e6);
      const note = `resident, all processes, ${IDLE_SECONDS[after]} s later`;
      rows.push({ name: `${way}_after_${after}`, value, unit: "MB", goal: GOAL_MB, note });
      log(`${way} after ${after}: ${value} MB`);
    };
    await idle("start");
    await work(conun);
    await idle("work");
    const [rested, awake] = [await work(conun), await work(conun)];
    const note = `from the posting, once; for a job right after that one: ${awake} s`;
    rows.push({ name: `${way}_first_result_after_idling`, value: rested, unit: "s", goal: null, note });
    await worker.end("SIGINT");
  }
  return rows;
}
