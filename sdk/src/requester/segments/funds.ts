import { getTerms } from "../../client/actions/market/rules.ts";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { answered } from "../../errors/revert.ts";
import { ceilDiv, max, min } from "../../protocol/amounts.ts";
import type { JobSpec, Terms } from "../../protocol/market.ts";
import type { Address } from "../../protocol/primitives.ts";
import { GAS_JITTER, TxChain } from "../../transactions/chain.ts";
import { wishedFee } from "../../transactions/fees.ts";
import { type CostEstimate, estimateCost } from "../plan/cost.ts";
import type { Pause } from "../types/long-run.ts";
import type { RunView } from "./jobs.ts";

/** Gas that is set aside to post a job, to settle and close one, and to return the money. */
const GAS = { post: 400_000n, close: 400_000n, refund: 200_000n } as const;
/** The default gas pays for this many jobs at most. */
const MAX_FUNDED_JOBS = 4_000n;
/** A small budget does not limit the gas to fewer jobs than this. */
const MIN_FUNDED_JOBS = 4n;

/** What posting costs at the moment. */
export interface Prices {
  readonly terms: Terms & { readonly number: number };
  /** Wei for a unit of gas. */
  readonly fee: bigint;
}

const feeOf = (client: Client, signal: AbortSignal | undefined): Promise<bigint> =>
  answered(new TxChain(client.provider).feeMarket().then(wishedFee), "Reading the gas price", signal);

const gasOf = (client: Client, account: Address, signal: AbortSignal | undefined): Promise<bigint> =>
  answered(client.provider.getBalance(account), "Reading the gas balance", signal);

export async function getPrices(client: Client, signal: AbortSignal | undefined): Promise<Prices> {
  const [terms, fee] = await Promise.all([getTerms(client, { signal }), feeOf(client, signal)]);
  return { terms, fee };
}

/** The cost of one more segment for so many tasks. A job's budget is `tiedUp`, so that all its batches can run at once. */
export const costOf = (first: JobSpec, tasks: number, { terms }: Prices): CostEstimate =>
  estimateCost({ ...first, taskCount: BigInt(tasks) }, undefined, terms);

/** Gas that ends a run: it closes the open jobs and returns the money. */
export const gasToEnd = ({ open }: RunView): bigint => GAS.refund + GAS.close * BigInt(open.length);

/** What the run's account lacks to post a job of one task and still end the run; undefined if nothing. */
export function shortageOf(view: RunView, prices: Prices): Omit<Pause, "keptUntil"> | undefined {
  const con = costOf(view.first.state.spec, 1, prices).tiedUp - view.balance;
  if (con > 0n) return { reason: "budget", needed: con };
  const gas = (GAS.post + GAS.close + gasToEnd(view)) * prices.fee - view.gas;
  return gas > 0n ? { reason: "gas", needed: gas } : undefined;
}

/**
 * Wei of gas for a budget, if each segment were a job of its own. At most a quarter of the signer's coins; where CON pays for
 * gas, at most a quarter of the budget, or what a few jobs need if that is more.
 */
export async function gasFor(client: Client, first: JobSpec, budget: bigint, signal?: AbortSignal): Promise<bigint> {
  const prices = await getPrices(client, signal);
  const jobs = min(MAX_FUNDED_JOBS, 1n + ceilDiv(budget, max(1n, costOf(first, 1, prices).expected)));
  const forJobs = (count: bigint): bigint => (count * (GAS.post + GAS.close) + GAS.refund) * prices.fee;
  const wanted = forJobs(jobs);
  if (client.deployment.exchange !== undefined) return min(wanted, max(budget / 4n, forJobs(MIN_FUNDED_JOBS)));
  return client.address === undefined ? wanted : min(wanted, (await gasOf(client, client.address, signal)) / 4n);
}

export async function sendGas(client: Client, to: Address, value: bigint, signal?: AbortSignal): Promise<void> {
  if (value > 0n) await signing(client).tx.send({ to, data: "0x", value, kind: "gas" }, { signal });
}

/** Sends what an account lacks of an amount of gas. */
export async function fillGas(client: Client, to: Address, wanted: bigint, signal?: AbortSignal): Promise<void> {
  await sendGas(client, to, wanted - (await gasOf(client, to, signal)), signal);
}

/** Sends a gas balance, without the most that this transaction can cost. As much again is left for a rollup's data fee. */
export async function returnGas(client: Client, to: Address, balance: bigint, signal?: AbortSignal): Promise<void> {
  const { tx, address: from } = signing(client);
  const fee = await feeOf(client, signal);
  if (balance <= 2n * 21_000n * fee) return;
  const gasLimit = await new TxChain(client.provider).estimateGas({ from, to, value: 1n }, "latest");
  const value = balance - 2n * (gasLimit + BigInt(GAS_JITTER)) * fee;
  if (value > 0n) await tx.send({ to, data: "0x", value, kind: "gas" }, { gasLimit, maxFeePerGas: fee, signal });
}
