import { duration } from "@conun/cli-kit/internal";
import type { Config } from "../config/schema.ts";
import { type Hours, isWithin, nextWithin, weekTime } from "./hours.ts";
import type { Reading } from "./reading.ts";

/** When this machine may compute; section `run` of the configuration. */
export interface RunRules {
  readonly mode: "always" | "auto" | "never";
  readonly idleMinutes: number;
  readonly whileFullScreen: boolean;
  readonly onBattery: boolean;
  readonly maxOtherLoad: number;
  readonly maxTemperature: number;
  readonly hours: readonly Hours[];
}

export function rulesOf(run: Config["run"]): RunRules {
  return {
    ...{ mode: run.mode, hours: run.hours, idleMinutes: run.idle_minutes, onBattery: run.on_battery },
    ...{ whileFullScreen: run.while_full_screen, maxOtherLoad: run.max_other_load },
    maxTemperature: run.max_temperature,
  };
}

/** Whether the machine computes at some times and not at others. Its owner can override that for a while. */
export const hasSchedule = ({ mode, hours }: { readonly mode: string; readonly hours: readonly Hours[] }): boolean =>
  mode === "auto" || (mode === "always" && hours.length > 0);

export const HOLD_REASONS = [
  ...(["paused", "never", "hours", "unknown", "in-use"] as const),
  ...(["full-screen", "battery", "other-load", "hot", "no-seat", "wrong"] as const),
] as const;
export type HoldReason = (typeof HOLD_REASONS)[number];

/** Why this machine does not compute now. */
export interface Hold {
  readonly reason: HoldReason;
  readonly text: string;
  readonly todo: string;
  /** Unix milliseconds; undefined where nobody knows. */
  readonly until: number | undefined;
}

/** Seconds for which a machine that was busy or hot is left alone, so that work does not start and stop all the time. */
const SETTLE_SECONDS = 30;

const ANYWAY = 'To work anyway, set run.mode to "always".';

/** What the rules say without a look at the machine. */
export function judgeTimes({ mode, hours }: RunRules, now: number): Hold | undefined {
  if (mode === "never") {
    return { reason: "never", text: 'run.mode is "never"', todo: "Set it to auto or always.", until: undefined };
  }
  if (isWithin(hours, new Date(now))) return undefined;
  const until = nextWithin(hours, now);
  const text = `Its schedule allows no work before ${until === undefined ? "it is changed" : weekTime(new Date(until))}`;
  return { reason: "hours", text, todo: "Change run.hours.", until };
}

/** What holds work back for the sake of whoever uses the machine. What cannot be seen counts as somebody who is there. */
export function judgeMachine(rules: RunRules, reading: Reading, now: number): Hold | undefined {
  const { inputIdle, fullScreen, onBattery, otherLoad, temperature } = reading;
  const hold = (reason: HoldReason, text: string, todo: string, seconds?: number): Hold => ({
    ...{ reason, text, todo },
    until: seconds === undefined ? undefined : now + seconds * 1000,
  });
  const unseen = unseenOf(rules, reading);
  if (unseen !== undefined) return hold("unknown", `The worker cannot detect ${unseen}`, ANYWAY);
  const left = rules.idleMinutes * 60 - (inputIdle ?? 0);
  if (left > 0) return hold("in-use", `Somebody used this machine ${duration(inputIdle ?? 0)} ago`, ANYWAY, left);
  if (fullScreen && !rules.whileFullScreen) {
    return hold(
      "full-screen",
      "A program is full-screen or keeps the screen awake",
      "Close it, or set run.while_full_screen.",
    );
  }
  if (onBattery && !rules.onBattery) {
    return hold("battery", "This machine runs on its battery", "Plug it in, or set run.on_battery.");
  }
  if ((otherLoad ?? 0) > rules.maxOtherLoad) {
    const share = `${Math.round((otherLoad ?? 0) * 100)} %`;
    return hold(
      "other-load",
      `Other programs use ${share} of the processors`,
      "Raise run.max_other_load.",
      SETTLE_SECONDS,
    );
  }
  if ((temperature ?? 0) > rules.maxTemperature) {
    return hold("hot", `The processor is at ${Math.round(temperature ?? 0)} °C`, "Check its fans.", SETTLE_SECONDS);
  }
  return undefined;
}

function unseenOf(rules: RunRules, { inputIdle, fullScreen, onBattery, otherLoad }: Reading): string | undefined {
  if (inputIdle === undefined) return "whether somebody uses this machine";
  if (fullScreen === undefined && !rules.whileFullScreen) return "whether a program is full-screen";
  if (onBattery === undefined && !rules.onBattery) return "whether this machine runs on its battery";
  if (otherLoad === undefined && rules.maxOtherLoad < 1) return "how busy other programs keep this machine";
  return undefined;
}
