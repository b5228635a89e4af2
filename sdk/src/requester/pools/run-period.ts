import { chainLag, requireBlock } from "../../client/head.ts";
import { throughOutage } from "../../outages/retry.ts";
import type { JobView } from "../types/job-view.ts";
import { type ClockMask, clockMask } from "../verify/clock-readings.ts";

/** Gives the mask for the runs of a job's tasks so far. The time of its posting is read once, when the first two are compared. */
export function clockMaskOf(job: JobView, signal: AbortSignal | undefined): () => Promise<ClockMask> {
  const readPostingTime = async (): Promise<number> => {
    const { postedBlock } = await job.state({ signal });
    const { timestamp } = await requireBlock(job.client, postedBlock, signal);
    // The time of a development chain may have leapt ahead.
    return 1000 * (timestamp + Math.min(0, chainLag(job.client)));
  };
  let postedAt: Promise<number> | undefined;
  return async () => {
    postedAt ??= throughOutage(readPostingTime, signal);
    return clockMask({ from: await postedAt, until: Date.now() });
  };
}
