import { duration } from "@conun/cli-kit/internal";
import type { Config } from "../config/schema.ts";
import { machinePower } from "../sleep/machine-power.ts";
import type { SleepBlocker } from "../sleep/power.ts";
import { type Check, type CheckResult, ok, warn } from "./check.ts";

/** When this machine falls asleep, and whether the worker can prevent that. */
export function sleepCheck({ run }: Pick<Config, "run">, { blocker } = machinePower.open()): Check {
  return {
    name: "sleep",
    run: async () => (blocker ? [await judge(blocker, run.keep_awake ?? true).finally(() => blocker.close())] : []),
  };
}

async function judge(blocker: SleepBlocker, keepsAwake: boolean): Promise<CheckResult> {
  const [first] = (await blocker.timers()).toSorted((a, b) => a.seconds - b.seconds);
  const timer =
    first === undefined
      ? "no sleep timer was found"
      : `${first.owner} suspends this machine after ${duration(first.seconds)} without use`;
  if (!keepsAwake) return ok("sleep", `${timer}; run.keep_awake is off`);
  const lock = blocker.block();
  const isHeld = await lock.granted;
  lock.release();
  if (isHeld) return ok("sleep", `${timer}; the worker keeps it awake while it has work, on mains power`);
  const detail = `${timer}; the worker cannot keep it awake (${await lock.ended})`;
  return first === undefined ? ok("sleep", detail) : warn("sleep", detail, blocker.hint);
}
