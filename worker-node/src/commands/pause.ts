import { workerError } from "../errors.ts";
import { clearIntent, intentSince } from "../idle/intent.ts";
import { endPause, pauseEnd, setPause } from "../idle/pause.ts";
import { clearFault, faultHold, REPAIR, readFault } from "../runtime/self-test/fault.ts";
import { readStatus } from "../services/status/status-file.ts";
import type { CommandContext } from "./context.ts";
import { speaksOfLab } from "./lab-shown.ts";
import { seatText } from "./seat-shown.ts";
import { localState } from "./status.ts";

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** Has the worker of this machine stand still, and one that is started later. */
export async function pauseCommand(context: CommandContext, words: readonly string[]): Promise<void> {
  const { loaded, out } = context;
  const time = words.join(" ");
  const until = time === "" ? undefined : Date.now() + secondsOf(time) * 1000;
  await setPause(loaded.stateDir, { until });
  const { running, seat, status } = await localState(context);
  const who = running ? "Tasks are paused" : "The worker is not running; when it starts, tasks are paused";
  const duties = speaksOfLab(context, status) ? "" : " On-chain obligations are still met.";
  const isSeat = !running && seat !== undefined;
  out.result(
    { paused: true, until, running, seat },
    isSeat ? seatText(seat, loaded.stateDir) : `${who} ${pauseEnd({ until })}.${duties}`,
  );
}

export async function resumeCommand(
  { loaded, out }: CommandContext,
  { repaired = false }: { readonly repaired?: boolean } = {},
): Promise<void> {
  const wasFaulty = repaired && clearFault(loaded.stateDir);
  const wasFinishing = intentSince(loaded.stateDir, "finish") > (readStatus(loaded.stateDir)?.startedAt ?? 0);
  clearIntent(loaded.stateDir, "finish");
  const ended = endPause(loaded.stateDir, Date.now()) || wasFinishing;
  const { mode } = loaded.config.run;
  const rules = mode === "always" ? "" : ` as run.mode = "${mode}" allows; \`conun-worker why\` shows what blocks them`;
  const fault = readFault(loaded.stateDir);
  const text = wasFaulty ? `If this machine passes its self-test, tasks resume${rules}.` : `Tasks resume${rules}.`;
  const goesOn = ended || wasFaulty ? text : "The worker was not paused.";
  out.result({ paused: false, ended, mode, fault }, fault ? `${faultHold(fault).text}. ${REPAIR}` : goesOn);
}

function secondsOf(time: string): number {
  const [, number = "", unit = ""] =
    /^(\d{1,6})\s*(s|m|h|d)(?:ec|econd|in|inute|our|ay)?s?$/.exec(time.trim().toLowerCase()) ?? [];
  const seconds = Number(number) * (SECONDS[unit] ?? 0);
  if (seconds > 0) return seconds;
  throw workerError("PAUSE_WRONG", `"${time}" is not a duration.`);
}
