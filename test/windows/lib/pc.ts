// A PC on which the download is unpacked, and what the checks ask of it.
import type { Program } from "../../lib/process.ts";
import { until } from "../../lib/until.ts";
import { unpackDownload, WORKER } from "./release.ts";
import { type StartOptions, type WindowsProcess, Wine } from "./wine.ts";

export const CONFIG = "C:\\users\\ada\\AppData\\Roaming\\conun";
export const DATA = "C:\\users\\ada\\AppData\\Local\\conun";

/** The tests themselves load this machine, and cannot wait three minutes for it to count as idle. */
export const IMPATIENT = { CONUN_RUN_MAX_OTHER_LOAD: "1", CONUN_RUN_IDLE_MINUTES: "0.1" };

export async function startPc(): Promise<Wine> {
  const wine = await Wine.start();
  unpackDownload(wine);
  return wine;
}

/** Starts the worker, and waits for its first line. */
export async function startWorker(wine: Wine, args: readonly string[], options?: StartOptions): Promise<Program> {
  const worker = wine.start([WORKER, ...args], options);
  await worker.line();
  return worker;
}

/** Waits until a child of one of CONUN's processes has used a whole second of CPU time since the call. */
export async function busyTask(wine: Wine, context?: () => string): Promise<WindowsProcess> {
  const before = new Map((await wine.processes()).map(({ pid, cpuMs }) => [pid, cpuMs]));
  const find = async (): Promise<WindowsProcess | undefined> => {
    const all = await wine.processes();
    const leaves = all.filter(
      ({ pid, parent }) => all.some((one) => one.pid === parent) && !all.some((one) => one.parent === pid),
    );
    // A new process takes up to two seconds to start.
    return leaves.find(({ pid, cpuMs }) => cpuMs >= (before.get(pid) ?? 2000) + 1000);
  };
  return until("a task is running", find, { ...(context && { context }) });
}

/** The CPU time of a process; undefined if it has ended. */
export const cpuMsOf = async (wine: Wine, { pid }: WindowsProcess): Promise<number | undefined> =>
  (await wine.processes()).find((one) => one.pid === pid)?.cpuMs;

export const untilNoProcess = (wine: Wine): Promise<unknown> =>
  until("no process is left", async () => (await wine.processes()).length === 0, { seconds: 30 });
