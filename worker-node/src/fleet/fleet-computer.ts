import { Component } from "../component.ts";
import type { BatchWork, Computed, Computes, Run } from "../runtime/computer.ts";
import type { Outcome, Task } from "../runtime/execute.ts";
import type { Dispatcher, Done } from "./dispatcher.ts";
import type { MemberPolicy } from "./member-policy.ts";
import type { PublicBatch } from "./public/public-batch.ts";
import type { PublicPolicy } from "./public/public-policy.ts";

interface FleetComputerParts {
  readonly dispatcher: Dispatcher;
  readonly members: MemberPolicy;
  /** Given where there is no private fleet: it runs what neither phones nor public nodes can help with. */
  readonly alone: Computes | undefined;
  readonly hasPhones: boolean;
}

/** Runs batches on this machine, its private fleet, its phones and its public nodes. Each answer is judged by its device's policy. */
export class FleetComputer extends Component<FleetComputerParts> implements Computes {
  /** Set on a public coordinator. */
  publicPolicy: PublicPolicy | undefined;
  #aloneLoad = 0;

  get running(): number {
    const { alone, dispatcher } = this.parts;
    const onNodes = this.publicPolicy?.nodes.slots.running ?? 0;
    // Machines have some tasks in hand beyond what they run.
    return Math.min(dispatcher.running + (alone?.running ?? 0) + onNodes, this.cores);
  }

  get cores(): number {
    return Math.max(this.parts.members.cores, this.publicPolicy?.cores ?? 0);
  }

  /** All public nodes may belong to one person, and stall for half of a claim's time. */
  get fallbackCores(): number | undefined {
    const { cores, fallbackCores } = this.parts.members;
    return this.publicPolicy === undefined ? fallbackCores : Math.ceil((fallbackCores ?? cores) / 2);
  }

  /** Tasks that run on members or wait for them, apart from those that only use idle cores. */
  get memberLoad(): number {
    return this.parts.dispatcher.load + this.#aloneLoad;
  }

  async run(run: Run): Promise<Computed> {
    const { alone, hasPhones } = this.parts;
    const { work } = run;
    const batch = work && this.publicPolicy?.open({ ...run, work });
    if (batch !== undefined) return this.#dispatch(run, batch).finally(() => batch.end());
    const isAlone = alone !== undefined && (work === undefined || !hasPhones);
    const computed = await (isAlone ? this.#runAlone(alone, run) : this.#dispatch(run, undefined));
    if (work !== undefined) this.publicPolicy?.forget(work);
    return computed;
  }

  sampled(work: BatchWork): void {
    this.parts.members.sampled(work);
    this.publicPolicy?.forget(work);
  }

  async #runAlone(alone: Computes, run: Run): Promise<Computed> {
    const count = run.idle ? 0 : run.tasks.length;
    this.#aloneLoad += count;
    try {
      return await alone.run(run);
    } finally {
      this.#aloneLoad -= count;
      this.parts.dispatcher.pump();
    }
  }

  async #dispatch(run: Run, batch: PublicBatch | undefined): Promise<Computed> {
    const { dispatcher, members } = this.parts;
    const ofMembers = members.judgeOf(run);
    const judges = batch === undefined ? [ofMembers] : [ofMembers, batch];
    const judge = (done: Done, signal: AbortSignal): Promise<Outcome> =>
      (done.place.trust === "public" && batch !== undefined ? batch : ofMembers).judge(done, signal);
    const { onStart: _, onDone: __, ...repeat } = run;
    let next: Run = run;
    do {
      await dispatcher.run(next, judge, batch?.router);
      await Promise.all(judges.map((one) => one.close()));
      next = { ...repeat, tasks: judges.flatMap((one) => one.takeVoid()) };
    } while (next.tasks.length > 0);
    const outcomeOf = (task: Task): Outcome => (batch?.outcomeOf(task) ?? ofMembers.outcomeOf(task)) as Outcome;
    const coreSeconds = judges.reduce((sum, one) => sum + one.record(), 0);
    const nodes = batch && { nodes: run.tasks.map((task) => batch.nodeOf(task)) };
    return { outcomes: run.tasks.map(outcomeOf), coreSeconds, ...nodes };
  }
}
