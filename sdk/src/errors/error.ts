/** What a process that ends with this kind of failure exits with. */
export const exitCode = {
  ok: 0,
  unexpected: 1,
  usage: 2,
  noMatch: 3,
  budget: 4,
  timeout: 5,
  verification: 6,
  chain: 7,
  storage: 8,
  program: 9,
  wallet: 10,
  detached: 130,
} as const;

/** One of the values of {@link exitCode}. */
export type ExitCode = (typeof exitCode)[keyof typeof exitCode];

/** One code of an error registry. */
export interface ErrorEntry {
  /** What the command line exits with. */
  readonly exit: ExitCode;
  /** When it happens, for the documentation. */
  readonly what: string;
  /** What to do about it. */
  readonly hint: string;
}

/** A package's error codes: one place, from which `docs/reference/errors.md` is made. */
export type ErrorTable = Readonly<Record<string, ErrorEntry>>;

/** Codes that lead to the same exit code, each with when it happens and what to do about it. */
export function errorTable<Code extends string, Exit extends ExitCode>(
  exit: Exit,
  texts: Readonly<Record<Code, readonly [what: string, hint: string]>>,
): Readonly<Record<Code, ErrorEntry & { readonly exit: Exit }>> {
  const entries = Object.entries<readonly [string, string]>(texts);
  return Object.fromEntries(entries.map(([code, [what, hint]]) => [code, { exit, what, hint }])) as ReturnType<
    typeof errorTable<Code, Exit>
  >;
}

/** Parts of a {@link ConunError}. */
export interface ConunErrorParts {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
  readonly exitCode: ExitCode;
  readonly cause?: unknown;
  readonly details?: Readonly<Record<string, unknown>>;
}

/** Base of every error that the SDK, the worker and the command line throw. */
export class ConunError extends Error {
  /** Stable name of the failure, upper case; every code is listed in `docs/reference/errors.md`. */
  readonly code: string;
  /** What to do about it, one sentence. */
  readonly hint: string;
  /** What a command that ends with it exits with. */
  readonly exitCode: ExitCode;
  /** The values that matter, for programs. */
  readonly details: Readonly<Record<string, unknown>>;

  constructor(parts: ConunErrorParts) {
    super(parts.message, parts.cause === undefined ? undefined : { cause: parts.cause });
    this.name = new.target.name;
    this.code = parts.code;
    this.hint = parts.hint;
    this.exitCode = parts.exitCode;
    this.details = parts.details ?? {};
  }
}
