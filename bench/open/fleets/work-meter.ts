// The computing that nodes and coordinators spend on each short task.
import { parseInputRegion } from "@conun/vm";
import { msOf, type SimulatedProgram } from "../../../test/lib/simulation/waiting-program.ts";
import { program } from "./requester.ts";
import type { Role } from "./roles.ts";

interface Work {
  readonly usefulMs: number;
  spentMs: number;
  /** Of the first node that was given the task. */
  role: Role | undefined;
}

/** Undefined for a segment of a long task. */
export function shortTaskOf(region: Uint8Array): { readonly index: number; readonly ms: number } | undefined {
  const [, ms, index] = /^wait (\d+) (\d+)/.exec(new TextDecoder().decode(parseInputRegion(region).stdin)) ?? [];
  return index === undefined ? undefined : { index: Number(index), ms: Number(ms) };
}

export class WorkMeter {
  readonly #tasks = new Map<number, Work>();

  /** For coordinators. A run counts in full even if it is stopped. */
  readonly program: SimulatedProgram = (region, limits) => {
    const result = program(region, limits);
    if (result !== undefined) this.add(region, msOf(result));
    return result;
  };

  add(region: Uint8Array, ms: number, role?: Role): void {
    const task = shortTaskOf(region);
    if (task === undefined) return;
    const work = this.#tasks.get(task.index) ?? { usefulMs: task.ms, spentMs: 0, role };
    work.spentMs += ms;
    work.role ??= role;
    this.#tasks.set(task.index, work);
  }

  shareOf(role: Role): number {
    return [...this.#tasks.values()].filter((work) => work.role === role).length / this.#tasks.size;
  }

  /** Checks, audits, duplicates and interrupted runs all count. @param role Only the tasks that such nodes were given. */
  overhead(role?: Role): number {
    const all = [...this.#tasks.values()].filter((work) => role === undefined || work.role === role);
    return all.reduce((sum, work) => sum + work.spentMs, 0) / all.reduce((sum, work) => sum + work.usefulMs, 0);
  }
}
