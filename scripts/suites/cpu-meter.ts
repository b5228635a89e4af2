import { readdirSync, readFileSync } from "node:fs";
import { programName } from "./program-names.ts";

/** Linux reports CPU time in hundredths of a second on every architecture that Node supports. */
const TICKS_PER_SECOND = 100;
/** A split by program needs frequent samples, because many commands run for less than a second. */
const SAMPLE_MS = { total: 1000, split: 400 } as const;
/** The part of the total that processes used after their last sample. */
const UNSEEN = "between samples";

export interface CpuUse {
  readonly seconds: number;
  /** The same seconds by program. Empty unless the meter splits them. */
  readonly programs: ReadonlyMap<string, number>;
}

interface ProcessState {
  readonly parent: number;
  /** CPU time of the process alone. */
  readonly ownTicks: number;
  /** CPU time of the process, and of the children that it has waited for. */
  readonly ticks: number;
}

interface Tree {
  members: Set<number>;
  /** The sum over the members at the last sample. */
  ticks: number;
  /** Ticks since the last call of `take`. */
  used: number;
  /** Each member's own ticks at the last sample. */
  ownTicks: Map<number, number>;
  /** Seconds by program since the last call of `take`. */
  programs: Map<string, number>;
}

function readProcesses(): Map<number, ProcessState> {
  const processes = new Map<number, ProcessState>();
  for (const name of readdirSync("/proc").filter((entry) => /^\d+$/.test(entry))) {
    try {
      const stat = readFileSync(`/proc/${name}/stat`, "latin1");
      // The fields after the command's name; see proc_pid_stat(5).
      const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
      const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
      const ownTicks = Number(fields[11]) + Number(fields[12]);
      processes.set(Number(name), { parent: Number(fields[1]), ownTicks, ticks });
    } catch {
      // It has just exited.
    }
  }
  return processes;
}

function programOf(pid: number): string {
  try {
    return programName(readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0")) || UNSEEN;
  } catch {
    return UNSEEN;
  }
}

/** Adds what each member has used since the last sample to its program. */
function splitByProgram(tree: Tree, processes: ReadonlyMap<number, ProcessState>): void {
  const before = tree.ownTicks;
  tree.ownTicks = new Map([...tree.members].map((pid) => [pid, processes.get(pid)?.ownTicks ?? 0]));
  for (const [pid, ticks] of tree.ownTicks) {
    const seconds = (ticks - (before.get(pid) ?? 0)) / TICKS_PER_SECOND;
    if (seconds <= 0) continue;
    const program = programOf(pid);
    tree.programs.set(program, (tree.programs.get(program) ?? 0) + seconds);
  }
}

/**
 * Measures the CPU time of process trees, on Linux. It samples, because the system's own total leaves out the children of
 * a killed process, and tests kill workers and browsers.
 */
export class CpuMeter {
  readonly #trees = new Map<number, Tree>();
  readonly #splits: boolean;
  readonly #timer: NodeJS.Timeout;

  /** @param splits Whether to split the time by program. */
  constructor(splits = false) {
    this.#splits = splits;
    this.#timer = setInterval(() => this.#sample(), splits ? SAMPLE_MS.split : SAMPLE_MS.total);
  }

  watch(pid: number | undefined): void {
    if (pid === undefined || process.platform !== "linux") return;
    // The system may have given a new process the id of an earlier one.
    if (this.#trees.get(pid)?.members.has(pid)) return;
    this.#trees.set(pid, { members: new Set([pid]), ticks: 0, used: 0, ownTicks: new Map(), programs: new Map() });
  }

  /** The CPU time that a process and its descendants have used since the last call; undefined if it is not watched. */
  take(pid: number | undefined): CpuUse | undefined {
    const tree = pid === undefined ? undefined : this.#trees.get(pid);
    if (tree === undefined) return undefined;
    this.#sample();
    const seconds = tree.used / TICKS_PER_SECOND;
    const { programs } = tree;
    const unseen = programs.values().reduce((rest, part) => rest - part, seconds);
    if (this.#splits && unseen > 0) programs.set(UNSEEN, (programs.get(UNSEEN) ?? 0) + unseen);
    tree.used = 0;
    tree.programs = new Map();
    return { seconds, programs };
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
      if (this.#splits) splitByProgram(tree, processes);
    }
  }
}
