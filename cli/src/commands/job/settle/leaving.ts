import { setTimeout as sleep } from "node:timers/promises";
import {
  type CheckProgress,
  type Job,
  type JobId,
  LOCAL_CHAIN_ID,
  type Progress,
  sameAddress,
  wasPrepaid,
} from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { hasMembers } from "@conun/sdk/protocol";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";
import { lastWindowEnd } from "../track/window.ts";

/** Seconds after a window in which workers settle and send back the rest. */
const SETTLING = { quick: 30, elsewhere: 300 } as const;
/** Timers take no more. */
const LONGEST_MS = 2 ** 31 - 1;

/** How a job stands whose results are all here. */
export interface Standing {
  readonly jobId: string;
  readonly checked: CheckProgress;
  /** Tasks that ended with a trap or an exit code other than 0. */
  readonly failed: number;
  /** Unix seconds by which workers are paid. */
  readonly paidBy: number;
  /** Who brings back the rest of the budget; undefined if it is not ours to care for. */
  readonly rest: "workers" | "requester" | undefined;
  /** Whether the command goes on waiting. */
  readonly stays: boolean;
}

interface Leaving extends Pick<Standing, "stays"> {
  readonly ours: boolean;
  readonly checked: () => CheckProgress;
  readonly failed: () => number;
  /** Whether the command has another job to post or to wait for: nobody is told to go then. */
  readonly goesOn: boolean;
  /** Jobs that ran tasks of it again; they are closed. */
  readonly reposts: ReadonlySet<JobId>;
}

/** "All 12 results are here and checked", as far as that is so. */
function hereText({ results, recomputed, unchecked }: CheckProgress): string {
  const here = results === 1 ? "The result has arrived" : `All ${results} results have arrived`;
  if (unchecked > 0) return `${here}; ${unchecked} could not be checked`;
  if (recomputed === 0) return `${here}, unchecked`;
  return recomputed < results
    ? `${here} and passed spot checks (${recomputed} recomputed)`
    : `${here} and passed a full check`;
}

/** The line that lets a requester go. */
export function leavingText({ jobId, checked, failed, paidBy, rest, stays }: Standing, now: Date = new Date()): string {
  const by = clockText(paidBy, now);
  const go = stays ? "you can exit (ctrl-C)" : "you can exit";
  const money =
    rest === "workers"
      ? `The job settles automatically by ${by}; ${go}.`
      : rest === "requester"
        ? `Workers are paid by ${by}; ${go}, and run \`${COMMAND} job get ${jobId}\` afterwards to refund the unspent budget.`
        : `The job is final by ${by}; ${go}.`;
  return `${hereText(checked)}${failed === 0 ? "" : `; ${count(failed, "task")} failed`}. ${money}`;
}

/** The one time that people are told of a window that ends: results are final by then, and paid. Unix seconds. */
export function settledBy({ chainId, deployment }: Conun["client"], windowEnd: number): number {
  return windowEnd + (chainId === LOCAL_CHAIN_ID || hasMembers(deployment) ? SETTLING.quick : SETTLING.elsewhere);
}

/** A time on this machine's clock, to the next minute; with its day unless that is today. */
export function clockText(seconds: number, now: Date = new Date()): string {
  const time = new Date(Math.ceil(seconds / 60) * 60_000);
  const clock = time.toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit" });
  if (time.toDateString() === now.toDateString()) return clock;
  return `${clock} on ${time.toLocaleDateString("en-GB", { day: "numeric", month: "long" })}`;
}

/**
 * Makes a job whose results are all here independent of this machine, if it is ours, and says so.
 *
 * @returns Unix seconds at which the last window ends; undefined if none runs.
 */
export async function takeLeave(
  context: Context,
  conun: Conun,
  job: Job,
  { ours, stays, checked, failed, goesOn, reposts }: Leaving,
): Promise<number | undefined> {
  const { signal, out } = context;
  const { client } = conun;
  const first = await until(job, () => true, signal);
  if (first.done && reposts.size === 0) return undefined;
  if (first.waiting > 0 && !first.closed && !first.done && stays) {
    const again = "Refuted batches are waiting for another worker, whose results decide who earns the reward";
    out.note(
      `${hereText(checked())}. ${again}; if you exit now, run \`${COMMAND} job get ${job.id}\` later to finish the job.`,
    );
    await claimedOrTired(job, signal);
  }
  if (ours) await job.leave({ signal });
  await until(job, ({ claimed, committed }) => claimed + committed === 0, signal);
  const state = await job.state({ signal });
  let end = (await lastWindowEnd(conun, state, signal)) ?? 0;
  for (const id of reposts) {
    const again = await conun.attach(id, { fromBlock: state.postedBlock, signal });
    end = Math.max(end, (await lastWindowEnd(conun, await again.state({ signal }), signal)) ?? 0);
  }
  if (end === 0) return undefined;
  if (goesOn) return end;
  const isOwnMoney = [...state.payers.keys()].every((payer) => sameAddress(payer, job.spec.requester));
  const isSentBack = ours && isOwnMoney && !(await wasPrepaid(client, state, signal));
  const rest = isSentBack ? "workers" : ours ? "requester" : undefined;
  const paidBy = settledBy(client, end);
  out.note(leavingText({ jobId: job.id, checked: checked(), failed: failed(), paidBy, rest, stays }));
  return end;
}

/** The first progress of which something holds, or the last one. */
async function until(job: Job, holds: (progress: Progress) => boolean, signal: AbortSignal): Promise<Progress> {
  for await (const progress of job.progress({ signal })) if (holds(progress) || progress.done) return progress;
  return job.wait({ signal });
}

/** Waits until no task waits for a worker, for a window's time at most: there may be no honest one. */
async function claimedOrTired(job: Job, signal: AbortSignal): Promise<void> {
  const over = new AbortController();
  const either = AbortSignal.any([signal, over.signal]);
  const tired = sleep(Math.min(LONGEST_MS, job.spec.challengeWindow * 1000), undefined, { signal: either });
  await Promise.race([until(job, ({ waiting }) => waiting === 0, either), tired]).finally(() => over.abort());
}
