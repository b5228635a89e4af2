import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";

/** Signals a process group, and returns whether it still had a member. */
export function signalGroup(pid: number | undefined, signal: NodeJS.Signals | 0): boolean {
  if (pid === undefined) return false;
  try {
    // Windows has no process groups.
    return process.kill(process.platform === "win32" ? pid : -pid, signal);
  } catch {
    return false;
  }
}

/** The command lines of a process group; empty where there is no `ps`. */
function commandsOf(pid: number | undefined): string {
  try {
    const all = execFileSync("ps", ["-A", "-o", "pgid=,args="], {
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
    });
    const own = all.split("\n").filter((line) => Number.parseInt(line, 10) === pid);
    return own.map((line) => line.trim().slice(0, 300)).join("; ");
  } catch {
    return "";
  }
}

/**
 * Waits for a process group to exit, and kills what remains after the grace period.
 * @returns The command lines of the killed processes, or undefined if all exited by themselves.
 */
export async function reapGroup(pid: number | undefined, graceMs: number): Promise<string | undefined> {
  for (let waited = 0; waited < graceMs; waited += 20) {
    if (!signalGroup(pid, 0)) return undefined;
    await sleep(20);
  }
  const leaked = commandsOf(pid);
  return signalGroup(pid, "SIGKILL") ? leaked : undefined;
}
