import { VmError } from "../errors.ts";
import { type ProgramId, toHex } from "../formats/bytes.ts";
import { type PinnedProgram, ProgramRefused } from "../pin.ts";
import { HostFailure } from "../run/failure.ts";
import type { TaskLimits } from "../run/runner.ts";
import type { ValidationReport } from "../validate.ts";
import {
  decodeJson,
  decodePinned,
  decodeResult,
  type ExecutedTask,
  type FailureNote,
  type Frame,
  Kind,
  splitParts,
} from "./frames.ts";

/** Longest pinned module. */
export const MAX_MODULE_BYTES = 2 ** 30;

/** A result from an answer. Throws HostFailure. */
export function readResult({ kind, payload }: Frame, limits: TaskLimits): ExecutedTask {
  if (kind === Kind.failure) throw failureOf(payload);
  const result = kind === Kind.result ? decodeResult(payload, limits) : undefined;
  if (!result) throw broken("answered no result");
  return result;
}

/** Results from an answer: those of the first of `asked` tasks, one at least. Throws HostFailure. */
export function readResults({ kind, payload }: Frame, limits: TaskLimits, asked: number): ExecutedTask[] {
  if (kind === Kind.failure) throw failureOf(payload);
  const parts = kind === Kind.results ? splitParts(payload) : undefined;
  const results = (parts ?? []).map((part) => decodeResult(part, limits)).filter((result) => result !== undefined);
  if (results.length === 0 || results.length !== parts?.length || results.length > asked) {
    throw broken("answered no results");
  }
  return results;
}

/** A pinned program from an answer. Throws ProgramRefused, HostFailure. */
export function readPinned({ kind, payload }: Frame): PinnedProgram {
  requireAccepted({ kind, payload });
  const pinned = kind === Kind.pinned ? decodePinned(payload) : undefined;
  if (!pinned) throw broken("answered no pinned program");
  const { programId, report, module } = pinned;
  if (report.info === undefined) throw broken("said nothing about the program");
  return { module, id: toHex(programId) as ProgramId, info: report.info };
}

/** Pinned code from a process's last answer, not copied; undefined if the program has none. Throws as {@link readPinned}. */
export function readCode({ kind, payload }: Frame): Uint8Array | undefined {
  requireAccepted({ kind, payload });
  if (kind !== Kind.code) throw broken("answered no pinned code");
  return payload.length === 0 ? undefined : payload;
}

function requireAccepted({ kind, payload }: Frame): void {
  if (kind === Kind.failure) throw failureOf(payload);
  const report = kind === Kind.refused ? decodeJson<ValidationReport>(payload) : undefined;
  if (report) throw new ProgramRefused(report);
}

/** The failure that a process reports. */
export function failureOf(payload: Uint8Array): HostFailure {
  const note = decodeJson<FailureNote>(payload);
  return note ? new HostFailure(note.code, note.message) : broken("failed without a reason");
}

/** What a process cannot have answered. */
export function broken(what: string): HostFailure {
  return new HostFailure("host-broken", `An executor ${what}.`);
}

/** What is answered once a pool has been stopped. */
export function stopped(): VmError {
  return new VmError("pool-stopped", "The pool has been stopped.", "Create another one.");
}
