import { type JobView, job as jobQuestion } from "@conun/sdk/history";
import { useMemo, useState } from "preact/hooks";
import { countTasks, isFinished, situationOf, statesOf } from "../core/job.ts";
import { ask } from "./history.ts";
import { network } from "./network.ts";
import { chainTime } from "./now.ts";
import { type Query, useQuery } from "./query.ts";

/** Milliseconds between two looks at a job that moves, at one that is over, and at one that is not there yet. */
const EVERY = { moving: 3_000, over: 30_000 } as const;

/** A job that the network does not know, or not yet. */
export const MISSING = "missing";

/** Follows a job while its page is looked at: by the subgraph, or by the chain where that does not know it. */
export function useJob(id: string | undefined): Query<JobView | typeof MISSING> {
  const [pace, setPace] = useState<keyof typeof EVERY>("moving");
  const question = useMemo(() => jobQuestion(id ?? ""), [id, network().id]);
  return useQuery(
    id === undefined ? undefined : `job ${id}`,
    async (signal) => {
      const job = (await ask(question, signal)) ?? MISSING;
      setPace(job !== MISSING && isStill(job) ? "over" : "moving");
      return job;
    },
    { every: EVERY[pace] },
  );
}

function isStill(job: JobView): boolean {
  const states = statesOf(job, chainTime());
  return isFinished(situationOf(countTasks(job, states))) && job.budget.reserved === 0n;
}
