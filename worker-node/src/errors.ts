import { commandErrors, configInvalid, errorsOf } from "@conun/cli-kit/internal";
import { ConunError, exitCode } from "@conun/sdk";
import type { ErrorTable } from "@conun/sdk/internal";

/** How a worker is ended without a loss. */
export const WIND_DOWN =
  "`conun-worker pause`, and let it run until `conun-worker status` shows nothing claimed or committed";

/** How a worker gets at openings that its journal lacks. */
const BESIDE = "worker.db.old, and its worker.db-wal, if there is one, worker.db.old-wal";

/** The worker's own error codes: exit code, what each means, what to do about it. */
export const workerErrors = {
  ...commandErrors,
  CONFIG_INVALID: configInvalid("docs/reference/worker.md"),
  PASSWORD_EMPTY: {
    exit: exitCode.wallet,
    what: "A new key cannot have an empty password.",
    hint: "Choose one, or pass --password-file.",
  },
  BALANCE_TOO_LOW: {
    exit: exitCode.budget,
    what: "The owner's wallet holds less CON than the amount to stake.",
    hint: "Send CON to the wallet first.",
  },
  STAKE_TOO_LOW: {
    exit: exitCode.budget,
    what: "The owner has less free stake than the requested allocation.",
    hint: "Stake more with `conun-worker stake add`.",
  },
  STAKE_NOT_ADVISED: {
    exit: exitCode.budget,
    what: "No amount was given, and `simulate` does not recommend staking.",
    hint: "`conun-worker simulate` says why. To stake anyway, give an amount: `conun-worker stake setup AMOUNT`.",
  },
  MAY_BE_SWITCHED_OFF: {
    exit: exitCode.usage,
    what: "A personal computer would get stake that switching it off can cost, and its owner has no defender.",
    hint: "Join a fleet, which needs no stake: `conun-worker join URL`. If this machine stays on day and night, add `--stays-on`. Otherwise name a defender first: `conun-worker stake defender ADDRESS`.",
  },
  OPERATOR_KNOWN: {
    exit: exitCode.usage,
    what: "The operator works for an owner already.",
    hint: "Change its allocation with `conun-worker stake allocate`.",
  },
  OPERATOR_UNKNOWN: {
    exit: exitCode.usage,
    what: "No operator with this address works for the owner.",
    hint: "Check `conun-worker stake show`, and authorise the operator first.",
  },
  WORKER_LOCKED: {
    exit: exitCode.usage,
    what: "Another worker runs with this operator key.",
    hint: "Leave it running: it defends the open results. To restart it, stop it and start it immediately with the same state directory.",
  },
  OWNER_BUSY: {
    exit: exitCode.usage,
    what: "An earlier transaction of the owner is still pending, so the setup page sends no other.",
    hint: "Wait a minute, and try again.",
  },
  STEP_PAST: {
    exit: exitCode.usage,
    what: "The setup page does not offer this action at the current step; nothing was done.",
    hint: "Continue with the step that the page shows now.",
  },
  PAUSE_WRONG: {
    exit: exitCode.usage,
    what: "The pause duration is invalid.",
    hint: "Use 90s, 30m, 2h or 1d. Without a duration, the pause lasts until `conun-worker resume`.",
  },
  JOIN_CODE_WRONG: {
    exit: exitCode.usage,
    what: "The fleet join code is invalid.",
    hint: "Copy the whole line: `conun-worker fleet --code` on the coordinator shows it.",
  },
  SEAT_NOT_OUT: {
    exit: exitCode.usage,
    what: "No excluded fleet node has that name, or several have.",
    hint: "Run `conun-worker fleet` on the active coordinator to list the excluded nodes.",
  },
  FLEET_UNREACHABLE: {
    exit: exitCode.usage,
    what: "The fleet coordinator cannot listen on the configured address.",
    hint: "Set fleet.host to an address of this machine, or fleet.port to a free port.",
  },
  JOURNAL_NEWER: {
    exit: exitCode.usage,
    what: "The journal was written by a newer version of the worker.",
    hint: "Install that version again, and keep the state directory: your commitments cannot be revealed without it.",
  },
  JOURNAL_DAMAGED: {
    exit: exitCode.unexpected,
    what: "The journal cannot be read.",
    hint: `Do not delete it. Start the worker: it moves the file aside, recovers the data needed to reveal commitments, and continues. If that fails, first rename it in its folder to ${BESIDE}.`,
  },
  STATE_UNUSABLE: {
    exit: exitCode.storage,
    what: "The worker cannot read or write its journal or another of its files. Nothing is damaged.",
    hint: "Give the worker's user read and write access to the named path, check free disk space, and start again. Do not move or delete anything.",
  },
  JOURNAL_OF_OTHER_CHAIN: {
    exit: exitCode.usage,
    what: "The journal belongs to a different chain, and may hold open obligations there.",
    hint: `Switch back to the journal's network. To leave that network: ${WIND_DOWN}; then give the new one its own state directory (--state-dir).`,
  },
  JOURNAL_SHARED: {
    exit: exitCode.usage,
    what: "Fleet coordinators share this journal in PostgreSQL, but the worker was started without it: two could sign for one task.",
    hint: "Set store.postgres. To run alone, permanently stop all other coordinators and let this one take over with it set; only then stop it, remove hub.json beside the journal, and start without it.",
  },
  JOURNAL_NOT_SHARED: {
    exit: exitCode.usage,
    what: "This worker made commitments that are missing from the coordinators' shared journal.",
    hint: `Stop the other coordinators, rename this one's journal in its folder to ${BESIDE}, and start it: it merges its open commitments into the shared journal. Then start the others.`,
  },
  SHARED_STORE_REFUSED: {
    exit: exitCode.usage,
    what: "PostgreSQL denies this coordinator access, or lacks the database named in store.postgres.",
    hint: "Correct store.postgres, and the password in PGPASSWORD or ~/.pgpass. The user must own the database, or be allowed to create tables in it.",
  },
  HUB_REPLACED: {
    exit: exitCode.storage,
    what: "Another coordinator took over, or may have, because this one could not reach PostgreSQL. It stopped and sent nothing more.",
    hint: "Start it again: it stands by until it is needed. A service restarts it automatically.",
  },
  SECOND_COMMITMENT: {
    exit: exitCode.verification,
    what: "A second, different commitment for one assignment was refused.",
    hint: "The first one stands. This only happens if a program is not deterministic: report it.",
  },
  OPENING_MISSING: {
    exit: exitCode.verification,
    what: "A commitment is on chain, but the journal lacks the data needed to reveal it.",
    hint: `Copy the worker.db that made it into the state directory, as ${BESIDE} (do not overwrite the current one): the running worker finds it. If another machine uses this operator key, run there: ${WIND_DOWN}.`,
  },
  PROGRAM_MISMATCH: {
    exit: exitCode.program,
    what: "The program found in storage is not the one the job names.",
    hint: "No action is needed: the worker skips the job.",
  },
  INPUTS_MISMATCH: {
    exit: exitCode.verification,
    what: "The manifest or the inputs found in storage are not the ones the job names: their bytes are wrong.",
    hint: "No action is needed: the worker skips the job.",
  },
  MATERIAL_UNAVAILABLE: {
    exit: exitCode.storage,
    what: "None of the job's storage providers is reachable, has its manifest, program or inputs, or accepts its outputs.",
    hint: "Check the connection. The worker retries, and skips the job until then.",
  },
  HOST_FAILURE: {
    exit: exitCode.unexpected,
    what: "This machine could not finish a task, so the task has no result.",
    hint: "Check memory and load. The worker releases the batch.",
  },
  REPLAY_DIFFERS: {
    exit: exitCode.verification,
    what: "The interpreter and the engine gave different results for a task, so one of them is faulty. The worker challenges nothing with that result.",
    hint: "Report the job and the task, and test this machine's memory.",
  },
  NOTHING_TO_WATCH: {
    exit: exitCode.usage,
    what: "The network has no dispute resolver, so there is nothing to watch.",
    hint: "Use a network that has one, or add its address to `accept.resolvers`.",
  },
  ALERTS_UNSET: {
    exit: exitCode.usage,
    what: "No alert channel is configured.",
    hint: "Set `alerts.webhook` or `alerts.command`.",
  },
  ALERT_UNDELIVERED: {
    exit: exitCode.unexpected,
    what: "The test alert failed on at least one configured channel.",
    hint: "Check `alerts.webhook` and `alerts.command`.",
  },
  PHONES_UNREACHABLE: {
    exit: exitCode.usage,
    what: "The page for phones cannot be served.",
    hint: "Choose an address that this machine has, and a free port: `phones.host`, `phones.port`. In a checkout, build the web app first: `pnpm build`.",
  },
  SERVICE_UNAVAILABLE: {
    exit: exitCode.usage,
    what: "This system has no service manager that could run the worker or the validator, or it does not answer.",
    hint: "In a container, the container engine restarts the worker: docs/start/install.md. Elsewhere, run `conun-worker start`.",
  },
  SERVICE_CHANGED: {
    exit: exitCode.usage,
    what: "The service definition was edited by hand, and the command would replace or remove it.",
    hint: "Check with `conun-worker service install --dry-run` that the key and state directory stay the same, then pass --yes.",
  },
  SERVICE_FAILED: {
    exit: exitCode.unexpected,
    what: "The worker's or the validator's service failed to start, stop or become ready.",
    hint: "Check `conun-worker service status` and the log that it names.",
  },
  RELEASE_REFUSED: {
    exit: exitCode.verification,
    what: "The archive is not a complete release for this system, or failed verification. Nothing was changed.",
    hint: "Copy the archive again, together with its SHA256SUMS.",
  },
  UPDATE_ELSEWHERE: {
    exit: exitCode.usage,
    what: "This conun-worker is not a single-file build, so it cannot update itself.",
    hint: "Update it as it was installed: docs/start/install.md.",
  },
  UPDATE_UNDONE: {
    exit: exitCode.unexpected,
    what: "The new version of the worker failed, and the previous one was restored.",
    hint: "Report it, and include the service's log.",
  },
  KEEPER_NOT_FOUND: {
    exit: exitCode.storage,
    what: "None of the job's storage providers responds as its storage attester.",
    hint: "The worker retries. Set watch.coins_per_con to publish outputs on chain instead when that is profitable.",
  },
  OUTPUT_NOT_STORED: {
    exit: exitCode.storage,
    what: "No storage provider accepted the outputs of a batch.",
    hint: "Check the connection. The worker retries until the reveal deadline.",
  },
} as const satisfies ErrorTable;

export type WorkerErrorCode = keyof typeof workerErrors;

/** An error of the worker; see {@link workerErrors}. */
export class WorkerError extends ConunError {
  override readonly name = "WorkerError";
}

/** Whether this machine, not the job, is what failed. */
export function isOwnFailure(error: unknown): error is WorkerError {
  return error instanceof WorkerError && (error.code === "HOST_FAILURE" || error.code === "REPLAY_DIFFERS");
}

/** Makes the error for one of the worker's codes. Hint and exit code come from {@link workerErrors}. */
export const workerError = errorsOf(workerErrors, WorkerError);
