import type { Client } from "../client.ts";
import { readContract } from "../read.ts";
import { signing, type Written, writeContract } from "../write.ts";
import type { ReadParameters, WriteParameters } from "./parameters.ts";

const MONTH_SECONDS = 2_592_000;

/** The month in which a time lies, given in unix seconds: rewards count in months of 30 days. */
export const monthOf = (time: number): bigint => BigInt(Math.floor(time / MONTH_SECONDS));

/**
 * What an owner can claim for a month: a part of the fees that its proven work paid, and its part by stake, both in wei.
 * Nothing where it was claimed, is not over, or is more than two months old.
 * @throws ConunError `CHAIN_UNAVAILABLE`, `DEPLOYMENT_UNKNOWN` where the deployment pays no rewards.
 * @example const { work, base } = await getClaimable(client, { owner, month: monthOf(Date.now() / 1000) - 1n });
 */
export function getClaimable(
  client: Client,
  parameters: ReadParameters<"owner" | "month">,
): Promise<{ readonly work: bigint; readonly base: bigint }> {
  return readContract(client, "rewards", "claimable", parameters, parameters);
}

/**
 * Has an owner paid its reward for a month; anyone may call.
 * @throws ConunError ContractError `MonthNotClaimable`, `AlreadyClaimed`, `NothingToClaim`.
 * @example await claimReward(client, { month: monthOf(Date.now() / 1000) - 1n });
 */
export function claimReward(
  client: Client,
  parameters: WriteParameters<"month", "owner">,
): Promise<Written<"rewards">> {
  const { owner = signing(client).address, month } = parameters;
  return writeContract(client, "rewards", "claim", { owner, month }, parameters);
}
