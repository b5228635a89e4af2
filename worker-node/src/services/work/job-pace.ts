import type { Address } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { RecentValues } from "@conun/sdk/internal";
import { isAuditSlot, lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import type { WorkRecord } from "../../strategy/backups.ts";
import { claimTime } from "../../strategy/claims.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";

interface Seen {
  /** Of batches, from claim to commitment. */
  readonly seconds: RecentValues;
  /** Of a task, by batch. */
  readonly steps: RecentValues;
  readonly records: Map<Address, WorkRecord>;
  lastBegunAt: number;
}

/** Learns from the market's events how long each job's batches take all its workers. */
export class JobPace
  extends Component<Pick<Shared, "clock" | "delegation" | "follower" | "market">>
  implements Service
{
  readonly #jobs = new WeakMap<JobView, Seen>();
  /** Operators whose results have named public nodes, in any job. Each has a stake, so there are few. */
  readonly #coordinators = new Set<Address>();

  see(events: readonly MarketEvent[]): void {
    const claimedIn = new Set<string>();
    for (const event of events) {
      const job = "jobId" in event ? this.parts.market.job(event.jobId) : undefined;
      if (job === undefined) continue;
      if (event.name === "BatchClaimed") {
        claimedIn.add(event.log.transactionHash);
        this.#claimed(job, event);
      } else if (event.name === "ResultCommitted") {
        // What was computed before its claim says nothing about time.
        if (!claimedIn.has(event.log.transactionHash)) this.#committed(job, event);
      } else if (event.name === "ResultRevealed") {
        this.#of(job).steps.add(Number(event.totalSteps) / (job.batches.get(event.batch)?.count ?? 1));
        this.#noteCoordinator(job, event);
      }
    }
  }

  /** Usual seconds from a claim to its commitment; undefined before the first. */
  seconds(job: JobView): number | undefined {
    return this.#of(job).seconds.usual;
  }

  /** Usual steps of a task, as workers have revealed them; undefined before the first. */
  steps(job: JobView): number | undefined {
    return this.#of(job).steps.usual;
  }

  records(job: JobView): ReadonlyMap<Address, WorkRecord> {
    return this.#of(job).records;
  }

  isCoordinator(operator: Address): boolean {
    return this.#coordinators.has(operator);
  }

  /** When a batch was last claimed for the first time, in Unix seconds. */
  lastBegunAt(job: JobView): number {
    return this.#of(job).lastBegunAt;
  }

  #claimed(job: JobView, { operator, deadline, slot, turn }: MarketEvent<"BatchClaimed">): void {
    const seen = this.#of(job);
    const claimedAt = claimTime(job.spec, deadline);
    seen.records.set(operator, { claimedAt, took: seen.records.get(operator)?.took });
    if (turn === 0 && !isAuditSlot(job.spec, slot)) seen.lastBegunAt = claimedAt;
  }

  #committed(job: JobView, { batch, slot, log }: MarketEvent<"ResultCommitted">): void {
    const { clock, follower, market } = this.parts;
    const view = job.batches.get(batch);
    const attempt = view && lastAttempt(view, slot);
    if (attempt === undefined) return;
    const seen = this.#of(job);
    const claimedAt = claimTime(job.spec, attempt.deadline);
    // Events carry no time.
    const committedAt = clock.mined() - (market.block - log.blockNumber) * follower.pace.seconds;
    const took = Math.max(0, committedAt - claimedAt);
    seen.seconds.add(took);
    seen.records.set(attempt.operator, { claimedAt, ...seen.records.get(attempt.operator), took });
  }

  #noteCoordinator(job: JobView, { batch, slot, hint }: MarketEvent<"ResultRevealed">): void {
    const view = job.batches.get(batch);
    const operator = view && lastAttempt(view, slot)?.operator;
    if (operator === undefined || this.#coordinators.has(operator)) return;
    if (this.parts.delegation.namesNodes(hint, view?.count ?? 0)) this.#coordinators.add(operator);
  }

  #of(job: JobView): Seen {
    const seen = this.#jobs.get(job) ?? {
      seconds: new RecentValues(),
      steps: new RecentValues(),
      records: new Map(),
      lastBegunAt: 0,
    };
    this.#jobs.set(job, seen);
    return seen;
  }
}
