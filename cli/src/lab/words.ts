/** Whether a command speaks of a lab or of a market, and the words in which the two differ. */
import { conText, roughAmount, roughCon } from "@conun/cli-kit/internal";
import { threadHoursOf, threadHoursText } from "@conun/sdk/internal";
import type { Context } from "../globals.ts";
import { aboutCon } from "../output/money.ts";

export interface Words {
  /** Whether the texts of this folder replace those about prices and the chain. */
  readonly isLab: boolean;
  readonly worker: string;
  /** What a user pays with. */
  readonly funds: string;
  /** What becomes of the unused part of a budget, after "is". */
  readonly refunded: string;
  /** What becomes of a wrong result that nobody refutes, after "is". */
  readonly paid: string;
  /** The heading of what a job has cost. */
  readonly spent: string;
  /** What becomes of the running work of a job that is closed. */
  readonly runsOn: string;
  /** What follows the number of tasks that a closed job has left. */
  readonly unfinished: string;
  job(id: string): string;
  /** These four take wei. */
  amount(wei: bigint, rounding?: "up" | "down"): string;
  estimate(wei: bigint): string;
  exact(wei: bigint): string;
  /** As `--budget` takes it. */
  argument(wei: bigint): string;
  /** @param outcome How a task ended, as JSON and tables have it. */
  ending(outcome: string): string;
}

export const MARKET_WORDS: Words = {
  isLab: false,
  worker: "worker",
  funds: "CON",
  refunded: "refunded",
  paid: "paid",
  spent: "spent",
  runsOn: "Running batches are still paid.",
  unfinished: "still running or unsettled",
  job: (id) => id,
  amount: roughCon,
  estimate: aboutCon,
  exact: conText,
  argument: (wei) => roughAmount(wei, "up"),
  ending: (outcome) => outcome,
};

const TRAPS: Readonly<Record<string, string>> = {
  memoryLimit: "out of memory",
  outOfSteps: "out of time",
  outputLimit: "too much output",
  unreturnable: "its files cannot be returned",
  undelivered: "output not delivered",
};

export const LAB_WORDS: Words = {
  isLab: true,
  worker: "machine",
  funds: "quota",
  refunded: "returned to your quota",
  paid: "accepted",
  spent: "used",
  runsOn: "Running tasks will finish.",
  unfinished: "still running or finishing",
  job: (id) => id.slice(0, 10),
  amount: (wei, rounding) => threadHoursText(wei, rounding && (rounding === "up" ? "ceil" : "floor")),
  estimate: (wei) => threadHoursText(wei, "ceil"),
  exact: (wei) => threadHoursText(wei),
  argument: (wei) => `${Math.ceil(threadHoursOf(wei) * 100) / 100}h`,
  ending: (outcome) => outcome.replace(/^trap: (.*)/, (_, trap: string) => `error: ${TRAPS[trap] ?? trap}`),
};

/** By their configuration, which all copies of a command's context share. */
const inLab = new WeakSet<Context["config"]>();

/** Records what a command has found out about its network. */
export function noteLab({ config }: Pick<Context, "config">, isLab: boolean): void {
  if (isLab) inLab.add(config);
}

/** Whether a command has found that its network is a lab. */
export const isInLab = ({ config }: Pick<Context, "config">): boolean => inLab.has(config);

export const wordsFor = ({ config, verbose }: Pick<Context, "config" | "verbose">): Words =>
  inLab.has(config) && !verbose ? LAB_WORDS : MARKET_WORDS;
