import { batchCount, getJob, type JobId } from "@conun/sdk";
import { Component } from "../../component.ts";
import { freeSlot, type Pick as Slot } from "../../strategy/pick.ts";
import type { Refusal } from "../../strategy/refusal.ts";
import { isReserved, type JobView, type Self } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { PreparedJob } from "../work/preparer.ts";
import type { JobLeases } from "./job-leases.ts";

interface Wish {
  /** How many batches this machine has room for, or why it has none. */
  readonly room: { readonly count: number } | Refusal;
  readonly repeats: boolean;
}

/** Asks a job's mailbox for batches that this worker could claim. */
export class LeaseChoice extends Component<Pick<Shared, "client" | "drafts" | "draws" | "refusals" | "signal">> {
  readonly #budgets = new WeakMap<JobView, { readonly changedAt: number; readonly free: bigint }>();
  /** Of the last request: the batches that the budget did not cover. */
  readonly #unfunded = new WeakMap<JobView, number>();

  async take(prepared: PreparedJob, self: Self, leases: JobLeases, { room, repeats }: Wish): Promise<readonly Slot[]> {
    const { refusals } = this.parts;
    const { job } = prepared;
    const count = "reason" in room ? 0 : room.count;
    // A full machine asks too, to learn when a job competes for it again.
    const asks = (count > 0 || (leases.isExhausted && !repeats)) && leases.isWorthAsking(repeats);
    const slots = asks ? await this.#request(prepared, self, leases, count, repeats) : [];
    const unfunded = this.#unfunded.get(job) ?? 0;
    if ("reason" in room && !leases.isExhausted) refusals.refused(job.id, room);
    else refusals.accepted(job.id, leases.isExhausted && unfunded > 0 ? { "budget-short": unfunded } : {});
    return slots;
  }

  async #request(
    prepared: PreparedJob,
    self: Self,
    leases: JobLeases,
    count: number,
    repeats: boolean,
  ): Promise<Slot[]> {
    const { drafts } = this.parts;
    const { job } = prepared;
    const block = job.changedAt;
    // Listed before the budget is read, so that a claim in between is counted twice rather than not at all.
    const open = this.#open(prepared, self);
    const funded = fundedOf(open, await this.#freeBudget(job));
    this.#unfunded.set(job, open.length - funded.size);
    for (const batch of drafts.aside(job)) funded.delete(Number(batch));
    if (repeats) for (const batch of leases.failed) funded.delete(Number(batch));
    const preferred = prepared.known.size > 0 ? Number(prepared.cursor) : undefined;
    const granted = await leases.request({ count, repeats, preferred, block, free: rangesOf(funded.keys()) });
    return [...new Set(granted)]
      .flatMap((batch) => funded.get(batch) ?? [])
      .filter(({ batch }) => !drafts.find(job.id, batch));
  }

  #open({ job, worstCase }: PreparedJob, self: Self): PricedSlot[] {
    const chances = this.parts.draws.prospects(job, self);
    const count = batchCount(job.spec);
    const open: PricedSlot[] = [];
    for (let batch = 0n; batch < count; batch++) {
      const slot = freeSlot(job, job.batches.get(batch), batch, self, chances);
      if (typeof slot !== "string") open.push({ slot, reserves: isReserved(job, batch) ? 0n : worstCase(batch) });
    }
    return open;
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

interface PricedSlot {
  readonly slot: Slot;
  /** Wei that its claim takes from the free budget. */
  readonly reserves: bigint;
}

/** A lease reserves nothing on chain. All workers therefore keep to the first batches that the budget covers together. */
function fundedOf(open: readonly PricedSlot[], budget: bigint): Map<number, Slot> {
  const funded = new Map<number, Slot>();
  let left = budget;
  for (const { slot, reserves } of open) {
    if (reserves > left) continue;
    left -= reserves;
    funded.set(Number(slot.batch), slot);
  }
  return funded;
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
