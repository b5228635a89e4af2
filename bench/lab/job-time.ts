// Jobs from their submission to their last result, here and on HyperQueue. The two take turns on the machine.
import { execFile } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import { median, round } from "../lib/figures.ts";
import { nativePython } from "../lib/native-python.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { CASE, numberLines, type StaffedLab, withDesktops } from "./desktops.ts";

interface Shape {
  readonly name: string;
  readonly tasks: number;
  readonly seconds: number;
  readonly goal: number | null;
  /** Whether the lab was started with `--trusted`, as it is by default here. */
  readonly isTrusted?: boolean;
  /** Of each machine, on both sides. */
  readonly threads?: number;
  /** Whether a worker is killed. */
  readonly kills?: boolean;
  /** In place of `seconds`, if the machines differ. */
  readonly secondsByWorker?: readonly number[];
}

const LONG: Shape = { name: "over_hyperqueue", tasks: CASE.tasks, seconds: CASE.seconds, goal: 1.05 };
const ROUND: Shape = { name: "round_over_hyperqueue", tasks: 16, seconds: 10, goal: 1.05 };
const UNTRUSTED: Shape = { ...LONG, name: "over_hyperqueue_untrusted", goal: null, isTrusted: false };
/** Every task is checked, so the lab needs twice its threads. */
const UNTRUSTED_ROUND: Shape = {
  ...ROUND,
  name: "untrusted_round_over_hyperqueue",
  goal: 1.2,
  isTrusted: false,
  threads: 8,
};
const SHORT: Shape = { name: "short_over_hyperqueue", tasks: 400, seconds: 0.2, goal: 1.1 };
const UNEVEN: Shape = {
  name: "uneven_over_hyperqueue",
  tasks: 32,
  seconds: 20,
  secondsByWorker: [100, 20, 20, 20],
  goal: 0.8,
};
const KILLED: Shape = { ...LONG, name: "over_hyperqueue_killed", goal: 1.4, kills: true };
const RUNS = 3;
/** Seconds from the submission to the kill. */
const KILL_SECONDS = 70;
/** HyperQueue's local cluster cannot be told to listen on loopback only, so it gets a network namespace. */
const ISOLATED = ["-rnu", "sh", "-c", 'ip link set lo up && hostname localhost && exec "$@"', "sh"];

/** @param own How the shell gets its own machine's seconds. */
const scriptOf = ({ seconds, secondsByWorker }: Shape, own: string): string =>
  `sleep ${secondsByWorker ? own : seconds}; cat`;

async function onHyperQueue(python: string, shape: Shape, signal: AbortSignal): Promise<number> {
  const { tasks, threads = CASE.threads, kills, secondsByWorker } = shape;
  const script = scriptOf(shape, "$TASK_SECONDS");
  const settings = JSON.stringify({
    ...CASE,
    tasks,
    threads,
    script,
    secondsByWorker,
    kill: kills ? KILL_SECONDS : null,
  });
  const command = [python, at("bench", "lab", "hq_cluster.py"), settings];
  const { stdout } = await promisify(execFile)("unshare", [...ISOLATED, ...command], { signal });
  return Number(stdout.trimEnd().split("\n").at(-1));
}

async function requireResults(folder: string, tasks: number): Promise<void> {
  const files = (await readdir(folder)).filter((name) => /^\d/.test(name));
  files.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
  const outputs = await Promise.all(files.map(async (name) => (await readFile(join(folder, name), "utf8")).trim()));
  if (outputs.join("\n") !== numberLines(tasks)) throw new Error(`wrong results: ${outputs.join()}`);
}

/** Seconds of each run, after a job that brings the image to the workers. */
async function inLab(
  { lab, workers, mapCommand }: StaffedLab,
  shape: Shape,
  runs: number,
  { signal, log }: BenchContext,
): Promise<number[]> {
  const user = await lab.user("student");
  await user.run(mapCommand("sleep 5", "--final", "--out", "first"), {
    input: numberLines(CASE.workers * CASE.threads),
  });
  const times: number[] = [];
  for (let run = 0; run < runs; run++) {
    const out = `out-${run}`;
    const began = performance.now();
    const kill =
      shape.kills && sleep(KILL_SECONDS * 1000, undefined, { signal }).then(() => workers[0]?.signal("SIGKILL"));
    const mount = shape.secondsByWorker ? ["--mount", "machine"] : [];
    const command = mapCommand(scriptOf(shape, "$(cat /mnt/machine/seconds)"), ...mount, "--out", out);
    const [ended] = await Promise.all([user.run(command, { input: numberLines(shape.tasks) }), kill]);
    times.push((performance.now() - began) / 1000);
    log(ended.log + ended.out);
    await requireResults(join(user.folder, out), shape.tasks);
  }
  return times;
}

const listed = (times: readonly number[]): string => `${times.map((one) => one.toFixed(1)).join(", ")} s`;

async function compare(context: BenchContext, shape: Shape): Promise<Row[]> {
  const { signal } = context;
  const python = await nativePython(signal);
  const runs = shape.kills ? 1 : RUNS;
  const peer: number[] = [];
  while (peer.length < runs) peer.push(await onHyperQueue(python, shape, signal));
  const own = await withDesktops(signal, (staffed) => inLab(staffed, shape, runs, context), shape);
  const note = `${listed(own)} against ${listed(peer)}`;
  return [{ name: shape.name, goal: shape.goal, value: round(median(own) / median(peer)), unit: "times", note }];
}

export const jobRows = (context: BenchContext): Promise<Row[]> => compare(context, LONG);
export const untrustedRows = (context: BenchContext): Promise<Row[]> => compare(context, UNTRUSTED);
export const unevenRows = (context: BenchContext): Promise<Row[]> => compare(context, UNEVEN);
export const roundRows = (context: BenchContext): Promise<Row[]> => compare(context, ROUND);
export const untrustedRoundRows = (context: BenchContext): Promise<Row[]> => compare(context, UNTRUSTED_ROUND);
export const shortRows = (context: BenchContext): Promise<Row[]> => compare(context, SHORT);
export const killedRows = (context: BenchContext): Promise<Row[]> => compare(context, KILLED);
