import type { JobView } from "@conun/sdk/history";
import type { CellState } from "../core/cells.ts";
import { type StoryStep, storyOf } from "../core/story.ts";
import { jobHandle } from "./job-handle.ts";
import { type Query, useQuery } from "./query.ts";

/** What happened to a task, and what it cost. */
export interface TaskStory {
  readonly steps: readonly StoryStep[];
  /** Tasks that were computed together with it, itself included. */
  readonly together: number;
  /** Wei of CON for a number of steps; undefined until the result is accepted. */
  readonly cost: (steps: bigint) => bigint | undefined;
  /** Wei of CON for a billion steps. */
  readonly price: bigint | undefined;
}

/** The story of a task, read from the chain; read again when its batch moves on. */
export function useStory({ id, postedBlock }: JobView, task: number, state: CellState | undefined): Query<TaskStory> {
  return useQuery(`story ${id} ${task} ${state}`, async (signal) => {
    const [handle, { taskCost }] = await Promise.all([jobHandle(id, postedBlock), import("@conun/sdk")]);
    const explanation = await handle.explain(task, { signal });
    const { batch } = explanation;
    return {
      steps: storyOf(explanation),
      together: batch.count,
      cost: (steps) => taskCost(handle.spec, batch, steps),
      price: batch.stepPrice,
    };
  });
}
