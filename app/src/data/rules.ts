import type { FeeShares } from "@conun/sdk/internal/economy";
import { reader } from "./conun.ts";

/** What can be changed on the network that is looked at, by whom, and how long before everybody is told. */
export interface Rules {
  /** Number of the terms that new jobs are posted under. */
  readonly terms: number;
  /** Millionths of what workers earn: on top for whoever posts, off for whoever computes. */
  readonly requesterFee: number;
  readonly providerFee: number;
  /** Where fees go; undefined where one receiver has them all. */
  readonly shares: FeeShares | undefined;
  /** Seconds that a decision waits before it holds. */
  readonly delay: number;
  /** Seconds of a vote, and before it; undefined where nobody votes. */
  readonly vote: { readonly before: number; readonly length: number } | undefined;
  /** Whether it is votes that decide, and not yet whoever deployed the network. */
  readonly isVoted: boolean;
  readonly guardian: string;
  /** Unix seconds; undefined while the guardian has not used its right. */
  readonly stoppedUntil: number | undefined;
  /** Who can cancel decisions, and until when in Unix seconds. */
  readonly veto: { readonly council: string; readonly until: number } | undefined;
}

/** Reads all of it from the chain. */
export async function readRules(signal: AbortSignal): Promise<Rules> {
  const [{ client }, { getTerms, readContract }, { getFeeSplit }] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const { splitter, governor, veto } = client.deployment;
  const options = { signal };
  const [terms, shares, delay, vote, isVoted, guardian, stopped, vetoed] = await Promise.all([
    getTerms(client, options),
    splitter && getFeeSplit(client, options).then((split) => split.shares),
    readContract(client, "timelock", "getMinDelay", [], options),
    governor &&
      Promise.all([
        readContract(client, "governor", "votingDelay", [], options),
        readContract(client, "governor", "votingPeriod", [], options),
      ]),
    governor &&
      readContract(client, "timelock", "PROPOSER_ROLE", [], options).then((role) =>
        readContract(client, "timelock", "hasRole", [role, governor], options),
      ),
    readContract(client, "market", "guardian", [], options),
    readContract(client, "market", "claimsStoppedUntil", [], options),
    veto &&
      Promise.all([
        readContract(client, "veto", "council", [], options),
        readContract(client, "veto", "UNTIL", [], options),
      ]),
  ]);
  return {
    terms: terms.number,
    requesterFee: Number(terms.requesterFee),
    providerFee: Number(terms.providerFee),
    shares,
    delay: Number(delay),
    vote: Array.isArray(vote) ? { before: Number(vote[0]), length: Number(vote[1]) } : undefined,
    isVoted: isVoted === true,
    guardian,
    stoppedUntil: stopped === 0n ? undefined : Number(stopped),
    veto: Array.isArray(vetoed) ? { council: vetoed[0], until: Number(vetoed[1]) } : undefined,
  };
}
