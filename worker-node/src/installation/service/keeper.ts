import { spawn } from "node:child_process";
import { closeSync, existsSync, mkdirSync, openSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import type { Words } from "../commands.ts";
import { keeperFiles } from "./keeper-files.ts";
import { rotateLog } from "./log-rotation.ts";

const LOOK_MS = 500;
const RESTART_MS = 5000;
/** A configuration or key that does not serve will not serve a moment later. */
const IN_VAIN = [2, 10];

/**
 * Keeps a worker running where the system's own manager does not: starts it again when it fails, writes its log to a
 * file, and asks it to end by closing its standard input, which works on Windows too.
 *
 * @param worker What starts a worker that ends with its standard input.
 * @param folder Where the files are by which others ask for its end.
 * @returns The exit code of the last worker.
 */
export async function keepRunning(worker: Words, folder: string, signal: AbortSignal): Promise<number> {
  const files = keeperFiles(folder);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  rmSync(files.stop, { force: true });
  const isOver = (): boolean => signal.aborted || existsSync(files.stop);
  using _rotation = rotateLog(files.log);
  try {
    for (;;) {
      const code = await runOnce(worker, files.log, isOver);
      if (code === 0 || IN_VAIN.includes(code) || isOver()) return code;
      await sleep(RESTART_MS, undefined, { signal }).catch(() => undefined);
    }
  } finally {
    rmSync(files.stop, { force: true });
  }
}

async function runOnce([program, ...args]: Words, log: string, isOver: () => boolean): Promise<number> {
  const to = openSync(log, "a", 0o600);
  const child = spawn(program, args, { stdio: ["pipe", to, to], windowsHide: true });
  closeSync(to);
  const watch = setInterval(() => isOver() && child.stdin?.end(), LOOK_MS);
  try {
    return await new Promise((resolve, reject) => {
      child.once("error", reject).once("exit", (code) => resolve(code ?? 1));
    });
  } finally {
    clearInterval(watch);
  }
}
