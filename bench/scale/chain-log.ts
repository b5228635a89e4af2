// What the chain says about a run.

import { clockEnd, getWindowEnd, type JobId, type JobSpec, listDisputes } from "@conun/sdk";
import type { BatchState } from "@conun/sdk/internal";
import { isBatchEvent, reduceBatch, untouched } from "../../sdk/src/protocol/batch.ts";
import { MarketLog, type MarketLogEvent } from "../../test/lib/simulation/market-log.ts";
import { median } from "../lib/figures.ts";

/** Reveals whose windows are looked up. */
const SAMPLED = 32;

export class ChainLog extends MarketLog {
  readonly #firstBlock: number = this.block;

  async timeOf({ log }: MarketLogEvent): Promise<number> {
    return (await this.client.provider.getBlock(log.blockNumber))?.timestamp ?? Number.NaN;
  }

  /** The batches of all jobs, as they are now. */
  async batches(): Promise<BatchState[]> {
    await this.update();
    const specs = new Map(this.named("JobPosted").map(({ jobId, spec }) => [jobId, spec]));
    const found = new Map<string, BatchState>();
    for (const event of this.events.filter(isBatchEvent)) {
      const spec = specs.get(event.jobId) as JobSpec;
      const key = `${event.jobId} ${event.batch}`;
      found.set(key, reduceBatch(spec, found.get(key) ?? untouched(spec, event.batch), event));
    }
    return [...found.values()];
  }

  /** Each challenge adds hours to the time in which a silent forger may answer the next one. */
  async secondsToLastDeadline(): Promise<number> {
    let last = 0;
    for await (const { clock } of listDisputes(this.client, {})) {
      if (clock.state !== "over") last = Math.max(last, clockEnd(clock));
    }
    return Math.ceil(last - Date.now() / 1000);
  }

  /** Median seconds from the last reveals of a job to the ends of their windows. */
  async windowSeconds({ jobId, spec }: { readonly jobId: JobId; readonly spec: JobSpec }): Promise<number> {
    const reveals = this.named("ResultRevealed").filter((event) => event.jobId === jobId);
    const windows = reveals.slice(-SAMPLED).map(async (event) => {
      return (await getWindowEnd(this.client, { spec, batch: event.batch })) - (await this.timeOf(event));
    });
    return median((await Promise.all(windows)).filter((seconds) => seconds > 0));
  }

  /** Gas of all blocks so far, failed transactions included. */
  async gas(): Promise<number> {
    let gas = 0;
    for (let block = this.#firstBlock + 1; block <= this.block; block++) {
      gas += Number((await this.client.provider.getBlock(block))?.gasUsed);
    }
    return gas;
  }
}
