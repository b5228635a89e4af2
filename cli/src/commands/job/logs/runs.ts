import { ConunError, type Job } from "@conun/sdk";
import { readNames } from "@conun/sdk/internal/status";
import type { Row } from "../../../output/output.ts";
import { readRecord } from "../record/record.ts";
import { endText, type LogEnd } from "./text.ts";

/** How the runs of a task have ended. There are none if its logs cannot be read. */
export async function finishedRuns(
  job: Job,
  task: number,
  signal: AbortSignal,
): Promise<{ readonly runs: readonly LogEnd[]; readonly rows: readonly Row[] }> {
  const runs: LogEnd[] = [];
  try {
    const { retries } = await readRecord(job.id);
    for await (const entry of job.logs({ task, text: false, retries, signal })) {
      if (entry.kind === "end") runs.push(entry);
    }
  } catch (error) {
    if (signal.aborted || !(error instanceof ConunError)) throw error;
  }
  if (runs.length === 0) return { runs, rows: [] };
  const names = await readNames(job.client, signal);
  return { runs, rows: runs.map((run) => [run.purpose === "task" ? "run" : run.purpose, endText(run, names)]) };
}
