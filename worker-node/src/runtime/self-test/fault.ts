import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { timeText } from "@conun/cli-kit/internal";
import type { Hold } from "../../idle/rules.ts";
import { replace } from "../../services/status/status-file.ts";

/** This machine computed wrongly. */
export interface Fault {
  /** Unix milliseconds. */
  readonly at: number;
  /** What it was wrong about, in words. */
  readonly task: string;
}

// A file of its own: it is about this machine, and a journal may be shared with others.
const FILE = "fault.json";

export const SELF_TEST = "its self-test";
export const REPAIR =
  "Leave it on until conun-worker status shows nothing committed, then test its memory and its cooling. When it is repaired: conun-worker resume --repaired";

export function faultHold({ at, task }: Fault): Hold {
  const text = `This machine computed a wrong result at ${timeText(at / 1000)}, in ${task}`;
  return { reason: "wrong", text, todo: REPAIR, until: undefined };
}

export function readFault(stateDir: string): Fault | undefined {
  try {
    const { at, task } = JSON.parse(readFileSync(join(stateDir, FILE), "utf8")) as Fault;
    return Number.isFinite(at) ? { at, task } : undefined;
  } catch {
    return undefined;
  }
}

export function writeFault(stateDir: string, fault: Fault): void {
  replace(stateDir, FILE, JSON.stringify(fault), 0o600);
}

/** @returns Whether there was one. */
export function clearFault(stateDir: string): boolean {
  const before = readFault(stateDir);
  rmSync(join(stateDir, FILE), { force: true });
  return before !== undefined;
}
