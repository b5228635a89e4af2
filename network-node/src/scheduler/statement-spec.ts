import { randomBytes } from "node:crypto";
import {
  type Client,
  fromUnits,
  getChainParameters,
  getTerms,
  type Hex,
  type JobSpec,
  NOBODY,
  worstCaseOf,
  ZERO_HASH,
} from "@conun/sdk";
import { signing } from "@conun/sdk/internal";
import { STATEMENT_PROGRAM } from "@conun/sdk/internal/scheduler";
import { encodeExtension } from "@conun/sdk/protocol";
import { hexlify, id, keccak256 } from "ethers";
import { STATEMENT_MICROS } from "./statements.ts";

export interface StatementTerms {
  /** A pool with only the server in it, because any member could claim the escrow. */
  readonly pool: number;
  /** Wei for 10^9 thread-microseconds. */
  readonly stepPrice: bigint;
}

interface SpecParameters extends StatementTerms {
  readonly name: string;
  readonly description: Uint8Array;
  readonly signal: AbortSignal;
}

/** A market job whose tasks are the statements of one of the scheduler's jobs, with the escrow for the first one. */
export async function statementSpec(poster: Client, parameters: SpecParameters): Promise<JobSpec> {
  const { pool, stepPrice, name, description, signal } = parameters;
  const [terms, chain, block] = await Promise.all([
    getTerms(poster, { signal }),
    getChainParameters(poster, { signal }),
    poster.provider.getBlock("latest"),
  ]);
  const steps = BigInt(STATEMENT_MICROS);
  const shape = { replicas: 1, maxReplicas: 1, taskFee: 0n };
  return {
    ...shape,
    version: 2,
    requester: signing(poster).address,
    salt: hexlify(randomBytes(32)) as Hex,
    programId: STATEMENT_PROGRAM,
    tasksRoot: id(name) as Hex,
    manifestDigest: keccak256(description) as Hex,
    taskCount: 2n ** 32n,
    batchSize: 1,
    limits: { steps, pages: 0n, outputBytes: 0n },
    budget: worstCaseOf(1n, steps, { ...shape, stepPrice, fee: terms.requesterFee }),
    minStepPrice: stepPrice,
    maxStepPrice: stepPrice,
    rampSeconds: 0,
    onNoQuorum: "refund",
    resolver: NOBODY,
    bond: fromUnits(terms.expiryFloor),
    auditRate: 0,
    commitTimeout: chain.minCommitTimeout,
    challengeWindow: chain.minWindow,
    postingDeadline: (block?.timestamp ?? 0) + chain.maxPosting,
    terms: terms.number,
    callback: NOBODY,
    project: ZERO_HASH,
    extension: encodeExtension({ pool }),
  };
}
