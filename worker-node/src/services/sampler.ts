import { batchCount, describeError, SCAN_BATCHES, scanBatches } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { firstSlots, isBatchEvent, isFilling, OPEN_LOTTERY } from "@conun/sdk/protocol";
import type { BatchReader } from "../chain/batch-reader.ts";
import type { NotedClaims } from "../chain/noted-claims.ts";
import { Component } from "../component.ts";
import { AT_ONCE } from "../strategy/reckoning.ts";
import { Sample } from "../strategy/sample.ts";
import type { JobView } from "../strategy/view.ts";
import type { Service, Shared } from "./service.ts";

/** Market events a second, above which the busiest jobs are sampled. */
const MAX_EVENTS_PER_SECOND = 64;
/** Seconds over which events are counted. */
const LOAD_SECONDS = 15;
/** Milliseconds between two scans for work, and between two in a job that has lately had none. */
const SCAN_MS = { usual: 1_000, fruitless: 15_000 } as const;
/** Pages that are read in one scan until one has untouched batches. */
const PAGES_TRIED = 4;

interface SamplerParts
  extends Pick<
    Shared,
    | "account"
    | "client"
    | "computer"
    | "config"
    | "drafts"
    | "draws"
    | "follower"
    | "journal"
    | "log"
    | "market"
    | "signal"
    | "wake"
    | "works"
  > {
  readonly batchReader: BatchReader;
  readonly claims: Pick<NotedClaims, "all">;
  readonly maxEventsPerSecond: number | undefined;
}

/**
 * Bounds what the worker reads of a busy market. Of the largest source of events it then follows only its own batches and a few
 * candidates, which it finds in the market's state. Other workers draw other candidates, so together they cover the job.
 */
export class Sampler extends Component<SamplerParts> implements Service {
  /** The batch events of the latest pages, by job. */
  #load: { readonly at: number; readonly job: string; readonly events: number }[] = [];
  readonly #samples = new WeakMap<JobView, Sample>();
  readonly #scannedAt = new WeakMap<JobView, number>();
  #notBefore = 0;

  see(events: readonly MarketEvent[]): void {
    const { batchReader, client, config, log, market, works } = this.parts;
    // Whoever checks or defends the results of others has to see them all.
    if (!works || config.watch.enabled || config.defend.for.length > 0 || client.deployment.isOutdated) return;
    for (const event of events) {
      const job = event.name === "ResultCommitted" ? market.job(event.jobId) : undefined;
      if (job !== undefined) this.#samples.get(job)?.expectAudits();
    }
    const at = steadyNow();
    const byJob = Map.groupBy(events.filter(isBatchEvent), ({ jobId }) => jobId);
    this.#load = this.#load.filter((one) => one.at > at - LOAD_SECONDS * 1000);
    for (const [job, { length }] of byJob) this.#load.push({ at, job, events: length });
    const loads = [...market.jobs]
      .filter(({ sample }) => sample === undefined)
      .map((job) => ({ job, events: sumOf(this.#load.filter((one) => one.job === job.id)) }));
    if (sumOf(loads) <= (this.parts.maxEventsPerSecond ?? MAX_EVENTS_PER_SECOND) * LOAD_SECONDS) return;
    const large = loads.filter(({ job, events }) => events > 0 && batchCount(job.spec) > SCAN_BATCHES);
    const job = large.sort((a, b) => b.events - a.events)[0]?.job;
    if (job === undefined) return;
    this.#samples.set(job, new Sample(batchCount(job.spec)));
    batchReader.sample(job, this.#own(job));
    log.info({ job: job.id }, "the market is busy: following only a sample of this job's batches");
  }

  /** What was untouched may have been so on another fork only, and the other way round. */
  takeUp(): void {
    for (const job of this.parts.market.jobs) if (job.sample) this.#samples.set(job, new Sample(batchCount(job.spec)));
  }

  round(): void {
    const { batchReader, log, market, signal, wake } = this.parts;
    const jobs = [...market.jobs].filter(({ sample }) => sample !== undefined);
    for (const job of jobs) this.#follow(job);
    if (steadyNow() < this.#notBefore) return;
    const [job] = jobs
      .filter((one) => this.#isDue(one))
      .sort((a, b) => (this.#scannedAt.get(a) ?? 0) - (this.#scannedAt.get(b) ?? 0));
    if (job === undefined) return;
    const began = steadyNow();
    this.#notBefore = Number.POSITIVE_INFINITY;
    this.#scannedAt.set(job, began);
    void this.#scan(job)
      .then(() => batchReader.load(signal))
      .catch((error) => {
        if (!signal.aborted) log.warn({ job: job.id, error: describeError(error) }, "scanning a job for work failed");
      })
      .finally(() => {
        this.#notBefore = began + SCAN_MS.usual;
        wake();
      });
  }

  /** Untouched batches that are kept at hand: enough for one claim. */
  get #wanted(): number {
    return Math.max(AT_ONCE, 2 * this.parts.computer.cores);
  }

  /** A worker scans when it has used candidates up, or has a free core. */
  #isDue(job: JobView): boolean {
    const { computer } = this.parts;
    const sample = this.#samples.get(job);
    if (sample === undefined) return false;
    if (sample.untouched.size < this.#wanted && sample.hasOpenPages) return true;
    const isRested = steadyNow() >= (this.#scannedAt.get(job) ?? 0) + SCAN_MS.fruitless;
    return isRested || (computer.running < computer.cores && !sample.isFruitless);
  }

  async #scan(job: JobView): Promise<void> {
    const { account, client, draws, follower, market, signal } = this.parts;
    const [sample, self, { epoch }] = [this.#samples.get(job), account.for(job.spec)?.self, market];
    if (sample === undefined || self === undefined) return;
    const { drawn = OPEN_LOTTERY } = await draws.chances(job, self);
    const slots = Array.from({ length: firstSlots(job.spec) }, (_, slot) => slot);
    const isDrawn = (batch: bigint): boolean => slots.some((slot) => drawn(batch, slot));
    const read = async (page: number): Promise<void> => {
      const block = follower.newest;
      const scan = await scanBatches(client, { spec: job.spec, from: BigInt(page * SCAN_BATCHES), block, signal });
      if (market.epoch !== epoch) return;
      const isNew = (batch: bigint): boolean => job.sample?.has(batch) === false;
      sample.add(page, scan, { block, isNew, isDrawn, wanted: this.#wanted });
      this.#follow(job);
    };
    // Audits and abandoned claims turn up anywhere, also where nothing is untouched.
    await read(sample.nextPage());
    for (let tries = 0; tries < PAGES_TRIED && sample.untouched.size < this.#wanted && sample.hasOpenPages; tries++) {
      await read(sample.openPage());
    }
  }

  #follow(job: JobView): void {
    const sample = this.#samples.get(job);
    if (sample === undefined || job.sample === undefined) return;
    for (const batch of sample.untouched.keys()) if (job.batches.has(batch)) sample.untouched.delete(batch);
    for (const batch of sample.begun) {
      const view = job.batches.get(batch);
      if (view !== undefined && !isFilling(view)) sample.begun.delete(batch);
    }
    const batches = new Set([...sample.begun, ...sample.untouched.keys(), ...this.#own(job)]);
    this.parts.batchReader.follow(job, batches, sample.untouched);
  }

  /** Batches on which work or money of this worker depends. */
  #own(job: JobView): bigint[] {
    const { claims, drafts, journal, market } = this.parts;
    const noted = [...journal.all(), ...claims.all].filter((one) => one.job === job.id).map(({ batch }) => batch);
    return [...noted, ...drafts.batches(job.id), ...market.involved(job)];
  }
}

const sumOf = (loads: readonly { readonly events: number }[]): number =>
  loads.reduce((sum, one) => sum + one.events, 0);
