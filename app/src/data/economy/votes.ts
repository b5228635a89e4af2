import type { Address, Client, Hex } from "@conun/sdk";
import type { Asset, DescribedCall, Proposal, Proposed, Veto } from "@conun/sdk/internal/economy";
import type { Rules } from "../../core/economy/decision.ts";
import { reader } from "../conun.ts";
import { either, graph } from "../graph.ts";
import { chainLog, chainLogStart } from "../log.ts";
import { readAssets, readProjectNames } from "./names.ts";

/** A proposal, with what each of its calls does; undefined for a call of contracts that are not CONUN's. */
export interface Decision extends Proposal {
  readonly does: readonly (DescribedCall | undefined)[];
}

/** What it takes to tell decisions in words. */
export interface Background {
  readonly rules: Rules;
  readonly projects: ReadonlyMap<string, string>;
  readonly assets: ReadonlyMap<string, Asset>;
}

export interface Decisions extends Background {
  /** The newest first. */
  readonly proposals: readonly Decision[];
  readonly veto: Veto | undefined;
  /** The chain's time, in Unix seconds. */
  readonly now: number;
}

const MOST = 50;

/** Proposals that are over, by governor and number: nothing about them changes any more. */
const over = new Map<string, Proposal>();
const MOST_KEPT = 500;

/** Whether nothing can happen with a proposal any more. */
export const isOver = ({ state }: Pick<Proposal, "state">): boolean =>
  state === "executed" || state === "defeated" || state === "cancelled" || state === "expired";

/** What was and is to be decided. @param id Only this one; none if nobody proposed it. */
export async function readDecisions(signal: AbortSignal, id?: bigint): Promise<Decisions> {
  const [{ client }, economy] = await Promise.all([reader(), import("@conun/sdk/economy")]);
  const known = await either(
    () => fromGraph(signal, id),
    () => fromChain(signal),
  );
  const wanted = id === undefined || known === undefined ? known : known.filter((one) => one.id === id);
  const keyOf = (one: Proposed): string => `${client.chainId} ${client.deployment.governor} ${one.id}`;
  const ended = wanted?.flatMap((one) => over.get(keyOf(one)) ?? []) ?? [];
  const [fresh, rules, projects, veto, head] = await Promise.all([
    economy.getProposals(client, { known: wanted?.filter((one) => !over.has(keyOf(one))), signal }),
    readRules(client, signal),
    readProjectNames(signal),
    client.deployment.veto === undefined ? undefined : economy.getVeto(client, { signal }),
    client.provider.getBlock("latest"),
  ]);
  if (over.size > MOST_KEPT) over.clear();
  for (const one of fresh.filter(isOver)) over.set(keyOf(one), one);
  const proposals = [...fresh, ...ended]
    .filter((one) => id === undefined || one.id === id)
    .map((one) => ({ ...one, does: one.calls.map((call) => economy.describeCall(client, call)) }))
    .sort((a, b) => b.opens - a.opens);
  const spent = proposals.flatMap(({ does }) => does.flatMap((call) => assetOf(call) ?? []));
  const assets = await readAssets(client, spent, signal);
  return { proposals, rules, projects, assets, veto, now: head?.timestamp ?? 0 };
}

/** The asset of a budget that a call opens. */
export const assetOf = (call: DescribedCall | undefined): Address | undefined =>
  (call?.args.budget_ as { readonly asset?: Address } | undefined)?.asset;

type Row = Readonly<Record<"number" | "proposer" | "description" | "opensAt" | "closesAt", string>> &
  Readonly<Record<"targets" | "values" | "calldatas", readonly string[]>>;

async function fromGraph(signal: AbortSignal, id: bigint | undefined): Promise<readonly Proposed[]> {
  const { proposals } = await graph<{ readonly proposals: readonly Row[] }>(
    `($where: Proposal_filter!, $first: Int!) {
      proposals(where: $where, first: $first, orderBy: proposedAt, orderDirection: desc) {
        number proposer description targets values calldatas opensAt closesAt
      }
    }`,
    { where: id === undefined ? {} : { number: `${id}` }, first: MOST },
    signal,
  );
  return proposals.map(({ number, proposer, description, targets, values, calldatas, opensAt, closesAt }) => ({
    id: BigInt(number),
    proposer: proposer as Address,
    description,
    calls: targets.map((to, at) => ({
      to: to as Address,
      data: calldatas[at] as Hex,
      value: BigInt(values[at] ?? 0),
    })),
    opens: Number(opensAt),
    closes: Number(closesAt),
  }));
}

/** Undefined where the log does not reach back to the beginning: the SDK looks for itself then. */
async function fromChain(signal: AbortSignal): Promise<readonly Proposed[] | undefined> {
  if ((await chainLogStart(signal)) !== undefined) return undefined;
  return (await chainLog(signal)).flatMap((event) => {
    if (event.name !== "ProposalCreated") return [];
    const { proposalId: id, proposer, description, targets, values, calldatas, voteStart, voteEnd } = event;
    const calls = targets.map((to, at) => ({ to, data: calldatas[at] as Hex, value: values[at] ?? 0n }));
    return [{ id, proposer, description, calls, opens: Number(voteStart), closes: Number(voteEnd) }];
  });
}

/** All numbers that votes can change, as they are now. */
async function readRules(client: Client, signal: AbortSignal): Promise<Rules> {
  const { getTerms, readContract } = await import("@conun/sdk");
  const { deployment } = client;
  const ask = <T>(contract: "splitter" | "research" | "governor" | "timelock", read: () => Promise<T>) =>
    deployment[contract] === undefined ? undefined : read();
  const governor = (name: "votingDelay" | "votingPeriod" | "proposalThreshold" | "lateQuorumVoteExtension") =>
    ask("governor", () => readContract(client, "governor", name, [], { signal }));
  const [terms, researchShare, highestStepPrice, votingDelay, votingPeriod, proposalThreshold, lateQuorum, delay] =
    await Promise.all([
      getTerms(client, { signal }),
      ask("splitter", () => readContract(client, "splitter", "researchShare", [], { signal })),
      ask("research", () => readContract(client, "research", "highestStepPrice", [], { signal })),
      governor("votingDelay"),
      governor("votingPeriod"),
      governor("proposalThreshold"),
      governor("lateQuorumVoteExtension"),
      ask("timelock", () => readContract(client, "timelock", "getMinDelay", [], { signal })),
    ]);
  const votes = { votingDelay, votingPeriod, proposalThreshold, lateQuorum, delay };
  const { number: _, ...fees } = terms;
  return { ...fees, researchShare, highestStepPrice, ...votes };
}
