import type { Inhibitor } from "../../src/sleep/inhibitor.ts";
import type { SleepBlocker, SleepTimer } from "../../src/sleep/power.ts";

/** Counts locks in place of a system. test/linux/sleep.check.ts has the real one. */
export class CountingBlocker implements SleepBlocker {
  readonly hint = "Ask the administrator.";
  isAllowed = true;
  /** Why the system refuses locks, if it does. */
  refusal: string | undefined;
  settings: SleepTimer[] = [];
  asked = 0;
  held = 0;

  mayBlock = async () => this.isAllowed;
  timers = async () => this.settings;
  close(): void {}

  block(): Inhibitor {
    this.asked++;
    if (this.refusal !== undefined)
      return { granted: Promise.resolve(false), ended: Promise.resolve(this.refusal), release: () => undefined };
    this.held++;
    const { promise: ended, resolve } = Promise.withResolvers<string>();
    void ended.then(() => this.held--);
    return { granted: Promise.resolve(true), ended, release: () => resolve("released") };
  }
}
