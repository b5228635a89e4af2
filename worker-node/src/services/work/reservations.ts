import type { Hex } from "@conun/sdk";
import { Component } from "../../component.ts";
import { steadyNow } from "../../steady-time.ts";
import { addUsage, type Capacity, type Needs, NO_USAGE, tasksThatFit, type Usage } from "../../strategy/resources.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Draft } from "./draft.ts";
import type { Preparer } from "./preparer.ts";

/** A job loses its place in the line if it has not asked for this long. */
const FORGET_MS = 5_000;

interface ReservationsParts extends Pick<Shared, "drafts"> {
  readonly capacity: () => Capacity;
  readonly preparer: Pick<Preparer, "known">;
}

/**
 * Shares threads, memory and GPUs among jobs before anything is claimed. A job whose task does not fit yet gets a place in a
 * line, and later jobs leave its resources free: otherwise narrow tasks would keep a wide one waiting forever.
 */
export class Reservations extends Component<ReservationsParts> {
  /** In the order of arrival. */
  readonly #line = new Map<Hex, { readonly needs: Needs; readonly askedAt: number }>();

  /** Whether a draft's tasks reserve their resources. */
  reserves({ job }: Pick<Draft, "job">): boolean {
    return this.parts.preparer.known(job)?.needs !== undefined;
  }

  /** Threads that tasks without reservations must leave free. They yield to a job in line once it waits only for them. */
  get threads(): number {
    const held = this.#held();
    const next = this.#waiting().find(([, { needs }]) => tasksThatFit(needs, this.parts.capacity(), held) > 0);
    return held.threads + (next?.[1].needs.threads ?? 0);
  }

  /** How many more tasks of a job could start now. If none can and none is in hand, the job joins the line. */
  room(job: JobView, needs: Needs): number {
    const { capacity, drafts } = this.parts;
    // Short batches are about to leave their threads.
    const threads = drafts.unfinished((draft) => draft.isLong && !this.reserves(draft));
    let used = addUsage(this.#held(), { ...NO_USAGE, threads });
    for (const [id, waiting] of this.#waiting()) {
      if (id === job.id) break;
      used = addUsage(used, waiting.needs);
    }
    const count = tasksThatFit(needs, capacity(), used);
    const isServed = count > 0 || drafts.unfinished((draft) => draft.job === job) > 0;
    if (isServed) this.#line.delete(job.id);
    else this.#line.set(job.id, { needs, askedAt: steadyNow() });
    return count;
  }

  #waiting(): readonly (readonly [Hex, { readonly needs: Needs }])[] {
    for (const [id, { askedAt }] of this.#line) if (steadyNow() > askedAt + FORGET_MS) this.#line.delete(id);
    return [...this.#line];
  }

  /** What the drafts reserve: for their running tasks, and for one that waits. */
  #held(): Usage {
    const { capacity, drafts, preparer } = this.parts;
    return drafts.all.reduce((sum, { job, stage, tasks, done }) => {
      const needs = stage === "running" || stage === "claiming" ? preparer.known(job)?.needs : undefined;
      if (needs === undefined) return sum;
      return addUsage(sum, needs, Math.min(tasks - done, tasksThatFit(needs, capacity()) + 1));
    }, NO_USAGE);
  }
}
