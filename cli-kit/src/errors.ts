import { ConunError, type ConunErrorParts, describeError, exitCode, failure } from "@conun/sdk";
import type { ErrorTable } from "@conun/sdk/internal";
import { mayBeInUse } from "@conun/sdk/internal/node";

export const commandErrors = {
  USAGE: {
    exit: exitCode.usage,
    what: "A command was called with arguments that it does not take.",
    hint: "See the command's --help.",
  },
  CONFIRMATION_MISSING: {
    exit: exitCode.usage,
    what: "The command spends money and there is no terminal to confirm at.",
    hint: "Look at what it would do, then give --yes.",
  },
  WRITE_FAILED: {
    exit: exitCode.storage,
    what: "A file or standard output could not be written.",
    hint: "Fix the cause above, and run the same command again.",
  },
  INTERRUPTED: {
    exit: exitCode.detached,
    what: "The command was interrupted and changed nothing.",
    hint: "Run it again.",
  },
} as const satisfies ErrorTable;

/** The error of a configuration. @param manual The page that lists the program's keys. */
export function configInvalid<Manual extends string>(manual: Manual) {
  return {
    exit: exitCode.usage,
    what: "The configuration has an unknown key or an invalid value.",
    hint: `Correct the key that is named; ${manual} lists all of them.`,
  } as const;
}

/** What may be added to an error; the hint takes the place of its table's. */
export type ErrorDetails = Partial<Pick<ConunErrorParts, "hint" | "cause" | "details">>;

/** Returns what makes errors of a class by the codes of a table: exit code and hint come from there. */
export function errorsOf<Code extends string, E>(
  table: Readonly<Record<Code, ErrorTable[string]>>,
  Kind: new (parts: ConunErrorParts) => E,
): (code: Code, message: string, more?: ErrorDetails) => E {
  return (code, message, more = {}) => {
    const { exit, hint } = table[code];
    return new Kind({ code, message, hint, exitCode: exit, ...more });
  };
}

function explanationOf(cause: unknown): string {
  if (mayBeInUse(cause)) return ": it is protected, or open in another program such as Excel";
  const isTooLarge = (cause as NodeJS.ErrnoException | undefined)?.code === "EFBIG";
  return isTooLarge ? ": it exceeds the file size limit of the process (ulimit -f) or of the file system" : "";
}

/**
 * The error for a failed write: `DISK_FULL` or `WRITE_FAILED`.
 *
 * @param target A path, or "Standard output".
 */
export function writeFailure(target: string, cause: unknown): ConunError {
  if (describeError(cause).code === "DISK_FULL") {
    const hint = "Free some space, and run the same command again.";
    return failure("DISK_FULL", `${target} could not be written: the disk is full.`, { cause, hint });
  }
  const why = explanationOf(cause);
  return errorsOf(commandErrors, ConunError)("WRITE_FAILED", `${target} could not be written${why}.`, { cause });
}

/** Ends a command that somebody has left as it was offered: people read no error, programs get one and its exit code. */
export class Farewell extends ConunError {}

/** The same error with another hint. */
export function withHint({ code, message, exitCode, cause, details }: ConunError, hint: string): ConunError {
  return new ConunError({ code, message, hint, exitCode, cause, details });
}
