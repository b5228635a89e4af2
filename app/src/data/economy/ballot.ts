import type { Address } from "@conun/sdk";
import type { Choice, Proposal } from "@conun/sdk/internal/economy";
import { reader } from "../conun.ts";
import { either, graph } from "../graph.ts";
import { chainLog } from "../log.ts";

/** What somebody said to a proposal. */
export interface Ballot {
  readonly voter: string;
  readonly choice: Choice;
  /** Wei of CON. */
  readonly weight: bigint;
  /** A stranger's text. */
  readonly reason: string;
}

const MOST = 50;

/** What people said to a proposal, those with the most votes first. */
export async function readBallots(id: bigint, signal: AbortSignal): Promise<readonly Ballot[]> {
  return either(
    async () => {
      const { votes } = await graph<{ readonly votes: readonly Readonly<Record<keyof Ballot, string>>[] }>(
        `($where: Vote_filter!, $first: Int!) {
          votes(where: $where, first: $first, orderBy: weight, orderDirection: desc) { voter choice weight reason }
        }`,
        { where: { proposal_: { number: `${id}` } }, first: MOST },
        signal,
      );
      return votes.map(({ choice, weight, ...said }) => ({
        ...said,
        choice: choice.toLowerCase() as Choice,
        weight: BigInt(weight),
      }));
    },
    async () => {
      const [events, { CHOICES }] = await Promise.all([chainLog(signal), import("@conun/sdk/economy")]);
      const found = events.flatMap((event): readonly Ballot[] => {
        if (event.name !== "VoteCast" || event.proposalId !== id) return [];
        const { voter, support, weight, reason } = event;
        return [{ voter, choice: CHOICES[support] ?? "abstain", weight, reason }];
      });
      return found.sort((a, b) => (b.weight > a.weight ? 1 : -1)).slice(0, MOST);
    },
  );
}

/** What an account can still say to a proposal: how many votes it has on it, and whether it used them. */
export async function readOwnBallot(
  proposal: Proposal,
  address: Address,
  signal: AbortSignal,
): Promise<{ readonly weight: bigint; readonly voted: boolean }> {
  const [{ client }, { readContract }, { getWeight }] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const [weight, voted] = await Promise.all([
    getWeight(client, { proposal, address, signal }),
    readContract(client, "governor", "hasVoted", { proposalId: proposal.id, account: address }, { signal }),
  ]);
  return { weight, voted };
}
