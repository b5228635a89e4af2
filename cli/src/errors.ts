import { ConunError, type ErrorTable, exitCode } from "@conun/sdk";
import { commandErrors, configInvalid, errorsOf } from "@conun/worker-node/cli";

/** The command line's own error codes: exit code, what each means, what to do about it. */
export const cliErrors = {
  ...commandErrors,
  CONFIG_INVALID: configInvalid("docs/reference/cli.md"),
  INPUTS_EMPTY: {
    exit: exitCode.usage,
    what: "There is nothing to run: no input was found.",
    hint: "Name a folder with files, a file with lines, or a JSON-lines file that is not empty.",
  },
  INPUTS_UNREADABLE: {
    exit: exitCode.usage,
    what: "A file or folder of inputs does not exist, or cannot be read.",
    hint: "Check the path that the message names.",
  },
  JOB_AMBIGUOUS: {
    exit: exitCode.usage,
    what: "Several jobs begin with what was given as a job's id.",
    hint: "Give more of its digits.",
  },
  OUTPUT_EXISTS: {
    exit: exitCode.usage,
    what: "A file that would be written exists already and holds something else.",
    hint: "Choose another folder with --out, or move the files away: after a refutation they are the wrong ones.",
  },
  CHAIN_NOT_STARTED: {
    exit: exitCode.unexpected,
    what: "The local chain did not start.",
    hint: "Read the cause; --port 0 chooses a free port.",
  },
  CHAIN_ENDED: {
    exit: exitCode.unexpected,
    what: "The local chain ended while it was needed; what it held is gone.",
    hint: "Start it again. If nobody ended it, look whether the machine ran out of memory.",
  },
  STORAGE_NOT_STARTED: {
    exit: exitCode.storage,
    what: "The storage service did not start.",
    hint: "Read the cause; --storage-port 0 chooses a free port.",
  },
  PROGRAM_REFUSED: {
    exit: exitCode.program,
    what: "The machine does not run this program.",
    hint: "Build it as each problem's hint says.",
  },
  TASKS_FAILED: {
    exit: exitCode.unexpected,
    what: "Tasks ended with a trap or with an exit code other than 0; their results were written.",
    hint: "`conun job explain JOB TASK --replay` runs such a task here and shows what it writes to standard error; `conun job retry JOB --failed` posts them again with other limits, and `conun job retry JOB --failed PROGRAM` with a mended program.",
  },
  PROGRAM_FAILED: {
    exit: exitCode.unexpected,
    what: "A program that was run here ended with a trap or with an exit code other than 0.",
    hint: "What it wrote, above all to standard error, may say why; where a limit ended it, raise --steps, --pages or --max-output.",
  },
  MACHINES_DIFFER: {
    exit: exitCode.verification,
    what: "Engine and interpreter do not give the same result: one of them is broken.",
    hint: "Keep program and input and report them: no program may do that.",
  },
  STEP_DIFFERS: {
    exit: exitCode.verification,
    what: "The contract that judges steps does not come to the state that the interpreter comes to: one of them is broken.",
    hint: "Keep program, input and step proof and report them: no step may do that.",
  },
  RESULTS_WRONG: {
    exit: exitCode.verification,
    what: "Results of a job are not what its program gives, and stand.",
    hint: "Challenge them before their window ends: `conun audit-job JOB --challenge`.",
  },
  CHALLENGE_LOST: {
    exit: exitCode.verification,
    what: "A result that was challenged stands: it was right there, or the game was lost by the clock.",
    hint: "`conun dispute explain GAME` tells what decided; `conun audit-job JOB` finds what is wrong.",
  },
  OUTPUTS_UNSHOWN: {
    exit: exitCode.verification,
    what: "Outputs that no storage serves were not shown on the chain either; all other results were written.",
    hint: "Raise --max-coins if it did not reach. What was refuted is computed again: `conun job get JOB` waits for it.",
  },
  RESULT_REFUTED: {
    exit: exitCode.verification,
    what: "What was asked for of a result was not shown, so there is nothing to write; the result is refuted for it.",
    hint: "Another worker computes the batch again, if the job is still open: `conun job get JOB` waits for it.",
  },
  RESULTS_WITHHELD: {
    exit: exitCode.verification,
    what: "Nobody serves the results that were revealed, so that a share of them cannot be compared.",
    hint: "Compute all of them again (`--share 1`): that tells whether the root is right.",
  },
  DEMO_FAILED: {
    exit: exitCode.verification,
    what: "The demonstration ended, but not as it must.",
    hint: "Run it again; if it happens again, report it with what it printed.",
  },
} as const satisfies ErrorTable;

export class CliError extends ConunError {}

/** Makes one of the command line's own errors: exit code and hint come from the table. */
export const cliError = errorsOf(cliErrors, CliError);
