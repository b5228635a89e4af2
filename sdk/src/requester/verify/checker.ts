import { type ResultLeaf, resultLeafHash, resultTree, toHex } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { leafOf } from "../../dispute/recompute.ts";
import type { DisputeSource, RunResult } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import { current } from "../../protocol/batch.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, type JobId, NOBODY, type ResultRoot } from "../../protocol/primitives.ts";
import type { AssignmentState, BatchState, JobState } from "../../protocol/state.ts";
import { type Candidate, type TaskResult, taskResults } from "../track/outputs.ts";
import type { CheckOptions, WrongResult } from "./options.ts";
import { runOn } from "./run.ts";
import { runtimeOf } from "./runtime.ts";
import { CHECKED_SHARE, Sampling } from "./sampling.ts";

/** What a checker needs of its job. */
export interface CheckedJob {
  readonly id: JobId;
  readonly spec: JobSpec;
  readonly source: DisputeSource;
  /** What was published of a batch under a root. */
  readonly fetch: (state: JobState, candidate: Candidate) => Promise<readonly TaskResult[]>;
  readonly client: Client;
  readonly signal: AbortSignal | undefined;
}

/** A root that is not the batch's. */
interface Lie {
  readonly positions: readonly number[];
  readonly truth: ReadonlyMap<number, ResultLeaf>;
  /** Its holders that were told of, as `slot turn`. */
  readonly told: Set<string>;
}

/** Part of the window after which wrong results are told of, though their worker has more: challenges take time. */
const GATHERED = 1 / 4;

const secret = (): number => (crypto.getRandomValues(new Uint32Array(1))[0] as number) / 2 ** 32;
const hashOf = (leaf: ResultLeaf): string => toHex(resultLeafHash(leaf));
const holdersOf = ({ assignments }: BatchState, root: ResultRoot): AssignmentState[] =>
  assignments.filter(({ resultRoot }) => resultRoot === root);
const isRefuted = ({ status, resultRoot }: AssignmentState): boolean =>
  status === "refuted" && resultRoot !== undefined;
/** Whether a batch that waits for its window has two results: an audit has found another one. */
const isDisputed = (batch: BatchState, root: ResultRoot): boolean =>
  current(batch).some(({ status, resultRoot }) => status === "revealed" && resultRoot !== root);

/** Compares a job's results with what this machine computes, and puts right ones in the place of wrong ones. */
export class Checker {
  readonly #job: CheckedJob;
  readonly #options: CheckOptions;
  readonly #run: NonNullable<DisputeSource["run"]>;
  readonly #sampling: Sampling;
  /** Hashes of the leaves of the tasks that were computed here. */
  readonly #known = new Map<number, string>();
  /** Owners, in lower case. */
  readonly #liars = new Set<string>();
  /** The root under which each batch was handed out, and whether all of it was computed here. */
  readonly #given = new Map<bigint, { readonly root: ResultRoot; readonly isSure: boolean }>();
  readonly #lies = new Map<bigint, Map<ResultRoot, Lie>>();
  readonly #corrected = new Set<number>();
  #fewestSteps: bigint | undefined;
  /** When the first lie was found that nobody was told of, in milliseconds from any start. */
  #foundAt: number | undefined;
  #results = 0;
  #unchecked = 0;
  #trouble: unknown;

  /** @throws ConunError `ARGUMENT_INVALID` for a share that is none. */
  constructor(job: CheckedJob, options: CheckOptions) {
    const { share = CHECKED_SHARE, tried = [], liars = [], run = runOn(runtimeOf(job.client)) } = options;
    if (!(share >= 0 && share <= 1)) throw failure("ARGUMENT_INVALID", `check.share: ${share} is not from 0 to 1.`);
    this.#job = job;
    this.#options = options;
    this.#run = run;
    this.#sampling = new Sampling(Number(job.spec.taskCount), share, secret);
    for (const result of tried) if (result.steps <= job.spec.limits.steps) this.#learn(result.task, result);
    for (const owner of liars) this.#distrust(owner);
  }

  /** Takes note of whose results others have refuted. */
  see({ batches }: JobState): void {
    for (const { assignments } of batches.values()) {
      for (const { owner } of assignments.filter(isRefuted)) this.#distrust(owner);
    }
  }

  /**
   * The results of a batch as they are to be handed out.
   *
   * @throws What the source and the engine throw, where the batch is in doubt and cannot be computed here; the signal's reason.
   */
  async *check(state: JobState, candidate: Candidate, published: readonly TaskResult[]): AsyncGenerator<TaskResult> {
    const { batch, root } = candidate;
    const isOfLiar = this.#isOfLiar(batch, root);
    const found = new Map<number, RunResult>();
    if (isOfLiar) this.#sampling.skip(batch.count);
    else await this.#sample(candidate, published, found);
    const isDoubted = isOfLiar || published.some((result) => this.#verdict(result) === "differs");
    if (isDoubted) yield* await this.#whole(candidate, published, found);
    else {
      const isEqual = (result: TaskResult): boolean => this.#verdict(result) === "equal";
      const rest = this.#trouble === undefined && this.#options.share !== 0 ? "sampled" : "unchecked";
      if (this.#trouble !== undefined) this.#unchecked += published.filter((result) => !isEqual(result)).length;
      this.#give(batch, root, published.every(isEqual));
      yield* published.map((result): TaskResult => ({ ...result, check: isEqual(result) ? "recomputed" : rest }));
    }
    this.#tell(state, false);
  }

  /**
   * Computes again what was handed out before it came into doubt, and gives the tasks that were wrong.
   *
   * @param isOver Whether nobody else will do anything any more: batches whose result was not accepted are computed too.
   */
  async *goBack(state: JobState, isOver: boolean): AsyncGenerator<TaskResult> {
    const isJudged = this.#job.spec.resolver !== NOBODY;
    // A batch that two hold can show that another one has lied.
    for (let liars = -1; liars !== this.#liars.size; ) {
      liars = this.#liars.size;
      for (const batch of state.batches.values()) {
        const given = this.#given.get(batch.batch);
        const root = given?.root ?? (isOver ? batch.assignments.findLast(isRefuted)?.resultRoot : undefined);
        if (root === undefined || given?.isSure === true) continue;
        const isInDoubt = (isOver && batch.status !== "settled") || (isJudged && isDisputed(batch, root));
        if (!isInDoubt && !this.#isOfLiar(batch, root)) continue;
        const candidate = { batch, root, final: batch.status === "settled" };
        // Without them all of the batch is handed out anew.
        const published = await this.#job.fetch(state, candidate).catch(() => this.#job.signal?.throwIfAborted());
        const results = await this.#whole(candidate, published ?? []);
        yield* given === undefined ? results : results.filter(({ check }) => check === "corrected");
        this.#tell(state, false);
      }
      this.#noteHolders(state);
    }
    this.#tell(state, true);
  }

  /** Computes the tasks of a batch that are drawn, up to the first that differs, which `found` gets. */
  async #sample(
    { batch, root }: Candidate,
    published: readonly TaskResult[],
    found: Map<number, RunResult>,
  ): Promise<void> {
    const open = published.filter(({ index }) => !this.#known.has(index));
    this.#sampling.skip(published.length - open.length);
    const worker = holdersOf(batch, root)[0]?.owner ?? NOBODY;
    const odd = open.map(({ kind, code, steps }) => {
      return kind === "trapped" || code !== 0 || 2n * steps < (this.#fewestSteps ?? 0n);
    });
    try {
      for (const place of this.#sampling.draw(worker, odd)) {
        const said = open[place] as TaskResult;
        const result = await this.#compute(said.index);
        if (this.#verdict(said) === "equal") continue;
        found.set(said.index, result);
        break;
      }
    } catch (error) {
      this.#job.signal?.throwIfAborted();
      this.#trouble = error;
    }
  }

  /** The true results of a batch. A task that was measured is run again before anybody is blamed: now with the job's limits. */
  async #whole(
    candidate: Candidate,
    published: readonly TaskResult[],
    found: ReadonlyMap<number, RunResult> = new Map(),
  ): Promise<TaskResult[]> {
    const { batch, root } = candidate;
    const first = Number(batch.firstTask);
    const truth: RunResult[] = [];
    for (let position = 0; position < batch.count; position++) {
      const said = published[position];
      const isEqual = said !== undefined && this.#verdict(said) === "equal";
      truth.push(isEqual ? said : (found.get(first + position) ?? (await this.#compute(first + position))));
    }
    const leaves = truth.map((result, position) => leafOf(first + position, result));
    const trueRoot = toHex(resultTree(leaves).root) as ResultRoot;
    const isRight = trueRoot === root.toLowerCase();
    const results = taskResults({ ...candidate, root: trueRoot }, truth).map((result, position): TaskResult => {
      const said = published[position];
      const isEqual = isRight || (said !== undefined && this.#verdict(said) === "equal");
      return { ...result, check: isEqual ? "recomputed" : "corrected" };
    });
    this.#give(batch, root, true);
    if (isRight) return results;
    const wrong = results.filter(({ check }) => check === "corrected").map(({ index }) => index);
    for (const index of wrong) this.#corrected.add(index);
    const positions = published.length === 0 ? [] : wrong.map((index) => index - first);
    const lies = this.#lies.get(batch.batch) ?? new Map<ResultRoot, Lie>();
    if (!lies.has(root)) lies.set(root, { positions, truth: new Map(leaves.entries()), told: new Set() });
    this.#lies.set(batch.batch, lies);
    for (const { owner } of holdersOf(batch, root)) this.#distrust(owner);
    this.#foundAt ??= performance.now();
    return results;
  }

  async #compute(index: number): Promise<RunResult> {
    const { id, source, signal } = this.#job;
    this.#options.onRecompute?.(index);
    const material = await source.job(id, { signal });
    const [input] = await material.inputs.tasks(index, index + 1, { signal });
    if (input === undefined) throw failure("SPEC_MISMATCH", `There is no input of task ${index}.`);
    const result = await this.#run(material, input, { signal });
    this.#learn(index, result);
    this.#trouble = undefined;
    return result;
  }

  #learn(index: number, result: RunResult): void {
    this.#known.set(index, hashOf(leafOf(index, result)));
    if (this.#fewestSteps === undefined || result.steps < this.#fewestSteps) this.#fewestSteps = result.steps;
  }

  #verdict(result: TaskResult): "equal" | "differs" | "unknown" {
    const known = this.#known.get(result.index);
    if (known === undefined) return "unknown";
    return known === hashOf(leafOf(result.index, result)) ? "equal" : "differs";
  }

  #give({ batch, count }: BatchState, root: ResultRoot, isSure: boolean): void {
    if (!this.#given.has(batch)) this.#results += count;
    this.#given.set(batch, { root, isSure });
  }

  #distrust(owner: Address): void {
    this.#liars.add(owner.toLowerCase());
    this.#sampling.sawLie();
  }

  #isOfLiar(batch: BatchState, root: ResultRoot): boolean {
    return this.#liars.size > 0 && holdersOf(batch, root).some(({ owner }) => this.#liars.has(owner.toLowerCase()));
  }

  /** Whoever tells a lie that is known, in a later turn too, is a liar. */
  #noteHolders(state: JobState): void {
    for (const { holder } of this.#untold(state)) this.#distrust(holder.owner);
  }

  *#untold({ batches }: JobState): Generator<{ batch: BatchState; holder: AssignmentState; lie: Lie }> {
    for (const [number, lies] of this.#lies) {
      const batch = batches.get(number);
      if (batch === undefined) continue;
      for (const holder of batch.assignments) {
        const lie = holder.resultRoot && lies.get(holder.resultRoot);
        if (lie !== undefined && !lie.told.has(`${holder.slot} ${holder.turn}`)) yield { batch, holder, lie };
      }
    }
  }

  /** @param isThrough Whether all that has come so far was looked at. */
  #tell(state: JobState, isThrough: boolean): void {
    const { id: jobId, spec } = this.#job;
    const waited = (performance.now() - (this.#foundAt ?? Number.POSITIVE_INFINITY)) / 1000;
    if (isThrough || waited >= GATHERED * spec.challengeWindow) {
      this.#foundAt = undefined;
      const wrong: WrongResult[] = [];
      for (const { batch, holder, lie } of this.#untold(state)) {
        const { slot, turn, owner, status, resultRoot } = holder;
        lie.told.add(`${slot} ${turn}`);
        this.#distrust(owner);
        wrong.push({
          ...{ jobId, batch: batch.batch, slot, turn, owner, root: resultRoot as ResultRoot, truth: lie.truth },
          wrong: lie.positions.map(BigInt),
          tasks: lie.positions.map((position) => Number(batch.firstTask) + position),
          isContestable: status === "revealed" && spec.resolver !== NOBODY && lie.positions.length > 0,
        });
      }
      if (wrong.length > 0) this.#options.onWrong?.(wrong);
    }
    this.#options.onProgress?.({
      results: this.#results,
      recomputed: this.#known.size,
      corrected: this.#corrected.size,
      unchecked: this.#unchecked,
      trouble: this.#trouble,
      isComplete: isThrough && BigInt(this.#results) === spec.taskCount,
    });
  }
}
