// What the chain says about a run.
import { getWindowEnd, type JobId, type JobSpec } from "@conun/sdk";
import { MarketLog, type MarketLogEvent } from "../../test/lib/simulation/market-log.ts";
import { median } from "../lib/figures.ts";

/** Reveals whose windows are looked up. */
const SAMPLED = 32;

export class ChainLog extends MarketLog {
  readonly #firstBlock: number = this.block;

  async timeOf({ log }: MarketLogEvent): Promise<number> {
    return (await this.client.provider.getBlock(log.blockNumber))?.timestamp ?? Number.NaN;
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
