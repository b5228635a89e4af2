import { type Client, describeError, fromUnits } from "@conun/sdk";
import { unbondingSeconds } from "../chain/account.ts";
import { exposureText } from "../cli/exposure.ts";
import { workerError } from "../errors.ts";
import { type StakeNeeded, TRIAL } from "../simulate/stake.ts";
import { workloadText } from "../simulate/workload.ts";
import { exposureOf, type RiskLimit } from "../strategy/exposure.ts";
import type { CommandContext } from "./context.ts";
import { simulate } from "./simulate.ts";

/** An amount of stake as commands take it, in CON. */
export interface StakeAmount {
  readonly all: string;
  /** The part for jobs by votes; undefined: half. */
  readonly votes?: string | undefined;
}

const NO_GAIN = "In the last 7 days this machine would have gained nothing here.";

const amountOf = ({ votes, proofs }: StakeNeeded): StakeAmount => ({ all: `${votes + proofs}`, votes: `${votes}` });

/** What `simulate` recommends for this machine. Throws STAKE_NOT_ADVISED. */
export async function recommendedAmount(context: CommandContext): Promise<StakeAmount> {
  const { recommendation } = await simulate(context);
  if (recommendation === undefined) throw workerError("STAKE_NOT_ADVISED", NO_GAIN);
  context.out.note(workloadText(recommendation.workload));
  return amountOf(recommendation);
}

/** The same for a proposal, which is made in any case: the least where there is no recommendation. */
export async function proposedAmount(context: CommandContext): Promise<StakeAmount> {
  try {
    const { recommendation, proposal } = await simulate(context);
    if (recommendation === undefined) context.out.note(`${NO_GAIN} The amount below is only enough to try it.`);
    return amountOf(proposal);
  } catch (error) {
    context.signal.throwIfAborted();
    context.out.note(
      `${describeError(error).message} The amount below may be too small: check it with conun-worker doctor.`,
    );
    return { all: `${2n * TRIAL}` };
  }
}

/**
 * Says what can be lost of stake, before anything is asked or sent.
 *
 * @param stake.limit Undefined where the worker's configuration may be on another machine.
 */
export async function tellRisk(
  { out, signal }: CommandContext,
  client: Client,
  {
    units,
    limit,
    lead = "Can be lost",
  }: { readonly units: bigint; readonly limit?: RiskLimit; readonly lead?: string },
): Promise<void> {
  const terms = { limit, unbondingSeconds: await unbondingSeconds(client, signal) };
  out.note(`${lead}: ${exposureText(exposureOf({ ...terms, allocated: fromUnits(units) }))}.`);
}
