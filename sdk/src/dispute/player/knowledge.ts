import { type Image, type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { setBounded } from "../../bounded-map.ts";
import { failure } from "../../errors/failure.ts";
import type { Game, Opening } from "../../protocol/dispute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { Hex, JobId } from "../../protocol/primitives.ts";
import { batchRange } from "../../protocol/spec.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { RevealedRoot } from "../demand/demand-check.ts";
import { openingOf } from "../game/opening.ts";
import type { GameView, Knowledge, Need } from "../game/play.ts";
import { midpointSteps } from "../game/rounds.ts";
import { pinnedOf } from "../programs.ts";
import { inOrder, recompute } from "../recompute.ts";
import type { DisputeSource, StepTrace } from "../source.ts";

/** What a replay for a game took. */
export interface Replayed {
  readonly steps: number;
  readonly seconds: number;
}

interface Known {
  /** The result and position that the game is about. */
  place: string;
  readonly states: Map<number, Hex>;
  readonly tapes: Map<number, Hex>;
  opening?: Opening | null;
}

/** What a player knows of the games that it plays, found out as it is needed. */
export class GameKnowledge {
  readonly #source: DisputeSource;
  readonly #traces: Traces;
  readonly #games = new Map<Hex, Known>();

  /** @param memoryBytes Bytes of snapshots that all traces take together. */
  constructor(source: DisputeSource, memoryBytes: number) {
    this.#source = source;
    this.#traces = new Traces(source, memoryBytes);
  }

  /** What is known now, by game. */
  get known(): ReadonlyMap<Hex, Knowledge> {
    return this.#games;
  }

  /** A game that is over, or that is told differently after a reorganisation, is forgotten. */
  forget(id: Hex): void {
    this.#games.delete(id);
  }

  /**
   * Finds out what a game needs.
   *
   * @param result What the defender revealed; for openings.
   * @throws What the source and the machine throw; the signal's reason.
   */
  async learn(
    { id, game }: GameView,
    need: Exclude<Need, { readonly kind: "events" }>,
    result: RevealedRoot | undefined,
    options: AbortOptions = {},
  ): Promise<Replayed> {
    const started = performance.now();
    const steps =
      need.kind === "opening"
        ? await this.#open(id, game, result, options)
        : need.kind === "states"
          ? await this.#states(id, game, need.steps, options)
          : await this.#tape(id, game, need.step, options);
    return { steps, seconds: (performance.now() - started) / 1000 };
  }

  async #states(id: Hex, game: Game, steps: readonly number[], options: AbortOptions): Promise<number> {
    return await this.#replay(game, options, async ({ trace }) => {
      const states = await trace.statesAt(steps, options);
      const known = this.#of(id);
      for (const [i, step] of steps.entries()) known.states.set(step, toHex(states[i] as Uint8Array));
    });
  }

  async #tape(id: Hex, game: Game, step: number, options: AbortOptions): Promise<number> {
    return await this.#replay(game, options, async ({ trace }) => {
      this.#of(id).tapes.set(step, toHex(await trace.stepProofAt(step, options)));
    });
  }

  async #open(id: Hex, game: Game, result: RevealedRoot | undefined, options: AbortOptions): Promise<number> {
    const known = this.#of(id);
    known.place = `${game.jobId}/${game.batch}/${game.slot}/${game.turn}/${game.position}/${result?.root}`;
    // Whoever challenges a position again, under another name, is shown the same.
    const shown = [...this.#games.values()].find((one) => one.place === known.place && one.opening !== undefined);
    const leaves = shown === undefined && result ? await this.#leaves(game, result, options) : undefined;
    if (leaves === undefined) {
      known.opening = shown?.opening ?? null;
      return 0;
    }
    const tree = resultTree(leaves);
    const position = Number(game.position);
    if (position >= leaves.length) {
      known.opening = openingOf(tree, leaves, position) ?? null;
      return 0;
    }
    return await this.#replay(game, options, async ({ trace, inputRoot, taskPath, first }) => {
      const end = await trace.end(options);
      const midpoints = await trace.statesAt(midpointSteps(0, 0), options);
      const task = { inputRoot, taskPath, first: await first(), end, midpoints };
      known.opening = openingOf(tree, leaves, position, task) ?? null;
    });
  }

  /** The leaves that were revealed: kept ones, or computed again; `undefined` if neither gives the root. */
  async #leaves(
    { jobId, batch, slot, turn }: Game,
    result: RevealedRoot,
    options: AbortOptions,
  ): Promise<readonly ResultLeaf[] | undefined> {
    const fits = (leaves: readonly ResultLeaf[]): boolean => {
      const { root, totalSteps } = resultTree(leaves);
      return toHex(root) === result.root.toLowerCase() && totalSteps === result.totalSteps;
    };
    const kept = await this.#source.leaves?.({ jobId, batch, slot, turn }, options);
    if (kept !== undefined && kept.length > 0 && fits(kept)) return kept;
    const material = await this.#source.job(jobId, options);
    const leaves = inOrder(await recompute(this.#source, material, batch, options));
    return fits(leaves) ? leaves : undefined;
  }

  /** Asks the trace that a game is about, and gives the steps that this took. */
  async #replay(game: Game, options: AbortOptions, ask: (task: TaskRecord) => Promise<void>): Promise<number> {
    const { jobId, batch, position } = game;
    const { spec } = await this.#source.job(jobId, options);
    const { firstTask } = batchRange(spec, batch);
    return await this.#traces.using(jobId, Number(firstTask + position), options, async (task) => {
      const before = task.trace.replayed;
      await ask(task);
      return task.trace.replayed - before;
    });
  }

  #of(id: Hex): Known {
    const known: Known = this.#games.get(id) ?? { place: "", states: new Map(), tapes: new Map() };
    this.#games.set(id, known);
    return known;
  }
}

/** What is known of one task: its input with the proof that it is the task's, and its trace. */
export interface TaskRecord {
  readonly trace: StepTrace;
  readonly inputRoot: Uint8Array;
  readonly taskPath: readonly Uint8Array[];
  /** Shows the first state. */
  readonly first: () => Promise<Uint8Array>;
}

/** Images of programs that are kept. */
const IMAGES = 8;

/** Replays at the same time: one for each core, and one that is ready for the next core. Each has a machine's memory. */
export const replaysAtOnce = ({ cores = 1 }: DisputeSource): number => cores + 1;

/**
 * The traces of tasks that games are about. Those used last are kept as long as their snapshots fit; what was dropped
 * is computed again.
 */
export class Traces {
  readonly #source: DisputeSource;
  readonly #memoryBytes: number;
  readonly #images = new Map<Hex, Image>();
  /** In the order of their last use. */
  readonly #tasks = new Map<string, Promise<TaskRecord>>();
  readonly #open = new Map<string, StepTrace>();
  /** Those that are being asked, once for each who does. */
  readonly #used: string[] = [];

  /** @param memoryBytes Bytes of snapshots that all traces take together. */
  constructor(source: DisputeSource, memoryBytes: number) {
    this.#source = source;
    this.#memoryBytes = memoryBytes;
  }

  /** A task of a job. Throws what the source throws, `PROGRAM_REFUSED` if its program is not the job's. */
  task(jobId: JobId, index: number, options: AbortOptions = {}): Promise<TaskRecord> {
    const key = `${jobId}/${index}`;
    const found = this.#tasks.get(key) ?? this.#begin(key, jobId, index, options);
    this.#tasks.delete(key);
    this.#tasks.set(key, found);
    found.catch(() => {
      if (this.#tasks.get(key) === found) this.#tasks.delete(key);
    });
    this.trim();
    return found;
  }

  /** As {@link task}, which is not dropped while it is used. */
  async using<T>(
    jobId: JobId,
    index: number,
    options: AbortOptions,
    use: (task: TaskRecord) => Promise<T>,
  ): Promise<T> {
    const key = `${jobId}/${index}`;
    this.#used.push(key);
    try {
      return await use(await this.task(jobId, index, options));
    } finally {
      this.#used.splice(this.#used.indexOf(key), 1);
      this.trim();
    }
  }

  /** The machine's image of a job's program. */
  async #image(program: Uint8Array, { programId }: Pick<JobSpec, "programId">): Promise<Image> {
    const known = this.#images.get(programId);
    if (known !== undefined) return known;
    const { sharedImage } = await import("../machine.ts");
    const image = sharedImage(await pinnedOf(program, { programId }));
    setBounded(this.#images, programId, image, IMAGES);
    return image;
  }

  /** Drops what was not used for longest until the rest fits; one stays, and what is in use. */
  trim(): void {
    let bytes = 0;
    for (const trace of this.#open.values()) bytes += trace.snapshotBytes;
    for (const key of [...this.#tasks.keys()]) {
      if (bytes <= this.#memoryBytes || this.#tasks.size <= 1) return;
      if (this.#used.includes(key)) continue;
      const dropped = this.#open.get(key);
      bytes -= dropped?.snapshotBytes ?? 0;
      dropped?.close?.();
      this.#tasks.delete(key);
      this.#open.delete(key);
    }
  }

  async #begin(key: string, jobId: JobId, index: number, options: AbortOptions): Promise<TaskRecord> {
    const material = await this.#source.job(jobId, options);
    const { spec, program, inputs } = material;
    const [[task], proof] = await Promise.all([inputs.tasks(index, index + 1, options), inputs.proof(index, options)]);
    if (task === undefined || toHex(proof.tasksRoot) !== spec.tasksRoot.toLowerCase()) {
      throw failure("SPEC_MISMATCH", `The inputs of job ${jobId} are not those of its tasks root.`);
    }
    const { initialOpening, traceOf } = await import("../machine.ts");
    const image = (): Promise<Image> => this.#image(program, spec);
    const kept = { memoryBytes: Math.max(1, Math.floor(this.#memoryBytes / replaysAtOnce(this.#source))) };
    const elsewhere = this.#source.trace?.(material, task, kept);
    const trace: StepTrace = await (elsewhere ??
      image().then((local) => traceOf(local, task.region, spec.limits, kept)));
    this.#open.set(key, trace);
    const { inputRoot, path: taskPath } = proof;
    const first = async () => trace.start?.() ?? initialOpening(await image(), task.region);
    return { trace, inputRoot, taskPath, first };
  }
}
