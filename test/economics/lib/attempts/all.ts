import type { Jobs } from "../jobs.ts";
import { refused } from "../stage.ts";
import type { Attempt, Played } from "./attempt.ts";
import { BATCHES } from "./batches.ts";
import { DELIVERY } from "./delivery.ts";
import { GAMES } from "./games.ts";
import { PAYERS } from "./payers.ts";
import { VOTES } from "./votes.ts";

/** An attempt, and what came of it. */
export interface Tried extends Omit<Attempt, "play">, Played {}

/** Tries everything, one after the other. What each attempt changes is undone. */
export async function tryAll(jobs: Jobs): Promise<readonly Tried[]> {
  const tried: Tried[] = [];
  for (const attempt of [...VOTES, ...BATCHES, ...GAMES, ...DELIVERY, ...PAYERS])
    tried.push(await tryOne(attempt, jobs));
  return tried;
}

async function tryOne({ play, ...attempt }: Attempt, jobs: Jobs): Promise<Tried> {
  const { name, refusal } = attempt;
  let refusals = 0;
  const count = async (act: () => Promise<unknown>): Promise<void> => {
    await refused(refusal ?? "nothing", act);
    refusals++;
  };
  const played = await play(jobs, count).catch((cause: unknown) => {
    throw new Error(`${name}: ${cause}`, { cause });
  });
  if (refusal !== undefined && refusals === 0) throw new Error(`${name}: nothing was refused`);
  return { ...attempt, ...played };
}
