import type { ChainParameters, ResolverStatus, Terms } from "../../../protocol/market.ts";
import type { Client } from "../../client.ts";
import { type ReadOptions, readContract } from "../../read.ts";
import { type WriteOptions, type Written, writeContract } from "../../write.ts";
import type { ReadParameters } from "../parameters.ts";

/** Parameters of {@link getTerms}. */
export interface GetTermsParameters extends ReadOptions {
  /** The current ones if left out. */
  readonly number?: number | undefined;
}

/**
 * Terms of the market: fees, penalties, shares.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { number, requesterFee } = await getTerms(client);
 */
export async function getTerms(
  client: Client,
  parameters: GetTermsParameters = {},
): Promise<Terms & { /** Their number, as `JobSpec.terms` names it. */ readonly number: number }> {
  const number = parameters.number ?? (await readContract(client, "market", "currentTerms", [], parameters));
  return { ...(await readContract(client, "market", "terms", { number }, parameters)), number };
}

/**
 * Numbers of the chain, fixed at deployment.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { minWindow } = await getChainParameters(client);
 */
export function getChainParameters(client: Client, parameters: ReadOptions = {}): Promise<ChainParameters> {
  return readContract(client, "market", "chainParameters", [], parameters);
}

/**
 * The highest version of a job's specification that the market accepts. The client read it when it connected.
 * @example const version = await getMarketVersion(client);
 */
export async function getMarketVersion({ deployment }: Client, _parameters: ReadOptions = {}): Promise<1 | 2> {
  return deployment.isOutdated ? 1 : 2;
}

/**
 * Where a resolver stands in the market: `added`, so it judges, `void`, which is disabled for good, or `unknown`.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const status = await getResolverStatus(client, { resolver: spec.resolver });
 */
export function getResolverStatus(client: Client, parameters: ReadParameters<"resolver">): Promise<ResolverStatus> {
  return readContract(client, "market", "resolverStatus", parameters, parameters);
}

/**
 * Whether a resolver gets no new work: no job can name it, and no batch of its jobs is begun. It judges what was begun for as
 * long as its status is `added`.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const closed = await getResolverClosed(client, { resolver: spec.resolver });
 */
export async function getResolverClosed(client: Client, parameters: ReadParameters<"resolver">): Promise<boolean> {
  if (client.deployment.isOutdated) return (await getResolverStatus(client, parameters)) === "void";
  return (await readContract(client, "market", "resolverClosedAt", parameters, parameters)) !== 0n;
}

/**
 * Sends collected protocol fees to the fee receiver; anyone may call.
 * @throws ConunError `SIGNER_MISSING`, `GAS_TOO_LOW`.
 * @example await collectFees(client);
 */
export function collectFees(client: Client, parameters: WriteOptions = {}): Promise<Written<"market">> {
  return writeContract(client, "market", "collectFees", [], parameters);
}

/**
 * Protocol fees collected and not sent yet, in wei.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const wei = await getFees(client);
 */
export function getFees(client: Client, parameters: ReadOptions = {}): Promise<bigint> {
  return readContract(client, "market", "fees", [], parameters);
}
