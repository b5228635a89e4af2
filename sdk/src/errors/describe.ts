import { isUnreadable } from "../rpc/answers.ts";
import { ConunError, type ExitCode, exitCode } from "./error.ts";
import { sdkErrors } from "./registry.ts";

const SQLITE_FULL = 13;

/** An error as a command prints it, and as `--output json` holds it. */
export interface ErrorDescription {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
  readonly exitCode: ExitCode;
  /** Messages of what lies behind it, nearest first. */
  readonly causes: readonly string[];
}

/** What an error says, whatever it is. Never throws. */
export function describeError(error: unknown): ErrorDescription {
  const causes = causesOf(error);
  if (error instanceof ConunError) {
    const { code, message, hint } = error;
    return { code, message, hint, exitCode: error.exitCode, causes };
  }
  const known = codeOf(error);
  if (known !== undefined) {
    const { exit, hint, what } = sdkErrors[known];
    return { code: known, message: what, hint, exitCode: exit, causes };
  }
  const { code, hint } = (typeof error === "object" && error !== null ? error : {}) as Record<string, unknown>;
  const message = error instanceof Error ? error.message : String(error);
  if (typeof code === "string" && typeof hint === "string") {
    return { code, message, hint, exitCode: exitCodeOf(error), causes }; // errors of the machine: their own base, the same parts
  }
  return { code: "UNEXPECTED", message, hint: sdkErrors.UNEXPECTED.hint, exitCode: exitCode.unexpected, causes };
}

/** Our code for an error of the system. */
function codeOf(error: unknown): keyof typeof sdkErrors | undefined {
  if (isAbort(error)) return "DETACHED";
  if (isTimeout(error)) return "TIMED_OUT";
  if (isUnreadable(error)) return "CHAIN_UNAVAILABLE";
  return isDiskFull(error) ? "DISK_FULL" : undefined;
}

/** What a command that fails with this error exits with. */
export function exitCodeOf(error: unknown): ExitCode {
  if (error instanceof ConunError) return error.exitCode;
  const known = codeOf(error);
  if (known !== undefined) return sdkErrors[known].exit;
  const named = error instanceof Error ? error.name : "";
  return /^(Vm|Format|Wasm|Validation|Program)/.test(named) ? exitCode.program : exitCode.unexpected;
}

/** Whether an error is that of an AbortSignal. */
export function isAbort(error: unknown): boolean {
  return error instanceof Error && error.name === "AbortError";
}

/** Whether an error is that of `AbortSignal.timeout`. */
export function isTimeout(error: unknown): boolean {
  return error instanceof Error && error.name === "TimeoutError";
}

/** Whether the file system or SQLite found no room. */
function isDiskFull(error: unknown): boolean {
  const { code, errcode } = (error instanceof Error ? error : {}) as {
    readonly code?: unknown;
    readonly errcode?: unknown;
  };
  return code === "ENOSPC" || code === "EDQUOT" || errcode === SQLITE_FULL;
}

function causesOf(error: unknown): string[] {
  const causes: string[] = [];
  let at = error instanceof Error ? error.cause : undefined;
  while (at !== undefined && causes.length < 8) {
    const text = at instanceof Error ? briefly(at) : String(at);
    // A library that does not know the contracts says no more than this of an error that is known here.
    if (!/unknown custom error/.test(text)) causes.push(text);
    at = at instanceof Error ? at.cause : undefined;
  }
  return causes;
}

/** A library's message without the request that it drags along. */
function briefly(error: Error): string {
  return "shortMessage" in error && typeof error.shortMessage === "string" ? error.shortMessage : error.message;
}
