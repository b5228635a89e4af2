import { duration } from "@conun/cli-kit/internal";
import type { Address } from "@conun/sdk";
import { isProvable, lastAttempt } from "@conun/sdk/protocol";
import { loweringSeconds } from "@conun/vm/internal/pool";
import { Component } from "../../component.ts";
import { isCoordinator } from "../../config/policy.ts";
import { type Refusal, refuse } from "../../strategy/refusal.ts";
import { type DefenceTime, type Exposure, replaysOf, shortfallOf } from "../../strategy/replays.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Preparer } from "../work/preparer.ts";

/** What a worker has to defend, or is about to. */
export interface ReplayStatus {
  readonly results: number;
  /** That games about all their tasks would take this machine at worst. */
  readonly seconds: number;
  /** Whether it takes no more of some job for that. */
  readonly full: boolean;
}

interface ReplayLoadParts extends Pick<Shared, "config" | "drafts" | "market" | "refusals" | "traces"> {
  readonly preparer: Pick<Preparer, "known">;
  /** Undefined for a resolver whose games are not played. */
  readonly timeOf: (resolver: Address) => DefenceTime | undefined;
}

/** Keeps a worker from taking on more than this machine could defend: seats and phones compute, but replay nothing. */
export class ReplayLoad extends Component<ReplayLoadParts> {
  /** How many more batches of a job could be defended, at most `want`. */
  room(job: JobView, want: number): { readonly count: number } | Refusal {
    const { config, traces } = this.parts;
    if (traces.busy >= traces.size && !isCoordinator(config)) return refuse("replaying", "no core is free");
    const own = this.#exposureOf(job);
    if (own === undefined) return { count: want };
    const others = this.#exposures(job);
    const lacking = (more: number) => shortfallOf([...others, { ...own, results: own.results + more }], traces.size);
    const short = lacking(1);
    if (short !== undefined) {
      const [needed, given] = [short.needed, short.given].map(duration);
      return refuse("too-much-to-defend", `with one more result replays could take ${needed}, disputes allow ${given}`);
    }
    let count = want;
    while (lacking(count) !== undefined) count--;
    return { count };
  }

  status(): ReplayStatus {
    const { refusals, traces } = this.parts;
    const all = this.#exposures();
    return {
      results: all.reduce((sum, { results }) => sum + results, 0),
      seconds: Math.ceil(all.reduce((sum, one) => sum + replaysOf(one), 0) / traces.size),
      full: refusals.jobs.some(({ reason }) => reason === "too-much-to-defend"),
    };
  }

  #exposures(but?: JobView): Exposure[] {
    const { drafts, market } = this.parts;
    const planned = new Set(drafts.all.map(({ job }) => job.id));
    const held = [...market.jobs].filter(({ id, mine }) => id !== but?.id && (mine.size > 0 || planned.has(id)));
    return held.flatMap((job) => this.#exposureOf(job) ?? []);
  }

  /** Batches of a job that are in hand, or held on chain; undefined where there are no games about them. */
  #exposureOf(job: JobView): Exposure | undefined {
    const { drafts, preparer, timeOf } = this.parts;
    const { spec } = job;
    const time = isProvable(spec) ? timeOf(spec.resolver) : undefined;
    if (time === undefined) return undefined;
    const prepared = preparer.known(job);
    const timed = prepared?.timing === "unknown" ? undefined : prepared;
    const tasks = Math.min(spec.batchSize, Number(spec.taskCount));
    const shown = { steps: 0, tasks: 0 };
    for (const [batch, slot] of job.mine) {
      const view = job.batches.get(batch);
      const steps = view && lastAttempt(view, slot)?.totalSteps;
      shown.steps += Number(steps ?? 0n);
      shown.tasks += steps === undefined ? 0 : (view?.count ?? 0);
    }
    return {
      results: new Set([...job.mine.keys(), ...drafts.batches(job.id)]).size,
      tasks,
      taskSteps: shown.tasks > 0 ? shown.steps / shown.tasks : Number(timed?.sample.steps ?? spec.limits.steps),
      taskSeconds: prepared && (timed?.taskSeconds ?? Number(spec.limits.steps) / prepared.stepsPerSecond),
      time,
      bytes: prepared && prepared.inputBytes + tasks * prepared.sample.outputBytes,
      program: prepared && { id: spec.programId, seconds: loweringSeconds(prepared.material.program) },
    };
  }
}
