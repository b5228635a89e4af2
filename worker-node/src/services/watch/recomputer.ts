import { batchRange, describeError, type Hex } from "@conun/sdk";
import { min, totalSteps } from "@conun/sdk/internal";
import { leavesOf } from "@conun/sdk/storage";
import { differences, type ResultLeaf } from "@conun/vm";
import { isResumable } from "@conun/vm/internal";
import { LRUCache } from "lru-cache";
import { Component } from "../../component.ts";
import { workerError } from "../../errors.ts";
import { remembered } from "../../remembered.ts";
import { MAX_REPLAYED_STEPS, type Outcome, poolExecute, type Task, taskOf } from "../../runtime/execute.ts";
import { type Material, release } from "../../runtime/library.ts";
import type { Suspect } from "../../strategy/watch.ts";
import { within } from "../../within.ts";
import type { Shared } from "../service.ts";
import { SLICE_STEPS } from "../work/preparer.ts";
import { checkpointAllowance, isCutShort } from "../work/segments.ts";

/** Jobs whose material is held in memory. */
const KEPT = 4;

export interface Recomputed {
  readonly leaves: ReadonlyMap<number, ResultLeaf>;
  readonly coreSeconds: number;
  readonly steps: bigint;
}

interface Slice extends Pick<Recomputed, "coreSeconds" | "steps"> {
  /** Whether the task ended by itself. */
  readonly hasEnded: boolean;
}

const leafOf = (task: number, outcome: Outcome): ResultLeaf =>
  leavesOf({ firstTask: task, results: [outcome] })[0] as ResultLeaf;

/** Runs batches of others again. */
export class Recomputer extends Component<
  Pick<Shared, "computer" | "library" | "log" | "maxTaskSeconds" | "pool" | "replay">
> {
  readonly #materials = new LRUCache<Hex, Promise<Material>>({ max: KEPT, dispose: release });
  /** Whole batches that were run last: one may have several results. */
  readonly #truths = new LRUCache<string, Recomputed>({ max: KEPT });

  /**
   * Checks this machine's own leaf before a bond is put behind it. A check that fails or takes too long is dropped: without a
   * challenge the wrong result stands, and a worker whose own result differs from it is fined.
   *
   * @throws WorkerError `REPLAY_DIFFERS` if it is this machine that is wrong.
   */
  async confirm(suspect: Suspect, leaf: ResultLeaf | undefined, withinMs: number, signal: AbortSignal): Promise<void> {
    if (leaf === undefined || leaf.steps > MAX_REPLAYED_STEPS) return;
    const { job } = suspect;
    const { library, log } = this.parts;
    using _hold = library.hold(job.spec.programId);
    const facts = { job: job.id, task: `${leaf.taskIndex}` };
    const found = await within(withinMs, signal, async (limited) => {
      // The material is shared with other checks, so its download outlasts this one.
      const material = await this.#material(suspect, signal);
      return this.#differences(await this.#task(suspect, material, leaf.taskIndex, limited), leaf, limited);
    }).catch((error: unknown) => {
      signal.throwIfAborted();
      log.info({ ...facts, error: describeError(error) }, "challenging without a replay on the interpreter");
      return [];
    });
    if (found.length === 0) return;
    log.error({ ...facts, differences: found }, "two runs of a task differ: nothing is challenged");
    throw workerError("REPLAY_DIFFERS", `Task ${leaf.taskIndex} of job ${job.id}: ${found.join("; ")}.`);
  }

  /** A second native run finds faulty hardware. The interpreter also finds a faulty engine, but takes many times as long. */
  async #differences(task: Task, leaf: ResultLeaf, signal: AbortSignal): Promise<readonly string[]> {
    const { pool, replay } = this.parts;
    const atOnce = { ...task, urgent: true, spare: true };
    const second = leafOf(leaf.taskIndex, await poolExecute(pool)(atOnce, signal));
    if (differences(second, leaf).length > 0) return ["a second run on the engine gave another result"];
    return differences(await replay(atOnce, signal), leaf);
  }

  /** The true leaves of a whole batch; those of the last ones are held. */
  async whole(suspect: Suspect, signal: AbortSignal): Promise<Recomputed> {
    const { job, batch } = suspect;
    const key = `${job.id}/${batch.batch}`;
    const known = this.#truths.get(key);
    if (known !== undefined) return { ...known, coreSeconds: 0, steps: 0n };
    const truth = await this.#run(suspect, signal);
    this.#truths.set(key, truth);
    return truth;
  }

  async #run(suspect: Suspect, signal: AbortSignal): Promise<Recomputed> {
    const { job, batch } = suspect;
    const { firstTask, count } = batchRange(job.spec, batch.batch);
    const positions = [...Array(count).keys()];
    using _hold = this.parts.library.hold(job.spec.programId);
    const material = await this.#material(suspect, signal);
    const tasks: Task[] = [];
    for (const position of positions) {
      tasks.push(await this.#task(suspect, material, Number(firstTask) + position, signal));
    }
    const { outcomes, coreSeconds } = await this.parts.computer.run({ tasks, signal, idle: true });
    const leaves = new Map(
      positions.map((position, i) => [position, leafOf(Number(firstTask) + position, outcomes[i] as Outcome)]),
    );
    return { leaves, coreSeconds, steps: totalSteps(outcomes) };
  }

  /** Times the beginning of a batch's first task. @param length In the slices by which jobs are timed. */
  async slice(suspect: Suspect, length: bigint, signal: AbortSignal): Promise<Slice> {
    const { job, batch } = suspect;
    using _hold = this.parts.library.hold(job.spec.programId);
    const material = await this.#material(suspect, signal);
    const task = await this.#task(suspect, material, Number(batchRange(job.spec, batch.batch).firstTask), signal);
    const usual = SLICE_STEPS + (isResumable(material.program) ? checkpointAllowance(task.input.length) : 0n);
    const limits = { ...task.limits, steps: min(task.limits.steps, length * usual) };
    const { outcomes, coreSeconds } = await this.parts.computer.run({
      tasks: [{ ...task, limits }],
      signal,
      idle: true,
    });
    const [outcome] = outcomes as [Outcome];
    return { coreSeconds, steps: outcome.steps, hasEnded: !isCutShort(outcome) };
  }

  async #task({ job }: Suspect, material: Material, index: number, signal: AbortSignal): Promise<Task> {
    const [stored] = await material.reader.tasks(index, index + 1, { signal });
    if (stored === undefined) throw new RangeError(`there is no task ${index}`);
    const timeoutSeconds = this.parts.maxTaskSeconds;
    const { executable } = material;
    return taskOf(job, executable.id, { executable, index: BigInt(index), input: stored.region, timeoutSeconds });
  }

  /** Program and inputs of a job; those used last are held. */
  #material({ job }: Suspect, signal: AbortSignal): Promise<Material> {
    return remembered(this.#materials, job.id, () => this.parts.library.material(job, signal));
  }
}
