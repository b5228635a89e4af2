import { getWindowEnd } from "../../client/actions/market/batches.ts";
import type { Client } from "../../client/client.ts";
import { max } from "../../protocol/amounts.ts";
import type { JobState } from "../../protocol/state.ts";
import { allotmentsOnHold } from "../../protocol/windows.ts";

/** Unix seconds at which the last running challenge window of a job ends; undefined if none is running. */
export async function lastWindowEnd(
  client: Client,
  { spec, batches, timeline }: JobState,
  signal?: AbortSignal,
): Promise<number | undefined> {
  const onHold = allotmentsOnHold(spec, batches.values());
  // A window depends on its batch's steps and on a hold, so an earlier batch can end later only by one of these.
  const candidates: bigint[] = [];
  const mostSteps = new Map<boolean, bigint>();
  for (const event of timeline.toReversed()) {
    if (event.name !== "ResultRevealed") continue;
    const batch = batches.get(event.batch);
    if (batch?.status !== "revealed") continue;
    const revealed = batch.assignments.filter(({ status }) => status === "revealed");
    const isHeld = revealed.some(({ allotmentId }) => onHold.has(allotmentId));
    const steps = revealed.reduce((most, { totalSteps = 0n }) => max(most, totalSteps), 0n);
    if (steps <= (mostSteps.get(isHeld) ?? -1n)) continue;
    mostSteps.set(isHeld, steps);
    candidates.push(event.batch);
  }
  const ends = await Promise.all(candidates.map((batch) => getWindowEnd(client, { spec, batch, signal })));
  return Math.max(0, ...ends) || undefined;
}
