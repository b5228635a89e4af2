import { getWindowEnd } from "../../client/actions/market/batches.ts";
import type { Client } from "../../client/client.ts";
import { current } from "../../protocol/batch.ts";
import { type Address, NOBODY } from "../../protocol/primitives.ts";
import { refuterReward } from "../../protocol/spec.ts";
import type { AssignmentState, BatchState, JobState } from "../../protocol/state.ts";
import { isBatchOver } from "../../protocol/state.ts";
import type { Accused } from "./challenge.ts";
import type { Recheck } from "./recheck.ts";

/** A wrong result that can be challenged, as `challenge` takes it. */
export interface Contestable extends Accused {
  readonly owner: Address;
  /** Unix seconds until which it can be; 0 while the window has not begun, because other results of the batch are missing. */
  readonly challengeUntil: number;
  /** Wei of CON for refuting it, shared by all who have pledged the right result. */
  readonly reward: bigint;
  /** Block in which its job was posted: no game about it began before. */
  readonly postedBlock: number;
}

/** Until when a result can be challenged, as `Contestable` has it; undefined if it cannot be: votes decide, or it is over. */
export async function challengeEnd(
  client: Client,
  { spec }: Pick<JobState, "spec">,
  { batch, status }: Pick<BatchState, "batch" | "status">,
  result: Pick<AssignmentState, "status">,
  signal: AbortSignal | undefined,
): Promise<number | undefined> {
  const isOver = result.status !== "revealed" || isBatchOver(status);
  return isOver || spec.resolver === NOBODY ? undefined : getWindowEnd(client, { spec, batch, signal });
}

/** Whose results are wrong because a task of theirs was computed again and gave something else. */
export async function contestable(
  client: Client,
  state: JobState,
  { task, batch: number, root, isEqual }: Pick<Recheck, "task" | "batch" | "root" | "isEqual">,
  signal: AbortSignal | undefined,
): Promise<readonly Contestable[]> {
  const batch = state.batches.get(number);
  if (batch === undefined || isEqual) return [];
  const found: Contestable[] = [];
  for (const result of current(batch).filter(({ resultRoot }) => resultRoot === root)) {
    const challengeUntil = await challengeEnd(client, state, batch, result, signal);
    if (challengeUntil === undefined) continue;
    const { slot, turn, owner } = result;
    const wrong = [BigInt(task) - batch.firstTask];
    const { jobId, postedBlock, spec } = state;
    const ref = { jobId, batch: number, slot, turn };
    found.push({ ...ref, wrong, owner, challengeUntil, reward: refuterReward(spec), postedBlock });
  }
  return found;
}
