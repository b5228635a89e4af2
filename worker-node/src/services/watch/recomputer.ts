import { batchRange, type Hex } from "@conun/sdk";
import { leavesOf } from "@conun/sdk/storage";
import { differences, type ResultLeaf } from "@conun/vm";
import { Component } from "../../component.ts";
import { workerError } from "../../errors.ts";
import { type Outcome, type Task, taskOf } from "../../runtime/execute.ts";
import { type Material, release } from "../../runtime/library.ts";
import { MAX_REPLAYED_STEPS } from "../../runtime/replay.ts";
import type { Suspect } from "../../strategy/watch.ts";
import type { Shared } from "../service.ts";

/** Jobs whose material is held in memory. */
const KEPT = 4;
/** Tasks that are replayed on the interpreter before a result is called wrong: one is enough to lose for a liar. */
const REPLAYED = 1;

export interface Recomputed {
  readonly leaves: ReadonlyMap<number, ResultLeaf>;
  readonly coreSeconds: number;
  readonly steps: bigint;
}

/** Runs batches of others again. */
export class Recomputer extends Component<Pick<Shared, "computer" | "library" | "log" | "maxTaskSeconds" | "replay">> {
  readonly #materials = new Map<Hex, Promise<Material>>();
  /** Whole batches that were run last: one may have several results. */
  readonly #truths = new Map<string, Recomputed>();

  /**
   * Replays a task that is said to be wrong on the machine that would judge it, before a bond is at stake.
   *
   * @throws WorkerError `REPLAY_DIFFERS` if it is this machine that is wrong; `HOST_FAILURE`.
   */
  async confirm(
    suspect: Suspect,
    { leaves }: Pick<Recomputed, "leaves">,
    wrong: readonly bigint[],
    signal: AbortSignal,
  ): Promise<void> {
    const { job, batch } = suspect;
    const { firstTask } = batchRange(job.spec, batch.batch);
    const { library, log, replay } = this.parts;
    using _hold = library.hold(job.spec.programId);
    for (const position of wrong.slice(0, REPLAYED)) {
      const leaf = leaves.get(Number(position));
      if (leaf === undefined || leaf.steps > MAX_REPLAYED_STEPS) continue;
      const material = await this.#material(suspect, signal);
      const task = await this.#task(suspect, material, Number(firstTask + position), signal);
      const found = differences(await replay(task, signal), leaf);
      if (found.length === 0) continue;
      const facts = { job: job.id, task: `${task.index}`, differences: found };
      log.error(facts, "engine and interpreter differ: nothing is challenged");
      throw workerError("REPLAY_DIFFERS", `Task ${task.index} of job ${job.id}: ${found.join("; ")}.`);
    }
  }

  /** The true leaves of a whole batch; those of the last ones are held. */
  async whole(suspect: Suspect, signal: AbortSignal): Promise<Recomputed> {
    const { job, batch } = suspect;
    const key = `${job.id}/${batch.batch}`;
    const known = this.#truths.get(key);
    if (known !== undefined) return { ...known, coreSeconds: 0, steps: 0n };
    const truth = await this.some(suspect, [...Array(batchRange(job.spec, batch.batch).count).keys()], signal);
    this.#truths.set(key, truth);
    const [oldest] = this.#truths.keys();
    if (this.#truths.size > KEPT && oldest !== undefined) this.#truths.delete(oldest);
    return truth;
  }

  /** The true leaves at some positions of a batch. */
  async some(suspect: Suspect, positions: readonly number[], signal: AbortSignal): Promise<Recomputed> {
    const { job, batch } = suspect;
    const { firstTask } = batchRange(job.spec, batch.batch);
    using _hold = this.parts.library.hold(job.spec.programId);
    const material = await this.#material(suspect, signal);
    const tasks: Task[] = [];
    for (const position of positions) {
      tasks.push(await this.#task(suspect, material, Number(firstTask) + position, signal));
    }
    const { outcomes, coreSeconds } = await this.parts.computer.run({ tasks, signal, idle: true });
    const leafAt = (position: number, outcome: Outcome) =>
      leavesOf({ firstTask: Number(firstTask) + position, results: [outcome] })[0] as ResultLeaf;
    const leaves = new Map(positions.map((position, i) => [position, leafAt(position, outcomes[i] as Outcome)]));
    return { leaves, coreSeconds, steps: outcomes.reduce((sum, { steps }) => sum + steps, 0n) };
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
    const found = this.#materials.get(job.id) ?? this.parts.library.material(job, signal);
    this.#materials.delete(job.id);
    this.#materials.set(job.id, found);
    found.catch(() => this.#materials.delete(job.id));
    for (const [oldest, material] of [...this.#materials].slice(0, -KEPT)) {
      this.#materials.delete(oldest);
      release(material);
    }
    return found;
  }
}
