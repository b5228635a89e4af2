import { WorkerError } from "../errors.ts";
import type { Run } from "../runtime/computer.ts";
import type { Outcome, Task } from "../runtime/execute.ts";

/** An outcome, and the seconds of a core that it took. */
export interface Timed {
  readonly outcome: Outcome;
  readonly seconds: number;
}

/** A machine that runs tasks. */
export interface Place {
  /** Its id and its name in the books. */
  readonly who: { readonly seat: string; readonly name: string };
  /** Those that are free for us now. */
  readonly cores: number;
  /** Fails with {@link HandedBack} if the task shall go elsewhere. */
  run(task: Task, signal: AbortSignal): Promise<Timed>;
}

/** What a machine made of a task. */
export interface Done extends Timed {
  readonly task: Task;
  readonly place: Place;
}

/** A machine left, or its user came back: nothing is wrong with the task. */
export class HandedBack extends Error {
  override readonly name = "HandedBack";
}

interface Entry {
  readonly task: Task;
  readonly batch: Batch;
  readonly onStart: (() => void) | undefined;
  readonly resolve: (done: Done) => void;
  readonly reject: (error: unknown) => void;
  failures: number;
}

/** What is known of a place: tasks in its hands, leave to take more, and how long they take there. */
interface Standing {
  taken: number;
  tokens: number;
  seconds: number;
}

interface Batch {
  readonly signal: AbortSignal;
  readonly idle: boolean;
}

/** Machines on which a task may fail before it counts as failed. */
const MOST_FAILURES = 3;
/** Seconds of work that a machine has in hand beyond what it runs, so that it never waits for the network; and tasks at most. */
const AHEAD = { seconds: 0.2, tasksPerCore: 32 } as const;

/** Hands tasks to many machines: to free cores first, then to those that will be free next. */
export class Dispatcher {
  readonly #places = new Map<Place, Standing>();
  readonly #queue: Entry[] = [];
  readonly #idleQueue: Entry[] = [];
  /** Leave to hand out one task each, by whether a core waits for it. */
  readonly #tokens: { readonly free: Place[]; readonly ahead: Place[] } = { free: [], ahead: [] };
  #running = 0;

  /** Tasks that machines have in hand. */
  get running(): number {
    return this.#running;
  }

  /** Free cores of all machines. */
  get cores(): number {
    let cores = 0;
    for (const place of this.#places.keys()) cores += place.cores;
    return cores;
  }

  get places(): readonly Place[] {
    return [...this.#places.keys()];
  }

  /** Whether a machine works, and will answer again. */
  isBusy(place: Place): boolean {
    return place.cores > 0 && (this.#places.get(place)?.taken ?? 0) > 0;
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
   * @throws the reason of the run's signal, or what kept a task from being done; then the rest is dropped.
   */
  async run(
    { tasks, signal, onStart, onDone, idle = false }: Run,
    judge: (done: Done, signal: AbortSignal) => Promise<Outcome> = async ({ outcome }) => outcome,
  ): Promise<readonly Outcome[]> {
    signal.throwIfAborted();
    const failed = new AbortController();
    const batch: Batch = { signal: AbortSignal.any([signal, failed.signal]), idle };
    const onAbort = () => this.#drop(batch);
    batch.signal.addEventListener("abort", onAbort, { once: true });
    const one = async (task: Task): Promise<Outcome> => {
      const compute = async (): Promise<Outcome> => {
        const outcome = await judge(await this.#submit(task, batch, onStart), batch.signal);
        onDone?.();
        return outcome;
      };
      return task.answer?.(compute) ?? compute();
    };
    try {
      return await Promise.all(tasks.map(one));
    } catch (error) {
      failed.abort(error);
      throw error;
    } finally {
      batch.signal.removeEventListener("abort", onAbort);
    }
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

  #submit(task: Task, batch: Batch, onStart: (() => void) | undefined): Promise<Done> {
    const { promise, resolve, reject } = Promise.withResolvers<Done>();
    (batch.idle ? this.#idleQueue : this.#queue).push({ task, batch, onStart, resolve, reject, failures: 0 });
    this.#pump();
    return promise;
  }

  #drop(batch: Batch): void {
    for (const queue of [this.#queue, this.#idleQueue]) {
      const ours = queue.filter((entry) => entry.batch === batch);
      if (ours.length === 0) continue;
      queue.splice(0, queue.length, ...queue.filter((entry) => entry.batch !== batch));
      for (const { reject } of ours) reject(batch.signal.reason);
    }
  }

  #pump(): void {
    for (;;) {
      const queue = this.#queue.length > 0 ? this.#queue : this.#idleQueue;
      if (queue.length === 0) return;
      const place = this.#next();
      if (place === undefined) return;
      void this.#hand(queue.shift() as Entry, place);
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
    const { task, batch, resolve, reject } = entry;
    if (entry.failures === 0) entry.onStart?.();
    try {
      resolve(await this.#runOn(place, task, batch.signal));
    } catch (error) {
      if (isHostFailure(error)) entry.failures++;
      const again = error instanceof HandedBack || (isHostFailure(error) && entry.failures < MOST_FAILURES);
      if (batch.signal.aborted) reject(batch.signal.reason);
      else if (again) (batch.idle ? this.#idleQueue : this.#queue).unshift(entry);
      else reject(error);
    } finally {
      this.#refill(place);
    }
  }

  async #runOn(place: Place, task: Task, signal: AbortSignal): Promise<Done> {
    const standing = this.#places.get(place) as Standing;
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
    this.#pump();
  }
}

const isHostFailure = (error: unknown): boolean => error instanceof WorkerError && error.code === "HOST_FAILURE";
