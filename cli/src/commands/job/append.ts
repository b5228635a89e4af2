/** `conun job map --append`: in a trusted lab, a streamed map takes further tasks on its standard input. */

import type { Job, LoadedProgram, RunSummary } from "@conun/sdk";
import { assuranceOfAll } from "@conun/sdk/internal/status";
import { canAppend, StreamEngine, type StreamParts } from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import { decodeContainerProgram, encodeContainerProgram } from "@conun/sdk/runtimes";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { readRequests, tellFailure } from "./append-requests.ts";
import { estimateOptions, type JobOptions, type WaitingOptions } from "./options.ts";
import { agreeOnBudget } from "./plan/budget.ts";
import { warnOnce } from "./plan/warnings.ts";
import { repostOptions } from "./reposts.ts";
import { waitFor } from "./results/collect.ts";
import { disputedFailure } from "./results/guarantee.ts";
import { assuranceFields, evidenceText, forgeriesText } from "./results/summary.ts";
import { progressEvents, tell, tellResult, usageFields } from "./stream-events.ts";
import type { Reader } from "./stream-reader.ts";
import { forgetJob } from "./submit/unfinished.ts";
import { showRun } from "./track/run.ts";

type Link = NonNullable<JobOptions["inStream"]>;

export type AppendOptions = JobOptions & WaitingOptions & { readonly append?: string; readonly ownProcess?: true };

/** Whether the options apply to the run of one job on the market. */
const isForOneJob = ({ check, timeout, final, prepaid }: AppendOptions): boolean =>
  check !== undefined || timeout !== undefined || final === true || prepaid === true;

/** Workers keep a process for each program, so a variable with the stream's id keeps the processes of streams apart. */
export async function withOwnProcess(
  { signal }: Context,
  conun: Conun,
  loaded: LoadedProgram,
  { append, ownProcess }: AppendOptions,
): Promise<LoadedProgram> {
  if (append === undefined || !ownProcess || loaded.traits.isDeterministic) return loaded;
  const program = decodeContainerProgram(loaded.bytes);
  const environment = { ...program.environment, CONUN_STREAM: append };
  const { name, publish } = loaded;
  return conun.load(
    { name, bytes: encodeContainerProgram({ ...program, environment }), ...(publish && { publish }) },
    signal,
  );
}

/** Undefined unless the command takes further tasks. Options that apply to one job's run keep their meaning that way. */
export async function appendingLink(
  { signal }: Context,
  { client }: Conun,
  program: LoadedProgram,
  options: AppendOptions,
): Promise<Link | undefined> {
  const { append } = options;
  if (append === undefined) return undefined;
  if (!/^[0-9a-f]{20}$/.test(append)) throw cliError("USAGE", "--append takes 20 hexadecimal digits in lower case.");
  if (isForOneJob(options)) return undefined;
  const isStream = await canAppend(client, program, { ...estimateOptions(options), signal });
  return isStream ? { id: append } : undefined;
}

interface Appending {
  readonly conun: Conun;
  readonly program: LoadedProgram;
  readonly first: Job;
  readonly link: Link;
  readonly reader: Reader;
  /** The folder below which the files of tasks are saved. */
  readonly saveIn: string | undefined;
  /** Called as soon as the reader may append. */
  readonly announce: () => Promise<void>;
}

/** Runs the first job and all appended tasks. @returns False if the reader has cancelled them. */
export async function appendTo(context: Context, parts: Appending, options: AppendOptions): Promise<boolean> {
  const { conun, program, first, link, reader } = parts;
  const invalid = new AbortController();
  const signal = AbortSignal.any([context.signal, reader.gone, invalid.signal]);
  const onWarning = warnOnce(context);
  // Plans and verdicts would repeat every few seconds.
  const note: Context["out"]["note"] = (line, kind) => void (kind === undefined && context.out.note(line));
  const quiet = { ...context, yes: true, out: { ...context.out, note } };
  const announced = Promise.withResolvers<void>();
  let total: RunSummary | undefined;
  const engine = new StreamEngine({
    conun,
    program,
    options: { ...estimateOptions(options), stream: link, onWarning, signal },
    plan: (inputs, budget) => {
      const known = { taskCount: inputs.length, onWarning, mayPostEarly: true };
      return agreeOnBudget({ ...quiet, signal }, conun, program, () => inputs, { ...options, budget }, known);
    },
    follow: async (job, following) => {
      await announced.promise;
      const summary = await follow(job === first ? context : quiet, conun, job, following, options);
      total = total === undefined ? summary : together(total, summary);
      return summary;
    },
    onPosted: (job) => void (job !== first && tell(context, { event: "appended", jobId: job.id })),
    onResult: (result) => tellResult({ ...context, signal }, result, parts.saveIn),
    onFailed: (index, cause) => signal.aborted || tellFailure(context, index, cause),
  });
  engine.adopt(first);
  readRequests({ reader, target: engine, name: program.name, invalid }, options);
  await parts.announce().catch((error: unknown) => invalid.abort(error));
  announced.resolve();
  await engine.done.catch(() => undefined);
  await forgetJob(first.id);
  await tell(context, { event: "cost", ...engine.cost });
  if (reader.gone.aborted) return false;
  await engine.done;
  await tell(context, {
    event: "done",
    checked: total?.checked,
    evidence: total && evidenceText(total),
    ...(total && assuranceFields(total)),
    ...usageFields(context, engine.cost.spent),
  });
  return true;
}

async function follow(
  given: Context,
  conun: Conun,
  job: Job,
  { onResult, signal }: Parameters<StreamParts["follow"]>[1],
  options: AppendOptions,
): Promise<RunSummary> {
  const context = { ...given, signal };
  const bar = progressEvents(context);
  const write: typeof onResult = async (result) => (result.doubt === "unverified" ? undefined : onResult(result));
  const sink = { write, waits: true, streams: true, showsLogs: true };
  const settings = { ...options, repost: repostOptions(context, options), hasTrial: true };
  const summary = await waitFor(context, conun, job, { ours: true, bar }, (screen) =>
    showRun(screen, conun, job, sink, settings),
  );
  if (summary.forgeries.detected > 0)
    context.out.note(`warning: ${forgeriesText(summary.forgeries, wordsFor(context))}`);
  const disputed = disputedFailure(job.id, summary);
  if (disputed !== undefined) throw disputed;
  return summary;
}

/** As much of two summaries as their evidence needs. */
const together = (a: RunSummary, b: RunSummary): RunSummary => ({
  ...b,
  results: a.results + b.results,
  bought: a.bought + b.bought,
  assurance: assuranceOfAll([a.assurance, b.assurance]),
  audits: { drawn: a.audits.drawn + b.audits.drawn, answered: a.audits.answered + b.audits.answered },
  verdicts: [...a.verdicts, ...b.verdicts],
  checked: {
    recomputed: a.checked.recomputed + b.checked.recomputed,
    corrected: a.checked.corrected + b.checked.corrected,
    unchecked: a.checked.unchecked + b.checked.unchecked,
    liars: [...new Set([...a.checked.liars, ...b.checked.liars])],
  },
});
