import { setTimeout as sleep } from "node:timers/promises";
import { exitCode } from "@conun/sdk";
import { stillOwedText } from "../fleet/public/pay/report.ts";
import { announceIntent, intentSince } from "../idle/intent.ts";
import { atRisk } from "../services/status/left-open.ts";
import { readStatus } from "../services/status/status-file.ts";
import { SAFE_TO_SWITCH_OFF, switchOffText } from "../services/status/switch-off.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import type { CommandContext } from "./context.ts";
import { labFinishingText, speaksOfLab } from "./lab-shown.ts";
import { keyMissing } from "./operator.ts";
import { absenceOf, localState } from "./status.ts";

const LOOK_MS = 500;
/** The same state of affairs is told again after this time, with new deadlines. */
const AGAIN_MS = 600_000;
const ASKED =
  "The worker takes no new work until `conun-worker resume` or its next start, also if you end this command.";
const LEFT_UNFINISHED = "the worker does not run, but has unfinished work; start it with `conun-worker start`";

/** Has the worker take no new work, and waits until its machine can be switched off at no cost. */
export async function finishCommand(context: CommandContext): Promise<number> {
  const { loaded, out, signal } = context;
  const end = (safe: boolean, text: string): number => {
    const owed = stillOwedText(readStatus(loaded.stateDir)?.public);
    out.result({ safe, text, ...(owed && { owed }) }, [sentence(text)].concat(owed ?? []).join("\n"));
    return safe ? exitCode.ok : exitCode.unexpected;
  };
  let isAsked = false;
  let told = { about: "", at: 0 };
  /** When the worker first reported that nothing is open: a commitment may show only in its next report. */
  let clearAt = Number.POSITIVE_INFINITY;
  for (;;) {
    const state = await localState(context);
    const { active, operator, running, seat, status, stuck } = state;
    if (operator === undefined && seat === undefined) throw keyMissing(loaded);
    if (operator === undefined || active !== undefined) return end(true, SAFE_TO_SWITCH_OFF);
    const isOpen = status !== undefined && atRisk(status) !== undefined;
    const isLab = speaksOfLab(context, status);
    if (!running && !isOpen) return end(true, SAFE_TO_SWITCH_OFF);
    if (!running) return end(false, isLab ? LEFT_UNFINISHED : (absenceOf(state)?.what ?? ""));
    const since = intentSince(loaded.stateDir, "finish");
    if (isAsked && since === 0) return end(false, "the worker was resumed, and takes work again");
    if (!isAsked || since < (status?.startedAt ?? 0)) announceIntent(loaded.stateDir, "finish");
    if (!isAsked) out.note(ASKED);
    isAsked = true;
    if (status?.finishing && status.state === "working" && !stuck) {
      const isClear = !isOpen && Object.keys(status.drafts).length === 0 && status.scheduledTasks === undefined;
      if (isClear && status.updatedAt > clearAt) return end(true, SAFE_TO_SWITCH_OFF);
      clearAt = isClear ? status.updatedAt : Number.POSITIVE_INFINITY;
      const about = summaryOf(status);
      if (!isClear && (about !== told.about || Date.now() > told.at + AGAIN_MS)) {
        const openText = isLab ? labFinishingText : switchOffText;
        out.note(sentence(isOpen ? openText(status) : `finishing the ${isLab ? "tasks" : "batches"} in hand`));
        told = { about, at: Date.now() };
      }
    }
    await sleep(LOOK_MS, undefined, { signal }).catch(() => signal.throwIfAborted());
  }
}

const summaryOf = (status: WorkerStatus): string =>
  [
    status.claimed?.batches,
    status.stopCost,
    status.commitments.length,
    status.disputes.running.length,
    atRisk(status)?.safeAt,
  ].join();

const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1).replace(/\.?$/, ".")}`;
