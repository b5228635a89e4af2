// What a trust policy does with the answers of its devices.
import { totalSteps } from "@conun/sdk/internal";
import type { Outcome, Task } from "../runtime/execute.ts";
import type { Done } from "./dispatcher.ts";

/** Decides which answers to one batch count, for the devices of one policy. */
export interface Judge {
  /** Takes an answer. @returns The outcome that counts, unless {@link close} finds otherwise. */
  judge(done: Done, signal: AbortSignal): Promise<Outcome>;
  /** Waits for the checks on which the answers depend. */
  close(): Promise<void>;
  /** Forgets the answers of devices that were found wrong. @returns Their tasks, which must be computed again. */
  takeVoid(): readonly Task[];
  outcomeOf(task: Task): Outcome | undefined;
  /** Books who computed what. @returns The seconds of a member's core that these tasks are worth. */
  record(): number;
}

export const stepsOf = (lines: readonly { readonly outcome: Pick<Outcome, "steps"> }[]): bigint =>
  totalSteps(lines.map(({ outcome }) => outcome));

export const secondsOf = (lines: readonly { readonly seconds: number }[]): number =>
  lines.reduce((sum, { seconds }) => sum + seconds, 0);
