import { ConunError, type ErrorTable, exitCode } from "@conun/sdk";
import { commandErrors, configInvalid, errorsOf } from "./cli/errors.ts";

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
    what: "The owner's wallet holds less CON than shall be staked.",
    hint: "Send CON to the wallet first.",
  },
  STAKE_TOO_LOW: {
    exit: exitCode.budget,
    what: "The owner has less free stake than the operator shall work with.",
    hint: "Stake more with `conun-worker stake add`.",
  },
  STAKE_NOT_ADVISED: {
    exit: exitCode.budget,
    what: "No amount was named, and `simulate` recommends none.",
    hint: "`conun-worker simulate` says why. To stake all the same, name an amount: `conun-worker stake setup AMOUNT`.",
  },
  OPERATOR_KNOWN: {
    exit: exitCode.usage,
    what: "The operator works for an owner already.",
    hint: "Change its part with `conun-worker stake allocate`.",
  },
  OPERATOR_UNKNOWN: {
    exit: exitCode.usage,
    what: "No operator with this address works for the owner.",
    hint: "Look at `conun-worker stake show`; authorise it first.",
  },
  WORKER_LOCKED: {
    exit: exitCode.usage,
    what: "Another worker runs with this operator key.",
    hint: "Let it run: it answers for the open results. To start it anew, stop it, and start at once with the same state directory.",
  },
  OWNER_BUSY: {
    exit: exitCode.usage,
    what: "An earlier transaction of the owner is not mined yet; the machine's page sends nothing beside it.",
    hint: "Wait a minute, and try again.",
  },
  STEP_PAST: {
    exit: exitCode.usage,
    what: "The machine's page was asked for something that it does not offer at this step; nothing was done.",
    hint: "Go on with what the page shows now.",
  },
  PAUSE_WRONG: {
    exit: exitCode.usage,
    what: "The length of a pause cannot be read.",
    hint: "Say 90s, 30m, 2h or 1d; without a length it lasts until `conun-worker resume`.",
  },
  JOIN_CODE_WRONG: {
    exit: exitCode.usage,
    what: "The code with which a machine joins a fleet cannot be read.",
    hint: "Copy the whole line: `conun-worker fleet --code` on the hub shows it.",
  },
  SEAT_NOT_OUT: {
    exit: exitCode.usage,
    what: "No seat of that name is out, or several are.",
    hint: "`conun-worker fleet` on the active hub names the seats that are out.",
  },
  FLEET_UNREACHABLE: {
    exit: exitCode.usage,
    what: "The hub cannot be served at the configured address.",
    hint: "Set fleet.host to an address of this machine, or fleet.port to a free port.",
  },
  JOURNAL_NEWER: {
    exit: exitCode.usage,
    what: "The journal was written by a newer version of the worker.",
    hint: "Install that version again, and keep the state directory: nothing else opens your commitments.",
  },
  JOURNAL_DAMAGED: {
    exit: exitCode.unexpected,
    what: "The journal cannot be read.",
    hint: `Do not delete it. Start the worker: it sets the file aside, saves what opens commitments, and goes on. Where it does not, first rename it in its folder to ${BESIDE}.`,
  },
  STATE_UNUSABLE: {
    exit: exitCode.storage,
    what: "The system does not let the worker read or write its journal, or another file of its own. Nothing is damaged.",
    hint: "Let the worker's user read and write what is named, see that its disk has room, and start again. Move and delete nothing.",
  },
  JOURNAL_OF_OTHER_CHAIN: {
    exit: exitCode.usage,
    what: "The journal belongs to another chain than the one that answers; it may hold what is still owed there.",
    hint: `Name the journal's network again. To leave it: ${WIND_DOWN}; then give the other one a state directory of its own (--state-dir).`,
  },
  JOURNAL_SHARED: {
    exit: exitCode.usage,
    what: "Hubs share this journal in PostgreSQL, and the worker was started without it: two could sign for one task.",
    hint: "Set store.postgres. To go on alone, stop all other hubs for good and let this one take over with it; only then stop it, remove hub.json beside the journal, and start without.",
  },
  JOURNAL_NOT_SHARED: {
    exit: exitCode.usage,
    what: "This worker made promises alone that the hubs' shared journal does not know.",
    hint: `Stop the other hubs, rename its journal in its folder to ${BESIDE}, and start it: it brings what is open into the shared one. Then start the others.`,
  },
  SHARED_STORE_REFUSED: {
    exit: exitCode.usage,
    what: "PostgreSQL does not let this hub in, or lacks the database that store.postgres names.",
    hint: "Correct store.postgres, and the password in PGPASSWORD or ~/.pgpass. The user has to own the database, or may create tables in it.",
  },
  HUB_REPLACED: {
    exit: exitCode.storage,
    what: "Another hub took over, or may have, because this one did not reach PostgreSQL. It stopped and sent nothing more.",
    hint: "Start it again: it stands by until it is needed. A service does that by itself.",
  },
  SECOND_COMMITMENT: {
    exit: exitCode.verification,
    what: "A second, different commitment for one assignment was refused.",
    hint: "The first one stands. This happens only if a program does not give the same result twice: report it.",
  },
  OPENING_MISSING: {
    exit: exitCode.verification,
    what: "A commitment stands on chain, and the journal does not hold its opening.",
    hint: `Copy the worker.db that made it into the state directory, not over the present one but as ${BESIDE}: the running worker finds it. If another machine uses this operator key, there: ${WIND_DOWN}.`,
  },
  PROGRAM_MISMATCH: {
    exit: exitCode.program,
    what: "The program found in storage is not the one the job names.",
    hint: "Nothing to do: the job is left alone.",
  },
  INPUTS_MISMATCH: {
    exit: exitCode.verification,
    what: "The manifest or the inputs found in storage are not the ones the job names: their bytes are wrong.",
    hint: "Nothing to do: the job is left alone.",
  },
  MATERIAL_UNAVAILABLE: {
    exit: exitCode.storage,
    what: "No storage that the job names can be reached, or has its manifest, program or inputs, or takes its outputs.",
    hint: "Check the connection; it is tried again, and the job is left alone until then.",
  },
  HOST_FAILURE: {
    exit: exitCode.unexpected,
    what: "This machine could not finish a task; that is not a result.",
    hint: "Check memory and load; the batch is given back.",
  },
  REPLAY_DIFFERS: {
    exit: exitCode.verification,
    what: "The interpreter gave another result for a task than the engine: one of them is broken. The batch is given back.",
    hint: "Keep the report and the input beside it, and report them; look whether this machine's memory is sound.",
  },
  NOTHING_TO_WATCH: {
    exit: exitCode.usage,
    what: "No contract judges results on the network, so there is nothing to watch.",
    hint: "Name a network that has one, or the contract in `accept.resolvers`.",
  },
  ALERTS_UNSET: {
    exit: exitCode.usage,
    what: "The configuration names no way to tell the owner something.",
    hint: "Set `alerts.webhook` or `alerts.command`.",
  },
  ALERT_UNDELIVERED: {
    exit: exitCode.unexpected,
    what: "A test alert could not be delivered by each way that is configured.",
    hint: "Check `alerts.webhook` and `alerts.command`.",
  },
  PHONES_UNREACHABLE: {
    exit: exitCode.usage,
    what: "The page for phones cannot be served.",
    hint: "Choose an address that this machine has, and a free port: `phones.host`, `phones.port`. In a checkout, build the web app first: `pnpm build`.",
  },
  SERVICE_UNAVAILABLE: {
    exit: exitCode.usage,
    what: "This system has no service manager that could run the worker, or it does not answer.",
    hint: "In a container its engine restarts the worker: docs/start/install.md. Elsewhere, run `conun-worker start`.",
  },
  SERVICE_CHANGED: {
    exit: exitCode.usage,
    what: "Somebody changed the service's definition by hand, and the command would replace or remove it.",
    hint: "See in `conun-worker service install --dry-run` that key and state directory stay the same; then give --yes.",
  },
  SERVICE_FAILED: {
    exit: exitCode.unexpected,
    what: "The worker's service did not start, stop or work as it was told.",
    hint: "Look at `conun-worker service status` and the log that it names.",
  },
  RELEASE_REFUSED: {
    exit: exitCode.verification,
    what: "An archive is no whole release for this system, or does not come from whom it should. Nothing was changed.",
    hint: "Copy the archive again, with the SHA256SUMS that lies beside it.",
  },
  UPDATE_ELSEWHERE: {
    exit: exitCode.usage,
    what: "This conun-worker is no single file that could exchange itself.",
    hint: "Update it as it was installed: docs/start/install.md.",
  },
  UPDATE_UNDONE: {
    exit: exitCode.unexpected,
    what: "A new version of the worker did not work, and the one before was put back.",
    hint: "Report it, with what the service's log says.",
  },
  KEEPER_NOT_FOUND: {
    exit: exitCode.storage,
    what: "No storage of a job answers as the keeper that the job names.",
    hint: "It is asked again. Set watch.coins_per_con, and outputs are shown on the chain instead where that pays.",
  },
  OUTPUT_NOT_STORED: {
    exit: exitCode.storage,
    what: "No storage took the outputs of a batch.",
    hint: "Check the connection; it is tried again until the time to reveal is over.",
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
