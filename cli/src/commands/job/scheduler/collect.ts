/** Writes the results of a scheduler's job into a folder. Each is final as it arrives, unless a spot check doubts it. */
import { withHint } from "@conun/cli-kit/internal";
import { hasCode, sum, weiOfThreadMicros } from "@conun/sdk/internal";
import { type CheckTally, NO_CHECKS } from "@conun/sdk/internal/streams";
import { splitOutput } from "@conun/vm/internal/pack";
import type { Context } from "../../../globals.ts";
import { TRUSTED_MACHINES } from "../../../lab/summary.ts";
import { LAB_WORDS } from "../../../lab/words.ts";
import { pairs, type Row } from "../../../output/output.ts";
import { type Collected, left, type Receiving } from "../results/collect.ts";
import { Delivery } from "../results/delivery.ts";
import type { CostOf } from "../results/index-file.ts";
import { outcome, type ResultWriter } from "../results/results.ts";
import { speedText } from "../results/summary.ts";
import { ArrivalScreen } from "./screen.ts";
import {
  type Arrival,
  awaitEnd,
  ENDINGS,
  type Follower,
  failureHint,
  guaranteeFor,
  type ResultSource,
  tallyText,
  trustText,
} from "./source.ts";

interface Writing extends Receiving {
  /** Is called after the job's last result. The results of the retry that it returns go into the same folder. */
  readonly again?: (writer: ResultWriter) => Promise<ResultSource | undefined>;
}

/** Whether a result touches only its own file, so that others can be written meanwhile. */
function isPlain(result: Arrival): boolean {
  if (result.retry !== undefined || result.check === "corrected") return false;
  const { files, folders } = splitOutput(result.output);
  return outcome(result) === "ok" && result.stored === undefined && files.size + folders.length === 0;
}

/** Lets only plain results be written at the same time. */
function inTurn(write: Follower["onResult"]): Follower["onResult"] {
  let written = Promise.resolve();
  return (result) => {
    if (isPlain(result)) return write(result);
    written = written.then(() => write(result));
    return written;
  };
}

function evidenceOf({ isWatched, names }: ResultSource, checks: CheckTally): string {
  if (checks.checked + checks.corrected > 0 || checks.hasPassedEarlier) return tallyText(checks);
  if (names.directory?.trusted !== true) return "no result";
  return isWatched ? "no result by this command; the lab's machines are trusted" : TRUSTED_MACHINES;
}

/** As `writeResults`. */
export async function writeScheduled(
  given: Context,
  job: ResultSource,
  out: string,
  options: Writing,
): Promise<Pick<Collected, "value" | "text" | "rows" | "failure">> {
  const { id, tasks } = job;
  const trust = trustText(job.names, job.isPrivate);
  const explain = (error: unknown): unknown => (job.goesOn() ? left(error, job, false) : error);
  await using delivery = await Delivery.open(given, { id, tasks, trust, out, explain }, options);
  const writer = await delivery.openWriter().catch((error: unknown) => Promise.reject(explain(error)));
  const { recorder } = delivery;
  const costs = new Map<number, bigint>();
  const machines = new Map<number, string>();
  const costOf: CostOf = (task) => costs.get(task);
  // However the command ends, a later one must not reuse what a suspect machine has computed.
  const dropSuspect = async (source: ResultSource): Promise<void> => {
    for (const task of source.checks?.().suspects ?? []) {
      const index = writer.indexOf(task);
      if (index !== undefined) await writer.remove(index, true);
    }
  };
  /** @returns As {@link awaitEnd}. */
  const receive = async (source: ResultSource, showsFailures: boolean): Promise<unknown> => {
    using screen = new ArrivalScreen(given, source.tasks, showsFailures);
    writer.downloads = { signal: given.signal, onProgress: screen.transferring };
    const shown = new Set<number>();
    const write = async (arrived: Arrival): Promise<void> => {
      const result = delivery.place(writer, arrived);
      const isCorrected = arrived.check === "corrected";
      if (result !== undefined) {
        if (result.retry !== undefined) await recorder?.noteJob(result.index, result.retry);
        await writer.write(result, isCorrected || result.retry !== undefined);
        machines.set(result.index, result.machine);
      }
      if (shown.has(arrived.index)) return;
      shown.add(arrived.index);
      costs.set(arrived.index, weiOfThreadMicros(arrived.micros));
      screen.show(result ?? arrived);
    };
    const progress = { onStored: () => screen.draw(), onComputed: screen.showComputed };
    const follower = { ...progress, onResult: inTurn(write), takesCorrections: true };
    const ending = awaitEnd(given, source, { ...options, out }, follower);
    return await ending.finally(async () => {
      await dropSuspect(source);
      for (const [index, result] of recorder?.keepFinal() ?? []) {
        writer.count(index, result);
        costs.set(recorder?.state.entries[index]?.task ?? index, BigInt(result.cost ?? 0));
      }
      await recorder?.end("final", trust, costOf);
    });
  };
  const cause = await receive(job, options.again === undefined);
  if (hasCode(cause, "JOB_PRIVATE", "TRIAL_FAILED")) throw cause;
  const retry = hasCode(cause, "RESULTS_UNVERIFIED") ? undefined : await options.again?.(writer);
  // A retry that ends early leaves the failed results in place, so their error would hide its own.
  const retryCause = retry && (await receive(retry, true));
  if (cause !== undefined && costs.size === 0 && !given.dryRun) throw retryCause ?? cause;

  const delivered = await delivery.finish(given, writer, async () => costOf);
  const checks = (retry ?? job).checks?.() ?? NO_CHECKS;
  const spent = sum([...costs.values(), weiOfThreadMicros(checks.micros)]);
  const seconds = options.since === undefined ? undefined : (performance.now() - options.since) / 1000;
  const speed = { workers: new Set(machines.values()).size, seconds, speedup: undefined };
  const windowEnd = options.earlier?.windowEnd ?? null;
  const early = delivered.unsolved > 0 || !hasCode(cause, ...ENDINGS) ? (cause as Error | undefined) : undefined;
  const value = {
    ...{ ok: delivered.isOk && early === undefined, jobId: id, guarantee: guaranteeFor(job), ...delivered.value },
    ...{ spent, cost: spent, ...speed, final: windowEnd === null, windowEnd },
  };
  const rows: Row[] = [...delivered.rows, ["checked", evidenceOf(job, checks)], ["used", LAB_WORDS.amount(spent)]];
  const text = `${speedText(delivered.computed, speed, LAB_WORDS.worker)}\n${pairs(rows)}`;
  const failed = delivered.failed && withHint(delivered.failed, failureHint(id));
  return { value, text, rows, failure: (retryCause as Error | undefined) ?? early ?? delivered.missing ?? failed };
}

/** As `collect`. */
export async function collectScheduled(
  context: Context,
  job: ResultSource,
  out: string,
  options: Receiving,
): Promise<void> {
  const { value, text, failure } = await writeScheduled(context, job, out, options);
  context.out.result(value, text);
  if (failure !== undefined) throw failure;
}
