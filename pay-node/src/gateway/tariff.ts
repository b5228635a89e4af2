import { type Conun, type LoadedProgram, PRICED_STEPS } from "@conun/sdk";
import type { Measurement } from "@conun/sdk/internal";
import { shareOf } from "@conun/sdk/protocol";
import { batchesOf } from "./limits.ts";

/** Wei of CON that work costs, fees and likely audits included. */
export interface Tariff {
  readonly task: bigint;
  /** For 10^9 steps. */
  readonly steps: bigint;
  /** The gas of its worker. */
  readonly batch: bigint;
  /** The gateway's own gas. */
  readonly job: bigint;
}

/** Tasks of one request, in a job. */
export interface Share {
  readonly tasks: number;
  /** Of all of them. */
  readonly steps: bigint;
  /** Of the whole job. */
  readonly jobTasks: number;
  /** The limit of each. */
  readonly limit: number;
}

/** A program that ends at once, to ask for prices with: its sections are types, functions, memory, exports and code. */
export const NOTHING = Uint8Array.from(
  Buffer.from(
    [
      "0061736d01000000",
      "010401600000",
      "03020100",
      "0503010001",
      "071302065f73746172740000066d656d6f72790200",
      "0a040102000b",
    ].join(""),
    "hex",
  ),
);

/** In the place of running tasks before they are posted: each may take its whole limit, and none holds up this thread. */
export const unmeasured = (limit: bigint): Measurement => ({
  tasks: 0,
  maxSteps: 0n,
  meanSteps: limit,
  seconds: 0,
  cut: true,
});

/** What the market asks now, with the gateway's margin. @param job Wei of CON that posting and closing a job take. */
export async function getTariff(conun: Conun, nothing: LoadedProgram, job: bigint, margin: number): Promise<Tariff> {
  const options = {
    limits: { steps: PRICED_STEPS },
    measured: unmeasured(PRICED_STEPS),
    checkedBy: "requester",
  } as const;
  const { spec, expected, price } = await conun.estimate(nothing, [""], options);
  const withMargin = (cost: bigint): bigint => cost + shareOf(cost, margin);
  const sold = (pay: bigint): bigint => withMargin((pay * expected) / (spec.taskFee + spec.maxStepPrice));
  return {
    task: sold(spec.taskFee - price.workersGas),
    steps: sold(spec.maxStepPrice),
    batch: sold(price.workersGas),
    job: withMargin(job),
  };
}

/** Wei of CON for a request's tasks. Those who share a job share its gas. */
export function priceOf(tariff: Tariff, { tasks, steps, jobTasks, limit }: Share): bigint {
  const gas = tariff.job + tariff.batch * BigInt(batchesOf(jobTasks, limit));
  return BigInt(tasks) * tariff.task + (steps * tariff.steps) / PRICED_STEPS + (gas * BigInt(tasks)) / BigInt(jobTasks);
}

/** What a request costs at most: in a job of its own, with each task at its limit. */
export const mostOf = (tariff: Tariff, tasks: number, limit: number): bigint =>
  priceOf(tariff, { tasks, steps: BigInt(tasks) * BigInt(limit), jobTasks: tasks, limit });
