import { abortable } from "../../abort.ts";
import { getPrepaid } from "../../client/actions/market/accounts.ts";
import {
  getChainParameters,
  getResolverClosed,
  getResolverStatus,
  getTerms,
} from "../../client/actions/market/rules.ts";
import { getBalance } from "../../client/actions/token.ts";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { lab } from "../../extensions/requester.ts";
import { termsFor } from "../../protocol/fees.ts";
import { type Address, address, ZERO_HASH } from "../../protocol/primitives.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import { noticeOf } from "../track/sponsoring.ts";
import { keyedLoad } from "./lengths.ts";
import { getLoad } from "./load.ts";
import { type ChainView, isSponsored } from "./plan.ts";
import type { Quote } from "./prices.ts";
import { getQuote } from "./quote.ts";

/** What of the chain a plan depends on. Throws `RESOLVER_MISSING` if jobs cannot name the resolver that was chosen. */
export async function viewChain(
  client: Client,
  options: EstimateOptions,
): Promise<ChainView & { readonly quote: Quote }> {
  const { resolver: wanted, project = ZERO_HASH, signal } = options;
  const sponsored = isSponsored({ project, budget: options.budget });
  const [terms, parameters, block, resolver, notice, load] = await Promise.all([
    getTerms(client, { signal }),
    getChainParameters(client, { signal }),
    abortable(client.provider.getBlock("latest"), signal),
    resolverFor(client, wanted, signal),
    sponsored ? noticeOf(client, signal) : 0,
    getLoad(client, signal),
  ]);
  const now = block?.timestamp ?? Math.floor(Date.now() / 1000);
  const quote = await getQuote(client, options, now);
  const its = sponsored ? termsFor({ project }, terms) : terms;
  return {
    terms: its,
    parameters,
    now,
    resolver,
    notice,
    quote,
    load: options.key === undefined ? load : keyedLoad(load, quote),
  };
}

/** The resolver that a choice leads to; without one the network's own game, if it has one. */
async function resolverFor(
  client: Client,
  wanted: EstimateOptions["resolver"],
  signal: AbortSignal | undefined,
): Promise<Address | undefined> {
  if (wanted === "votes") return undefined;
  const own = wanted === undefined || wanted === "proofs";
  const resolver = own ? client.deployment.disputeGame : address(wanted, "resolver");
  if (resolver === undefined) {
    if (wanted === undefined) return undefined;
    throw failure("RESOLVER_MISSING", "The network has no dispute resolver.");
  }
  const asked = { resolver, signal };
  const [status, closed] = await Promise.all([getResolverStatus(client, asked), getResolverClosed(client, asked)]);
  if (status === "added" && !closed) return resolver;
  if (wanted === undefined) return undefined;
  const why = closed ? "is disabled: it takes no new jobs" : "is not one of the market's";
  throw failure("RESOLVER_MISSING", `The resolver ${resolver} ${why}.`, {
    hint: "Name one that the market has added, or use a quorum job.",
    details: { resolver, status },
  });
}

/** Wei of CON that the client's account has to pay a job with, or can draw from its invitation; undefined without an account. */
export async function fundsOf(
  client: Client,
  { prepaid, signal }: Pick<MapOptions, "prepaid" | "signal">,
): Promise<bigint | undefined> {
  const { address } = client;
  if (address === undefined) return undefined;
  if (prepaid) return getPrepaid(client, { requester: address, signal });
  return (await lab.availableQuota(client, signal)) ?? getBalance(client, { address, signal });
}
