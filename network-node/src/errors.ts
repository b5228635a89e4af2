import { errorsOf } from "@conun/cli-kit/internal";
import { ConunError, exitCode } from "@conun/sdk";
import type { ErrorTable } from "@conun/sdk/internal";

/** The error codes of a network's members: exit code, what each means, what to do about it. */
export const networkErrors = {
  ENGINE_MISSING: {
    exit: exitCode.usage,
    what: "geth or CometBFT is not installed, or has an unsupported version.",
    hint: "Install it as the message says.",
  },
  ENGINE_FAILED: {
    exit: exitCode.unexpected,
    what: "geth or CometBFT did not start, exited unexpectedly, or rejected a request from the validator.",
    hint: "Read its log in the validator's folder, under data/logs.",
  },
  FOUNDING_INVALID: {
    exit: exitCode.usage,
    what: "A network cannot be founded with these validators, or these amounts.",
    hint: "Fix the problem named in the message.",
  },
  JOIN_FAILED: {
    exit: exitCode.usage,
    what: "The address is not a validator's, no second validator confirms its data, or the joining node's settings do not match.",
    hint: "Ask a validator for the address of its web app.",
  },
  MEMBER_FOLDER_INVALID: {
    exit: exitCode.usage,
    what: "The folder is not a validator folder, or one of its files is missing or damaged.",
    hint: "Use a folder created by `conun network new`, or restore the file from a backup.",
  },
  MEMBER_PORT_TAKEN: {
    exit: exitCode.usage,
    what: "Another program is using one of the validator's ports.",
    hint: "Check whether this validator is already running. If not, choose another `port` in its member.toml.",
  },
  TAKEOVER_INVALID: {
    exit: exitCode.verification,
    what: "The takeover file is damaged, its proofs are invalid, or it does not match the chain or genesis.",
    hint: "Do not rely on it. `conun network takeover make` makes one from the chain.",
  },
  TOKEN_UNFIT: {
    exit: exitCode.usage,
    what: "The balances of a token at this block cannot be proved, or do not fit into CON.",
    hint: "Name an ERC-20 that keeps plain balances, with 18 decimals and 5 billion tokens at most.",
  },
  MEMBER_UNREACHABLE: {
    exit: exitCode.chain,
    what: "No validator of the network answers.",
    hint: "Check this machine's connection, or choose another validator with --network.",
  },
  MEMBER_MAY_SIGN_TWICE: {
    exit: exitCode.usage,
    what: "The validator was not started because its key is signing elsewhere, or may already have signed the next block.",
    hint: "Stop it permanently on its old machine, wait a minute, and start it here again.",
  },
  ARCHIVE_INVALID: {
    exit: exitCode.usage,
    what: "The backup or snapshot is damaged, belongs to another network, or contains unexpected files.",
    hint: "Use a file written by `conun network backup` or `snapshot`. Nothing was changed.",
  },
  ARCHIVE_IN_THE_WAY: {
    exit: exitCode.usage,
    what: "The backup, snapshot or restored validator cannot be written to the given path.",
    hint: "Choose a new path in an existing folder: nothing is overwritten.",
  },
  SNAPSHOT_UNCONFIRMED: {
    exit: exitCode.verification,
    what: "Too few other validators confirm the snapshot's latest block.",
    hint: "Start it again when more of them answer: `conun network status` shows them.",
  },
  MEMBERS_REFUSED: {
    exit: exitCode.chain,
    what: "The validator contract rejects the vote, admission or profile in its current state.",
    hint: "Run `conun network members` to see the current state.",
  },
} as const satisfies ErrorTable;

export class NetworkError extends ConunError {}

/** Makes one of these errors: exit code and hint come from the table. */
export const networkError = errorsOf(networkErrors, NetworkError);
