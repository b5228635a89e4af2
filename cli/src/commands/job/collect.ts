import {
  ConunError,
  describeError,
  exitCode,
  type Job,
  LOCAL_CHAIN_ID,
  type Settled,
  sameAddress,
  type TaskResult,
} from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { withHint } from "@conun/worker-node/cli";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { conText, pairs } from "../../output/output.ts";
import { argumentText } from "../../output/words.ts";
import { tellClaims } from "../dispute/claims.ts";
import { followProgress } from "./follow.ts";
import { requireOwnIndex, writeIndex } from "./index-file.ts";
import { writeTable } from "./joined.ts";
import { recallNames } from "./names.ts";
import type { WaitingOptions } from "./options.ts";
import { outcome, ResultFolder, taskName, tasksFailed } from "./results.ts";
import { writeRevealed } from "./revealed.ts";
import { forgetJob } from "./unfinished.ts";
import { lastWindowEnd, windowRows } from "./window.ts";

/** What became of a job's results, for programs and for people. */
export interface Collected {
  readonly value: { readonly ok: boolean };
  readonly text: string;
  /** Undefined if all tasks have a result, and none failed. */
  readonly failure: Error | undefined;
}

/** As {@link writeResults}, and shows what became of them. Throws as it, and what failed of the job. */
export async function collect(
  context: Context,
  conun: Conun,
  job: Job,
  out: string,
  options: WaitingOptions,
): Promise<void> {
  const { value, text, failure } = await writeResults(context, conun, job, out, options);
  context.out.result(value, text);
  if (failure !== undefined) throw failure;
}

/**
 * Writes results as they come, settles the job if it is ours, opens our pledges, and sums up. Results that are taken as soon as they are
 * revealed are not settled: it says until when they can be challenged.
 *
 * @returns With `failure`: CliError TASKS_FAILED, ConunError TASKS_UNSOLVED, NO_MATCH.
 * @throws ConunError TIMED_OUT, DETACHED.
 */
export async function writeResults(
  context: Context,
  conun: Conun,
  job: Job,
  out: string,
  options: WaitingOptions,
): Promise<Collected> {
  const tasks = Number(job.spec.taskCount);
  const { revealed = false } = options;
  const signs = options.settle !== false && !revealed;
  const ours = signs && sameAddress(conun.address, job.spec.requester);
  const names = await recallNames(job.id);
  const { settled, folder, windowEnd } = await waitFor(context, conun, job, { ours, revealed, out }, async (signal) => {
    if (names !== undefined) await requireOwnIndex(out);
    const folder = await ResultFolder.open(out, tasks, names);
    const waiting = { timeouts: { total: options.timeout }, signal };
    if (revealed) {
      await writeRevealed(job, folder, waiting);
      return { folder, windowEnd: await lastWindowEnd(conun, await job.state({ signal }), signal) };
    }
    const write = async (either: AbortSignal) => {
      for await (const result of job.results({ ...waiting, signal: either })) await folder.write(result);
    };
    const [, settled] = await together(signal, write, async (either) => {
      const sending = { ...waiting, ...tellClaims(context), signal: either };
      if (ours) return job.settle(sending);
      if (signs) await job.claimRewards({ ...sending, wait: true });
      return undefined;
    });
    return { settled, folder };
  });
  if (names !== undefined) await writeIndex(out, names, folder, await job.state({ signal: context.signal }));
  const table = await writeTable(job.id, folder);
  if (table !== undefined) context.out.note(table);
  if (!revealed) await forgetJob(job.id);
  if (folder.unreadable !== undefined) context.out.note(`warning: ${folder.unreadable}`);
  const { count: written, failed: failures } = folder.outcomes;
  const failed = folder.failures();
  const missing = tasks - written;
  const { spent, refunded } = settled ?? {};
  const value = {
    ok: failures === 0 && missing === 0,
    jobId: job.id,
    out,
    tasks,
    written,
    missing,
    failed,
    spent,
    refunded,
    ...(revealed ? { windowEnd: windowEnd ?? null } : {}),
  };
  const text = pairs([
    ["results", `${written} of ${tasks} in ${out}${failures === 0 ? "" : `, ${failures} of them not ok`}`],
    ...failed.slice(0, 10).map((result) => [`task ${taskName(result)}`, outcome(result)] as const),
    ["spent", settled && conText(settled.spent)],
    ["refunded", settled && conText(settled.refunded)],
    ...(windowEnd === undefined ? [] : windowRows(job, windowEnd)),
  ]);
  const [first] = failed;
  const notOk = first && tasksFailed(first, failures, written, { jobId: job.id });
  return { value, text, failure: missing > 0 ? await job.unsolved(missing, { signal: context.signal }) : notOk };
}

/** Waits for a job of one task and settles it. Throws as {@link collect}. */
export async function settleOne(
  context: Context,
  conun: Conun,
  job: Job,
  options: WaitingOptions,
): Promise<Pick<Settled, "spent" | "refunded"> & { readonly result: TaskResult }> {
  const ended = await waitFor(context, conun, job, { ours: true }, async (signal) => {
    const timeouts = { total: options.timeout };
    const read = async (either: AbortSignal) => {
      let last: TaskResult | undefined;
      for await (const result of job.results({ timeouts, signal: either })) last = result;
      return last;
    };
    const [result, { spent, refunded }] = await together(signal, read, (either) =>
      job.settle({ timeouts, signal: either, ...tellClaims(context) }),
    );
    return { result, spent, refunded };
  });
  const { result, ...bill } = ended;
  if (result === undefined) throw await job.unsolved(1, { signal: context.signal });
  return { result, ...bill };
}

/** A failure while a job goes on, with how to come back to it. */
function left(error: unknown, job: Job, ours: boolean): ConunError {
  const { code, message, hint, exitCode } = describeError(error);
  const settles = ours ? ", which also settles it and gives back what is left of its budget" : "";
  const back = `Job ${job.id} goes on: come back with \`${COMMAND} job get ${job.id} --out FOLDER\`${settles}.`;
  const details = { ...(error instanceof ConunError ? error.details : {}), jobId: job.id };
  return new ConunError({
    code,
    message,
    hint: code === "UNEXPECTED" ? back : `${hint} ${back}`,
    exitCode,
    cause: error instanceof ConunError ? error.cause : error,
    details,
  });
}

/**
 * What ended a posting: if it was sent, with how to come back to the job; if not, an interruption says so, and on the
 * local network an empty account hears how it is funded.
 */
export function postingFailed(
  context: Pick<Context, "signal">,
  { client }: { readonly client: Pick<Conun["client"], "chainId" | "address"> },
  error: unknown,
): unknown {
  const known = error instanceof ConunError ? error : undefined;
  const jobId = known?.details.jobId;
  if (known !== undefined && known.code !== "KEY_REUSED" && typeof jobId === "string") {
    const [get, cancel] = ["get", "cancel"].map((verb) => `\`${COMMAND} job ${verb} ${jobId}\``);
    return withHint(known, `If it stands on the chain, ${get} fetches its results, ${cancel} ends it.`);
  }
  if (context.signal.aborted)
    return cliError("INTERRUPTED", "Interrupted before the job was posted; nothing was spent.");
  const isPoor = known?.code === "BALANCE_TOO_LOW" || known?.code === "GAS_TOO_LOW";
  if (known === undefined || !isPoor || client.chainId !== LOCAL_CHAIN_ID) return error;
  return withHint(known, `The local network gives it CON and coins: ${COMMAND} wallet fund ${client.address}`);
}

/** Runs both; where one fails the other is stopped. */
async function together<A, B>(
  signal: AbortSignal,
  first: (either: AbortSignal) => Promise<A>,
  second: (either: AbortSignal) => Promise<B>,
): Promise<[A, B]> {
  const failed = new AbortController();
  const either = AbortSignal.any([signal, failed.signal]);
  try {
    return await Promise.all([first(either), second(either)]);
  } catch (error) {
    failed.abort(error);
    throw error;
  }
}

/** Shows progress while something is awaited; whatever ends that early leaves the job running and says how to come back. */
async function waitFor<T>(
  context: Context,
  conun: Conun,
  job: Job,
  { ours, revealed = false, out }: { readonly ours: boolean; readonly revealed?: boolean; readonly out?: string },
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const end = new AbortController();
  const either = AbortSignal.any([context.signal, end.signal]);
  // What goes wrong there ends the work, too, which says how to come back.
  const progress = followProgress(context, conun, job, !revealed, either).catch(() => undefined);
  try {
    return await work(context.signal);
  } catch (error) {
    if (!context.signal.aborted) throw left(error, job, ours);
    const to = out === undefined ? "" : ` --out ${argumentText(out)}`;
    throw new ConunError({
      code: "DETACHED",
      message: `Detached from job ${job.id}; it goes on.`,
      hint: `Fetch its results with \`${COMMAND} job get ${job.id}${to}\`, or end it with \`${COMMAND} job cancel ${job.id}\`.`,
      exitCode: exitCode.detached,
    });
  } finally {
    end.abort();
    await progress;
  }
}
