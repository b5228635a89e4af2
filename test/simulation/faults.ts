// Makes the faults of a plan happen. Faults that strike different parts overlap; those of one part follow each other.
import { setTimeout as sleep } from "node:timers/promises";
import type { Outages } from "./outages.ts";
import type { FaultPlan } from "./plan.ts";
import type { Requester } from "./requester.ts";
import type { World } from "./world.ts";

export class Faults {
  /** Those that have begun before the jobs ended. */
  readonly struck: FaultPlan[] = [];
  readonly #world: World;
  readonly #outages: Outages;
  readonly #requesters: readonly Requester[];
  readonly #last = new Map<string, Promise<unknown>>();

  constructor(world: World, outages: Outages, requesters: readonly Requester[]) {
    this.#world = world;
    this.#outages = outages;
    this.#requesters = requesters;
  }

  /** Resolves when the fault is over, or when the jobs have ended before its event. */
  async run(fault: FaultPlan): Promise<void> {
    const { event, count, ms } = fault.after;
    const world = this.#world;
    while (event !== "start" && world.countOf(event) < count) {
      if (this.#requesters.every(({ hasEnded }) => hasEnded)) return;
      await sleep(100, undefined, { signal: world.signal });
    }
    await sleep(ms);
    this.struck.push(fault);
    world.note(`FAULT begins: ${fault.kind}, ${fault.target}`);
    await this.#strike(fault);
    world.pace.noteActivity();
    world.note(`FAULT ends: ${fault.kind}, ${fault.target}`);
  }

  #strike({ kind, target, seconds, isAbrupt }: FaultPlan): Promise<unknown> {
    const { workers, storage, endpoints, signal } = this.#world;
    const worker = workers.get(target);
    const requester = this.#requesters.find(({ plan }) => plan.user === target);
    const outage = (part: string, begin: () => unknown, end: () => unknown) =>
      this.#inTurn(part, async () => {
        if (worker?.running === false && part === target) return;
        await this.#outages.during(part, async () => {
          await begin();
          if (seconds === undefined) return;
          await sleep(1000 * seconds, undefined, { signal });
          await end();
        });
      });
    switch (kind) {
      case "kill worker":
      case "restart worker":
        return outage(
          target,
          () => worker.stop(kind === "kill worker" ? "SIGKILL" : "SIGTERM"),
          () => worker.start(),
        );
      case "suspend worker":
        return outage(
          target,
          () => worker.signal("SIGSTOP"),
          () => worker.signal("SIGCONT"),
        );
      case "storage outage":
        return outage(
          "storage",
          () => storage.stop(isAbrupt ? "SIGKILL" : "SIGTERM"),
          () => storage.start(),
        );
      case "rpc outage": {
        const setDown = (name: string, isDown: boolean) => () => Object.assign(endpoints.get(name), { isDown });
        const names = target === "all" ? [...endpoints.keys()] : [target];
        return Promise.all(names.map((name) => outage(`rpc of ${name}`, setDown(name, true), setDown(name, false))));
      }
      case "absent requester":
        return this.#inTurn(target, () => requester.leave(isAbrupt ? "SIGKILL" : "SIGINT", seconds));
      case "stop":
        return requester.stop(isAbrupt ? ["--now"] : []);
    }
  }

  #inTurn(part: string, work: () => Promise<unknown>): Promise<unknown> {
    const done = (this.#last.get(part) ?? Promise.resolve()).then(work);
    this.#last.set(part, done);
    return done;
  }
}
