/** The pieces in which a task's log travels: docs/reference/storage.md, "Logs". */
import { concat } from "@conun/vm/internal";
import { base64 } from "@scure/base";
import * as z from "zod/mini";
import { hasStoredOutput } from "../files/stored-output.ts";
import { CONTAINER_LIMITS, type ContainerLimit, limitOf } from "../runtimes/container-result.ts";
import type { Executed } from "../runtimes/runtime.ts";
import { exampleOf, LOG_WARNINGS, type LogWarnings } from "./warnings.ts";

/** How a run ended. With neither `exitCode` nor `exceeded`, it was interrupted and has no result. */
export interface TaskEnd {
  readonly exitCode?: number | undefined;
  readonly exceeded?: ContainerLimit | undefined;
  /** Running time, without pauses. */
  readonly seconds?: number | undefined;
  /** Of all its processes and /dev/shm, without the file cache. Missing if it ended before it could be measured. */
  readonly peakMemoryBytes?: number | undefined;
  /** The first line of each kind that suggests a wrong result, such as `missingCommand`. */
  readonly warnings?: LogWarnings | undefined;
}

export function taskEndOf(result: Executed): TaskEnd {
  const { seconds, peakMemoryBytes } = result;
  const { kind, code } = hasStoredOutput(result) ? { kind: "halted", code: 0 } : result;
  const ending = kind === "halted" ? { exitCode: code } : { exceeded: limitOf(result) };
  return { ...ending, seconds: seconds && Number(seconds.toFixed(3)), peakMemoryBytes };
}

/** What a storage service sees. */
export interface LogChunk {
  readonly task: number;
  /** Random for each run of a task. */
  readonly run: string;
  /** Counts the chunks of a run. */
  readonly index: number;
  readonly isEnd: boolean;
  /** A {@link LogPiece} in base64, encrypted if the job is private. */
  readonly data: string;
}

export interface LogPiece {
  /** Bytes that the run has written before these. */
  readonly offset: number;
  readonly bytes: Uint8Array;
  readonly end?: TaskEnd | undefined;
  /** When the run began and ended, in Unix seconds by the worker's clock. Logs that earlier releases stored have neither. */
  readonly startedAt?: number | undefined;
  readonly endedAt?: number | undefined;
}

/** The keys of a private job. */
export interface LogCipher {
  encryptLog(task: number, plain: Uint8Array): Promise<Uint8Array>;
  decryptLog(task: number, stored: Uint8Array): Promise<Uint8Array | undefined>;
}

const NEWLINE = 0x0a;
const count = z.int().check(z.nonnegative());
const headerSchema = z.object({
  offset: count,
  length: count,
  startedAt: z.optional(z.number()),
  endedAt: z.optional(z.number()),
  end: z.optional(
    z.object({
      exitCode: z.optional(count),
      exceeded: z.optional(z.enum(Object.keys(CONTAINER_LIMITS) as ContainerLimit[])),
      seconds: z.optional(z.number().check(z.nonnegative())),
      peakMemoryBytes: z.optional(count),
      warnings: z.optional(z.record(z.string(), z.string())),
    }),
  ),
});

export async function encodePiece(task: number, piece: LogPiece, cipher?: LogCipher): Promise<string> {
  const { offset, bytes, end, startedAt, endedAt } = piece;
  const header = `${JSON.stringify({ offset, length: bytes.length, end, startedAt, endedAt })}\n`;
  const plain = concat([new TextEncoder().encode(header), bytes]);
  return base64.encode(cipher === undefined ? plain : await cipher.encryptLog(task, plain));
}

/** @returns Undefined if it is malformed, or does not decrypt. */
export async function decodePiece({ task, data }: LogChunk, cipher?: LogCipher): Promise<LogPiece | undefined> {
  try {
    const stored = base64.decode(data);
    const plain = cipher === undefined ? stored : await cipher.decryptLog(task, stored);
    if (plain === undefined) return undefined;
    const start = plain.indexOf(NEWLINE) + 1;
    const { length, end, ...header } = headerSchema.parse(
      JSON.parse(new TextDecoder().decode(plain.subarray(0, start))),
    );
    return { ...header, bytes: plain.subarray(start, start + length), end: end && withSafeWarnings(end) };
  } catch {
    return undefined;
  }
}

/** A quick test of a chunk that is not encrypted: decoding all the end reports of a large job takes seconds. */
export function mayHaveWarnings({ data }: LogChunk): boolean {
  try {
    return atob(data).includes('"warnings"');
  } catch {
    return false;
  }
}

/** A worker may send any text, and a later release other kinds. */
function withSafeWarnings({ warnings, ...end }: TaskEnd): TaskEnd {
  if (warnings === undefined) return end;
  const known = Object.entries(warnings).filter(([kind]) => Object.hasOwn(LOG_WARNINGS, kind));
  return { ...end, warnings: Object.fromEntries(known.map(([kind, line]) => [kind, exampleOf(line)])) };
}
