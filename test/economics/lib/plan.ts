import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import type { Address, Hex } from "../../../sdk/src/protocol/primitives.ts";
import { planVersion1Job } from "../../lib/version-1-jobs.ts";
import { CON, type Stage } from "./stage.ts";

const SALT: Hex = `0x${"5a".repeat(32)}`;
const BUDGET = 2_000_000n * CON;

/** Changes of a job from what the software makes by itself. */
export interface JobChanges {
  readonly replicas?: number;
  /** Workers vote, and nobody judges. */
  readonly byVotes?: boolean;
  readonly retries?: number;
  readonly batches?: number;
  /** Wei. */
  readonly bond?: bigint;
  /** Share of batches. */
  readonly auditRate?: number;
  /** Of one task, in wei. */
  readonly taskFee?: bigint;
  readonly tasks?: number;
}

/** The job as the requester's software plans it in version 1 by what was measured, judged by proofs if nothing else is said. */
export async function plan(
  stage: Stage,
  changes: JobChanges,
  work: { programId: Hex; tasksRoot: Hex },
): Promise<JobSpec> {
  const { taskSteps, stepPrice } = stage.assumptions;
  const { terms, chainParameters: parameters } = stage.parameters;
  const { batches = 1, tasks = stage.assumptions.tasks, taskFee, byVotes = false, ...rest } = changes;
  const resolver = stage.game.address as Address;
  const price = { stepPrice, taskFee: taskFee ?? stage.assumptions.taskFee };
  return planVersion1Job(
    { budget: BUDGET, batchSize: tasks, price, resolver: byVotes ? "votes" : resolver, ...rest },
    {
      ...work,
      taskCount: tasks * batches,
      manifestDigest: `0x${"03".repeat(32)}`,
      measured: { tasks: 8, maxSteps: taskSteps, meanSteps: taskSteps, seconds: 1, cut: false },
    },
    {
      terms: { ...terms, expiryFloor: BigInt(terms.expiryFloor), number: 1 },
      parameters,
      now: await stage.now(),
      resolver,
    },
    { requester: stage.address("requester") as Address, salt: SALT },
  );
}
