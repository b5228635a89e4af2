import { ConunError, errorTable, exitCode } from "../errors/error.ts";

/** What can go wrong with stored content, and what to do then. */
export const storageErrors = {
  ...errorTable(exitCode.storage, {
    STORAGE_NOT_FOUND: [
      "No provider has the content.",
      "Check the CID, name more providers, or ask the publisher to store it again.",
    ],
    STORAGE_TIMEOUT: ["A provider did not answer in time.", "Allow more time, or name more providers."],
    STORAGE_CORRUPT: [
      "The received bytes do not match their CID or format.",
      "Do not use the bytes: ask another provider, or the publisher.",
    ],
    STORAGE_FULL: [
      "The quota of the storage service, or its disk, is used up.",
      "Free files with `conun job storage --free`, free disk space, or raise the quota: `conun storage start --quota`, or `storage_gib` in a validator's member.toml.",
    ],
    STORAGE_UNREACHABLE: [
      "A provider is unreachable, or its service failed.",
      "Check that the storage service runs and that its address is right.",
    ],
    STORAGE_TOO_LARGE: ["The content is larger than caller or service allows.", "Store less, or raise the limit."],
    STORAGE_DENIED: ["The service does not let this caller store or pin.", "Pass the service's bearer token."],
  }),
  ...errorTable(exitCode.verification, {
    STORAGE_WRONG_ROOT: [
      "The content of a CID does not hash to the root or digest on chain.",
      "The manifest URI leads to other content: do not use it, ask the publisher or another worker for the right one.",
    ],
  }),
  ...errorTable(exitCode.usage, {
    STORAGE_BAD_INPUT: ["A CID, manifest URI, manifest or content to store is malformed.", "Correct what is named."],
  }),
} as const;

/** A code of {@link storageErrors}. */
export type StorageErrorCode = keyof typeof storageErrors;

/** Everything that storage throws, but for the reason of the caller's own AbortSignal. */
export class StorageError extends ConunError {
  declare readonly code: StorageErrorCode;
}

/**
 * A storage error.
 *
 * @param hint In place of the usual one, where more is known.
 */
export function storageError(code: StorageErrorCode, message: string, cause?: unknown, hint?: string): StorageError {
  const entry = storageErrors[code];
  return new StorageError({ code, message, hint: hint ?? entry.hint, exitCode: entry.exit, cause });
}

/** Whether a value is one of the codes: for errors that come back over HTTP. */
export function isStorageErrorCode(value: unknown): value is StorageErrorCode {
  return typeof value === "string" && Object.hasOwn(storageErrors, value);
}

/** One failed try to get content, and from where. */
export interface Attempt {
  readonly from: string;
  readonly error: StorageError;
}

/** What a caller should know before the rest, in this order. */
const RANK: readonly StorageErrorCode[] = [
  "STORAGE_CORRUPT",
  "STORAGE_TIMEOUT",
  "STORAGE_UNREACHABLE",
  "STORAGE_DENIED",
  "STORAGE_TOO_LARGE",
  "STORAGE_NOT_FOUND",
];

/** One error for content that no place delivered: says what each of them answered, and keeps their errors. */
export function allFailed(what: string, attempts: readonly Attempt[]): StorageError {
  if (attempts.length === 0) {
    return storageError("STORAGE_NOT_FOUND", `${what} is not here, and there is nobody else to ask.`);
  }
  const errors = attempts.map(({ error }) => error);
  const code = RANK.find((each) => errors.some((error) => error.code === each)) ?? "STORAGE_UNREACHABLE";
  const answers = attempts.map(({ from, error }) => `${from}: ${error.message}`).join(" ");
  const cause = errors.length === 1 ? errors[0] : new AggregateError(errors, "Every provider failed.");
  return storageError(code, `${what} could not be fetched. ${answers}`, cause);
}
