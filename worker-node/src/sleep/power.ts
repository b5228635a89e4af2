import type { Logger } from "pino";
import type { Inhibitor } from "./inhibitor.ts";

/** A setting that suspends the machine when nobody uses it. */
export interface SleepTimer {
  /** Whose setting it is, such as "GNOME". */
  readonly owner: string;
  readonly seconds: number;
}

/** Keeps a machine from falling asleep. */
export interface SleepBlocker {
  /** What to do if the system refuses a lock. */
  readonly hint: string;
  /** False on a battery, and while a lock would be in the way of somebody at the machine. */
  mayBlock(): Promise<boolean>;
  block(): Inhibitor;
  /** The timers for mains power that are set and can be read. */
  timers(): Promise<readonly SleepTimer[]>;
  close(): void;
}

export interface SuspendListener {
  /** The machine waits until this resolves, but for `ms` at most. It never rejects. */
  beforeSuspend(ms: number): Promise<void>;
  /** The machine has woken up, or did not go to sleep after all. */
  afterSuspend(): void;
}

/** What a system offers for handling sleep. */
export interface Power {
  readonly blocker?: SleepBlocker | undefined;
  /** Tells the listener of each suspend, until the signal fires. */
  readonly watchSuspends?: (listener: SuspendListener, log: Logger, signal: AbortSignal) => void;
}
