// What the worker reads from a task's processes, and sends to them.
import { constants } from "node:fs";
import { readdir, readlink, stat } from "node:fs/promises";
import { read } from "../../cgroup-files.ts";

/** In a built image, Python then flushes standard output after each line, and stops handling the signal. */
export const FLUSH_SIGNAL = 61;

/** The inodes of the files that are open for writing, except for appending. */
export async function filesBeingWritten(pids: readonly string[]): Promise<Set<number>> {
  const inodes = new Set<number>();
  for (const pid of pids) {
    for (const descriptor of await readdir(`/proc/${pid}/fd`).catch(() => [])) {
      const flags = Number.parseInt(/^flags:\s*(\d+)/m.exec(read(`/proc/${pid}/fdinfo/${descriptor}`))?.[1] ?? "0", 8);
      if ((flags & (constants.O_WRONLY | constants.O_RDWR)) === 0 || (flags & constants.O_APPEND) !== 0) continue;
      const file = await stat(`/proc/${pid}/fd/${descriptor}`).catch(() => undefined);
      if (file?.isFile() && file.nlink > 0) inodes.add(file.ino);
    }
  }
  return inodes;
}

function handles(pid: string, signal: number): boolean {
  const mask = /^SigCgt:\s*(\w+)/m.exec(read(`/proc/${pid}/status`))?.[1] ?? "0";
  return ((BigInt(`0x${mask}`) >> BigInt(signal - 1)) & 1n) === 1n;
}

/** It spares the processes that have no handler, because it would end them. @returns Whether any got it. */
export function signalHandlers(pids: readonly string[], signal: number): boolean {
  const handling = pids.filter((pid) => handles(pid, signal));
  for (const pid of handling) {
    try {
      process.kill(Number(pid), signal);
    } catch {
      // It has ended.
    }
  }
  return handling.length > 0;
}

/** The Python processes that may hold printed lines back. */
export async function bufferingPythons(pids: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const pid of pids.filter((one) => handles(one, FLUSH_SIGNAL))) {
    // Some runtimes handle every signal.
    if (/\/python[\d.]*t?$/.test(await readlink(`/proc/${pid}/exe`).catch(() => ""))) found.push(pid);
  }
  return found;
}
