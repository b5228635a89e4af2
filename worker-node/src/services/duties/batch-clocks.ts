import { getAuditStatus, getBatch, getWindowEnd, type JobId } from "@conun/sdk";
import { hasHolds, isAudited, isFilled, mayBeDrawn, windowEndOf } from "@conun/sdk/protocol";
import { holdsIn } from "../../chain/holds.ts";
import { Component } from "../../component.ts";
import type { BatchClock } from "../../strategy/duty.ts";
import { restsOnPool } from "../../strategy/policy.ts";
import type { BatchView, JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";

/** What the chain says of batches beside its events, asked once after each of them. */
export class BatchClocks extends Component<Pick<Shared, "account" | "client" | "clock" | "signal">> {
  readonly #known = new Map<string, { readonly block: number; readonly clock: () => BatchClock }>();

  /** The batch's clock, unless something happened to the batch since it was read. */
  get(key: string, batch: BatchView): BatchClock | undefined {
    const known = this.#known.get(key);
    return known?.block === batch.block ? known.clock() : undefined;
  }

  async read(key: string, job: JobView, batch: BatchView): Promise<void> {
    const { account, client, clock, signal } = this.parts;
    const at = { jobId: job.id as JobId, batch: batch.batch, signal };
    const parameters = await account.parameters();
    const mayBeShortened = !hasHolds(job.spec) && !restsOnPool(job.spec);
    const [times, windowEnd] = await Promise.all([
      getBatch(client, at),
      mayBeShortened ? getWindowEnd(client, { spec: job.spec, batch: batch.batch, signal }) : undefined,
    ]);
    const { hash } = batch.seed ?? {};
    const asks = hash !== undefined && mayBeDrawn(job.spec, at.jobId, batch, hash);
    const decided = isFilled(batch, times, parameters, clock.mined());
    const audited =
      asks && (decided ? isAudited(await getAuditStatus(client, at), at.jobId, batch.batch, hash) : undefined);
    const { fillDeadline, revealedAt } = times;
    // Events of other batches begin and lift holds, so such a window's end is computed whenever it is needed.
    const endNow = () => windowEnd ?? windowEndOf(job.spec, parameters, batch, { revealedAt, onHold: holdsIn(job) });
    this.#known.set(key, { block: batch.block, clock: () => ({ fillDeadline, windowEnd: endNow(), audited }) });
  }

  forget(key: string): void {
    this.#known.delete(key);
  }

  clear(): void {
    this.#known.clear();
  }
}
