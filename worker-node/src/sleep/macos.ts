import { usesBattery } from "../idle/macos/said.ts";
import { ask } from "../installation/commands.ts";
import { inhibitWith } from "./inhibitor.ts";
import type { SleepBlocker, SleepTimer } from "./power.ts";

/** Prevents only idle sleep: the lid and the menu still work. */
export const MAC_BLOCKER: SleepBlocker = {
  hint: "Turn off automatic sleep in System Settings.",
  mayBlock: async () => usesBattery((await ask(["/usr/bin/pmset", "-g", "batt"])).out) !== true,
  block: () => inhibitWith(["/usr/bin/caffeinate", "-i", "cat"]),
  timers: async () => macTimers((await ask(["/usr/bin/pmset", "-g", "custom"])).out),
  close: () => undefined,
};

/** @param text What `pmset -g custom` prints: a section for each power source, with times in minutes. */
export function macTimers(text: string): readonly SleepTimer[] {
  const [, minutes = "0"] = /^AC Power:\n(?:[ \t].*\n)*?[ \t]+sleep\s+(\d+)/m.exec(text) ?? [];
  return minutes === "0" ? [] : [{ owner: "macOS", seconds: 60 * Number(minutes) }];
}
