// One job from its submission to its last result, here and on HyperQueue. Its tasks only wait, so both run at the same time.
import { execFile } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import { round } from "../lib/figures.ts";
import { nativePython } from "../lib/native-python.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { CASE, numberLines, withDesktops } from "./desktops.ts";

const SCRIPT = `sleep ${CASE.seconds}; cat`;
/** Seconds from the submission to the kill. */
const KILL_SECONDS = 70;
/** HyperQueue's local cluster cannot be told to listen on loopback only, so it gets a network namespace. */
const ISOLATED = ["-rnu", "sh", "-c", 'ip link set lo up && hostname localhost && exec "$@"', "sh"];

async function onHyperQueue(python: string, kills: boolean, signal: AbortSignal): Promise<number> {
  const settings = JSON.stringify({ ...CASE, script: SCRIPT, kill: kills ? KILL_SECONDS : null });
  const command = [python, at("bench", "lab", "hq_cluster.py"), settings];
  const { stdout } = await promisify(execFile)("unshare", [...ISOLATED, ...command], { signal });
  return Number(stdout.trimEnd().split("\n").at(-1));
}

async function requireResults(folder: string): Promise<void> {
  const files = (await readdir(folder)).filter((name) => /^\d/.test(name));
  files.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
  const outputs = await Promise.all(files.map(async (name) => (await readFile(join(folder, name), "utf8")).trim()));
  if (outputs.join("\n") !== numberLines(CASE.tasks)) throw new Error(`wrong results: ${outputs.join()}`);
}

async function compare({ signal, log }: BenchContext, kills: boolean): Promise<Omit<Row, "name" | "goal">> {
  const python = await nativePython(signal);
  return withDesktops(signal, async ({ lab, workers, mapCommand }) => {
    const user = await lab.user("student");
    const here = async (): Promise<number> => {
      const began = performance.now();
      log((await user.run(mapCommand(SCRIPT, "--out", "out"), { input: numberLines(CASE.tasks) })).log);
      return (performance.now() - began) / 1000;
    };
    const kill = kills && sleep(KILL_SECONDS * 1000, undefined, { signal }).then(() => workers[0]?.signal("SIGKILL"));
    const [own, peer] = await Promise.all([here(), onHyperQueue(python, kills, signal), kill]);
    await requireResults(join(user.folder, "out"));
    return { value: round(own / peer), unit: "times", note: `${own.toFixed(0)} s against ${peer.toFixed(0)} s` };
  });
}

export async function jobRows(context: BenchContext): Promise<Row[]> {
  return [{ name: "over_hyperqueue", goal: 1.25, ...(await compare(context, false)) }];
}

export async function killedRows(context: BenchContext): Promise<Row[]> {
  return [{ name: "over_hyperqueue_killed", goal: 1.4, ...(await compare(context, true)) }];
}
