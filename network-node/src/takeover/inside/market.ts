// `JobMarket`, as its storage tells. Work that is not settled is not paid: whether it is right is decided on the old chain.
import { type Address, decodeJobSpec, type JobId, jobIdOf } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import type { Inside } from "../file.ts";
import { entryOf, field, itemsOf } from "../proof/slots.ts";
import { type ProvenState, unproved } from "../proof/state.ts";
import type { Claim, Holding } from "./claim.ts";

const MARKET = { jobs: 0n, funding: 2n, credits: 3n, deposits: 4n, terms: 5n } as const;
/** Bits of the terms' word below the fees that wait. */
const BELOW_FEES = 161n;

/** Wei that jobs have not spent, be they free or reserved. */
export async function unspentOf(state: ProvenState, market: Address, ids: readonly JobId[]): Promise<bigint[]> {
  const slots = ids.map((id) => entryOf(MARKET.jobs, id));
  return (await state.words(market, slots)).map((word) => field(word, 0, 12) + field(word, 12, 12));
}

/** Earnings, prepaid balances, and what jobs have not spent. Fees are nobody's. */
export async function marketClaims(holding: Holding): Promise<Claim[]> {
  const { state, chainId, contract, accounts } = holding;
  const kept = async (what: string, mapping: bigint): Promise<Claim[]> => {
    const slots = accounts.map((account) => entryOf(mapping, account));
    const amounts = await state.words(contract, slots);
    return accounts.map((owner, index) => ({ owner, what, amount: amounts[index] as bigint }));
  };
  const jobs = holding.jobs.map(({ spec, payers }) => ({ payers, ...jobOf(chainId, contract, spec) }));
  const ids = jobs.map(({ id }) => id);
  if (new Set(ids).size < ids.length) throw unproved("A job is named twice.");
  const unspent = await unspentOf(state, contract, ids);
  const refunds = await Promise.all(jobs.map((job, index) => refundsOf(holding, job, unspent[index] as bigint)));
  return [
    ...(await kept("earnings", MARKET.credits)),
    ...(await kept("prepaid", MARKET.deposits)),
    ...refunds.flat(),
    { what: "fees", amount: (await state.word(contract, MARKET.terms)) >> BELOW_FEES },
  ];
}

/** A job's id is the hash of its specification, which so proves who posted it. */
function jobOf(chainId: number, market: Address, encoded: Inside["jobs"][number]["spec"]) {
  try {
    const spec = decodeJobSpec(encoded);
    const id = jobIdOf({ chainId, market, spec });
    return { id, requester: spec.requester.toLowerCase() as Address, budget: spec.budget };
  } catch {
    throw unproved("A job's specification is damaged.");
  }
}

type Job = ReturnType<typeof jobOf> & { readonly payers: readonly Address[] };

/** As `Funding.refundable`, were the job closed and nothing reserved: money is spent in the order in which it came. */
async function refundsOf({ state, contract }: Holding, job: Job, unspent: bigint): Promise<Claim[]> {
  const { id, requester, budget, payers } = job;
  const what = "a job's budget";
  const funding = entryOf(MARKET.funding, id);
  const sums = await state.word(contract, funding);
  const [added, paidBack] = [field(sums, 0, 16), field(sums, 16, 16)];
  if (added === 0n) return [{ owner: requester, what, amount: unspent }];
  const spent = budget + added - unspent - paidBack;
  const behind = (start: bigint, amount: bigint): bigint =>
    spent <= start ? amount : spent >= start + amount ? 0n : start + amount - spent;
  const refundOf = async (owner: Address): Promise<Claim> => {
    const payer = entryOf(funding + 1n, owner);
    const [got = 0n, length = 0n] = await state.words(contract, [payer, payer + 1n]);
    const stretches = await state.words(contract, itemsOf(payer + 1n, length));
    const parts = stretches.map((word) => behind(field(word, 0, 16), field(word, 16, 16)));
    return { owner, what, amount: sum(parts) + (owner === requester ? behind(0n, budget) : 0n) - got };
  };
  const claims = await Promise.all([...new Set([requester, ...payers])].map(refundOf));
  if (sum(claims.map(({ amount }) => amount)) !== unspent) throw unproved(`A payer of the job ${id} is left out.`);
  return claims;
}
