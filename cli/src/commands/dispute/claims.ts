import { type AssignmentRef, type ClaimOptions, type Conun, getRewardClaim } from "@conun/sdk";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { timeText } from "../../output/output.ts";

const placeOf = ({ batch, slot }: AssignmentRef): string => `batch ${batch}, slot ${slot}`;
const rewardOf = ({ jobId }: AssignmentRef): string => `\`${COMMAND} dispute reward ${jobId}\``;

/** Says which pledges are opened on the way, and how their rewards are fetched. */
export function tellClaims({ out }: Context): Pick<ClaimOptions, "onClaim"> {
  return {
    onClaim: (claimed) => {
      const what = claimed.kind === "pledged" ? "opened your challenger commitment" : "your refuted result was right";
      out.note(
        `${placeOf(claimed)}: ${what}; claim the reward with ${rewardOf(claimed)} from ${timeText(claimed.releaseAt)}`,
      );
    },
  };
}

/** Says what the reward for a result takes that was challenged, and by when; nothing unless it is refuted. */
export async function tellRewardNeeds(
  { out, signal }: Context,
  { client, address: account }: Conun,
  result: AssignmentRef,
  isPledged: boolean,
): Promise<void> {
  if (account === undefined) return;
  const { kind, releaseAt } = await getRewardClaim(client, { ...result, account, signal });
  if (releaseAt === 0) return;
  const [time, get] = [timeText(releaseAt), `\`${COMMAND} job get ${result.jobId} --final\``];
  const needs =
    isPledged && kind !== "none"
      ? `to secure the reward, open your challenger commitment after the batch is settled and before ${time}: ` +
        `${get} waits and opens it; ${rewardOf(result)} also opens it, and claims the reward from that time`
      : "you have no challenger commitment to open, so you get the reward only if you were the only challenger and nobody opens one, " +
        "and there may be no reward if the worker merely failed to respond: " +
        `claim it with ${rewardOf(result)} from ${time}`;
  out.note(`${placeOf(result)}: ${needs}`);
}
