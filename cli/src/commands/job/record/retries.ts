import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import type { Hex, Job, TaskResult } from "@conun/sdk";
import { type Conun, writePrivate } from "@conun/sdk/node";
import { withReposted } from "../reposts.ts";
import type { Received, Taker } from "../verify/receive.ts";
import { jobFile } from "./job-file.ts";

/** A job that runs some tasks of another one again. */
export interface Retry {
  readonly jobId: Hex;
  /** By each of its tasks, which one that is of the first job. */
  readonly tasks: readonly number[];
}

/** The retries of a job that were posted on this machine, the first one first. */
export async function recallRetries(jobId: string): Promise<readonly Retry[]> {
  return JSON.parse(await readFile(jobFile(jobId, "retries.json"), "utf8").catch(() => "[]")) as Retry[];
}

/** From now on, whichever command fetches the job's results takes those of these tasks from the retry. */
export async function rememberRetry(jobId: string, retry: Retry): Promise<void> {
  const others = (await recallRetries(jobId)).filter((one) => one.jobId !== retry.jobId);
  await writePrivate(jobFile(jobId, "retries.json"), JSON.stringify([...others, retry]), true);
}

/** Keeps where a job's results go, so that those of a retry join them. */
export async function rememberFolder(jobId: string, folder: string): Promise<void> {
  await writePrivate(jobFile(jobId, "folder"), resolve(folder), true);
}

export async function recallFolder(jobId: string): Promise<string | undefined> {
  return readFile(jobFile(jobId, "folder"), "utf8").catch(() => undefined);
}

/** A job that gives some of the results of another one, or that job itself. */
export interface Part {
  readonly job: Job;
  /** Its result as that of the first job's task; undefined where a later retry has that task. */
  readonly place: (result: TaskResult) => TaskResult | undefined;
}

/** A job and its retries, in the order in which they were posted. @param retried One of them that is at hand. */
export async function partsOf(conun: Conun, job: Job, signal: AbortSignal, retried?: Job): Promise<readonly Part[]> {
  const retries = await recallRetries(job.id);
  const last = new Map(retries.flatMap((retry) => retry.tasks.map((task) => [task, retry] as const)));
  const parts: Part[] = [{ job, place: (result) => (last.has(result.index) ? undefined : result) }];
  for (const retry of retries) {
    const place = (result: TaskResult): TaskResult | undefined => {
      const index = retry.tasks[result.index];
      return index !== undefined && last.get(index) === retry ? { ...result, index } : undefined;
    };
    if (retry.jobId === retried?.id) parts.push({ job: retried, place });
    else parts.push({ job: await withReposted(conun, await conun.attach(retry.jobId, { signal })), place });
  }
  return parts;
}

/** Writes the results of a part as those of the first job. */
export function placed({ place }: Part, taker: Pick<Taker, "write">): Pick<Taker, "write"> {
  return {
    write: async (result) => {
      const own = place(result);
      if (own !== undefined) await taker.write(own);
    },
  };
}

/**
 * Takes the results of all parts, and adds up what they cost. Only the last one is waited for until it is final, so that no
 * result waits for the window of another.
 *
 * @param final Whether the others are taken once more in the end, if they were not final.
 */
export async function takeAll<T extends Partial<Received>>(
  parts: readonly Part[],
  take: (part: Part, isLast: boolean) => Promise<T>,
  final: boolean,
): Promise<T> {
  const taken: T[] = [];
  for (const part of parts) taken.push(await take(part, part === parts.at(-1)));
  for (const [at, part] of parts.entries()) {
    if (final && taken[at]?.windowEnd !== undefined) taken[at] = await take(part, true);
  }
  return taken.reduce((sum, next) => {
    const ends = [sum.windowEnd ?? [], next.windowEnd ?? []].flat();
    const [paid, checked] = [sum.settled, sum.checked];
    return {
      ...next,
      windowEnd: ends.length === 0 ? undefined : Math.max(...ends),
      settled: paid &&
        next.settled && {
          ...paid,
          spent: paid.spent + next.settled.spent,
          refunded: paid.refunded + next.settled.refunded,
        },
      checked: checked &&
        next.checked && {
          recomputed: checked.recomputed + next.checked.recomputed,
          corrected: checked.corrected + next.checked.corrected,
          unchecked: checked.unchecked + next.checked.unchecked,
          liars: [...new Set([...checked.liars, ...next.checked.liars])],
        },
    };
  });
}
