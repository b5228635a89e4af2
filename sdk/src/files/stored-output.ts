// Outputs that are too large for a task's result: docs/design/formats.md, "Files of container tasks".
import type { TaskResult } from "@conun/vm";
import { StorageError } from "../storage/errors.ts";
import type { FileSource, StoredFile } from "./stored-file.ts";

/**
 * How a result records a success whose output is a list of files, or has attachments. The contracts fix a result's fields, and its
 * kind can only be halted or trapped. A trap number that no runtime uses is therefore the only mark that no task can produce.
 */
export const STORED_SUCCESS = { kind: "trapped", code: 253 } as const;

/** The name of that trap if the files cannot be had. */
export const UNDELIVERED = "undelivered";

/** The largest stored output that is read into memory. */
export const MAX_LOADED_BYTES: number = 256 * 2 ** 20;

export const hasStoredOutput = ({ kind, code }: Pick<TaskResult, "kind" | "code">): boolean =>
  kind === STORED_SUCCESS.kind && code === STORED_SUCCESS.code;

/** Files that a container task has left in one of its folders. */
export interface StoredFolder {
  /** Bytes of all of it. */
  readonly size: number;
  /** By their path in the folder. A byte that is not UTF-8 is the lone surrogate U+DC80 to U+DCFF there, as in Python. */
  readonly files: ReadonlyMap<string, StoredFile>;
  /** The empty ones. */
  readonly folders: readonly string[];
  /** Only on Windows, if it forbids some of the paths: the original of each path that was changed. */
  readonly renamed?: ReadonlyMap<string, string>;
  readonly source: FileSource;
  /** Streams one of its files, which is complete only if the stream ends without an error. Throws StorageError. */
  read(file: StoredFile, signal?: AbortSignal): AsyncIterable<Uint8Array>;
}

/** A container task's output of more than 10 MiB: the files of /out, and what it printed. */
export interface StoredOutput extends StoredFolder {
  readonly stdout: StoredFile;
}

/** Whether a failed read shows that a file is not what its list says, as opposed to an outage. */
export const isLost = (error: unknown): boolean =>
  error instanceof StorageError && /_(NOT_FOUND|CORRUPT|TOO_LARGE|BAD_INPUT)$/.test(error.code);

/** A result whose files cannot be had, as a failed task. */
export function undelivered<Result extends { readonly stored?: StoredOutput }>(
  { stored: _, ...result }: Result,
  reason = "Its output files are not in storage: they have expired or were freed, or its worker never stored them.",
): Omit<Result, "stored"> {
  return { ...result, ...STORED_SUCCESS, trap: UNDELIVERED, reason };
}

/** The comparison functions that read `stored` themselves. */
export const streamingComparers: WeakSet<object> = new WeakSet();
