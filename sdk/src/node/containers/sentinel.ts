// A task can survive a signal and exit with 0, but the shell that waits for its container cannot. So the death of
// that shell, the sentinel, shows a signal that was sent to the container's scope, the user or the whole machine.
import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { KernelFile } from "./kernel-file.ts";

const { SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGTERM } = constants.signals;
/** The signals with which people and the system end processes. */
export const STOP_SIGNALS: readonly number[] = [SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGTERM];

const SCRIPT = "conun-task.sh";

/** It has a process group of its own, which is killed with it. */
export interface Sentinel {
  /** The exit code of its script's last command; null if it was killed. Rejects if a process could not be started. */
  readonly ended: Promise<number | null>;
  /** This is true from the moment of the signal, before {@link ended} resolves. */
  wasSignalled(): boolean;
  kill(): void;
}

/** The script is in a file, because some versions of systemd-run expand variables in arguments. @returns Its command. */
export function writeSentinelScript(cwd: string, script: string): [string, string] {
  writeFileSync(join(cwd, SCRIPT), `#!/bin/sh\n${script}\nexit $?\n`);
  return ["/bin/sh", SCRIPT];
}

/** Starts a sentinel as a child of this process. @param prefix A command that replaces itself with its arguments. */
export function startSentinel(
  prefix: readonly string[],
  script: string,
  options: SpawnOptions & { readonly cwd: string },
): ChildProcess {
  const [program, ...args] = [...prefix, ...writeSentinelScript(options.cwd, script)];
  const child = spawn(program, args, { ...options, detached: true });
  return child.once("exit", (code) => code === null && killGroup(child.pid));
}

export function asSentinel(child: ChildProcess): Sentinel {
  return {
    ended: new Promise((resolve, reject) => {
      child.once("exit", resolve).on("error", (error) => {
        killGroup(child.pid);
        reject(error);
      });
    }),
    wasSignalled: () => child.signalCode !== null || (child.exitCode === null && hasStopSignal(statusOf(child.pid))),
    kill: () => child.kill("SIGKILL"),
  };
}

export function killGroup(leader: number | undefined): void {
  try {
    if (leader !== undefined) process.kill(-leader, "SIGKILL");
  } catch {
    // All its processes have ended.
  }
}

export const statusOf = (pid: number | undefined): KernelFile => new KernelFile(`/proc/${pid}/status`);

/** The kernel lists a fatal signal as pending from the moment it is sent until the process is reaped. */
export function hasStopSignal(status: KernelFile): boolean {
  const text = status.read();
  // It has just been reaped, and its exit event is still to come.
  if (text === "") return true;
  const pending = BigInt(`0x${/^ShdPnd:\s*(\w+)/m.exec(text)?.[1] ?? 0}`);
  return pending !== 0n && STOP_SIGNALS.some((signal) => (pending >> BigInt(signal - 1)) & 1n);
}
