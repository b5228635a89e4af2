import type { Client } from "../client/client.ts";
import { MILLION } from "../protocol/amounts.ts";
import type { JobSpec } from "../protocol/market.ts";
import { NOBODY, ZERO_HASH } from "../protocol/primitives.ts";
import { batchCount } from "../protocol/spec.ts";
import { getWordGas } from "../transactions/word-gas.ts";
import { peekInputs, type TaskInputs } from "./inputs.ts";
import { auditRateOf } from "./judge.ts";
import { MEASURED_TASKS, type Measurement } from "./measure.ts";
import { type Odds, oddsOfJob } from "./odds.ts";
import type { EstimateOptions } from "./options.ts";
import { type CostEstimate, estimateCost, planJob } from "./plan.ts";
import { fundsOf, measureFor, viewChain } from "./prepare.ts";
import type { LoadedProgram } from "./program.ts";

/** What a job is expected to cost and how it will be cut. */
export interface Estimate extends CostEstimate {
  readonly tasks: number;
  readonly batches: bigint;
  /** Share of batches that one more worker repeats where the first one's owner has no record, 0 to 1. */
  readonly auditShare: number;
  /**
   * How likely a wrong result would be paid at most, if nobody but the job's own workers looked; see `oddsOfJob`. Its
   * `foundBy.audit` is the share of audits where the owner has the longest record.
   */
  readonly odds: Odds;
  /** What was found by running the first tasks here. */
  readonly measured: Measurement | undefined;
  /** What the requester's own transactions cost: posting, closing. */
  readonly gas: {
    /** Units of gas. */
    readonly units: bigint;
    /** Wei of the chain's own coin at the present price. */
    readonly cost: bigint;
  };
  /** The job as it would be posted; its roots are empty, because nothing was stored. */
  readonly spec: JobSpec;
}

/** What a first job takes, posted with a permit and closed with its refund: new words of storage, and gas beside them. */
const REQUESTER = { words: 3n, gas: 165_000n } as const;

/**
 * What a job would cost. Nothing is stored, posted or signed; the first tasks are run here, all others are counted.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`, or what the program throws when it is pinned.
 */
export async function estimateJob(
  client: Client,
  program: LoadedProgram,
  inputs: TaskInputs,
  options: EstimateOptions,
): Promise<Estimate> {
  const { signal } = options;
  const chain = await viewChain(client, options);
  const { first, all } = await peekInputs(inputs, MEASURED_TASKS, program.name);
  const measured = await measureFor(program, first, options);
  const taskCount = await count(all, options.taskCount, signal);
  const work = {
    programId: program.id,
    tasksRoot: ZERO_HASH,
    taskCount: Math.max(1, taskCount),
    manifestDigest: ZERO_HASH,
    measured,
  };
  const spec = planJob(options, work, chain, { requester: client.address ?? NOBODY, salt: ZERO_HASH });
  const cost = estimateCost(spec, measured, chain.terms, await fundsOf(client, options));
  const [fees, wordGas] = await Promise.all([client.provider.getFeeData(), getWordGas(client)]);
  const units = REQUESTER.gas + REQUESTER.words * wordGas;
  return {
    ...cost,
    tasks: taskCount,
    batches: batchCount(spec),
    auditShare: auditRateOf(spec) / Number(MILLION),
    odds: oddsOfJob(spec),
    measured,
    gas: { units, cost: units * (fees.gasPrice ?? 0n) },
    spec: options.budget === undefined ? { ...spec, budget: cost.suggestedBudget } : spec,
  };
}

async function count(
  tasks: Iterable<unknown> | AsyncIterable<unknown>,
  known: number | undefined,
  signal: AbortSignal | undefined,
): Promise<number> {
  if (known !== undefined) {
    for await (const _ of tasks) break; // lets the source clean up
    return known;
  }
  let number = 0;
  if (Symbol.asyncIterator in tasks) {
    for await (const _ of tasks) {
      signal?.throwIfAborted();
      number++;
    }
  } else {
    for (const _ of tasks) number++;
  }
  return number;
}
