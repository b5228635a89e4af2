import { describeError, type Job, type Replay } from "@conun/sdk";

/** How a local run compares with the result that workers have published. */
export interface ReplayMatch {
  /** Undefined if the two were not compared. */
  readonly matches?: boolean;
  readonly text: string;
}

/** Compares exit code, steps and output, without running the task again. Of a long task, it compares the first segment. */
export async function compareReplay(job: Job, replay: Replay, signal: AbortSignal): Promise<ReplayMatch> {
  try {
    const found = await job.recheck(replay.task, { segment: true, run: async () => replay, signal });
    if (found === undefined) return { text: "there is none" };
    if (found.isEqual) return { matches: true, text: "matches the local run" };
    return { matches: false, text: `differs from the local run, and is ${found.final ? "final" : "not final yet"}` };
  } catch (error) {
    signal.throwIfAborted();
    const { code, message } = describeError(error);
    const why = code === "JOB_NOT_PROVABLE" ? "`conun job get --check 1` checks container and private jobs" : message;
    return { text: `not compared: ${why}` };
  }
}
