import type { Job } from "@conun/sdk";
import { Computer } from "../../compute/computer.ts";
import { runOn } from "../../compute/run-task.ts";
import { isSame, type Objection, refOf } from "../../core/objection.ts";
import { reader } from "../../data/conun.ts";
import { network } from "../../data/network.ts";
import { dropObjection, keepObjection, objections } from "../../data/objections.ts";

/**
 * Computes the whole batch and pledges its right root. What fails here, a no in the wallet too, costs the reward at most.
 *
 * @returns Whether a pledge was sent.
 */
export async function pledge(job: Job, one: Objection, signal: AbortSignal): Promise<boolean> {
  const computer = new Computer();
  try {
    return await job.pledge(refOf(one), { run: runOn(computer), signal });
  } catch {
    return false;
  } finally {
    computer.close();
  }
}

/** Reads whether the pledge of an objection that is over can be opened, and what rests for it by now. */
export async function lookAtReward(one: Objection): Promise<void> {
  const { end, account, fromBlock } = one;
  if (end === undefined) return;
  const [{ client }, { getRestingRewards, getRewardClaim }] = await Promise.all([reader(), import("@conun/sdk")]);
  const { kind, releaseAt } = await getRewardClaim(client, { ...refOf(one), account });
  // Nothing rests, or the deployment does not tell: what the game brought is all there is to know.
  let { reward } = end;
  if (releaseAt !== 0) {
    const resting = await getRestingRewards(client, { accounts: [account], fromBlock });
    const ofThen = resting.filter((part) => part.releaseAt === releaseAt);
    const own = ofThen.find(({ quarantineId }) => `${quarantineId}` === end.reward?.id) ?? ofThen[0];
    reward = own && { id: `${own.quarantineId}`, amount: `${own.amount}`, paidAt: releaseAt };
  }
  const now = objections.value.find((known) => isSame(known, one));
  if (now === undefined) return;
  const pledged = kind === "pledged" ? "openable" : kind === "waiting" ? now.pledged : undefined;
  if (now.isRead === true && pledged === undefined && reward === undefined) dropObjection(now);
  else keepObjection({ ...now, pledged, end: { ...end, reward } });
}

/** The same for all objections on the network that wait for something. What cannot be read is read on the next visit. */
export function lookAtRewards(): void {
  for (const one of objections.value) {
    const waits = one.pledged !== undefined || one.end?.reward !== undefined;
    if (waits && one.network === network().id) lookAtReward(one).catch(() => undefined);
  }
}
