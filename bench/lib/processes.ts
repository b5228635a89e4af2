// What Linux says of a process and of all below it.
import { globSync, readFileSync } from "node:fs";

const TICKS_A_SECOND = 100;
const LOOK_MS = 25;

/** Nothing where the process has ended meanwhile. */
function read(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}

export function treeOf(pid: number): number[] {
  const below = globSync(`/proc/${pid}/task/*/children`).flatMap((file) => read(file).match(/\d+/g) ?? []);
  return [pid, ...below.map(Number).flatMap(treeOf)];
}

const sumOver = (pid: number, each: (pid: number) => number): number =>
  treeOf(pid).reduce((sum, one) => sum + each(one), 0);

/** Of one process, without its children. */
export const ownResidentBytes = (pid: number): number =>
  1024 * Number(/VmRSS:\s*(\d+)/.exec(read(`/proc/${pid}/status`))?.[1] ?? 0);

export const residentByProcess = (pid: number): Map<number, number> =>
  new Map(treeOf(pid).map((one) => [one, ownResidentBytes(one)]));

/** What they share, as Node's own code, counts for each. */
export const residentBytes = (pid: number): number => sumOver(pid, ownResidentBytes);

/** The sum of the first `count` of a process's times: user and system, then the same of its ended children. */
function secondsOf(pid: number, count: number): number {
  const fields = read(`/proc/${pid}/stat`).replace(/.*\) /s, "").split(" ");
  return fields.slice(11, 11 + count).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_A_SECOND;
}

/** The CPU time so far of one process, without its children. */
export const ownSeconds = (pid: number): number => secondsOf(pid, 2);

/** Of the processor, so far: other processes of a busy machine do not count. */
export const processorSeconds = (pid: number): number => sumOver(pid, ownSeconds);

/** As {@link processorSeconds}, including the processes that have ended. */
export const withChildrenSeconds = (pid: number): number => sumOver(pid, (one) => secondsOf(one, 4));

/** The most that they hold together until something has happened, and how long that takes. */
export async function withPeak(pid: number, end: Promise<unknown>): Promise<{ mib: number; seconds: number }> {
  const began = performance.now();
  let most = 0;
  const looking = setInterval(() => {
    most = Math.max(most, residentBytes(pid));
  }, LOOK_MS);
  await end.finally(() => clearInterval(looking));
  return { mib: Math.round(most / 2 ** 20), seconds: (performance.now() - began) / 1000 };
}
