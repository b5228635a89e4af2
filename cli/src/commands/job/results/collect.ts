import { Farewell, withHint } from "@conun/cli-kit/internal";
import {
  ConunError,
  describeError,
  exitCode,
  type Job,
  LOCAL_CHAIN_ID,
  type RunSummary,
  sameAddress,
  type TaskResult,
} from "@conun/sdk";
import type { ClientDeployment, RetryPolicy } from "@conun/sdk/internal";
import { LeftCheckpoints } from "@conun/sdk/internal/node";
import { readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { labRunRows, labUncheckedRows } from "../../../lab/summary.ts";
import { wordsFor } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { pairs, type Row } from "../../../output/output.ts";
import type { ProgressBar } from "../../../output/progress.ts";
import { getCommandText, shortId } from "../job-id.ts";
import { loggedIn } from "../logs/logged.ts";
import type { WaitingOptions } from "../options.ts";
import { readRecord } from "../record/record.ts";
import { clockText, settledBy } from "../settle/leaving.ts";
import { forgetJob } from "../submit/unfinished.ts";
import { JobScreen } from "../track/follow.ts";
import { type ResultSink, type RunSettings, showRun } from "../track/run.ts";
import { Delivery, type DeliveryOptions } from "./delivery.ts";
import { finalityOf } from "./finality.ts";
import { disputedFailure, guaranteeText } from "./guarantee.ts";
import { type CostOf, costsIn } from "./index-file.ts";
import { NotFinalFolder } from "./not-final.ts";
import type { ResultWriter } from "./results.ts";
import { assuranceRow, disputesText, forgeriesText, runRows, speedOf, speedText, windowRows } from "./summary.ts";

/** What became of a job's results, for programs and for people. */
export interface Collected {
  readonly value: { readonly ok: boolean; readonly final: boolean };
  readonly text: string;
  /** The rows of that text. */
  readonly rows: readonly Row[];
  readonly writer: ResultWriter;
  /** Tasks whose checks could not be computed. */
  readonly unchecked: number;
  /** Unix seconds at which the last challenge window ends; undefined if the results are final. */
  readonly windowEnd: number | undefined;
  /** Undefined if all tasks have a result, and none failed. */
  readonly failure: Error | undefined;
}

export interface Receiving extends RunSettings, DeliveryOptions {
  /** `performance.now()` at the start of the command that posted the job. */
  readonly since?: number;
  /** Of a run that has already checked and settled the job. Its results are then only downloaded. */
  readonly summary?: RunSummary | undefined;
  /** As the runner's policy; `post` also gets the writer of the earlier results. */
  readonly retry?: Omit<RetryPolicy, "post"> & {
    readonly post: (tasks: readonly number[], writer: ResultWriter) => Promise<Job | undefined>;
  };
}

/** As {@link writeResults}, and shows what became of them. Throws as it, and what failed of the job. */
export async function collect(
  context: Context,
  conun: Conun,
  job: Job,
  out: string,
  options: Receiving,
): Promise<void> {
  const { value, text, failure } = await writeResults(context, conun, job, out, options);
  context.out.result(value, text);
  if (failure !== undefined) throw failure;
}

/**
 * Writes results as {@link showRun} gives them, and sums up. Those that are taken as soon as they are `revealed` are neither
 * checked nor settled: it says until when they can be challenged.
 *
 * @returns With `failure`: CliError TASKS_FAILED, ConunError TASKS_UNSOLVED, NO_MATCH.
 * @throws ConunError TIMED_OUT, DETACHED.
 */
export async function writeResults(
  context: Context,
  conun: Conun,
  job: Job,
  out: string,
  options: Receiving,
): Promise<Collected> {
  const words = wordsFor(context);
  const { revealed = false, retry, earlier, isEarlier = false } = options;
  const signs = options.settle !== false && !revealed;
  const ours = signs && sameAddress(conun.address, job.spec.requester);
  const { dishonest = [] } = await readRecord(job.id);
  const explain = (error: unknown): ConunError => left(error, job, ours);
  const guarantee = await job.guarantee(context).catch((error: unknown) => Promise.reject(explain(error)));
  const isTrusted = guarantee.kind === "pool";
  const poolNames = await readNames(job.client, undefined);
  const trust = isTrusted ? guaranteeText(guarantee, job.spec, poolNames) : undefined;
  const { signal } = context;
  const tasks = Number(job.spec.taskCount);
  await using delivery = await Delivery.open(context, { id: job.id, tasks, trust, out, explain }, options);
  const { folder, recorder } = delivery;
  /** The job as the runner follows it: its state is already read. */
  let source = job;
  const costs = async (): Promise<CostOf> => costsIn(await source.state({ signal }));
  const { writer, summary, screen } = await waitFor(context, conun, job, { ours, out }, async (screen) => {
    const writer = await delivery.openWriter();
    writer.downloads = { signal, onProgress: screen.transferring };
    // Unchecked results never replace a file.
    const files = revealed ? undefined : new NotFinalFolder(job, folder, writer, screen, isTrusted);
    const sink: ResultSink = {
      streams: true,
      // Programs that read JSON show warnings from the notes.
      showsLogged: context.out.format !== "json" && !isEarlier,
      indexOf: (task) => writer.indexOf(task),
      earlierRoot: recorder?.rootOf.bind(recorder),
      write: async (delivered, from) => {
        if (from.id === job.id) source = from;
        const result = delivery.place(writer, delivered);
        if (result === undefined) return;
        await recorder?.noteSource(result, from.id);
        return files === undefined ? writer.write(result) : files.write(result, from);
      },
      finalCommand: () => (files?.isMarked === true && !isTrusted ? files.finalCommand : undefined),
      complete: async () => (files?.isMarked === true ? delivery.writeLists(screen.context, writer, costs) : undefined),
      retry: retry && { ...retry, post: (tasks) => screen.alone(() => retry.post(tasks, writer)) },
    };
    if (options.summary !== undefined) {
      for await (const result of job.results({ check: false, stream: true, signal })) await sink.write(result, job);
    }
    const summary = options.summary ?? (await showRun(screen, conun, job, sink, options));
    const isDisputed = disputedFailure(job.id, summary) !== undefined;
    const isFinal = finalityOf(summary).final;
    if (isFinal) await files?.end();
    const status = isFinal ? "final" : "checked";
    if (!revealed) await recorder?.end(isDisputed ? undefined : status, trust, await costs());
    return { writer, summary, screen };
  });
  const windowEnd = Math.max(summary.windowEnd ?? 0, earlier?.windowEnd ?? 0) || undefined;
  const reused = writer.reused.size;
  const run = revealed ? undefined : summary;
  const delivered = await delivery.finish(context, writer, costs);
  if (!revealed) await forgetJob(job.id);
  const { spent, refunded } = run?.settled ?? {};
  const { since } = options;
  const secondsUntil = (time: number | undefined): number | undefined =>
    since === undefined || time === undefined ? undefined : (time - since) / 1000;
  const speed = run && speedOf(run, secondsUntil(screen.completedAt));
  const disputed = disputedFailure(job.id, summary, out);
  const logged = await loggedIn(job.id, summary);
  const value = {
    ok: delivered.isOk && disputed === undefined,
    jobId: job.id,
    guarantee,
    ...(isTrusted && { verdicts: summary.verdicts }),
    ...delivered.value,
    ...(logged.length > 0 && { logged }),
    spent,
    refunded,
    checked: run?.checked,
    assurance: summary.assurance,
    audits: summary.audits,
    boughtChecks: run?.bought,
    forgeries: run?.forgeries,
    cost: run?.cost,
    ...speed,
    ...finalityOf({ ...summary, windowEnd }),
    ...(isTrusted && revealed && { final: false }),
  };
  const finalBy = (end: number): Row => ["final by", clockText(settledBy(conun.client, end))];
  const marketRows = (): Row[] => [
    ["guarantee", guaranteeText(guarantee, job.spec, poolNames)],
    ...(run === undefined ? [assuranceRow(summary, reused)] : runRows(job.id, run, dishonest.length > 0, reused)),
    ...(windowEnd === undefined ? [] : revealed ? windowRows(job, windowEnd) : [finalBy(windowEnd)]),
  ];
  const labRows = (): Row[] => {
    if (run === undefined) return labUncheckedRows(job.id, windowEnd);
    const final = windowEnd === undefined || isTrusted ? [] : [finalBy(windowEnd)];
    return [...labRunRows(job.id, run, dishonest.length > 0), ...final];
  };
  const rows: Row[] = [
    ...delivered.rows,
    ...logged.map(({ message }): Row => ["warning", message]),
    ...(words.isLab ? labRows() : marketRows()),
  ];
  const { computed } = delivered;
  const unsolved = delivered.unsolved > 0 ? await summary.lastJob.unsolved(delivered.unsolved, { signal }) : undefined;
  const failure = unsolved ?? delivered.missing ?? disputed ?? delivered.failed;
  const headline =
    speed && speedText(computed, speed, words.worker) + disputesText(speed, secondsUntil(screen.disputedUntil));
  const text = headline === undefined || computed === 0 ? pairs(rows) : `${headline}\n${pairs(rows)}`;
  return { value, text, rows, writer, unchecked: summary.checked.unchecked, windowEnd, failure };
}

/**
 * Waits for a job of one task and settles it. Throws as {@link collect}.
 *
 * @param show Gets the result once: as soon as this machine has computed the same, else in the end.
 */
export async function settleOne(
  context: Context,
  conun: Conun,
  job: Job,
  options: WaitingOptions,
  show: (context: Context, result: TaskResult) => Promise<void>,
): Promise<RunSummary & { readonly result: TaskResult }> {
  let last: TaskResult | undefined;
  let isShown = false;
  const received = await waitFor(context, conun, job, { ours: true }, (screen) => {
    const write = async (result: TaskResult): Promise<void> => {
      last = result;
      if (isShown || (result.check !== "recomputed" && result.check !== "corrected")) return;
      isShown = true;
      await screen.alone(() => show(screen.context, result));
    };
    return showRun(screen, conun, job, { write, waits: true, streams: context.out.format !== "json" }, options);
  });
  await forgetJob(job.id);
  const forgeries = forgeriesText(received.forgeries, wordsFor(context));
  if (forgeries !== undefined) context.out.note(`warning: ${forgeries}`);
  if (last === undefined) throw await job.unsolved(1, { signal: context.signal });
  const checkpoints = new LeftCheckpoints();
  checkpoints.add(last);
  const leftFiles = checkpoints.describe(job.id);
  if (leftFiles !== undefined) context.out.note(leftFiles);
  if (!isShown) {
    await show(context, last).catch((error: unknown) => {
      throw left(error, job, false);
    });
  }
  return { ...received, result: last };
}

/** A failure while a job goes on, with how to come back to it. */
export function left(error: unknown, job: Pick<Job, "id">, ours: boolean): ConunError {
  const { code, message, hint, exitCode } = describeError(error);
  const settles = ours ? ", which also settles it and refunds the unspent budget" : "";
  const get = `\`${COMMAND} job get ${job.id} --out FOLDER\`${settles}`;
  const back = `Job ${job.id} is still running: resume with ${get}.`;
  const kept = `Job ${job.id} is not affected: fix the cause, then fetch its results with ${get}.`;
  const hints: Record<string, string> = {
    DISK_FULL: kept,
    WRITE_FAILED: kept,
    UNEXPECTED: back,
    JOB_PRIVATE: hint,
    JOB_UNKNOWN: hint,
    TRIAL_FAILED: hint,
    INVITATION_REFUSED: `${hint} With a valid one, fetch what has finished with ${get}.`,
  };
  const details = { ...(error instanceof ConunError ? error.details : {}), jobId: job.id };
  return new ConunError({
    code,
    message,
    hint: hints[code] ?? `${hint} ${back}`,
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
  {
    client,
  }: { readonly client: Pick<Conun["client"], "chainId" | "address"> & { readonly deployment?: ClientDeployment } },
  error: unknown,
): unknown {
  const known = error instanceof ConunError ? error : undefined;
  const jobId = known?.details.jobId;
  if (
    known !== undefined &&
    known.code !== "KEY_REUSED" &&
    known.code !== "TRIAL_FAILED" &&
    typeof jobId === "string"
  ) {
    const [get, cancel] = ["get", "cancel"].map((verb) => `\`${COMMAND} job ${verb} ${jobId}\``);
    return withHint(known, `If the job was posted, ${get} fetches its results and ${cancel} cancels it.`);
  }
  if (context.signal.aborted)
    return cliError("INTERRUPTED", "Interrupted before the job was posted; nothing was spent.");
  const isPoor = known?.code === "BALANCE_TOO_LOW" || known?.code === "GAS_TOO_LOW";
  if (known === undefined || !isPoor) return error;
  if (client.deployment?.exchange !== undefined) {
    return withHint(
      known,
      `Give a smaller --budget, or get CON from a validator: ${COMMAND} wallet fund ${client.address}`,
    );
  }
  if (client.chainId !== LOCAL_CHAIN_ID) return error;
  return withHint(known, `Get CON and gas from the local network: ${COMMAND} wallet fund ${client.address}`);
}

interface Waiting {
  readonly ours: boolean;
  readonly out?: string;
  readonly bar?: ProgressBar;
}

/** Shows progress while something is awaited; whatever ends that early leaves the job running and says how to come back. */
export async function waitFor<T>(
  context: Context,
  conun: Conun,
  job: Job,
  { ours, out, bar }: Waiting,
  work: (screen: JobScreen) => Promise<T>,
): Promise<T> {
  using screen = new JobScreen(context, conun, bar);
  try {
    return await work(screen);
  } catch (error) {
    if (!context.signal.aborted) throw left(error, job, ours);
    throw detached(job, out, screen.finalAt);
  }
}

/**
 * The end of a command that was interrupted while it waited. Never with exit code 0, which says that it has finished.
 *
 * @param finalAt Unix seconds at which they are, if the requester was told that it can go.
 */
export function detached(
  { id: jobId }: Pick<Job, "id">,
  out: string | undefined,
  finalAt: number | undefined,
): ConunError {
  const get = getCommandText(jobId, out);
  const parts = { code: "DETACHED", exitCode: exitCode.detached, details: { jobId } };
  if (finalAt === undefined) {
    const hint = `Fetch its results with ${get}, or cancel it with \`${COMMAND} job cancel ${shortId(jobId)}\`.`;
    return new ConunError({ ...parts, message: `Detached from job ${jobId}; it keeps running.`, hint });
  }
  const here = out === undefined ? "The result becomes" : `Your results are in ${out}, and become`;
  const hint = `Run ${get} later to see the cost and to replace any refuted result.`;
  return new Farewell({ ...parts, message: `Goodbye. ${here} final by ${clockText(finalAt)} automatically.`, hint });
}
