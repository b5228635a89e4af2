import { firstSlots } from "../../../../sdk/src/protocol/slots.ts";
import type { Reference } from "../batch.ts";
import { MILLION } from "../formulas.ts";
import type { Jobs } from "../jobs.ts";
import type { Role } from "../stage.ts";
import { profitsOf, type Run } from "../wealth.ts";
import { areOutputsOut } from "./outputs.ts";

/** Does what has to be refused. */
export type Refused = (act: () => Promise<unknown>) => Promise<void>;

/** Something that requester, workers, sponsors or challengers may try together to get what they did not pay or work for. */
export interface Attempt {
  readonly name: string;
  /** Why it brings nothing. */
  readonly because: string;
  /** The error that the contracts refuse it with. */
  readonly refusal?: string;
  /** Whether an honest voter is left without a quorum, which costs it the price of a result. */
  readonly spoilsVote?: boolean;
  readonly play: (jobs: Jobs, refused: Refused) => Promise<Played>;
}

/** What they gained who tried it together, and everybody else who took part. */
export type Played = Run<"own" | "others">;

/** What a batch costs its requester if all of its workers are honest, in wei. */
export function costOf(job: Reference, workers = firstSlots(job.spec)): bigint {
  const gross = BigInt(workers) * job.priceOf(job.work.honest);
  return gross + (gross * BigInt(job.stage.parameters.terms.requesterFee)) / MILLION;
}

/**
 * Lets something happen to a job, and says what came of it. Whoever is the requester gets what is left of its money at
 * the end; right outputs that somebody hands out are worth to it what they cost where all are honest.
 */
export async function together(
  job: Reference,
  parties: { readonly own: readonly Role[]; readonly others: readonly Role[] },
  act: () => Promise<void>,
): Promise<Played> {
  let worth = 0n;
  const { own, others } = await profitsOf(job.stage, parties, async () => {
    await job.post();
    await act();
    if (!parties.own.includes("requester")) return;
    await job.close();
    worth = (await areOutputsOut(job)) ? costOf(job) : 0n;
  });
  return { own: { ...own, con: own.con + worth }, others };
}
