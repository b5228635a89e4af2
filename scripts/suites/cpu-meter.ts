import { readdirSync, readFileSync } from "node:fs";

/** Linux reports CPU time in hundredths of a second on every architecture that Node supports. */
const TICKS_PER_SECOND = 100;

interface ProcessState {
  readonly parent: number;
  /** CPU time of the process, and of the children that it has waited for. */
  readonly ticks: number;
}

interface Tree {
  members: Set<number>;
  /** The sum over the members at the last sample. */
  ticks: number;
  /** Ticks since the last call of `take`. */
  used: number;
}

function readProcesses(): Map<number, ProcessState> {
  const processes = new Map<number, ProcessState>();
  for (const name of readdirSync("/proc").filter((entry) => /^\d+$/.test(entry))) {
    try {
      const stat = readFileSync(`/proc/${name}/stat`, "latin1");
      // The fields after the command's name; see proc_pid_stat(5).
      const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
      const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
      processes.set(Number(name), { parent: Number(fields[1]), ticks });
    } catch {
      // It has just exited.
    }
  }
  return processes;
}

/**
 * Measures the CPU time of process trees, on Linux. It samples, because the system's own total leaves out the children of
 * a killed process, and tests kill workers and browsers.
 */
export class CpuMeter {
  readonly #trees = new Map<number, Tree>();
  readonly #timer = setInterval(() => this.#sample(), 1000);

  watch(pid: number | undefined): void {
    if (pid === undefined || process.platform !== "linux") return;
    // The system may have given a new process the id of an earlier one.
    if (this.#trees.get(pid)?.members.has(pid)) return;
    this.#trees.set(pid, { members: new Set([pid]), ticks: 0, used: 0 });
  }

  /** CPU seconds that a process and its descendants have used since the last call; undefined if it is not watched. */
  take(pid: number | undefined): number | undefined {
    const tree = pid === undefined ? undefined : this.#trees.get(pid);
    if (tree === undefined) return undefined;
    this.#sample();
    const seconds = tree.used / TICKS_PER_SECOND;
    tree.used = 0;
    return seconds;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #sample(): void {
    if (this.#trees.size === 0) return;
    const processes = readProcesses();
    const children = Map.groupBy(processes.keys(), (pid) => processes.get(pid)?.parent);
    for (const tree of this.#trees.values()) {
      tree.members = new Set([...tree.members].filter((pid) => processes.has(pid)));
      for (const pid of tree.members) for (const child of children.get(pid) ?? []) tree.members.add(child);
      const ticks = [...tree.members].reduce((sum, pid) => sum + (processes.get(pid)?.ticks ?? 0), 0);
      // The sum falls when a member exits and no other member waits for it.
      tree.used += Math.max(0, ticks - tree.ticks);
      tree.ticks = ticks;
    }
  }
}
