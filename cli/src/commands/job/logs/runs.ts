import { ConunError, type Job } from "@conun/sdk";
import { getDirectory } from "@conun/sdk/internal/pools";
import type { Row } from "../../../output/output.ts";
import { readRecord } from "../record/record.ts";
import { endText, type LogEnd } from "./text.ts";

/** Names by operator, in lower case. Only a closed network has them. */
export async function machineNames({ client }: Job, signal: AbortSignal): Promise<Map<string, string>> {
  const { machines = [], formerMachines = [] } = (await getDirectory(client, { signal }).catch(() => undefined)) ?? {};
  return new Map([...formerMachines, ...machines].map(({ operator, name }) => [operator, name]));
}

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
  const machines = runs.length === 0 ? new Map() : await machineNames(job, signal);
  return { runs, rows: runs.map((run) => [run.purpose === "task" ? "run" : run.purpose, endText(run, machines)]) };
}
