import { hash } from "node:crypto";
import { describeError, type Job, type Replay } from "@conun/sdk";
import { megabytes } from "@conun/sdk/internal/node";
import type { Row } from "../../../output/output.ts";
import { quoted } from "../../../output/words.ts";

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

/** @param ending How the local run has ended. */
export const replayRows = ({ steps, output, largeOutputBytes }: Replay, ending: string): Row[] => [
  ["local run", `${ending}, ${steps} steps`],
  largeOutputBytes === undefined ? ["output SHA-256", hash("sha256", output)] : ["output", megabytes(largeOutputBytes)],
];

export const replayLog = ({ log }: Replay): string => quoted(log) || "it wrote nothing to standard error";
