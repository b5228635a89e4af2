// A simulated program whose tasks wait instead of computing.

import { parseInputRegion, type TaskLimits, type TaskResult, TrapReason } from "@conun/vm";
import { ORDINARY_STEPS } from "../../../sdk/src/protocol/speeds.ts";

const STEPS_PER_MS = ORDINARY_STEPS / 1000n;
const OUTPUT_BYTES = 1_000;

export const inputOf = (name: string, ms: number): string => `wait ${ms} ${name}`;
export const outputOf = (name: string): string => name.padEnd(OUTPUT_BYTES, ".");

/** A task's result, whose steps say how long it takes; undefined for an input that is not this program's. */
export type SimulatedProgram = (region: Uint8Array, limits: TaskLimits) => TaskResult | undefined;

/** How long a task takes on an ordinary machine. */
export const msOf = ({ steps }: Pick<TaskResult, "steps">): number => Number(steps / STEPS_PER_MS);

export function outOfSteps({ steps }: TaskLimits): TaskResult {
  return { kind: "trapped", code: TrapReason.outOfSteps, output: new Uint8Array(), steps, log: new Uint8Array() };
}

export const waitingTask: SimulatedProgram = (region, limits) => {
  const [, ms, name] = /^wait (\d+) (\S+)/.exec(new TextDecoder().decode(parseInputRegion(region).stdin)) ?? [];
  if (ms === undefined || name === undefined) return undefined;
  const [steps, log] = [BigInt(ms) * STEPS_PER_MS, new Uint8Array()];
  return steps > limits.steps
    ? outOfSteps(limits)
    : { kind: "halted", code: 0, output: new TextEncoder().encode(outputOf(name)), steps, log };
};
