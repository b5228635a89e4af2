import { batchCount } from "@conun/sdk";
import { type BatchState, isBatchOver, mayHaveSegments } from "@conun/sdk/internal";
import { begins, canBeJoined, isProvable } from "@conun/sdk/protocol";
import { Component } from "../component.ts";
import type { BatchView, JobView } from "../strategy/view.ts";
import type { OpenCommitments } from "./duties/open-commitments.ts";
import type { Service, Shared } from "./service.ts";
import type { Takeovers } from "./watch/takeovers.ts";
import type { Preparer } from "./work/preparer.ts";

/** Forgets jobs that are over for us, with all that is known of them. */
export class JobKeeper
  extends Component<
    Pick<Shared, "clock" | "config" | "drafts" | "draws" | "jobData" | "journal" | "market" | "refusals"> & {
      readonly commitments: OpenCommitments;
      readonly preparer: Preparer;
      readonly takeovers: Pick<Takeovers, "concerns">;
    }
  >
  implements Service
{
  readonly #released = new WeakSet<JobView>();

  /** What was drawn may be drawn anew. */
  takeUp(): void {
    this.parts.draws.clear();
  }

  round(): void {
    const { clock, commitments, config, drafts, draws, jobData, journal, market, preparer, refusals } = this.parts;
    const watches = config.watch.enabled || config.defend.for.length > 0;
    // Forgetting is final, and this machine's clock is known to be wrong only after a second block.
    const now = clock.mined();
    market.keep((job) => {
      this.#release(job);
      if (isLive(job, now) || drafts.batches(job.id).size > 0) return true;
      // This worker may be drawn to confirm a segment.
      const mayCheck = watches || mayHaveSegments(job.spec);
      if ((mayCheck && mayBeWrong(job)) || commitments.owes(job) || this.parts.takeovers.concerns(job.id)) return true;
      for (const known of [drafts, preparer, draws, refusals]) known.forget(job.id);
      if (journal.all().every((entry) => entry.job !== job.id)) void jobData.forget(job.id);
      return false;
    });
  }

  /** Frees what a job that is still open no longer needs: each segment of a long task is a job with a large input. */
  #release(job: JobView): void {
    const { drafts, jobData, journal, market, preparer, takeovers } = this.parts;
    const isBegun = BigInt(job.batches.size) === batchCount(job.spec);
    if (!isBegun || this.#released.has(job) || drafts.batches(job.id).size > 0) return;
    preparer.known(job)?.material.reader.clearCache?.();
    const hasEnded = ({ status, block }: BatchView) => isBatchOver(status) && market.isDeep(block);
    if (!job.batches.values().every(hasEnded) || takeovers.concerns(job.id)) return;
    if (journal.all().some((entry) => entry.job === job.id)) return;
    this.#released.add(job);
    preparer.forget(job.id);
    void jobData.forget(job.id);
  }
}

/** Whether results of a job can still be challenged. */
function mayBeWrong({ spec, batches }: JobView): boolean {
  if (!isProvable(spec)) return false;
  const open = [...batches.values()].filter(({ status }) => status === "open" || status === "revealed");
  return open.some(({ committed }) => committed > 0);
}

/** Whether there is or may be work in a job: batches that somebody has committed to can be filled whatever has happened. */
function isLive(job: JobView, now: number): boolean {
  if (job.mine.size > 0 || begins(job.spec, { closed: job.closed, now })) return true;
  // A claim in a closed job may still be committed to, and then needs its other votes or its audit.
  const mayCommit = ({ assignments }: BatchState): boolean =>
    assignments.some(({ status, deadline }) => status === "claimed" && deadline >= now);
  return [...job.batches.values()].some((batch) => canBeJoined(batch) || mayCommit(batch));
}
