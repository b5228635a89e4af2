import { getJob, type JobId } from "@conun/sdk";
import { Component } from "../../component.ts";
import { reservedBy, withinBudget } from "../../strategy/budget.ts";
import { OpenBatches } from "../../strategy/open-batches.ts";
import type { Pick as Slot } from "../../strategy/pick.ts";
import type { JobView, Self } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Choice } from "../work/choice.ts";
import type { LeaseTaker, LeaseWish } from "../work/leasing.ts";
import type { PreparedJob } from "../work/preparer.ts";
import type { JobLeases } from "./job-leases.ts";

/** Asks a job's mailbox for batches that this worker could claim. */
export class LeaseChoice
  extends Component<Pick<Shared, "client" | "drafts" | "draws" | "refusals" | "signal">>
  implements LeaseTaker
{
  readonly #budgets = new WeakMap<JobView, { readonly changedAt: number; readonly free: bigint }>();
  readonly #open = new WeakMap<JobView, OpenBatches>();
  /** Of the last request: the batches that the budget did not cover. */
  readonly #unfunded = new WeakMap<JobView, number>();

  async take(prepared: PreparedJob, self: Self, leases: JobLeases, wish: LeaseWish): Promise<readonly Choice[]> {
    const { room, repeats, isLong } = wish;
    const { refusals } = this.parts;
    const { job } = prepared;
    const count = "reason" in room ? 0 : room.count;
    // A full machine asks too, to learn when a job competes for it again.
    const asks = (count > 0 || (leases.isExhausted && !repeats)) && leases.isWorthAsking(repeats);
    const slots = asks ? await this.#request(prepared, self, leases, count, repeats) : [];
    const unfunded = this.#unfunded.get(job) ?? 0;
    if ("reason" in room && !leases.isExhausted) refusals.refused(job.id, room);
    else refusals.accepted(job.id, leases.isExhausted && unfunded > 0 ? { "budget-short": unfunded } : {});
    // A batch that fails here would be granted again for ever. A claim that is handed back ends that.
    const { fresh = [], failed = [] } = Object.groupBy(slots, ({ batch }) =>
      leases.failed.has(batch) ? "failed" : "fresh",
    );
    return [
      { mode: "run-first", isLong, slots: fresh, lease: repeats ? "repeat" : "first" },
      { mode: "claim-first", isLong, slots: failed },
    ];
  }

  async #request(
    prepared: PreparedJob,
    self: Self,
    leases: JobLeases,
    count: number,
    repeats: boolean,
  ): Promise<Slot[]> {
    const { drafts, draws } = this.parts;
    const { job } = prepared;
    const block = job.changedAt;
    const batches = this.#open.get(job) ?? new OpenBatches(job);
    this.#open.set(job, batches);
    const { audits: _, ...chances } = draws.prospects(job, self);
    // Listed before the budget is read, so that a claim in between is counted twice rather than not at all.
    const open = batches.list(self, chances).map((slot) => ({ slot, wei: reservedBy(prepared, slot.batch) }));
    // A lease reserves nothing on chain. All workers therefore keep to the first batches that the budget covers together.
    const covered = withinBudget(open, await this.#freeBudget(job), ({ wei }) => wei);
    const funded = new Map(covered.map(({ slot }) => [Number(slot.batch), slot]));
    this.#unfunded.set(job, open.length - funded.size);
    for (const batch of drafts.aside(job)) funded.delete(Number(batch));
    if (repeats) for (const batch of leases.failed) funded.delete(Number(batch));
    const preferred = prepared.known.size > 0 ? Number(prepared.cursor) : undefined;
    const granted = await leases.request({ count, repeats, preferred, block, free: rangesOf(funded.keys()) });
    if (leases.isExhausted) batches.noteLeased(Number.POSITIVE_INFINITY);
    else if (granted.length > 0) batches.noteLeased(1 + [...funded.keys()].indexOf(Math.max(...granted)));
    return [...new Set(granted)]
      .flatMap((batch) => funded.get(batch) ?? [])
      .filter(({ batch }) => !drafts.find(job.id, batch));
  }

  async #freeBudget(job: JobView): Promise<bigint> {
    const { client, signal } = this.parts;
    const { changedAt } = job;
    const known = this.#budgets.get(job);
    if (known?.changedAt === changedAt) return known.free;
    const { free } = await getJob(client, { jobId: job.id as JobId, signal });
    this.#budgets.set(job, { changedAt, free });
    return free;
  }
}

function rangesOf(ascending: Iterable<number>): [first: number, end: number][] {
  const ranges: [number, number][] = [];
  for (const batch of ascending) {
    const last = ranges.at(-1);
    if (last?.[1] === batch) last[1]++;
    else ranges.push([batch, batch + 1]);
  }
  return ranges;
}
