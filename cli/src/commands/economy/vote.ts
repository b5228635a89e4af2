import { roughCon } from "@conun/cli-kit/internal";
import { type Address, unlessDone } from "@conun/sdk";
import {
  castVote,
  delegate,
  describeCall,
  executeProposal,
  functionsOf,
  getProposal,
  getProposals,
  getVotes,
  getWeight,
  proposable,
  propose,
  queueProposal,
  reservedFor,
} from "@conun/sdk/economy";
import { type Choice, encodeCall, type Proposal, type ProposedCall } from "@conun/sdk/internal/economy";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { conText, pairs, table, timeText, toJson } from "../../output/output.ts";
import { ownAddress } from "../wallet.ts";
import { act, lineOf } from "./act.ts";

type Client = Conun["client"];

/** Characters of a proposal's description in the list. */
const DESCRIPTION = 60;

/** What a call would do, in the contracts' own words. */
function inWords(client: Client, call: ProposedCall): string {
  const known = describeCall(client, call);
  if (known === undefined) return `calls ${call.to} with ${call.data}`;
  const args = Object.entries(known.args).map(
    ([name, value]) => `${name} ${typeof value === "string" ? value : toJson(value)}`,
  );
  return `${known.contract}: ${known.name}(${lineOf(args.join(", "), 500)})`;
}

/** `conun vote list`: what there is to vote on, and what the account can vote with. */
export async function voteList(context: Context): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const { client } = conun;
  const read = { signal: context.signal };
  const address = await ownAddress(context).catch(() => undefined);
  const [proposals, votes] = await Promise.all([
    getProposals(client, read),
    address === undefined ? undefined : getVotes(client, { address, ...read }),
  ]);
  const list =
    proposals.length === 0
      ? "no proposals"
      : table(proposals, {
          proposal: ({ id }) => id,
          state: ({ state }) => state,
          closes: ({ closes }) => timeText(closes),
          for: ({ votes }) => roughCon(votes.for),
          against: ({ votes }) => roughCon(votes.against),
          what: ({ description }) => lineOf(description.trim().split("\n")[0] ?? "", DESCRIPTION),
        });
  const own = votes === undefined ? "" : `\n\n${address} votes with ${roughCon(votes.total)}${hintOf(votes.delegate)}`;
  context.out.result({ ok: true, proposals, address, votes }, `${list}${own}`);
}

const hintOf = (to: Address | undefined): string =>
  to === undefined ? "; run `conun vote delegate` to vote with the CON that it holds" : "";

/** `conun vote show PROPOSAL`: what it would do, and how the vote stands. */
export async function voteShow(context: Context, id: bigint): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const { client } = conun;
  const proposal = await getProposal(client, { id, signal: context.signal });
  const calls = proposal.calls.map((call) => ({ ...call, does: inWords(client, call) }));
  context.out.result({ ok: true, ...proposal, calls }, describe(proposal, calls));
}

function describe(proposal: Proposal, calls: readonly { readonly does: string }[]): string {
  const { votes, readyAt } = proposal;
  return pairs([
    ["proposal", `${proposal.id}`],
    ["description", lineOf(proposal.description, 2_000)],
    ...calls.map(({ does }, i) => [i === 0 ? "does" : "", does] as const),
    ["state", proposal.state],
    ["vote", `${timeText(proposal.opens)} to ${timeText(proposal.closes)}`],
    ["for", roughCon(votes.for)],
    ["against", roughCon(votes.against)],
    ["abstain", roughCon(votes.abstain)],
    [
      "quorum",
      proposal.state === "pending"
        ? "known once the vote opens"
        : `${roughCon(proposal.quorum, "up")} for or abstaining`,
    ],
    ["executable", readyAt === undefined ? undefined : `from ${timeText(readyAt)}`],
    ["proposed by", proposal.proposer],
  ]);
}

/** `conun vote cast PROPOSAL CHOICE`. Votes cannot be changed, so one that would not count is refused. */
export function voteCast(
  context: Context,
  id: bigint,
  choice: Choice,
  { reason }: { readonly reason?: string },
): Promise<void> {
  const { signal } = context;
  const weightOf = async (client: Client, address: Address): Promise<bigint> => {
    const proposal = await getProposal(client, { id, signal });
    return getWeight(client, { proposal, address, signal });
  };
  const would = async (client: Client) =>
    `it would vote "${choice}" with ${conText(await weightOf(client, await ownAddress(context)))}`;
  return act(context, { would }, async ({ client }) => {
    const address = client.address as Address;
    if ((await weightOf(client, address)) === 0n) {
      throw cliError("USAGE", `${address} has no votes on this proposal.`, {
        hint: "CON counts only if, before the vote began, it was delegated (`conun vote delegate`) or staked, or its sale had ended.",
      });
    }
    const { events } = await castVote(client, { id, choice, reason, signal });
    const weight = events.find((event) => event.name === "VoteCast")?.weight ?? 0n;
    return { value: { proposal: id, choice, weight }, text: `voted "${choice}" with ${conText(weight)}` };
  });
}

/** `conun vote delegate [TO]`: lets an address vote with the CON that the account holds; itself if none is named. */
export function voteDelegate(context: Context, addresses?: readonly Address[]): Promise<void> {
  return act(context, { would: `${addresses?.[0] ?? "the account itself"} would vote` }, async ({ client }) => {
    const to = addresses?.[0] ?? (client.address as Address);
    await delegate(client, { to, signal: context.signal });
    return { value: { delegate: to }, text: `${to} votes with the CON that the account holds` };
  });
}

/** An argument as it is typed: a date is a time, lists and structs are JSON. */
function argumentOf(text: string): unknown {
  if (/^\d{4}-\d\d-\d\d/.test(text) && !Number.isNaN(Date.parse(text))) return Math.floor(Date.parse(text) / 1000);
  if (!/^\s*[[{]/.test(text)) return text;
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw cliError("USAGE", `This argument is not JSON: ${text}`, {
      cause,
      hint: "Quote it as a whole for your shell.",
    });
  }
}

export interface ProposeOptions {
  readonly description: string;
  readonly force?: true;
}

/** `conun vote propose CONTRACT FUNCTION [ARGUMENT ...]`: proposes that the timelock calls one of CONUN's contracts. */
export function votePropose(
  context: Context,
  contract: string,
  name: string,
  args: readonly string[],
  { description: text, force }: ProposeOptions,
): Promise<void> {
  const { signal } = context;
  return act(context, { would: `${contract}: ${name}(${args.join(", ")}) would be proposed` }, async ({ client }) => {
    const known = proposable(client);
    const asked = known.find((one) => one === contract);
    if (asked === undefined) {
      throw cliError("USAGE", `Nothing can be proposed for "${contract}".`, {
        hint: `Choose one of: ${known.join(", ")}.`,
      });
    }
    const data = dataOf(asked, name, args);
    const to = client.deployment[asked];
    const calls = [{ to: to as Address, data, value: 0n }];
    const description = reservedFor(client.address as Address, text);
    const { id } = await propose(client, { description, calls, signal, ...(force ? { simulate: false } : {}) });
    return { value: { proposal: id }, text: `proposed as ${id}\nThe vote opens soon: see \`vote show\`.` };
  });
}

/** The call's data. What does not fit is answered with what would. */
function dataOf(contract: Parameters<typeof encodeCall>[0], name: string, args: readonly string[]) {
  const functions = functionsOf(contract);
  const wanted = functions.get(name);
  if (wanted === undefined) {
    const hint = `Proposals can call ${[...functions.keys()].join(", ")}.`;
    throw cliError("USAGE", `"${contract}" has no state-changing function "${name}".`, { hint });
  }
  try {
    return encodeCall(contract, name, args.map(argumentOf));
  } catch (cause) {
    throw cliError("USAGE", `These arguments do not match ${name}.`, { cause, hint: `Its signature is ${wanted}.` });
  }
}

/** `conun vote execute PROPOSAL`: hands a proposal that won to the timelock, or carries out what has waited there. */
export function voteExecute(context: Context, id: bigint): Promise<void> {
  const { signal } = context;
  return act(context, { would: "the proposal would be queued or executed" }, async ({ client }) => {
    const proposal = await getProposal(client, { id, signal });
    // Anybody may do it, and all who want it do so at the same time.
    const moveOn = (step: typeof queueProposal, ...done: Proposal["state"][]) =>
      unlessDone(client, signal, {
        send: () => step(client, { proposal, signal }),
        isDone: async () => done.includes((await getProposal(client, { id, signal })).state),
      });
    if (proposal.state === "succeeded") {
      await moveOn(queueProposal, "queued", "executed");
      const { readyAt } = await getProposal(client, { id, signal });
      const text = `the proposal is queued in the timelock; run this again from ${timeText(readyAt ?? 0)}`;
      return { value: { proposal: id, state: "queued", readyAt }, text };
    }
    if (proposal.state !== "queued" && proposal.state !== "executed") {
      throw cliError("USAGE", `The proposal is ${proposal.state}: there is nothing to execute now.`, {
        hint:
          proposal.state === "expired"
            ? "A proposal expires if nobody queues or executes it for 30 days. Propose it again with a different description."
            : "`conun vote show` shows the vote count and when voting closes.",
      });
    }
    if (proposal.state === "queued") await moveOn(executeProposal, "executed");
    return { value: { proposal: id, state: "executed" }, text: "executable" };
  });
}
