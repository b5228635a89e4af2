/** When a stream's tasks are sealed, and in which batches. Pure. */
import { CHANNEL_LIMITS } from "../../mailbox/channel-protocol.ts";
import type { StreamTask } from "./types.ts";

/** Results are sealed when the oldest has waited so long. Those of the second half may wait for the next seal. */
export const SEAL_MS = 10_000;
const LARGEST_BATCH = 32;

export interface Seal {
  readonly tasks: readonly StreamTask[];
  readonly batchSize: number;
}

/**
 * The next seal of finished tasks, if one is due. One worker must have all tasks of a batch, so the batches are the largest
 * that leave only recent results over.
 */
export function nextSeal(finished: readonly StreamTask[], now: number, isLast: boolean): Seal | undefined {
  const ageOf = ({ direct }: StreamTask): number => now - (direct?.delivered?.at ?? now);
  const oldest = finished.toSorted((a, b) => ageOf(b) - ageOf(a)).slice(0, CHANNEL_LIMITS.sealTasks);
  const [first] = oldest;
  const isFull = oldest.length === CHANNEL_LIMITS.sealTasks;
  if (first === undefined || !(isLast || isFull || ageOf(first) >= SEAL_MS)) return undefined;
  const mayWait = (task: StreamTask): boolean => !isLast && task !== first && ageOf(task) < SEAL_MS / 2;
  const byHolder = [...Map.groupBy(oldest, ({ direct }) => direct?.holder).values()];
  for (let batchSize = LARGEST_BATCH; ; batchSize--) {
    const whole = ({ length }: readonly StreamTask[]): number => length - (length % batchSize);
    if (byHolder.every((own) => own.slice(whole(own)).every(mayWait))) {
      return { tasks: byHolder.flatMap((own) => own.slice(0, whole(own))), batchSize };
    }
  }
}
