import { roughCon } from "@conun/cli-kit/internal";
import { CON } from "@conun/sdk";
import { unknownCosts } from "./cost-rows.ts";
import type { SimulatedWeek } from "./week.ts";

/** What somebody can do after a simulation. */
export interface Advice {
  readonly text: string;
  /** The command that does it, if there is one. */
  readonly command?: string | undefined;
}

const AGAIN = "conun-worker simulate";
const COSTS_MORE = "the work would have cost more than it brought.";

/**
 * Whether to stake.
 *
 * @param isStaked Whether this machine works with stake already.
 * @param hasKey Whether there is an operator's key.
 */
export function adviceOn(week: SimulatedWeek, { isStaked, hasKey }: { isStaked: boolean; hasKey: boolean }): Advice {
  const { costs, earned, heldBack, kept, market, stake } = week;
  if (market.results === 0) {
    return {
      text: "Nobody was paid here in this period, so there is no reason to stake yet. Check again later.",
      command: AGAIN,
    };
  }
  if (earned === 0n && heldBack[0]?.reason === "at-a-loss") {
    return { text: isStaked ? `Your worker waits for better pay: ${COSTS_MORE}` : `Do not stake now: ${COSTS_MORE}` };
  }
  if (earned === 0n) {
    return {
      text: "Your worker would have taken none of this work. Change what holds it back, then check again.",
      command: AGAIN,
    };
  }
  if (isStaked) return { text: "This machine has stake. What it really earned:", command: "conun-worker earnings" };
  if (kept <= 0n) return { text: `Do not stake now: ${COSTS_MORE}` };
  const all = stake.votes + stake.proofs;
  const enough = `about ${roughCon(all * CON)} would have been enough.`;
  const unknown = unknownCosts(costs);
  const stakeIf = unknown === "" ? "To earn this, stake" : `If ${unknown} cost you less than this, stake`;
  if (!hasKey) {
    return { text: `${stakeIf}: ${enough} First create a key for this machine:`, command: "conun-worker init" };
  }
  const elsewhere =
    "If the wallet is on another machine, conun-worker init --owner ADDRESS prints the command to run there.";
  return {
    text: `${stakeIf}: ${enough} ${elsewhere}`,
    command: `conun-worker stake setup ${all} --votes ${stake.votes}`,
  };
}
