import type { JobSpec, TaskLimits } from "@conun/sdk";
import { type ProgramId, VmError, type TaskLimits as VmLimits } from "@conun/vm";
import type { ExecutedTask, Pool, RunOptions } from "@conun/vm/pool";
import { WorkerError, workerError } from "../errors.ts";
import { Coalescer } from "./coalescer.ts";

/** A replay that takes longer is given up: no interpreter is that slow on what is replayed. */
const REPLAY_SECONDS = 600;

export interface Task {
  readonly jobId: string;
  readonly programId: ProgramId;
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
  /** Where this machine runs it, it does so twice and compares. */
  readonly twice?: boolean;
  /** The second run may wait for an idle core; otherwise it comes before the outcome counts. */
  readonly repeatsWhenIdle?: boolean;
  /** Tasks of a batch that are executed at once with the same symbol are for one core, one after another. */
  readonly group?: symbol;
}

export function taskOf(
  { id, spec }: { readonly id: string; readonly spec: Pick<JobSpec, "limits"> },
  programId: ProgramId,
  own: Pick<Task, "index" | "input" | "timeoutSeconds" | "urgent">,
): Task {
  return { jobId: id, programId, limits: spec.limits, ...own };
}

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

/** Runs tasks on a pool of processes that holds their programs already. */
export function poolExecute(pool: Pick<Pool, "run" | "runMany">): Execute {
  const coalescer = new Coalescer((asked: readonly Asked[]) => runTogether(pool, asked));
  return async (task, signal) => {
    const together = task.group && (await coalescer.add(task.group, { task, signal }));
    const result = together ?? (await onPool(task, signal, (...rest) => pool.run(task.programId, ...rest)));
    const { kind, code, output, steps } = result;
    return { kind, code, output, steps };
  };
}

interface Asked {
  readonly task: Task;
  readonly signal: AbortSignal;
}

/** Results of a group; undefined if one of them failed: each is run alone then, and it is known which. */
async function runTogether(
  pool: Pick<Pool, "runMany">,
  asked: readonly Asked[],
): Promise<readonly (ExecutedTask | undefined)[]> {
  const [{ task, signal }] = asked as [Asked];
  const inputs = asked.map(({ task: { input } }) => input);
  try {
    return await onPool(task, signal, (_, ...rest) => pool.runMany(task.programId, inputs, ...rest));
  } catch (error) {
    if (!(error instanceof WorkerError)) throw error;
    return asked.map(() => undefined);
  }
}

/**
 * Runs tasks on the interpreter, in the same processes: its memory is capped as a task's is, and an abort ends the
 * process.
 */
export function poolReplay(pool: Pool) {
  return (task: Task, signal: AbortSignal): Promise<ExecutedTask> =>
    onPool({ ...task, timeoutSeconds: REPLAY_SECONDS }, signal, (...rest) => pool.replay(task.programId, ...rest));
}

async function onPool<T>(
  { input, limits, timeoutSeconds, urgent, spare }: Task,
  signal: AbortSignal,
  run: (region: Uint8Array, limits: VmLimits, options: RunOptions) => Promise<T>,
): Promise<T> {
  try {
    return await run(input, vmLimits(limits), { signal, timeoutMs: timeoutSeconds * 1000, urgent, spare });
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof VmError)) throw error;
    throw workerError("HOST_FAILURE", error.message, { cause: error, details: { reason: error.code } });
  }
}
