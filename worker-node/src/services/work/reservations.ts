import { Component } from "../../component.ts";
import {
  addUsage,
  type Capacity,
  type Needs,
  NO_USAGE,
  tasksThatFit,
  type Usage,
  unreservedUsage,
} from "../../strategy/resources.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Draft } from "./draft.ts";
import type { FairShares } from "./fair-shares.ts";
import type { Preparer } from "./preparer.ts";

interface ReservationsParts extends Pick<Shared, "drafts"> {
  readonly capacity: () => Capacity;
  readonly preparer: Pick<Preparer, "known">;
  readonly shares: Pick<FairShares, "owedBefore">;
  /** What the tasks of a lab's scheduler occupy. */
  readonly scheduled?: () => Usage;
}

/**
 * Counts the threads, memory and GPUs that a job may claim for. It leaves room for one task of each job that has larger tasks and
 * is owed its share: otherwise narrow tasks would keep a wide one waiting forever.
 */
export class Reservations extends Component<ReservationsParts> {
  /** Whether a draft's tasks reserve their resources. */
  reserves({ job }: Pick<Draft, "job">): boolean {
    return this.parts.preparer.known(job)?.needs !== undefined;
  }

  /** Threads that a job without reservations must leave free. It yields to a waiting task once that waits only for such jobs. */
  threadsBeside(job: JobView): number {
    const { capacity, shares } = this.parts;
    const held = this.#held();
    const [next] = shares.owedBefore(job, ({ needs }) => !!needs && tasksThatFit(needs, capacity(), held) > 0);
    return held.threads + (next?.needs?.threads ?? 0);
  }

  /** How many more tasks of a job fit now, and how many of them may start. */
  room(job: JobView, needs: Needs): { readonly fitting: number; readonly allowed: number } {
    const { drafts, shares } = this.parts;
    const capacity = this.parts.capacity();
    const isLarger = (other: Needs): boolean =>
      other.threads > needs.threads || other.memoryBytes > needs.memoryBytes || other.gpus > needs.gpus;
    const owed = shares.owedBefore(job, (other) => other.needs === undefined || isLarger(other.needs));
    // Short batches are about to leave their threads, unless their job is owed more.
    const stays = (draft: Draft): boolean => draft.isLong || owed.some((other) => other.job === draft.job);
    const threads = drafts.unfinished((draft) => !this.reserves(draft) && stays(draft));
    const used = addUsage(this.#held(), unreservedUsage(threads));
    const kept = owed.reduce((sum, other) => addUsage(sum, this.#keptFor(other.job, other.needs, used)), used);
    return { fitting: tasksThatFit(needs, capacity, used), allowed: tasksThatFit(needs, capacity, kept) };
  }

  /** Nothing is kept for a job that only its own tasks hold up, and no thread for one that waits for a GPU. */
  #keptFor(job: JobView, needs: Needs | undefined, { gpus }: Usage): Usage {
    const capacity = this.parts.capacity();
    if (needs === undefined || tasksThatFit(needs, capacity, this.#held(job)) === 0) return NO_USAGE;
    return tasksThatFit(needs, capacity, { ...NO_USAGE, gpus }) === 0 ? { ...NO_USAGE, gpus: needs.gpus } : needs;
  }

  /** What the drafts of all jobs, or of one, reserve: for their running tasks, and for one that waits. */
  #held(only?: JobView): Usage {
    const { capacity, drafts, preparer, scheduled } = this.parts;
    const others = only === undefined ? scheduled?.() : undefined;
    return drafts.all.reduce((sum, { job, isActive, tasks, done }) => {
      const needs = isActive && job === (only ?? job) ? preparer.known(job)?.needs : undefined;
      if (needs === undefined) return sum;
      return addUsage(sum, needs, Math.min(tasks - done, tasksThatFit(needs, capacity()) + 1));
    }, others ?? NO_USAGE);
  }
}
