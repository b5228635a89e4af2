/** Runs a job with the SDK's runner, and renders its events. */

import {
  type Job,
  type MapOptions,
  NOBODY,
  type PlayedGame,
  type RunSummary,
  runJob,
  type TaskResult,
} from "@conun/sdk";
import type { CheckOptions, RunEvent, RunPolicy } from "@conun/sdk/internal";
import type { Conun } from "@conun/sdk/node";
import { feeCap } from "../../../connect.ts";
import { labLeavingText } from "../../../lab/summary.ts";
import { wordsFor } from "../../../lab/words.ts";
import { quotedEnd } from "../../../output/words.ts";
import { leftAlone } from "../../dispute/challenge.ts";
import { comparisonOf } from "../containers/compare.ts";
import { loggedIn } from "../logs/logged.ts";
import type { WaitingOptions } from "../options.ts";
import { records } from "../record/record.ts";
import { withInputsNamed } from "../record/task-numbers.ts";
import { describeRepost } from "../reposts.ts";
import { leavingText, settledBy } from "../settle/leaving.ts";
import { topUpStarter } from "../submit/top-up.ts";
import { forgetJob } from "../submit/unfinished.ts";
import { disputeWaitText } from "./disputes.ts";
import type { JobScreen } from "./follow.ts";
import { runNotes } from "./run-notes.ts";

/** Where the results go. */
export interface ResultSink extends Pick<CheckOptions, "earlierRoot"> {
  /** Called again for a task whose result has changed. @param source The job or retry that it comes from. */
  write(result: TaskResult, source: Job): Promise<void>;
  /** The number by which the user knows a task, if it is another. */
  indexOf?(task: number): number | undefined;
  /** Every task has a checked result; challenge windows may still run. */
  complete?(): Promise<void>;
  /** After `complete`: the command stays for a dispute that waits for a worker, which may take hours. */
  awaitsDisputes?(): void;
  /** The command that removes the marker of the results folder, if one stays there until the results are final. */
  finalCommand?(): string | undefined;
  /** Whether results are held back until their spot checks have passed, because printed ones cannot be replaced. */
  readonly waits?: boolean;
  /** Whether it downloads large outputs itself. */
  readonly streams?: boolean;
  /** Whether it shows the logs of failed tasks itself. */
  readonly showsLogs?: boolean;
  /** Whether its own summary has the warnings that successful tasks have logged. */
  readonly showsLogged?: boolean;
  /** Spot checks in a pool have ended undecided. If the sink waits, the results concerned follow, marked `unverified`. */
  onDisputed?(): void;
  readonly retry?: RunPolicy["retry"];
}

export interface RunSettings extends WaitingOptions {
  readonly repost?: MapOptions;
  /** Whether a trial in this process tops up the job's starter budget. Otherwise the first successful result does. */
  readonly hasTrial?: boolean;
}

export async function showRun(
  screen: JobScreen,
  conun: Conun,
  job: Job,
  sink: ResultSink,
  settings: RunSettings,
): Promise<RunSummary> {
  const { context } = screen;
  const { client } = conun;
  const { settle = true, confidence, maxCoins, repost, revealed = false, final: stays = false } = settings;
  const comparison = await comparisonOf(job.id, settings, context.signal);
  const policy: RunPolicy = {
    until: revealed ? "revealed" : stays ? "final" : "checked",
    settle,
    check: { share: settings.check, confidence, wait: sink.waits, earlierRoot: sink.earlierRoot, ...comparison },
    challenge: settle && { maxCoins, play: feeCap(context) },
    stream: sink.streams,
    repost,
    retry: sink.retry,
    timeouts: { total: settings.timeout },
  };
  const games = new Map<string, PlayedGame>();
  let hasUnchallenged = false;
  let hasShownLog = sink.showsLogs === true;
  const warn = runNotes(context, client);
  const indexOf = (task: number): number | undefined => sink.indexOf?.(task);
  let mayTopUp = settle && !revealed && settings.hasTrial !== true;
  const write = async (result: TaskResult, source: Job): Promise<void> => {
    await sink.write(result, source);
    if (!hasShownLog && result.log?.length) {
      hasShownLog = true;
      screen.note(`task ${indexOf(result.index) ?? result.index} failed; ${quotedEnd(result.log)}`);
    }
    if (!mayTopUp || result.kind !== "halted" || result.code !== 0) return;
    mayTopUp = false;
    await topUpStarter(context, job);
  };

  let owesDisputeNote = false;
  const explainDisputes = (): void => {
    const text = owesDisputeNote ? disputeWaitText(games.values()) : undefined;
    if (text === undefined) return;
    owesDisputeNote = false;
    screen.note(text);
    // In a long run, a dispute decides how a task goes on.
    if (!isLong) sink.awaitsDisputes?.();
  };

  const onEvent = (event: RunEvent): unknown => {
    switch (event.type) {
      case "progress":
        return screen.progress(event.job, event.progress);
      case "segments":
        return screen.segments(event.job, event.state, event.isRelayed);
      case "queued":
        return screen.queued(event.reason);
      case "waiting":
        screen.withdrawEta();
        return warn(event);
      case "checks":
        return screen.checked(event.checks);
      case "result":
        screen.delivered(event.result, event.job);
        return write(event.result, event.job);
      case "verdict":
        if (event.verdict.outcome === "disputed") sink.onDisputed?.();
        return warn({
          ...event,
          verdict: { ...event.verdict, message: withInputsNamed(event.verdict.message, indexOf) },
        });
      case "wrong": {
        const results = event.results.map((one) =>
          one.jobId === job.id ? { ...one, tasks: one.tasks.map((task) => indexOf(task) ?? task) } : one,
        );
        return warn({ ...event, results });
      }
      case "complete":
        screen.complete();
        owesDisputeNote = true;
        explainDisputes();
        return sink.complete?.();
      case "repost":
        return screen.note(describeRepost(event.repost, wordsFor(context)));
      case "retry":
        return forgetJob(event.job.id);
      case "dispute": {
        const move = event.progress.stage === "playing" ? event.progress.event : undefined;
        if (move?.type === "game") games.set(move.game.id, move.game);
        if (move?.type === "over") games.delete(move.game.id);
        explainDisputes();
        return warn(event);
      }
      case "challenging":
      case "challenged":
        screen.disputes(event.results, event.type === "challenging");
        return warn(event);
      case "unchallenged":
        screen.disputes(event.results, false);
        hasUnchallenged = true;
        return warn(event);
      case "released": {
        screen.finalAt = settledBy(client, event.windowEnd);
        const finalCommand = sink.finalCommand?.();
        const standing = { ...event, jobId: job.id, paidBy: screen.finalAt, stays, hasUnchallenged, finalCommand };
        const isFinal = job.spec.resolver === NOBODY;
        // Unchallenged results have had their warning, and the summary counts unchecked ones.
        const text = wordsFor(context).isLab ? labLeavingText(standing, isFinal) : leavingText(standing);
        if (text === undefined) return;
        const isRoutine = event.refund !== "requester" && !hasUnchallenged && event.checks.unchecked === 0;
        return screen.note(text, isRoutine ? "status" : undefined);
      }
      default:
        return warn(event);
    }
  };

  const { signal } = context;
  // Reading the results reports a failure of this.
  const isLong = (await job.longRun({ signal }).catch(() => undefined)) !== undefined;
  if (isLong) screen.expectSegments(job);
  try {
    const summary = await runJob(conun, job, { policy, store: records, signal, onEvent, onAnswer: screen.heard });
    if (sink.showsLogged !== true) {
      for (const { message } of await loggedIn(job.id, summary)) screen.note(`warning: ${message}`);
    }
    return summary;
  } catch (error) {
    for (const game of games.values()) screen.note(leftAlone(game));
    throw error;
  }
}
