/** How the warnings in the logs of successful tasks are shown. */
import type { RunSummary } from "@conun/sdk";
import { COMMAND } from "../../../name.ts";
import { shortId } from "../job-id.ts";
import { readRecord } from "../record/record.ts";
import { inputIndex } from "../record/task-numbers.ts";

type Logged = NonNullable<RunSummary["logged"]>[number];

/** A summary's warnings, with the task numbers that `job logs` takes, and messages that name this command. */
export async function loggedIn(jobId: string, { logged = [] }: Pick<RunSummary, "logged">): Promise<Logged[]> {
  if (logged.length === 0) return [];
  const record = await readRecord(jobId);
  return logged.map((one) => {
    const task = inputIndex(record, one.task);
    const command = `${COMMAND} job logs ${shortId(jobId)} ${task}`;
    return { ...one, task, message: `${one.message}: "${one.line}" (see \`${command}\`)` };
  });
}
