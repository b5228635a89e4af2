import { getGasFunds } from "../../client/actions/exchange.ts";
import type { Client } from "../../client/client.ts";
import { workingCapital } from "../../dispute/actions/bonds.ts";
import { ConunError } from "../../errors/error.ts";
import { drawAllowance } from "../../extensions/client.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import type { EstimateOptions } from "../options.ts";
import { roundedUp } from "./budget.ts";
import type { PlanNotice } from "./notices.ts";

/** A notice if the account could not pay for one challenge beside the job; none if it can, or if the chain does not say. */
export async function challengeNotices(
  client: Client,
  { resolver, budget }: Pick<JobSpec, "resolver" | "budget">,
  { prepaid, signal }: EstimateOptions,
): Promise<PlanNotice[]> {
  const { address, deployment } = client;
  if (resolver === NOBODY || address === undefined) return [];
  const paysInCon = deployment.exchange !== undefined;
  try {
    const [{ total: needed }, funds] = await Promise.all([
      workingCapital(client, { resolver }),
      getGasFunds(client, { address, signal }),
    ]);
    if (funds - (paysInCon && !prepaid ? budget : 0n) >= needed) return [];
    if (await drawAllowance(client, { purpose: "gas", amount: 0n, dryRun: true, signal })) return [];
    const amount = `${roundedUp(needed)} ${paysInCon ? "CON beside the budget" : "of the native token"}`;
    const problem = "this account cannot pay for a challenge, so a wrong result would be corrected but still paid";
    return [{ kind: "challenge", needed, message: `${problem}; keep ${amount} in ${address}` }];
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof ConunError) return [];
    throw error;
  }
}
