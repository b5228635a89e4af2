import { WorkerError } from "../errors.ts";
import { checkOutputBytes, type Run } from "../runtime/computer.ts";
import type { Outcome, Task } from "../runtime/execute.ts";
import { Deque } from "./deque.ts";
import { Lanes } from "./lanes.ts";

/** An outcome, and the seconds of a core that it took. */
export interface Timed {
  readonly outcome: Outcome;
  readonly seconds: number;
}

/**
 * Which trust policy applies to a device. Members are the worker's own machine and the nodes of its private fleet: they get any task,
 * and they decide what is right.
 */
export type Trust = "member" | "phone" | "public";

/** A device that answers tasks. */
export interface Device {
  /** Its id and its name in the books. */
  readonly who: { readonly seat: string; readonly name: string };
  /** Default: `member`. */
  readonly trust?: Trust;
}

/** A machine that is given tasks. Phones ask for theirs instead: see {@link Dispatcher.answer}. */
export interface Place extends Device {
  /** Those that are free for us now. */
  readonly cores: number;
  /** Fails with {@link HandedBack} if the task shall go elsewhere. */
  run(task: Task, signal: AbortSignal): Promise<Timed>;
}

/** Chooses machines for the tasks of a batch that public nodes may compute. */
export interface Router {
  /** Tasks with the same key wait in one queue. */
  readonly key: string;
  /** A machine that takes this one task, or the members' queue. Undefined while the task has to wait. */
  route(task: Task): Place | "members" | undefined;
}

/** What a machine made of a task. */
export interface Done extends Timed {
  readonly task: Task;
  readonly place: Device;
}

/** A machine left, or its user came back: nothing is wrong with the task. */
export class HandedBack extends Error {
  override readonly name = "HandedBack";
}

/** A task that waits for a machine. */
export interface Waiting {
  readonly task: Task;
  readonly run: Run;
}

interface Entry extends Waiting {
  /** Fires when its run is stopped, or has failed. */
  readonly signal: AbortSignal;
  /** Resolves with the outcome that counts. */
  readonly judged: Promise<Outcome>;
  readonly resolve: (done: Done) => void;
  readonly reject: (error: unknown) => void;
  /** Rises with each task that is queued. */
  readonly order: number;
  /** Until the task is left to members. */
  router: Router | undefined;
  failures: number;
  isStarted: boolean;
}

/** What is known of a place: tasks in its hands, leave to take more, and how long they take there. */
interface Standing {
  taken: number;
  tokens: number;
  seconds: number;
}

/** Machines on which a task may fail before it counts as failed. */
const MOST_FAILURES = 3;
/** Seconds of work that a machine has in hand beyond what it runs, so that it never waits for the network; and tasks at most. */
const AHEAD = { seconds: 0.2, tasksPerCore: 32 } as const;
/** A task of this many seconds waits for a free core, never behind another task. */
const LONG_SECONDS = 10;

/**
 * Hands out the tasks of all batches. Members get them in order: free cores first, then those that will be free next. Phones
 * ask for theirs, and a batch's router chooses among public nodes.
 */
export class Dispatcher {
  readonly #places = new Map<Place, Standing>();
  readonly #queue = new Deque<Entry>();
  readonly #idleQueue = new Deque<Entry>();
  readonly #routed = new Lanes<Entry>();
  /** Leave to hand out one task each, by whether a core waits for it. */
  readonly #tokens = { free: new Deque<Place>(), ahead: new Deque<Place>() };
  #running = 0;
  #onStandby = 0;
  #queued = 0;
  /** Runs only tasks on which stake depends, and has cores only while no other machine is free. */
  standby: Place | undefined;

  /** Tasks that no machine has, in the order in which machines will get them. */
  get waiting(): readonly Waiting[] {
    return [this.#queue, ...this.#routed.all].flatMap((queue) => queue.toArray());
  }

  /** Tasks that members have in hand. */
  get running(): number {
    return this.#running;
  }

  /** The same, with the tasks that wait for members only. */
  get load(): number {
    return this.#running + this.#queue.size;
  }

  /** Free cores of all members. */
  get cores(): number {
    let cores = 0;
    for (const place of this.#places.keys()) cores += place.cores;
    return cores;
  }

  get places(): readonly Place[] {
    return [...this.#places.keys()];
  }

  /** Whether a machine works, and will answer again. */
  isBusy(device: Device): boolean {
    const place = device as Place;
    return (this.#places.get(place)?.taken ?? 0) > 0 && place.cores > 0;
  }

  /** A machine came, or has other free cores than before. */
  changed(place: Place): void {
    if (!this.#places.has(place)) this.#places.set(place, { taken: 0, tokens: 0, seconds: 1 });
    this.#refill(place);
  }

  left(place: Place): void {
    this.#places.delete(place);
  }

  /**
   * Runs all tasks of a batch.
   *
   * @param judge Says what counts as the outcome of a task that a machine has answered.
   * @param router Without it, only members and phones get the tasks.
   * @throws the reason of the run's signal, or what kept a task from being done; then the rest is dropped.
   */
  async run(
    run: Run,
    judge: (done: Done, signal: AbortSignal) => Promise<Outcome> = async ({ outcome }) => outcome,
    router?: Router,
  ): Promise<readonly Outcome[]> {
    run.signal.throwIfAborted();
    const failed = new AbortController();
    const signal = AbortSignal.any([run.signal, failed.signal]);
    const onAbort = () => this.#drop(signal);
    signal.addEventListener("abort", onAbort, { once: true });
    let outputBytes = 0;
    const one = async (task: Task): Promise<Outcome> => {
      const { promise, resolve, reject } = Promise.withResolvers<Done>();
      const judged = promise.then((done) => judge(done, signal));
      const order = this.#queued++;
      const entry = { task, run, signal, judged, resolve, reject, order, router, failures: 0, isStarted: false };
      this.#queueOf(entry).push(entry);
      const outcome = await judged;
      outputBytes += outcome.output.length;
      checkOutputBytes(outputBytes, run.maxOutputBytes);
      run.onDone?.();
      return outcome;
    };
    try {
      const outcomes = Promise.all(run.tasks.map(one));
      this.pump();
      return await outcomes;
    } catch (error) {
      failed.abort(error);
      throw error;
    } finally {
      signal.removeEventListener("abort", onAbort);
    }
  }

  /**
   * Takes a phone's answer to a waiting task. The task kept its place in the queue, so nothing ever waits for a phone.
   *
   * @returns Settles when the answer was judged; undefined if a machine has taken the task meanwhile.
   */
  answer(waiting: Waiting, place: Device, timed: Timed): Promise<unknown> | undefined {
    const entry = waiting as Entry;
    if (!this.#queueOf(entry).remove(entry)) return undefined;
    markStarted(entry);
    entry.resolve({ ...timed, task: entry.task, place });
    return entry.judged;
  }

  /**
   * Has a task run before all that waits, on the machine that has least to do.
   *
   * @returns Undefined if none that fits is free, or can do it.
   */
  async ask(task: Task, signal: AbortSignal, fits: (place: Place) => boolean): Promise<Done | undefined> {
    const failed = new Set<Place>();
    while (failed.size < MOST_FAILURES) {
      signal.throwIfAborted();
      const place = this.#leastBusy((one) => !failed.has(one) && fits(one));
      if (place === undefined) break;
      try {
        return await this.#runOn(place, task, signal);
      } catch (error) {
        if (isHostFailure(error)) failed.add(place);
        else if (!(error instanceof HandedBack)) throw error;
      } finally {
        this.#refill(place);
      }
    }
    return undefined;
  }

  #leastBusy(fits: (place: Place) => boolean): Place | undefined {
    let [best, least]: [Place | undefined, number] = [undefined, Number.POSITIVE_INFINITY];
    for (const [place, { taken }] of this.#places) {
      const load = (taken + 1) / place.cores;
      if (load < least && fits(place)) [best, least] = [place, load];
    }
    return best;
  }

  #queueOf({ router, run }: Entry): Deque<Entry> {
    if (router !== undefined) return this.#routed.of(router.key);
    return run.idle ? this.#idleQueue : this.#queue;
  }

  #drop(signal: AbortSignal): void {
    for (const queue of [this.#queue, this.#idleQueue, ...this.#routed.all]) {
      for (const { reject } of queue.removeAll((entry) => entry.signal === signal)) reject(signal.reason);
    }
  }

  /** Hands out what can be handed out. Call it when a router may answer differently than before. */
  pump(): void {
    this.#route();
    this.#feedMembers();
  }

  #route(): void {
    const blocked = new Set<Deque<Entry>>();
    for (let lane = this.#routed.oldest(blocked); lane !== undefined; lane = this.#routed.oldest(blocked)) {
      const entry = lane.first as Entry;
      const place = entry.router?.route(entry.task);
      if (place === undefined) {
        blocked.add(lane);
        continue;
      }
      lane.shift();
      if (place !== "members") void this.#hand(entry, place);
      else {
        entry.router = undefined;
        this.#queueOf(entry).push(entry);
      }
    }
  }

  #feedMembers(): void {
    const isFree = (place: Place) => (this.#places.get(place) as Standing).taken < place.cores;
    for (;;) {
      const queue = this.#queue.first === undefined ? this.#idleQueue : this.#queue;
      const entry = queue.first;
      if (entry === undefined) return;
      const place = isLong(entry.run) ? this.#leastBusy(isFree) : this.#next();
      if (place === undefined) break;
      queue.shift();
      void this.#hand(entry, place);
    }
    while (this.standby !== undefined && this.#onStandby < this.standby.cores) {
      const entry = this.#queue.find(({ run, task }) => run.work?.isClaimed === true || task.urgent === true);
      if (entry === undefined) return;
      this.#queue.remove(entry);
      void this.#hand(entry, this.standby);
    }
  }

  /** A machine that may have one more task. */
  #next(): Place | undefined {
    for (const tokens of [this.#tokens.free, this.#tokens.ahead]) {
      for (let place = tokens.shift(); place !== undefined; place = tokens.shift()) {
        const standing = this.#places.get(place);
        if (standing === undefined) continue;
        standing.tokens--;
        if (standing.taken < this.#mostOf(place, standing)) return place;
      }
    }
    return undefined;
  }

  #allow(place: Place): void {
    const standing = this.#places.get(place);
    if (standing === undefined) return;
    const most = this.#mostOf(place, standing);
    while (standing.taken + standing.tokens < most) {
      const isFree = standing.taken + standing.tokens < place.cores;
      (isFree ? this.#tokens.free : this.#tokens.ahead).push(place);
      standing.tokens++;
    }
  }

  #mostOf({ cores }: Place, { seconds }: Standing): number {
    if (cores === 0) return 0;
    const ahead = Math.ceil((cores * AHEAD.seconds) / Math.max(seconds, 1e-4));
    return cores + Math.min(ahead, cores * AHEAD.tasksPerCore);
  }

  async #hand(entry: Entry, place: Place): Promise<void> {
    const { task, signal, resolve, reject } = entry;
    if (place === this.standby) this.#onStandby++;
    try {
      markStarted(entry);
      resolve(await this.#runOn(place, task, signal));
    } catch (error) {
      if (isHostFailure(error)) entry.failures++;
      const again = error instanceof HandedBack || (isHostFailure(error) && entry.failures < MOST_FAILURES);
      if (signal.aborted) reject(signal.reason);
      else if (again) this.#queueOf(entry).unshift(entry);
      else reject(error);
    } finally {
      if (place === this.standby) this.#onStandby--;
      // A public node's answer may need a check, which must be queued first because it goes before new tasks.
      if (place.trust === "public") setImmediate(() => this.pump());
      else this.#refill(place);
    }
  }

  async #runOn(place: Place, task: Task, signal: AbortSignal): Promise<Done> {
    if (place.trust === "public") return { ...(await place.run(task, signal)), task, place };
    const standing = this.#places.get(place) ?? { taken: 0, seconds: 0 };
    standing.taken++;
    this.#running++;
    try {
      const timed = await place.run(task, signal);
      standing.seconds = 0.9 * standing.seconds + 0.1 * timed.seconds;
      return { ...timed, task, place };
    } finally {
      standing.taken--;
      this.#running--;
    }
  }

  #refill(place: Place): void {
    this.#allow(place);
    this.pump();
  }
}

function markStarted(entry: Entry): void {
  if (!entry.isStarted) entry.run.onStart?.();
  entry.isStarted = true;
}

/** The tasks of a batch that was not timed yet may be long. */
const isLong = ({ taskSeconds, work }: Run): boolean =>
  taskSeconds === undefined ? work !== undefined : taskSeconds >= LONG_SECONDS;

const isHostFailure = (error: unknown): boolean => error instanceof WorkerError && error.code === "HOST_FAILURE";
