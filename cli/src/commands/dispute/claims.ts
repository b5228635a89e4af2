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
      const what = claimed.kind === "pledged" ? "opened your pledge" : "your refuted result was right";
      out.note(`${placeOf(claimed)}: ${what}; ${rewardOf(claimed)} pays from ${timeText(claimed.releaseAt)} on`);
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
  const [time, get] = [timeText(releaseAt), `\`${COMMAND} job get ${result.jobId}\``];
  const needs =
    isPledged && kind !== "none"
      ? `to be sure of the reward, your pledge has to be opened once the batch is settled, and before ${time}: ` +
        `${get} waits for that and does it; ${rewardOf(result)} does it too, and pays from then on`
      : "no pledge of yours can be opened, so the reward is yours only if you alone challenged and nobody opens a pledge, " +
        "and a worker that was only silent may bring none: " +
        `${rewardOf(result)} pays from ${time} on`;
  out.note(`${placeOf(result)}: ${needs}`);
}
