import { type ResultLeaf, toHex } from "@conun/vm";
import { isResumable, resultLeafHash } from "@conun/vm/internal";
import { abortable } from "../../abort.ts";
import { leafOf } from "../../dispute/recompute.ts";
import type { DisputeSource, RunResult } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { ByteCache } from "../../storage/read/inputs.ts";
import type { TriedTask } from "../local/measure.ts";
import { isOutOfSteps } from "../local/short-run.ts";
import type { CheckOptions, CheckProgress } from "./options.ts";
import { type Demand, TaskQueue, type Ticket } from "./task-queue.ts";

/** Bytes of outputs that are kept in case a worker's result has to be replaced. Others are computed again then. */
const KEPT_BYTES = 32 * 2 ** 20;
const ENTRY_BYTES = 256;
/** A task runs this much beyond the steps that a worker claims. If it ends within that, one run gives the correct result. */
const STEP_MARGIN = { parts: 8n, least: 1_000_000n } as const;

export const hashOf = (leaf: ResultLeaf): string => toHex(resultLeafHash(leaf));

interface LocalJob {
  readonly id: JobId;
  readonly spec: JobSpec;
  readonly source: DisputeSource;
}

interface LocalOptions extends Pick<CheckOptions, "tried" | "running" | "onRecompute"> {
  readonly run: NonNullable<DisputeSource["run"]>;
  readonly threads: number;
}

/** Computes tasks of a job on this machine, and remembers what they gave. */
export class LocalResults {
  readonly threads: number;
  /** Why the last run failed; undefined once one succeeds. */
  trouble: unknown;
  readonly #job: LocalJob;
  readonly #options: LocalOptions;
  readonly #queue: TaskQueue;
  readonly #hashes = new Map<number, string>();
  /** Tasks that are known from a trial run only, which may have had other limits than the job. */
  readonly #tried = new Set<number>();
  readonly #trials: Map<number, Promise<TriedTask | undefined>>;
  readonly #kept = new ByteCache<number, RunResult>(KEPT_BYTES);
  readonly #timed = { tasks: 0, steps: 0n, seconds: 0 };
  #fewestSteps: bigint | undefined;

  constructor(job: LocalJob, options: LocalOptions) {
    this.#job = job;
    this.#options = options;
    this.threads = options.threads;
    this.#queue = new TaskQueue(options.threads, (task, limit, signal) => this.#run(task, limit, signal));
    for (const result of options.tried ?? []) this.#learnTried(result);
    this.#trials = new Map(options.running);
    for (const [task, trial] of this.#trials) {
      void trial.then((result) => {
        this.#trials.delete(task);
        if (result !== undefined) this.#learnTried(result);
      });
    }
  }

  /** Tasks whose result is known. */
  get size(): number {
    return this.#hashes.size;
  }

  get timed(): NonNullable<CheckProgress["timed"]> {
    return { steps: this.#timed.steps, seconds: this.#timed.seconds };
  }

  /** Seconds that a task takes here on average; undefined until one was timed. */
  get taskSeconds(): number | undefined {
    return this.#timed.tasks === 0 ? undefined : this.#timed.seconds / this.#timed.tasks;
  }

  has(task: number): boolean {
    return this.#hashes.has(task);
  }

  /** Whether a task was run, or is running, as a trial before the job. */
  isTrial(task: number): boolean {
    return this.#tried.has(task) || this.#trials.has(task);
  }

  /** `differs` is no proof yet: a trial run may have had other limits. {@link check} gives proof. */
  compare(leaf: ResultLeaf): "equal" | "differs" | "unknown" {
    const known = this.#hashes.get(leaf.taskIndex);
    if (known === undefined) return "unknown";
    return known === hashOf(leaf) ? "equal" : "differs";
  }

  /** Whether a result claims less than half the steps of every task that ran here. */
  hasFewSteps({ steps }: Pick<RunResult, "steps">): boolean {
    return 2n * steps < (this.#fewestSteps ?? 0n);
  }

  /** Computes a task to its end. */
  compute(task: number, demand: Omit<Demand, "limit">): Omit<Ticket, "result"> & { result: Promise<RunResult> } {
    const ticket = this.#queue.add(task, demand);
    return { ...ticket, result: ticket.result as Promise<RunResult> };
  }

  /** Finds out whether a worker's result is right. A task that runs past the claimed steps is wrong from that moment. */
  check(leaf: ResultLeaf, demand: Omit<Demand, "limit">): Omit<Ticket, "result"> & { result: Promise<boolean> } {
    const task = leaf.taskIndex;
    const bound = leaf.steps + leaf.steps / STEP_MARGIN.parts + STEP_MARGIN.least;
    const limited = (wanted: Demand): Demand => {
      const waitsForTrial = this.#trials.has(task) && wanted.priority !== "urgent";
      return { ...wanted, limit: waitsForTrial || bound >= this.#job.spec.limits.steps ? undefined : bound };
    };
    const isProved = this.#hashes.has(task) && !this.#tried.has(task);
    if (isProved || this.compare(leaf) === "equal") {
      const nothing = (): void => undefined;
      const result = Promise.resolve(this.compare(leaf) === "equal");
      return { result, isRunning: () => true, change: nothing, cancel: nothing };
    }
    const ticket = this.#queue.add(task, limited(demand));
    const result = ticket.result.then((found) => found !== undefined && this.compare(leaf) === "equal");
    return { ...ticket, result, change: (next) => ticket.change(limited(next)) };
  }

  stop(): void {
    this.#queue.stop();
  }

  async #run(task: number, limit: bigint | undefined, signal: AbortSignal): Promise<RunResult | undefined> {
    const trial = limit === undefined ? this.#trials.get(task) : undefined;
    const tried = trial && (await abortable(trial, signal));
    if (tried?.kind === "halted" && tried.steps <= this.#job.spec.limits.steps) return tried;
    const kept = this.#kept.get(task);
    if (kept !== undefined) return kept;
    try {
      this.#options.onRecompute?.(task);
      let result = await this.#execute(task, limit, signal);
      this.trouble = undefined;
      if (limit !== undefined && isOutOfSteps(result)) return undefined;
      // A fault is billed at the step limit, so a trap counts only under the real one.
      if (limit !== undefined && result.kind === "trapped") result = await this.#execute(task, undefined, signal);
      this.#learn(task, result);
      this.#tried.delete(task);
      this.#kept.set(task, result, ENTRY_BYTES + result.output.length);
      return result;
    } catch (error) {
      if (!signal.aborted) this.trouble = error;
      throw error;
    }
  }

  async #execute(task: number, limit: bigint | undefined, signal: AbortSignal): Promise<RunResult> {
    const material = await this.#job.source.job(this.#job.id, { signal });
    const [input] = await material.inputs.tasks(task, task + 1, { signal });
    if (input === undefined) throw failure("SPEC_MISMATCH", `There is no input of task ${task}.`);
    const { spec } = material;
    // A resumable program suspends where its steps run low, so its result depends on the limit.
    const limits =
      limit === undefined || isResumable(material.program) ? spec.limits : { ...spec.limits, steps: limit };
    const started = performance.now();
    const result = await this.#options.run({ ...material, spec: { ...spec, limits } }, input, { signal });
    this.#time({ seconds: (performance.now() - started) / 1000, ...result });
    return result;
  }

  #learnTried(result: TriedTask): void {
    if (result.steps > this.#job.spec.limits.steps || this.#hashes.has(result.task)) return;
    this.#learn(result.task, result);
    this.#tried.add(result.task);
    this.#time(result);
  }

  #learn(task: number, result: RunResult): void {
    this.#hashes.set(task, hashOf(leafOf(task, result)));
    if (this.#fewestSteps === undefined || result.steps < this.#fewestSteps) this.#fewestSteps = result.steps;
  }

  #time({ kind, steps, seconds }: RunResult & { readonly seconds?: number | undefined }): void {
    if (kind !== "halted" || seconds === undefined) return;
    this.#timed.tasks++;
    this.#timed.steps += steps;
    this.#timed.seconds += seconds;
  }
}
