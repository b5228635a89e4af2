// A task can survive a signal and exit with 0, but the shell that waits for its container cannot. So the death of
// that shell, the sentinel, shows a signal that was sent to the container's scope, the user or the whole machine.
import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";

const { SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGTERM } = constants.signals;
/** The signals with which people and the system end processes. */
export const STOP_SIGNALS: readonly number[] = [SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGTERM];

const SCRIPT = "conun-task.sh";

const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

export const shellCommand = (words: readonly string[]): string => words.map(quoted).join(" ");

/**
 * Starts a sentinel that runs a script, and exits with the code of its last command. It has a process group of its own.
 *
 * @param prefix A command that replaces itself with its arguments.
 */
export function startSentinel(
  prefix: readonly string[],
  script: string,
  options: SpawnOptions & { readonly cwd: string },
): ChildProcess {
  // In a file, because some versions of systemd-run expand variables in arguments.
  writeFileSync(join(options.cwd, SCRIPT), `#!/bin/sh\n${script}\nexit $?\n`);
  const [program, ...args] = [...prefix, "/bin/sh", SCRIPT];
  const sentinel = spawn(program, args, { ...options, detached: true });
  return sentinel.once("exit", (code) => {
    try {
      if (code === null && sentinel.pid !== undefined) process.kill(-sentinel.pid, "SIGKILL");
    } catch {
      // The signal has ended the command too.
    }
  });
}

/** The kernel lists a fatal signal as pending from the moment it is sent until the process is reaped. */
export function wasSignalled({ pid, exitCode, signalCode }: ChildProcess): boolean {
  if (exitCode !== null || signalCode !== null) return signalCode !== null;
  try {
    const pending = BigInt(`0x${/^ShdPnd:\s*(\w+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0}`);
    return STOP_SIGNALS.some((signal) => (pending >> BigInt(signal - 1)) & 1n);
  } catch {
    // It has just been reaped, and its exit event is still to come.
    return true;
  }
}
