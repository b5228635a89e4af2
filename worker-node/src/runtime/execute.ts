import type { JobSpec } from "@conun/sdk";
import type { Executable, Execution, TaskLimits } from "@conun/sdk/internal";
import { taskLimitsOf } from "@conun/sdk/private";
import type { ProgramId, TaskLimits as VmLimits } from "@conun/vm";
import { VmError } from "@conun/vm/internal";
import type { ExecutedTask, Pool, RunOptions } from "@conun/vm/internal/pool";
import { workerError } from "../errors.ts";
import { Coalescer } from "./coalescer.ts";

/** A replay that takes longer is given up: no interpreter is that slow on what is replayed. */
const REPLAY_SECONDS = 600;

export interface Task extends Pick<Execution, "enclosedFiles" | "onLog" | "storeFiles"> {
  readonly jobId: string;
  readonly programId: ProgramId;
  /** The loaded program of a job. Self-tests, disputes and fleet nodes have none: they use the pool's copy of `programId`. */
  readonly executable?: Executable;
  readonly index: bigint;
  /** The input region, see docs/design/formats.md, section 3. */
  readonly input: Uint8Array;
  readonly limits: TaskLimits;
  /** Seconds after which this machine gives up on it. */
  readonly timeoutSeconds: number;
  /** Runs also while tasks stand still for the sake of whoever uses this machine: stake depends on it. */
  readonly urgent?: boolean;
  /** It is short, and starts at once even while all cores are busy. */
  readonly spare?: boolean;
  /** @internal Its step limit is lower than its job's, so running out of steps is no result. */
  readonly isProbe?: boolean;
  /** Where this machine runs it, it does so twice and compares. */
  readonly twice?: boolean;
  /** The second run may wait for an idle core; otherwise it comes before the outcome counts. */
  readonly repeatsWhenIdle?: boolean;
  /** Tasks of a batch that are executed at once with the same symbol are for one core, one after another. */
  readonly group?: symbol;
}

export function taskOf(
  { id, spec }: { readonly id: string; readonly spec: Pick<JobSpec, "limits" | "programId"> },
  programId: ProgramId,
  own: Pick<Task, "executable" | "index" | "input" | "timeoutSeconds" | "urgent">,
): Task {
  return { jobId: id, programId, limits: taskLimitsOf(spec), ...own };
}

/** Whether a second run of a task must give the same result. */
export const isRepeatable = ({ executable }: Task): boolean => executable?.traits.isDeterministic ?? true;

/** A task in words. */
export function taskText({ index, jobId }: Task): string {
  return `task ${index} of job ${jobId.slice(0, 12)}..`;
}

/** A job's limits as the machine takes them. */
export function vmLimits({ steps, pages, outputBytes }: TaskLimits): VmLimits {
  return { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
}

export interface Outcome {
  readonly kind: "halted" | "trapped";
  /** Exit code, or trap reason. */
  readonly code: number;
  readonly output: Uint8Array;
  readonly steps: bigint;
}

/** Whether two outcomes are one and the same result. */
export function isSame(a: Outcome, b: Outcome): boolean {
  return a.kind === b.kind && a.code === b.code && a.steps === b.steps && Buffer.compare(a.output, b.output) === 0;
}

/**
 * Runs a task. A failure of the host (no memory, a killed process, out of time) is thrown as a WorkerError
 * `HOST_FAILURE`: it is no result.
 */
export type Execute = (task: Task, signal: AbortSignal) => Promise<Outcome>;

/** Names a task across restarts. */
export const taskKey = (jobId: string, index: bigint): string => `${jobId}-${index}`;

/** An execution with the worker's scheduling hints, which a runtime may ignore. */
type Scheduled = Execution &
  Pick<RunOptions, "triesQuickly"> &
  Partial<Pick<Task, "group" | "spare" | "timeoutSeconds" | "urgent">>;

function executionOf({ jobId, index, input, limits, ...hints }: Task, signal: AbortSignal): Scheduled {
  return { ...hints, region: input, limits: vmLimits(limits), key: taskKey(jobId, index), signal };
}

/** Runs each task in the runtime that loaded its program; without one, on a pool that holds the program already. */
export function poolExecute(pool: Pick<Pool, "run" | "runMany">): Execute {
  const run = poolRun(pool);
  return async (task, signal) => {
    const execution = executionOf(task, signal);
    const { kind, code, output, steps } = await withHostFailure<Outcome>(
      signal,
      () => task.executable?.run(execution) ?? run(task.programId, execution),
    );
    return { kind, code, output, steps };
  };
}

/** Runs a program that a pool holds. Tasks of one group go to a process together. */
export function poolRun(
  pool: Pick<Pool, "run" | "runMany">,
): (program: ProgramId, execution: Scheduled) => Promise<ExecutedTask> {
  const coalescer = new Coalescer((asked: readonly Asked[]) => runTogether(pool, asked));
  return async (program, execution) => {
    const { group, region, limits } = execution;
    const together = group && (await coalescer.add(group, { program, execution }));
    return together ?? pool.run(program, region, limits, runOptions(execution));
  };
}

interface Asked {
  readonly program: ProgramId;
  readonly execution: Scheduled;
}

/** Results of a group; undefined if one of them failed: each is run alone then, and it is known which. */
async function runTogether(
  pool: Pick<Pool, "runMany">,
  asked: readonly Asked[],
): Promise<readonly (ExecutedTask | undefined)[]> {
  const [{ program, execution }] = asked as [Asked];
  const regions = asked.map(({ execution: { region } }) => region);
  try {
    return await pool.runMany(program, regions, execution.limits, runOptions(execution));
  } catch (error) {
    execution.signal?.throwIfAborted();
    if (!(error instanceof VmError)) throw error;
    return asked.map(() => undefined);
  }
}

/** Runs a task on the interpreter. Fails with WorkerError `HOST_FAILURE` where this machine cannot do it. */
export type Replay = (task: Task, signal: AbortSignal) => Promise<ExecutedTask>;

/** Tasks that took more steps are not replayed: the interpreter would need minutes. */
export const MAX_REPLAYED_STEPS = 20_000_000_000n;

/**
 * Runs tasks on the interpreter, in the same processes: its memory is capped as a task's is, and an abort ends the
 * process.
 */
export function poolReplay(pool: Pool): Replay {
  return (task, signal) => {
    const execution = executionOf({ ...task, timeoutSeconds: REPLAY_SECONDS }, signal);
    const { region, limits } = execution;
    return withHostFailure(signal, () => pool.replay(task.programId, region, limits, runOptions(execution)));
  };
}

function runOptions({ signal, timeoutSeconds, urgent, spare, isProbe, triesQuickly }: Scheduled): RunOptions {
  const timeout = timeoutSeconds === undefined ? {} : { timeoutMs: timeoutSeconds * 1000 };
  return { ...(signal && { signal }), ...timeout, urgent, spare, isProbe, triesQuickly };
}

async function withHostFailure<T>(signal: AbortSignal, run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof VmError)) throw error;
    throw workerError("HOST_FAILURE", error.message, { cause: error, details: { reason: error.code } });
  }
}
