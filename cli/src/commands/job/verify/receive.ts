import {
  type Address,
  type CheckProgress,
  describeError,
  type Job,
  type JobId,
  type ResultRoot,
  type Settled,
  type TaskResult,
  type WrongResult,
} from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { count, type Row } from "../../../output/output.ts";
import { tellClaims } from "../../dispute/claims.ts";
import type { WaitingOptions } from "../options.ts";
import { recallLiars, rememberLiars } from "../record/liars.ts";
import { outcome } from "../results/results.ts";
import { settledBy, takeLeave } from "../settle/leaving.ts";
import type { JobScreen } from "../track/follow.ts";
import { Objections } from "./objections.ts";

/** Who gets the results. */
export interface Taker {
  /** Called again for a task whose result has changed. */
  write(result: TaskResult): Promise<void>;
  /** Every task has one; windows may still run. */
  whole?(): Promise<void>;
}

/** What this machine has found out about a job's results. Counts are of tasks. */
export interface Checked extends Pick<CheckProgress, "recomputed" | "corrected" | "unchecked"> {
  /** Owners of the workers who lied. */
  readonly liars: readonly Address[];
}

export interface Received {
  readonly checked: Checked;
  /** Undefined unless the job is ours, and was waited for to its end. */
  readonly settled: Settled | undefined;
  /** Unix seconds at which the results are final; undefined if they are. */
  readonly windowEnd: number | undefined;
}

export interface Receiving extends WaitingOptions {
  /** Whether the command has another job to post or to wait for after this one. */
  readonly goesOn?: boolean;
  /** The retry that the command has just posted. */
  readonly retried?: Job;
}

/** Wrong tasks that a warning names. */
const NAMED = 10;

/**
 * Hands results on as soon as they are revealed and checked, challenges wrong ones, and says when the requester can go. Then it
 * waits until they are final, unless it is to end `early`, settles the job if it is `ours`, and opens our pledges.
 */
export async function receive(
  screen: JobScreen,
  conun: Conun,
  job: Job,
  taker: Taker,
  { ours, signs, goesOn = false, ...options }: Receiving & { readonly ours: boolean; readonly signs: boolean },
): Promise<Received> {
  const over = new AbortController();
  const signal = AbortSignal.any([screen.context.signal, over.signal]);
  const context = { ...screen.context, signal };
  const waiting = { timeouts: { total: options.timeout }, signal };
  const objections = new Objections(screen, conun, job, { signs, maxCoins: options.maxCoins }, signal);
  const liars = new Set(await recallLiars(job.id));
  /** Jobs that ran tasks of it again. */
  const reposts = new Set<JobId>();
  const failures = new Set<number>();
  const whole = Promise.withResolvers<void>();
  let progress: CheckProgress | undefined;
  /** Files are written one after another. */
  let writing: Promise<unknown> = Promise.resolve();
  const inTurn = (write: () => Promise<void> | undefined): Promise<unknown> => {
    writing = writing.then(write);
    writing.catch(() => undefined); // whoever comes next hears of it
    return writing;
  };

  const onProgress = (now: CheckProgress): void => {
    if (now.trouble !== undefined && progress?.trouble === undefined) {
      screen.note(`warning: results cannot be checked on this machine: ${describeError(now.trouble).message}`);
    }
    progress = now;
    screen.checked(now);
    if (now.isComplete) whole.resolve();
  };
  const onWrong = (wrong: readonly WrongResult[]): void => {
    for (const { owner } of wrong) liars.add(owner);
    void inTurn(() => rememberLiars(job.id, [...liars]));
    screen.note(liesText(wrong));
    objections.add(wrong);
  };
  const read = async (): Promise<void> => {
    const roots = new Map<string, ResultRoot>();
    const check = {
      share: options.check,
      liars: [...liars],
      onProgress,
      onWrong,
      onRecompute: () => screen.checking(),
    };
    for await (const result of job.results({ ...waiting, final: false, check })) {
      const { batch, root, repost } = result;
      if (repost !== undefined) reposts.add(repost);
      if (repost !== undefined && result.check === "corrected") {
        screen.note(`warning: task ${result.index} had a wrong result in job ${repost}; computing it locally instead`);
      }
      const place = `${repost} ${batch}`;
      if ((roots.get(place) ?? root) !== root && result.check !== "corrected") {
        screen.note(`warning: the result of batch ${batch} was replaced by another worker's`);
      }
      roots.set(place, root);
      if (outcome(result) === "ok") failures.delete(result.index);
      else failures.add(result.index);
      await inTurn(() => taker.write(result));
    }
  };
  const settle = async (): Promise<Settled | undefined> => {
    const sending = { ...waiting, ...tellClaims(context) };
    if (ours) return job.settle(sending);
    if (signs) await job.claimRewards({ ...sending, wait: true });
    return undefined;
  };
  const stays = options.early !== true;
  const leave = async (): Promise<Pick<Received, "settled" | "windowEnd">> => {
    await whole.promise;
    await inTurn(() => taker.whole?.());
    await objections.idle();
    const checked = () => progress as CheckProgress;
    const leaving = { ours, stays, checked, failed: () => failures.size, goesOn, reposts };
    const windowEnd = await takeLeave(context, conun, job, leaving).catch((error: unknown) => {
      if (!stays || signal.aborted) throw error;
      screen.note(
        `warning: all results have arrived, but keep this command running to get the unspent budget back: ${describeError(error).message}`,
      );
      return undefined;
    });
    if (!goesOn) screen.finalAt = windowEnd && settledBy(conun.client, windowEnd);
    await objections.idle();
    return stays || windowEnd === undefined ? ended : { settled: undefined, windowEnd };
  };
  const ended = Promise.all([read(), settle()]).then(async ([, settled]) => {
    await objections.end();
    // The job may have been settled before its tasks were posted again.
    const isBehind = reposts.size > 0 && settled?.repost === undefined;
    return { settled: isBehind ? await settle() : settled, windowEnd: undefined };
  });

  try {
    const end = await Promise.race([ended, leave()]);
    await writing;
    const { recomputed = 0, corrected = 0, unchecked = 0 } = progress ?? {};
    return { ...end, checked: { recomputed, corrected, unchecked, liars: [...liars] } };
  } finally {
    over.abort();
    await Promise.allSettled([objections.end(), writing]);
  }
}

function liesText(wrong: readonly WrongResult[]): string {
  const owners = [...new Set(wrong.map(({ owner }) => owner))];
  const tasks = [...new Set(wrong.flatMap((one) => one.tasks))].sort((a, b) => a - b);
  const named = `${tasks.slice(0, NAMED).join(", ")}${tasks.length > NAMED ? ", ..." : ""}`;
  const which = tasks.length === 0 ? "" : ` for ${count(tasks.length, "task")} (${named})`;
  const who = `${owners.length === 1 ? "worker" : "workers"} ${owners.join(", ")}`;
  return `warning: ${who} returned wrong results${which}. All their tasks are recomputed locally, so your results are correct.`;
}

/** What was checked, in a summary. */
export function checkedRows({ recomputed, corrected, unchecked, liars }: Checked): Row[] {
  const not = unchecked === 0 ? "" : `; ${unchecked} could not be checked`;
  return [
    ["checked", `${count(recomputed, "task")} recomputed locally${not}`],
    ["corrected", corrected === 0 ? undefined : `${count(corrected, "wrong result")}, from ${liars.join(", ")}`],
  ];
}
