import { WASM_PAGE_BYTES } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { address, ZERO_HASH } from "../../protocol/primitives.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { EstimateOptions } from "../options.ts";
import { requireTolerance } from "../verify/compare.ts";
import { planSpace } from "./plan.ts";
import { intendedPool } from "./pool-identity.ts";
import { requireAbleWorker } from "./pool-workers.ts";

/** The default memory of a native program, whose libraries count too. */
const NATIVE_MEMORY_BYTES = 2 * 2 ** 30;

/**
 * The options of a job with its pool's number, and with what its program and privacy imply.
 *
 * @throws ConunError `ARGUMENT_INVALID`, `POOL_UNKNOWN`, `POOLS_UNSUPPORTED`, `POOL_UNFIT`.
 */
export async function withPool<Options extends EstimateOptions>(
  client: Client,
  traits: ProgramTraits,
  given: Options,
): Promise<Options> {
  const { signal, resolver, replicas, project = ZERO_HASH } = given;
  const invalid = (message: string, hint?: string): Error =>
    failure("ARGUMENT_INVALID", message, hint === undefined ? {} : { hint });
  const trusting = !traits.isDeterministic ? "A container job" : given.private === true ? "A private job" : undefined;
  requireTolerance(given.tolerance);
  if (given.pool === undefined) {
    if (trusting !== undefined)
      throw invalid(`${trusting} needs a pool.`, "Name one with `--pool`; `conun pool list` shows them.");
    if (given.exclude !== undefined) throw invalid("exclude: only members of a pool can be excluded.");
    return given;
  }
  if (project !== ZERO_HASH) throw invalid("A research project does not pay for jobs in a pool.");
  // Jobs that are derived from another one name its single replica.
  const asksForJudges = (replicas ?? 1) !== 1 || (resolver !== undefined && (resolver !== "votes" || replicas !== 1));
  if (trusting !== undefined && (asksForJudges || given.auditRate !== undefined)) {
    throw invalid(
      `${trusting} cannot have votes, replicas, audits or fraud proofs: it rests on trust in its pool.`,
      "Leave these options out. `--check` sets the share of results that are checked.",
    );
  }
  const { id: pool } = await intendedPool(client, given.pool, signal);
  const memoryBytes = given.limits?.memoryBytes ?? (traits.platform === undefined ? undefined : NATIVE_MEMORY_BYTES);
  const options = {
    ...given,
    ...(trusting !== undefined && { resolver: "votes" as const, replicas: 1 }),
    pool,
    exclude: given.exclude?.map((owner) => address(owner, "exclude")),
    limits: { ...given.limits, memoryBytes },
  };
  const needs = {
    pool,
    traits,
    memoryBytes: Number(planSpace(options).pages) * WASM_PAGE_BYTES,
    exclude: options.exclude,
    signal,
  };
  await requireAbleWorker(client, needs);
  return options;
}
