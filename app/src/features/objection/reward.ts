import type { Job } from "@conun/sdk";
import { Computer } from "../../compute/computer.ts";
import { runOn } from "../../compute/run-task.ts";
import { isSame, type Objection, refOf } from "../../core/objection.ts";
import { reader } from "../../data/conun.ts";
import { network } from "../../data/network.ts";
import { chainTime } from "../../data/now.ts";
import { dropObjection, keepObjection, objections } from "../../data/objections.ts";
import { objectionWords as t } from "../../text/objection.ts";
import { account, signer } from "../../wallet/account.ts";
import { isUnlocked } from "./unlocked.ts";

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
  const { end, fromBlock } = one;
  if (end === undefined) return;
  const [{ client }, { getRestingRewards, getRewardClaim }] = await Promise.all([reader(), import("@conun/sdk")]);
  const { kind, releaseAt } = await getRewardClaim(client, { ...refOf(one), account: one.account });
  // Nothing rests, or the deployment does not tell: what the game brought is all there is to know.
  let { reward } = end;
  if (releaseAt !== 0) {
    const resting = await getRestingRewards(client, { accounts: [one.account], fromBlock });
    const ofThen = resting.filter((part) => part.releaseAt === releaseAt);
    const own = ofThen.find(({ quarantineId }) => `${quarantineId}` === end.reward?.id) ?? ofThen[0];
    reward = own && { id: `${own.quarantineId}`, amount: `${own.amount}`, paidAt: releaseAt };
  }
  const now = objections.value.find((known) => isSame(known, one));
  if (now === undefined) return;
  const pledged = kind === "pledged" ? "openable" : kind === "waiting" ? now.pledged : undefined;
  const openBy = pledged === undefined || releaseAt === 0 ? undefined : releaseAt;
  if (now.isRead === true && pledged === undefined && reward === undefined) dropObjection(now);
  else keepObjection({ ...now, pledged, openBy, end: { ...end, reward } });
}

/** Opens a pledge that can be, where that asks the reader nothing: a wallet of the browser and a locked pocket would. */
async function openUnasked(one: Objection): Promise<void> {
  const { kind, address } = account.value ?? {};
  if (kind !== "pocket" || address !== one.account || !(await isUnlocked())) return;
  const [{ client }, { claimRefutation }] = await Promise.all([signer(), import("@conun/sdk")]);
  if ((await claimRefutation(client, refOf(one))).receipt === undefined) return;
  const { tell } = await import("../../wallet/told.tsx");
  tell(t.opened);
}

async function tend(one: Objection): Promise<void> {
  if (one.end === undefined || one.network !== network().id) return;
  // Where that fails, the reader is offered the button.
  if (one.pledged !== undefined) await openUnasked(one).catch(() => undefined);
  await lookAtReward(one);
}

/** Milliseconds between two looks at a pledge that is not opened yet. */
const AGAIN_MS = { most: 300_000, least: 2_000 } as const;

/** Half the time to the next deadline, so that a short one is not slept through. */
function pauseMs(): number {
  const halves = objections.value.flatMap(({ openBy = 0 }) =>
    openBy > chainTime() ? 500 * (openBy - chainTime()) : [],
  );
  return Math.max(AGAIN_MS.least, Math.min(AGAIN_MS.most, ...halves));
}

/** Looks at all rewards on the network that are waited for, and has pledges opened for as long as the signal lets it. */
export async function tendRewards(over: AbortSignal): Promise<void> {
  for (let isFirst = true; !over.aborted; isFirst = false) {
    for (const one of objections.value) {
      const waits = one.pledged !== undefined || (isFirst && one.end?.reward !== undefined);
      // What cannot be read is read with the next look.
      if (waits && !over.aborted) await tend(one).catch(() => undefined);
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMs()));
  }
}
