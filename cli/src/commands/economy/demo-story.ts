import { roughCon } from "@conun/cli-kit/internal";
import { deployLocalSale } from "@conun/contracts/internal/deploy";
import { type Address, type Client, claimReward, con, getBalance, monthOf, readContract } from "@conun/sdk";
import {
  buy,
  COIN,
  castVote,
  claimPurchase,
  collectProceeds,
  delegate,
  donate,
  executeProposal,
  getHolding,
  getProject,
  getProposal,
  getSale,
  propose,
  queueProposal,
  reclaimGrant,
  refundPurchase,
  registerProject,
  setMember,
  signSalePermit,
  splitFees,
  sponsorJob,
} from "@conun/sdk/economy";
import { encodeCall, type ProposedCall } from "@conun/sdk/internal/economy";
import type { Conun } from "@conun/sdk/node";
import { windowSeconds } from "@conun/sdk/protocol";
import { formatEther, parseEther } from "ethers";
import type { Check } from "../../demo/checks.ts";
import type { LocalMarket } from "../../local/market.ts";

/** Who takes part, with a client each. */
export interface Cast {
  readonly market: LocalMarket;
  /** Holds the foundation's CON, permits purchases, proposes. */
  readonly founder: Client;
  readonly buyer: Client;
  /** Posts jobs and leads the project. */
  readonly requester: Conun;
  /** The worker's owner. */
  readonly owner: Address;
  readonly program: Uint8Array;
  readonly signal: AbortSignal;
  /** Says what happened. */
  say(text: string): void;
}

const DAY = 86_400;
const MONTH = 30 * DAY;
/** Dollars without which the demonstration's sales fail. */
export const SOFT_CAP = parseEther("1000");
const HALF = parseEther("0.25");
const ENOUGH = parseEther("1");
const RESEARCH_PARTS = 300_000;
/** How far its jobs count primes. */
const INPUTS = ["3000000", "4000000"];

/** Seconds of the newest block. */
const nowOf = async ({ provider }: Client): Promise<number> => (await provider.getBlock("latest"))?.timestamp ?? 0;

async function passUntil({ market, founder }: Cast, time: number): Promise<void> {
  const now = await nowOf(founder);
  if (time > now) await market.pass(time - now);
}

/** Buys with coins as the sale of this deployment permits it. */
async function buyWith(founder: Client, buyer: Client, amount: bigint): Promise<bigint> {
  const sale = await getSale(founder);
  const until = sale.closes;
  const address = buyer.address as Address;
  const permit = { buyer: address, region: 0, limitUsd: sale.hardCap, until, nonce: 1n, terms: sale.terms };
  const signature = await signSalePermit(founder, permit);
  return (await buy(buyer, { permit, signature, asset: COIN, amount })).con;
}

/** A sale that misses its soft cap: everybody has back what it paid. */
export async function failedSale(cast: Cast): Promise<readonly Check[]> {
  const { buyer, founder, say } = cast;
  const { opens, closes } = await getSale(founder);
  await passUntil(cast, opens);
  const bought = await buyWith(founder, buyer, HALF);
  await passUntil(cast, closes);
  const { status } = await getSale(founder);
  const back = await refundPurchase(buyer);
  const refunded = back.reduce((sum, { amount }) => sum + amount, 0n);
  say(`a sale ended below its soft cap: the buyer was refunded ${formatEther(refunded)} ETH for ${roughCon(bought)}`);
  return [
    { what: "the sale failed", holds: status === "failed" },
    { what: "the buyer was refunded in full", holds: refunded === HALF },
  ];
}

/** Another sale, which reaches it. Returns the clients with it. */
export async function secondSale(cast: Cast): Promise<{ readonly cast: Cast; readonly con: bigint }> {
  const { market, founder, buyer, signal, say } = cast;
  const { rpc } = market.chain;
  const options = { softCap: SOFT_CAP, tokens: con("1000000"), secondRound: DAY, duration: 2 * DAY, signal };
  const deployment = await deployLocalSale(rpc, market.deployment, options);
  const next = {
    ...cast,
    founder: { ...founder, deployment: { ...founder.deployment, sale: deployment.sale } },
    buyer: { ...buyer, deployment: { ...buyer.deployment, sale: deployment.sale } },
  };
  const { opens, closes } = await getSale(next.founder);
  await passUntil(next, opens);
  const bought = await buyWith(next.founder, next.buyer, ENOUGH);
  await passUntil(next, closes);
  say(`a second sale reached its soft cap: the buyer gets ${roughCon(bought)} after listing and lock-up`);
  return { cast: next, con: bought };
}

/** A vote that says when CON is listed, gives research more, and approves a project. */
export async function vote(cast: Cast, project: `0x${string}`): Promise<readonly Check[]> {
  const { founder, signal, say } = cast;
  const { sale, splitter, research } = founder.deployment;
  await delegate(founder, { signal });
  const now = await nowOf(founder);
  const calls = [
    { to: sale, data: encodeCall("sale", "setListing", { time: now + DAY }) },
    { to: splitter, data: encodeCall("splitter", "setResearchShare", { parts: RESEARCH_PARTS }) },
    { to: research, data: encodeCall("research", "approve", { id: project, until: now + 12 * MONTH }) },
  ].map((call) => ({ ...call, value: 0n }) as ProposedCall);
  const description = "List CON, give research three tenths of all fees, approve the project";
  const { id } = await propose(founder, { description, calls, signal });
  const { opens } = await getProposal(founder, { id });
  await passUntil(cast, opens + 1);
  await castVote(founder, { id, choice: "for", signal });
  const proposal = await getProposal(founder, { id });
  await passUntil(cast, proposal.closes + 1);
  await queueProposal(founder, { proposal, signal });
  await executeProposal(founder, { proposal, signal });
  const parts = await readContract(founder, "splitter", "researchShare", {});
  say(
    `${roughCon(proposal.votes.for)} voted: CON is listed, research gets three tenths of all fees, a project is approved`,
  );
  return [{ what: "the vote changed the research share", holds: parts === RESEARCH_PARTS }];
}

/** Sends the buyer its CON and what was raised to the treasury. */
export async function settleSale(cast: Cast, bought: bigint): Promise<readonly Check[]> {
  const { founder, buyer, say } = cast;
  const { claimableFrom } = await getSale(founder);
  await passUntil(cast, claimableFrom);
  const before = await getBalance(buyer, { address: buyer.address as Address });
  await claimPurchase(buyer);
  const received = (await getBalance(buyer, { address: buyer.address as Address })) - before;
  await collectProceeds(founder, { asset: COIN });
  const raised = await getHolding(founder, { asset: COIN, account: founder.deployment.treasury as Address });
  say(`the buyer received ${roughCon(received)}, the treasury ${formatEther(raised)} ETH`);
  return [
    { what: "the buyer received what it bought", holds: received === bought },
    { what: "the treasury received what was raised", holds: raised === ENOUGH },
  ];
}

/** Has a job done, and lets time pass until it is paid. Returns wei that it cost. */
async function work(cast: Cast, options: Partial<Parameters<Conun["map"]>[2]>, sponsor?: bigint): Promise<bigint> {
  const { requester, program, market, signal } = cast;
  const job = await requester.map(program, INPUTS, {
    ...{ budget: con("20"), resolver: "proofs", timeouts: { verify: 60 }, bond: con("200"), signal },
    price: { taskFee: 0n, stepPrice: con("0.01") },
    ...options,
  });
  if (sponsor !== undefined) {
    await sponsorJob(requester.client, { spec: job.spec, amount: sponsor, signal });
    // Whoever waits for the job has the project pay, once the notice is over.
    await market.pass(Number(await readContract(requester.client, "research", "NOTICE", {})));
  }
  let shown = 0;
  for await (const _ of job.results({ final: false, signal })) if (++shown === INPUTS.length) break;
  await market.pass(windowSeconds(job.spec) + 1);
  const { spent } = await job.settle({ signal });
  if (sponsor !== undefined) await reclaimGrant(requester.client, { spec: job.spec, signal }).catch(() => undefined);
  return spent;
}

/** A month of fees, and what its worker has back of them. */
export async function feesAndRewards(cast: Cast): Promise<readonly Check[]> {
  const { founder, owner, say } = cast;
  // Rewards begin with the first whole month.
  const month = monthOf(await nowOf(founder)) + 1n;
  await passUntil(cast, Number(month) * MONTH + 1);
  const spent = await work(cast, { price: { taskFee: con("1") } });
  const { rewards, research, treasury } = await splitFees(founder);
  const all = rewards + research + treasury;
  say(
    `a job cost ${roughCon(spent)}; of its fees ${roughCon(rewards)} are for workers, ${roughCon(research)} for research`,
  );
  await passUntil(cast, Number(month + 1n) * MONTH + 1);
  const { events } = await claimReward(founder, { owner, month });
  const claimed = events.find((event) => event.name === "RewardClaimed");
  const reward = (claimed?.work ?? 0n) + (claimed?.base ?? 0n);
  say(`a month later its worker received ${roughCon(reward)} as a reward`);
  return [
    { what: "two fifths of the fees are for workers", holds: rewards === (all * 2n) / 5n },
    { what: "the worker received a reward smaller than that", holds: reward > 0n && reward <= rewards },
  ];
}

/** A job for research: no fees, and the project pays after its notice. */
export async function researchJob(cast: Cast, project: `0x${string}`): Promise<readonly Check[]> {
  const { founder, requester, say } = cast;
  const gift = con("30");
  await donate(founder, { id: project, amount: gift });
  const spent = await work(cast, { project, budget: 0n, bond: undefined }, con("5"));
  const { funds } = await getProject(requester.client, { id: project });
  const { rewards, research, treasury } = await splitFees(founder);
  say(`a research job cost ${roughCon(spent)}, paid from a donation and without fees; ${roughCon(funds)} is left`);
  return [
    { what: "the project paid its job and no more", holds: spent > 0n && funds === gift - spent },
    { what: "it paid no fees", holds: rewards + research + treasury === 0n },
  ];
}

/** Registers the requester's project. */
export async function beginProject({ requester, say }: Cast): Promise<`0x${string}`> {
  const { client } = requester;
  const { id } = await registerProject(client, { about: "How proteins fold" });
  await setMember(client, { id, requester: client.address as Address, member: true });
  say("a research project was registered");
  return id;
}
