// How a container task reports a failure: docs/design/containers.md, "Results".

import { type TaskResult, TrapReason } from "@conun/vm";
import { ContainerTrap } from "@conun/vm/internal";
import { plainLine } from "../logs/lines.ts";
import { missingNetwork } from "./missing-network.ts";

/** The limits that can end a container task: the trap reason of each, and the flag that raises it. */
export const CONTAINER_LIMITS = {
  time: { code: ContainerTrap.timeLimit, flag: "--seconds" },
  memory: { code: TrapReason.memoryLimit, flag: "--memory" },
  output: { code: TrapReason.outputLimit, flag: "--max-output" },
  process: { code: ContainerTrap.processLimit, flag: "--processes" },
  disk: { code: ContainerTrap.diskLimit, flag: "--disk" },
} as const;

export type ContainerLimit = keyof typeof CONTAINER_LIMITS;

type Ending = Pick<TaskResult, "kind" | "code">;

const MARK = new TextEncoder().encode("CONUNLOG");
/** A trailer is the log, its length as a little-endian u32, and the mark. */
export const LOG_TRAILER_BYTES: number = 4 + MARK.length;

/** If a failed task's log ends with a line that begins like this, summaries and errors give the rest of it as the reason. */
export const ERROR_PREFIX = "conun: error: ";
const MAX_ERROR_LENGTH = 1000;

/** The limit that ended a task, if one did. */
export function limitOf({ kind, code }: Ending): ContainerLimit | undefined {
  const limits = Object.keys(CONTAINER_LIMITS) as ContainerLimit[];
  return kind === "trapped" ? limits.find((name) => CONTAINER_LIMITS[name].code === code) : undefined;
}

/** Names the limit that ended a task, with its value if given, and how to raise it. Undefined for other endings. */
export function exceededLimit(ending: Ending, value?: string): string | undefined {
  const name = limitOf(ending);
  if (name === undefined) return undefined;
  const { flag } = CONTAINER_LIMITS[name];
  return `The task exceeded its ${name} limit${value === undefined ? "" : ` of ${value}`}. Raise it with ${flag}.`;
}

/** Why a task has failed, as far as its ending and its log say more than an exit code. */
export function failureReason(ending: Ending, log: Uint8Array): string | undefined {
  const last = new TextDecoder().decode(log).trimEnd().split("\n").at(-1) ?? "";
  const error = last.startsWith(ERROR_PREFIX) && plainLine(last.slice(ERROR_PREFIX.length, MAX_ERROR_LENGTH));
  return [exceededLimit(ending) ?? missingNetwork(log), error].filter(Boolean).join(" ") || undefined;
}

/** Appends as much of the end of a failed task's log as fits in `maxBytes`. The output is never shortened. */
export function withLog(output: Uint8Array, log: Uint8Array, maxBytes: number): Uint8Array {
  const room = maxBytes - output.length - LOG_TRAILER_BYTES;
  if (room < 0) return output;
  const kept = log.subarray(Math.max(0, log.length - room));
  const joined = new Uint8Array(output.length + kept.length + LOG_TRAILER_BYTES);
  joined.set(output);
  joined.set(kept, output.length);
  new DataView(joined.buffer).setUint32(output.length + kept.length, kept.length, true);
  joined.set(MARK, joined.length - MARK.length);
  return joined;
}

/** Separates a failed task's output from its log. The output of a successful task is never changed. */
export function splitLog({
  kind,
  code,
  output,
}: Ending & Pick<TaskResult, "output">): Pick<TaskResult, "output" | "log"> {
  const whole = { output, log: new Uint8Array(0) };
  const end = output.length - LOG_TRAILER_BYTES;
  if ((kind === "halted" && code === 0) || end < 0) return whole;
  if (!MARK.every((byte, i) => output[end + 4 + i] === byte)) return whole;
  const start = end - new DataView(output.buffer, output.byteOffset).getUint32(end, true);
  return start < 0 ? whole : { output: output.subarray(0, start), log: output.subarray(start, end) };
}
