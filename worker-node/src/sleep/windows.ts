import { ask } from "../installation/commands.ts";
import { isOnBattery, requireAwake } from "../windows/power.ts";
import { systemFile } from "../windows/system-file.ts";
import type { Inhibitor } from "./inhibitor.ts";
import type { SleepBlocker, SleepTimer } from "./power.ts";

/** Prevents only idle sleep: the lid and the menu still work. */
export const WINDOWS_BLOCKER: SleepBlocker = {
  hint: "Turn off sleep on mains power: powercfg /change standby-timeout-ac 0",
  async mayBlock() {
    try {
      return isOnBattery() !== true;
    } catch {
      return true; // `block` reports why Windows cannot be called.
    }
  },
  block: stayAwake,
  timers: async () =>
    windowsTimers(
      (await ask([systemFile("powercfg.exe"), "/query", "SCHEME_CURRENT", "SUB_SLEEP", "STANDBYIDLE"])).out,
    ),
  close: () => undefined,
};

function stayAwake(): Inhibitor {
  try {
    if (!requireAwake(true)) throw new Error("Windows has refused the request");
  } catch (error) {
    return { granted: Promise.resolve(false), ended: Promise.resolve((error as Error).message), release: () => {} };
  }
  const ended = Promise.withResolvers<string>();
  return {
    granted: Promise.resolve(true),
    ended: ended.promise,
    release: () => {
      requireAwake(false);
      ended.resolve("the request was released");
    },
  };
}

/** @param text What `powercfg` prints, in any language. It ends with the seconds for mains power, then for the battery. */
export function windowsTimers(text: string): readonly SleepTimer[] {
  const seconds = Number(text.match(/0x[\da-f]{8}/g)?.at(-2) ?? 0);
  return seconds === 0 ? [] : [{ owner: "Windows", seconds }];
}
