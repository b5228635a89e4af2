import type { Job, Recheck } from "@conun/sdk";
import type { RecheckProgress } from "@conun/sdk/internal";
import { isSuspended } from "@conun/vm/internal";
import type { Computed } from "../../compute/computer.ts";
import { Computer } from "../../compute/computer.ts";
import { runOn } from "../../compute/run-task.ts";
import { type Output, outputOf } from "../../core/outputs.ts";
import { jobHandle } from "../../data/job-handle.ts";
import { noteMatch, suspect } from "../../data/job-suspicions.ts";
import { checkWords as t } from "../../text/check.ts";

/** A result to compute again: of one task, or of any task of a batch, or of a job. */
export interface Asked {
  readonly jobId: string;
  readonly batch?: number | undefined;
  readonly task?: number | undefined;
  /** Whether its input and output stay unshown: they are a stranger's, and the reader has not chosen them. */
  readonly isUnseen?: boolean;
}

/** How far it is, and what is known by then. */
export interface Checking {
  readonly task?: number | undefined;
  readonly name?: string | undefined;
  /** What is computed, once program and input are there. */
  readonly work?: RecheckProgress | undefined;
  readonly found?: Recheck | undefined;
  /** Whether only one segment of a long task was computed. */
  readonly isSegment?: boolean | undefined;
  readonly output?: Output | undefined;
  /** Seconds that the task ran. */
  readonly seconds?: number | undefined;
}

const among = (count: number): number => Math.floor(Math.random() * count);

/** The task that is asked for, or one that is drawn. */
async function drawTask(job: Job, { batch, task }: Asked, signal: AbortSignal): Promise<number> {
  if (task !== undefined) return task;
  const { batchSize, taskCount } = job.spec;
  let chosen = batch;
  if (chosen === undefined) {
    const { batches } = await job.state({ signal });
    const settled = [...batches.values()].filter(({ status }) => status === "settled");
    chosen = Number(settled[among(settled.length)]?.batch ?? 0);
  }
  const first = chosen * batchSize;
  return first + among(Math.min(batchSize, Number(taskCount) - first));
}

/**
 * Computes a task again in this browser, and compares with the chain.
 *
 * @param tell Is told whenever more is known.
 * @throws What the SDK and the computer throw; the signal's reason.
 */
export async function check(asked: Asked, tell: (checking: Checking) => void, signal: AbortSignal): Promise<void> {
  const job = await jobHandle(asked.jobId);
  const task = await drawTask(job, asked, signal);
  let known: Checking = { task };
  const learn = (more: Checking): void => {
    known = { ...known, ...more };
    if (!signal.aborted) tell(known);
  };
  learn({});
  job.manifest({ signal }).then(
    ({ name }) => learn({ name }),
    () => undefined,
  );
  const computer = new Computer();
  try {
    const run = runOn(computer);
    let region: Uint8Array | undefined;
    let computed: Computed | undefined;
    const found = await job.recheck(task, {
      signal,
      segment: true,
      onProgress: (work) => learn({ work }),
      run: async (material, input, options) => {
        region = input.region;
        computed = await run(material, input, options);
        return computed;
      },
    });
    if (found === undefined) throw new Error(t.noResult);
    const { final, result } = found;
    const isSegment = isSuspended(result);
    if (!found.isEqual) suspect(job.id, { ...result, task });
    else if (!isSegment) noteMatch(job.id, task);
    learn({
      found,
      isSegment,
      seconds: computed?.seconds,
      output: isSegment ? undefined : outputOf({ ...result, index: task, final, trap: undefined }, region),
    });
  } finally {
    computer.close();
  }
}
