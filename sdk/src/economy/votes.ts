import { id as hashOf } from "ethers";
import { requireEvent } from "../client/actions/event.ts";
import type { Client } from "../client/client.ts";
import { eventsNamed } from "../client/events/logs.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { signing, type WriteOptions, type Written, writeContract } from "../client/write.ts";
import { failure } from "../errors/failure.ts";
import { chainError } from "../errors/revert.ts";
import type { ProposalState } from "../protocol/economy.ts";
import { type Address, type Hex, NOBODY } from "../protocol/primitives.ts";
import { fromUnits } from "../protocol/units.ts";

/** What somebody can vote with, in wei of CON. */
export interface Votes {
  /** All of it: what is delegated to the account, its own stake, and what it bought. */
  readonly total: bigint;
  readonly staked: bigint;
  /** What it bought in a sale that succeeded, and has not claimed yet. */
  readonly bought: bigint;
  /** Whom the account lets vote with the CON that it holds; undefined: nobody, and that CON does not vote. */
  readonly delegate: Address | undefined;
}

/**
 * What an account can vote with now. CON that it holds votes only once it is delegated, to itself for instance.
 * @throws ConunError `DEPLOYMENT_UNKNOWN` where nobody votes.
 * @example const { total, delegate } = await getVotes(client, { address });
 */
export async function getVotes(
  client: Client,
  { address: account, ...options }: ReadOptions & { readonly address: Address },
): Promise<Votes> {
  const [total, held, { stake }, delegated] = await Promise.all([
    readContract(client, "votes", "getVotes", { account }, options),
    readContract(client, "token", "getVotes", { account }, options),
    readContract(client, "registry", "account", [account], options),
    readContract(client, "token", "delegates", { account }, options),
  ]);
  const staked = fromUnits(stake);
  return { total, staked, bought: total - held - staked, delegate: delegated === NOBODY ? undefined : delegated };
}

/**
 * Lets somebody vote with the CON that the client's account holds; itself if nobody is named. Stake votes by itself.
 * @example await delegate(client);
 */
export function delegate(
  client: Client,
  parameters: WriteOptions & { readonly to?: Address | undefined } = {},
): Promise<Written<"token">> {
  const delegatee = parameters.to ?? signing(client).address;
  return writeContract(client, "token", "delegate", { delegatee }, parameters);
}

/** One call that a proposal makes. */
export interface ProposedCall {
  readonly to: Address;
  readonly data: Hex;
  /** Wei of the chain's own coin. */
  readonly value: bigint;
}

/** Something to vote on. Votes are wei of CON, times unix seconds. */
export interface Proposal {
  readonly id: bigint;
  readonly proposer: Address;
  /** A stranger's text. */
  readonly description: string;
  readonly calls: readonly ProposedCall[];
  readonly state: ProposalState;
  readonly votes: { readonly for: bigint; readonly against: bigint; readonly abstain: bigint };
  /** Votes for and abstentions that it needs. */
  readonly quorum: bigint;
  readonly opens: number;
  readonly closes: number;
  /** When it can be carried out, once it waits in the timelock. */
  readonly readyAt: number | undefined;
}

/** What was said of a proposal when it was made. */
export type Proposed = Omit<Proposal, "state" | "votes" | "quorum" | "readyAt">;

/**
 * All proposals, the oldest first.
 * @param options `known`: what a subgraph says of them, for instance; past events are not looked through then.
 * @throws ConunError `DEPLOYMENT_UNKNOWN` where nobody votes.
 * @example const open = (await getProposals(client)).filter(({ state }) => state === "active");
 */
export async function getProposals(
  client: Client,
  { known, ...options }: ReadOptions & { readonly known?: readonly Proposed[] | undefined } = {},
): Promise<readonly Proposal[]> {
  const made = [...(known ?? [])];
  if (known === undefined) for await (const one of proposed(client, options)) made.push(one);
  return Promise.all(made.map((one) => withState(client, one, options)));
}

/** One proposal. @throws ConunError `ARGUMENT_INVALID` for an id that nobody proposed. */
export async function getProposal(
  client: Client,
  { id, ...options }: ReadOptions & { readonly id: bigint },
): Promise<Proposal> {
  for await (const one of proposed(client, options)) if (one.id === id) return withState(client, one, options);
  throw failure("ARGUMENT_INVALID", `There is no proposal ${id} on chain ${client.chainId}.`);
}

async function* proposed(client: Client, { block, signal }: ReadOptions): AsyncGenerator<Proposed, void, undefined> {
  const span = { fromBlock: client.deployment.block, toBlock: block, signal };
  for await (const event of eventsNamed(client, "governor", ["ProposalCreated"], [], span)) {
    const { proposalId: id, proposer, description, targets, values, calldatas, voteStart, voteEnd } = event;
    const calls = targets.map((to, i) => ({ to, data: calldatas[i] as Hex, value: values[i] as bigint }));
    yield { id, proposer, description, calls, opens: Number(voteStart), closes: Number(voteEnd) };
  }
}

async function withState(client: Client, proposal: Proposed, options: ReadOptions): Promise<Proposal> {
  const proposalId = proposal.id;
  const read = <N extends "state" | "proposalVotes" | "proposalEta" | "proposalDeadline">(name: N) =>
    readContract(client, "governor", name, [proposalId], options);
  const [state, votes, eta, closes] = await Promise.all([
    read("state"),
    read("proposalVotes"),
    read("proposalEta"),
    read("proposalDeadline"),
  ]);
  // How much a quorum is depends on the votes that there are when the vote opens.
  const isOpen = state !== "pending";
  const quorum = isOpen ? await readContract(client, "governor", "quorum", { timepoint: proposal.opens }, options) : 0n;
  return {
    ...proposal,
    closes: Number(closes), // later than it was at first, where the quorum came late
    state,
    votes: { for: votes.forVotes, against: votes.againstVotes, abstain: votes.abstainVotes },
    quorum,
    readyAt: eta === 0n ? undefined : Number(eta),
  };
}

/**
 * A description that the governor takes from one proposer alone: nobody can send the proposal first and withdraw it.
 * @example await propose(client, { description: reservedFor(address, "More for research"), calls });
 */
export const reservedFor = (proposer: Address, description: string): string =>
  `${description}\n\n#proposer=${proposer.toLowerCase()}`;

/**
 * Proposes that the timelock makes some calls. Each is tried first, as the timelock, so that nobody votes on what can never
 * be carried out; with `simulate: false` it is not.
 *
 * @throws ConunError `ARGUMENT_INVALID` if the very same was proposed before, and not withdrawn; ContractError
 * `GovernorInsufficientProposerVotes`, `HandoverTooEarly`, and what a call would revert with.
 * @example
 * const data = encodeCall("splitter", "setResearchShare", { parts: 300_000 });
 * const { id } = await propose(client, { description: "More for research", calls: [{ to: splitter, data, value: 0n }] });
 */
export async function propose(
  client: Client,
  parameters: WriteOptions & { readonly description: string; readonly calls: readonly ProposedCall[] },
): Promise<Written<"governor"> & { readonly id: bigint }> {
  const { description, calls, simulate } = parameters;
  const known = await readContract(client, "governor", "getProposalId", named({ calls, description }));
  const before = await readContract(client, "governor", "proposalSnapshot", [known]);
  if (before !== 0n) throw failure("ARGUMENT_INVALID", `This proposal already exists: it is ${known}.`);
  if (simulate !== false) await tryCalls(client, calls);
  const written = await writeContract(client, "governor", "propose", { ...lists(calls), description }, parameters);
  return { ...written, id: requireEvent(written.events, "ProposalCreated").proposalId };
}

async function tryCalls(client: Client, calls: readonly ProposedCall[]): Promise<void> {
  const from = await readContract(client, "governor", "timelock", []);
  for (const { to, data, value } of calls) {
    await client.provider.call({ from, to, data, value }).catch((error) => {
      throw chainError(error, "Trying what is proposed");
    });
  }
}

/**
 * What an account can vote with on one proposal: what it had when the vote opened. Zero if it was delegated later.
 * @example const weight = await getWeight(client, { proposal, address });
 */
export async function getWeight(
  client: Client,
  {
    proposal,
    address: account,
    ...options
  }: ReadOptions & {
    readonly proposal: Pick<Proposal, "opens" | "state">;
    readonly address: Address;
  },
): Promise<bigint> {
  if (proposal.state === "pending") return (await getVotes(client, { address: account, ...options })).total;
  return readContract(client, "votes", "getPastVotes", { account, timepoint: proposal.opens }, options);
}

/** What one can say to a proposal. */
export const CHOICES = ["against", "for", "abstain"] as const;
export type Choice = (typeof CHOICES)[number];

/**
 * Votes on a proposal.
 * @throws ConunError ContractError `GovernorUnexpectedProposalState`, `GovernorAlreadyCastVote`.
 * @example await castVote(client, { id, choice: "for" });
 */
export function castVote(
  client: Client,
  parameters: WriteOptions & { readonly id: bigint; readonly choice: Choice; readonly reason?: string | undefined },
): Promise<Written<"governor">> {
  const { id: proposalId, choice, reason = "" } = parameters;
  const args = { proposalId, support: CHOICES.indexOf(choice), reason };
  return writeContract(client, "governor", "castVoteWithReason", args, parameters);
}

/**
 * Hands a proposal that won to the timelock, where it waits; anyone may call, for 30 days.
 * @throws ConunError ContractError `GovernorUnexpectedProposalState`.
 */
export function queueProposal(
  client: Client,
  parameters: WriteOptions & { readonly proposal: Pick<Proposal, "calls" | "description"> },
): Promise<Written<"governor">> {
  return writeContract(client, "governor", "queue", named(parameters.proposal), parameters);
}

/**
 * Carries out what has waited long enough; anyone may call, for 30 days.
 * @throws ConunError ContractError `TimelockUnexpectedOperationState`, and what the calls revert with.
 */
export function executeProposal(
  client: Client,
  parameters: WriteOptions & { readonly proposal: Pick<Proposal, "calls" | "description"> },
): Promise<Written<"governor">> {
  return writeContract(client, "governor", "execute", named(parameters.proposal), parameters);
}

const lists = (calls: readonly ProposedCall[]) => ({
  targets: calls.map(({ to }) => to),
  values: calls.map(({ value }) => value),
  calldatas: calls.map(({ data }) => data),
});

const named = ({ calls, description }: Pick<Proposal, "calls" | "description">) => ({
  ...lists(calls),
  descriptionHash: hashOf(description) as Hex,
});
