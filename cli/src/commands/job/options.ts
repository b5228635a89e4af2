import { whole } from "@conun/cli-kit/internal";
import type { Address, EstimateOptions, JobSpec } from "@conun/sdk";
import { ADDRESS, AMOUNT, COMPUTE, type JobRequest, SHARE, STEPS, toOptions } from "@conun/sdk/internal/request";
import { sameSettings } from "@conun/sdk/node";
import type { Command } from "commander";
import type { CompareOptions } from "./containers/options.ts";
import { parserOf } from "./flags.ts";

export { whole };

/** What a job argument may be. */
export const JOB = "job id, or a prefix of it";

export interface JobOptions extends JobRequest {
  /** The job whose tasks are posted again. */
  readonly like?: JobSpec;
  /** Whether that job stores large outputs as files. */
  readonly likeStoresFiles?: boolean | undefined;
  readonly allowFailures?: true;
  /** The task stream that the job belongs to. */
  readonly inStream?: EstimateOptions["stream"];
}

export interface WaitingOptions extends CompareOptions, Pick<JobRequest, "confidence"> {
  /** Seconds in all; the job goes on when they are over. */
  readonly timeout?: number;
  /** False: the job is left as it is. */
  readonly settle?: boolean;
  /** Results are taken as soon as they are revealed; no window is waited for and nothing is settled. */
  readonly revealed?: boolean;
  /** The command waits until the results are final. Otherwise it ends once they are checked. */
  readonly final?: boolean;
  /** Part of the tasks that is computed again. */
  readonly check?: number;
  /** Wei of the chain's coin for challenges. */
  readonly maxCoins?: bigint;
}

export function addWaitingOptions(command: Command): Command {
  command.option("--timeout <seconds>", "stop waiting after this time; the job keeps running", whole(1, 2 ** 31));
  return addCheckOptions(addFinalOption(command));
}

export const addFinalOption = (command: Command): Command =>
  command.option("--final", "wait until the results are final on the chain (default: exit once they are checked)");

/** The options of all commands that check results. */
export function addCheckOptions(command: Command): Command {
  return command
    .option(
      "--check <share>",
      "fraction of tasks that this machine, or for containers another member, recomputes as spot checks, 0 to 1; 0 also turns the confidence off (default: 0.02 or less)",
      parserOf(SHARE),
    )
    .option(
      "--max-coins <amount>",
      "maximum native tokens to use for challenging wrong results (default: until challenges have lost the job's budget)",
      amount,
    );
}

/** The options as the SDK takes them; what was not given is left to its defaults. */
export function estimateOptions(options: JobOptions): EstimateOptions {
  // The comparison goes to the run: with another one, an interrupted command still finds its job.
  const own = toOptions({ ...options, tolerance: undefined, compareIgnore: undefined });
  const chosen = options.inStream === undefined ? own : { ...own, stream: options.inStream };
  // A retry may have another program, so its speed is measured anew.
  return options.like === undefined
    ? chosen
    : { ...sameSettings(options.like, chosen, options.likeStoresFiles), price: chosen.price };
}

/** Who will check a job's results, if not its audits and this machine together. */
export function checkedBy({
  check,
  wait,
}: Partial<{ check: number; wait: boolean | undefined }>): EstimateOptions["checkedBy"] {
  if (check === 0 || check === 1) return "requester";
  return wait === false ? "audits" : undefined;
}

export const addressIn = parserOf(ADDRESS);
/** An amount of CON, in wei. */
export const amount = parserOf(AMOUNT);
export const compute = parserOf(COMPUTE);
export const big = parserOf(STEPS);

export const addresses = (text: string, before: readonly Address[] = []): readonly Address[] => [
  ...before,
  addressIn(text),
];
