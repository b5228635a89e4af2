import { type Client, ContractError, describeError, type JobId, type WriteOptions, writeContract } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Profit } from "./profit.ts";

const RETRY_MS = 30_000;

/** Begins the lotteries of audits beside empty slots, for jobs that the worker would work on now: until then nobody is drawn. */
export class LotteryOpener extends Component<
  Pick<Shared, "draws" | "log" | "outbox" | "signal"> & { readonly profit: Profit }
> {
  /** Steady milliseconds before which a batch is not tried again. */
  readonly #tried = new Map<string, number>();

  /** Sends what is due for a job, and does not wait for it. */
  open(job: JobView): void {
    const now = steadyNow();
    for (const [key, until] of this.#tried) if (until <= now) this.#tried.delete(key);
    for (const batch of this.parts.draws.unbegun(job)) {
      const key = batchKey(job.id, batch);
      if (this.#tried.has(key)) continue;
      this.#tried.set(key, now + RETRY_MS);
      void this.#begin(job, batch);
    }
  }

  async #begin(job: JobView, batch: bigint): Promise<void> {
    const { log, outbox, profit, signal } = this.parts;
    const jobId = job.id as JobId;
    const begin = (client: Client, options: WriteOptions) =>
      writeContract(client, "market", "beginAuditLottery", [jobId, batch], options);
    const facts = { job: jobId, batch: `${batch}` };
    try {
      if (!(await profit.paysForAudit(job, batch))) return;
      await outbox.send(begin, {}, "began the lottery of an audit", facts);
    } catch (error) {
      // The market refuses where another worker was first.
      if (error instanceof ContractError || signal.aborted) return;
      log.warn({ ...facts, error: describeError(error) }, "the lottery of an audit was not begun");
    }
  }
}
