import { commandErrors, configInvalid, errorsOf } from "@conun/cli-kit/internal";
import { ConunError, exitCode } from "@conun/sdk";
import type { ErrorTable } from "@conun/sdk/internal";

/** The command line's own error codes: exit code, what each means, what to do about it. */
export const cliErrors = {
  ...commandErrors,
  CONFIG_INVALID: configInvalid("docs/reference/cli.md"),
  INPUTS_EMPTY: {
    exit: exitCode.usage,
    what: "There is nothing to run: no input was found.",
    hint: "Give a non-empty folder, text file or JSON Lines file.",
  },
  INPUTS_UNREADABLE: {
    exit: exitCode.usage,
    what: "An input file or folder does not exist or cannot be read.",
    hint: "Check the path in the message.",
  },
  JOB_AMBIGUOUS: {
    exit: exitCode.usage,
    what: "Several jobs match the given id prefix.",
    hint: "Give more digits of the id.",
  },
  JOB_RECORD_UNREADABLE: {
    exit: exitCode.usage,
    what: "This machine's record of a job is damaged, or was written by a newer version.",
    hint: "Update CONUN to the version that wrote the record.",
  },
  OUTPUT_EXISTS: {
    exit: exitCode.usage,
    what: "An output file already exists with different content.",
    hint: "Choose another folder with --out, or move the files away. After a refutation, the old files hold the wrong results.",
  },
  CHAIN_NOT_STARTED: {
    exit: exitCode.unexpected,
    what: "The local chain did not start.",
    hint: "See the cause above; --port 0 chooses a free port.",
  },
  CHAIN_ENDED: {
    exit: exitCode.unexpected,
    what: "The local chain stopped unexpectedly, and its state is lost.",
    hint: "Start it again. If nobody stopped it, check whether the machine ran out of memory.",
  },
  STORAGE_NOT_STARTED: {
    exit: exitCode.storage,
    what: "The storage service did not start.",
    hint: "See the cause above; --storage-port 0 chooses a free port.",
  },
  PROGRAM_REFUSED: {
    exit: exitCode.program,
    what: "The virtual machine cannot run this program.",
    hint: "Rebuild it, following the hint for each problem.",
  },
  TASKS_FAILED: {
    exit: exitCode.unexpected,
    what: "Some tasks ended with a trap or a non-zero exit code; their results were written.",
    hint: "`conun job explain JOB TASK --replay` runs a task locally and shows its standard error; `conun job retry JOB --failed` reposts the failed tasks with other limits, and `conun job retry JOB --failed PROGRAM` with a fixed program.",
  },
  PROGRAM_FAILED: {
    exit: exitCode.unexpected,
    what: "A program that ran locally ended with a trap or a non-zero exit code.",
    hint: "Check its output and standard error. If it hit a limit, raise --steps, --pages or --max-output.",
  },
  MACHINES_DIFFER: {
    exit: exitCode.verification,
    what: "The engine and the interpreter gave different results: one of them has a bug.",
    hint: "Report this bug with the program and its input.",
  },
  STEP_DIFFERS: {
    exit: exitCode.verification,
    what: "The one-step verifier and the interpreter reached different states: one of them has a bug.",
    hint: "Report this bug with the program, its input and the one-step proof.",
  },
  RESULTS_WRONG: {
    exit: exitCode.verification,
    what: "A job has wrong results that have not been refuted.",
    hint: "Challenge them before their challenge window ends: `conun audit-job JOB --challenge`.",
  },
  CHALLENGE_LOST: {
    exit: exitCode.verification,
    what: "A challenged result stands: it was correct at that position, or the dispute was lost on time.",
    hint: "`conun dispute explain GAME` shows what decided the dispute; `conun audit-job JOB` finds the wrong results.",
  },
  OUTPUTS_UNSHOWN: {
    exit: exitCode.verification,
    what: "Some outputs are missing from storage and were not published on chain either; all other results were written.",
    hint: "Raise --max-coins if it was too low. Refuted batches are recomputed: `conun job get JOB` waits for them.",
  },
  RESULT_REFUTED: {
    exit: exitCode.verification,
    what: "The worker did not publish the requested data, so its result is refuted and there is nothing to write.",
    hint: "If the job is still open, another worker recomputes the batch: `conun job get JOB` waits for it.",
  },
  RESULTS_WITHHELD: {
    exit: exitCode.verification,
    what: "No storage service has the revealed results, so they cannot be spot-checked.",
    hint: "Recompute all of them (`--share 1`) to check the result root.",
  },
  COMPARE_FAILED: {
    exit: exitCode.usage,
    what: "The script of --compare failed, or took more than ten minutes.",
    hint: "It must exit with 0 if the results agree, and with 1 and nothing on standard error if they differ.",
  },
  CHECKPOINTS_RELEASED: {
    exit: exitCode.verification,
    what: "A long task is only partly checked, because its old checkpoints are no longer stored.",
    hint: "Nobody withheld them: a checkpoint is released once three later segments are final. To check every segment, follow the run with `conun job get JOB --check 1` from its start.",
  },
  DEMO_FAILED: {
    exit: exitCode.verification,
    what: "The demo did not end as expected.",
    hint: "Run it again; if it fails again, report it with its output.",
  },
} as const satisfies ErrorTable;

class CliError extends ConunError {}

/** Makes one of the command line's own errors: exit code and hint come from the table. */
export const cliError = errorsOf(cliErrors, CliError);
