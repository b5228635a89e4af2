import { type Attempt, together } from "./attempt.ts";

/** What may be tried with the money of others. */
export const PAYERS: readonly Attempt[] = [
  {
    name: "The requester's worker earns the budget before a sponsor adds to it",
    because: "A job's funds are spent in the order of their deposit",
    play: ({ long: job }) =>
      together(job, { own: ["requester", "second"], others: ["stranger"] }, async () => {
        await job.commit("second", job.work.lazy);
        await job.reveal("second", job.work.lazy);
        await job.settle("second");
        await job.fund("stranger");
      }),
  },
];
