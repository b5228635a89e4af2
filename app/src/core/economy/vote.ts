import type { Proposal } from "@conun/sdk/internal/economy";
import { plainTitle } from "../format.ts";

/** The steps that a proposal goes through. `move` waits for somebody to move it on, which anybody may do. */
export const STEPS = ["before", "vote", "move", "delay", "done"] as const;
export type Step = (typeof STEPS)[number];

/** Where a proposal stands: at a step, or ended before the last one. */
export interface Course {
  readonly at: Step;
  readonly ended: "defeated" | "cancelled" | "expired" | undefined;
  /** When that step is over by itself; undefined: not by itself. */
  readonly until: number | undefined;
}

type Standing = Pick<Proposal, "state" | "opens" | "closes" | "readyAt">;

export function courseOf({ state, opens, closes, readyAt }: Standing, now: number): Course {
  const at = (step: Step, until?: number): Course => ({ at: step, ended: undefined, until });
  switch (state) {
    case "pending":
      return at("before", opens);
    case "active":
      return at("vote", closes);
    case "succeeded":
      return at("move");
    case "queued":
      return readyAt !== undefined && readyAt > now ? at("delay", readyAt) : at("delay");
    case "executed":
      return at("done");
    case "defeated":
      return { at: "vote", ended: state, until: undefined };
    default:
      return { at: "delay", ended: state, until: undefined };
  }
}

/** Votes as parts of the longest bar, on one scale with the quorum. */
export interface Tally {
  readonly for: number;
  readonly against: number;
  readonly abstain: number;
  readonly quorum: number;
  readonly reached: boolean;
  readonly ahead: boolean;
}

const PRECISION = 1_000_000n;

/** How a vote is drawn: it wins if those for it are more than those against, and with the abstentions reach the quorum. */
export function tallyOf({ votes, quorum }: Pick<Proposal, "votes" | "quorum">): Tally {
  const turnout = votes.for + votes.abstain;
  const longest = [turnout, votes.against, (quorum * 5n) / 4n, 1n].reduce((a, b) => (a > b ? a : b));
  const part = (wei: bigint): number => Number((wei * PRECISION) / longest) / Number(PRECISION);
  return {
    for: part(votes.for),
    against: part(votes.against),
    abstain: part(votes.abstain),
    quorum: part(quorum),
    reached: turnout >= quorum,
    ahead: votes.for > votes.against,
  };
}

/** The first line of a stranger's text, as its title, and the rest; without the mark of who alone may propose it. */
export function titleOf(description: string): { readonly title: string; readonly rest: string } {
  const [title = "", ...rest] = description
    .replace(/#proposer=0x[0-9a-f]{40}$/i, "")
    .trim()
    .split("\n");
  return { title: plainTitle(title), rest: rest.join("\n").trim() };
}
