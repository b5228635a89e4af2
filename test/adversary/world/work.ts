import {
  compileProgram,
  initialOpening,
  inputRegion,
  inputRoot,
  lower,
  outputRoot,
  pin,
  type ResultLeaf,
  Runner,
  resultTree,
  toHex,
} from "@conun/vm";
import { concat, keccak, TaskTrace, taskPath, tasksRoot } from "@conun/vm/internal";
import {
  type Answer,
  answerCode,
  answerInput,
  answerOutput,
  type Demand,
} from "../../../sdk/src/dispute/demand/demand.ts";
import { openingOf } from "../../../sdk/src/dispute/game/opening.ts";
import type { Knowledge, Need } from "../../../sdk/src/dispute/game/play.ts";
import { midpointSteps } from "../../../sdk/src/dispute/game/rounds.ts";
import type { Opening } from "../../../sdk/src/protocol/dispute.ts";
import type { Hex } from "../../../sdk/src/protocol/primitives.ts";
import { program } from "../../../vm/test/lib/programs.ts";
import { mixer, mixerInput } from "../../lib/programs.ts";
import { STEP_PRICE } from "./prices.ts";

/** Tasks of every job, one a batch. They are short; price and time are reckoned as if each took all its steps. */
export const TASKS = 4;
export const LIMITS = { steps: 10n ** 12n, pages: 2n, outputBytes: 8n };
/** Wei that a task costs at a price for 10^9 steps. */
export const taskPriceAt = (stepPrice: bigint): bigint => (stepPrice * LIMITS.steps) / 10n ** 9n;
export const TASK_PRICE = taskPriceAt(STEP_PRICE);

const useful = pin(mixer);
const endless = pin(program(`(func (export "_start") (loop $again (br $again)))`));
/** One whose results are wanted, and one that runs until its steps are gone: its result is known without running it. */
export const PROGRAMS = { useful: useful.id, endless: endless.id };

const image = lower(useful.module);
const regionOf = (value: number): Uint8Array => inputRegion({ stdin: mixerInput(20, value) });
const REGION = regionOf(1);
const ROOTS = concat(Array(TASKS).fill(inputRoot(REGION)));
export const TASKS_ROOT = toHex(tasksRoot(ROOTS));
const pathOf = (task: number) => taskPath({ taskCount: TASKS, chunkTasks: TASKS }, new Uint8Array(32), ROOTS, task);
const ROOM = { pages: Number(LIMITS.pages), outputBytes: Number(LIMITS.outputBytes) };

export interface Result {
  readonly resultRoot: Hex;
  readonly totalSteps: bigint;
}

function resultOf(leaf: ResultLeaf): Result {
  const { root, totalSteps } = resultTree([leaf]);
  return { resultRoot: toHex(root), totalSteps };
}

/** A run of the useful program, with all that games and demands ask of it; each thing is computed once. */
export class Story {
  readonly #trace: TaskTrace;
  readonly #output: Uint8Array;
  readonly #leaves: readonly ResultLeaf[];
  readonly #results: readonly Result[];
  readonly #states = new Map<number, Hex>();
  readonly #tapes = new Map<number, Hex>();
  readonly #openings = new Map<number, Opening | null>();

  constructor(input: Uint8Array) {
    this.#trace = new TaskTrace(image, {
      input,
      steps: LIMITS.steps,
      pages: ROOM.pages,
      outputLimit: ROOM.outputBytes,
    });
    const { output, kind, code, steps } = new Runner().run(compileProgram(useful.module), input, {
      ...LIMITS,
      ...ROOM,
    });
    this.#output = output;
    const leaf = { kind, code, steps, outputRoot: outputRoot(output), outputLength: output.length };
    this.#leaves = Array.from({ length: TASKS }, (_, taskIndex) => ({ taskIndex, ...leaf }));
    this.#results = this.#leaves.map(resultOf);
  }

  result = (batch: bigint): Result => this.#results[Number(batch) % TASKS] as Result;

  knowledge(batch: bigint): Knowledge {
    const opening = this.#openings.get(Number(batch));
    return { states: this.#states, tapes: this.#tapes, ...(opening === undefined ? {} : { opening }) };
  }

  async learn(batch: bigint, need: Need): Promise<void> {
    const trace = this.#trace;
    if (need.kind === "events") throw new Error("Events and contract tell of different games.");
    if (need.kind === "tape") this.#tapes.set(need.step, toHex(await trace.stepProofAt(need.step)));
    else if (need.kind === "states") {
      const states = await trace.statesAt(need.steps);
      for (const [i, step] of need.steps.entries()) this.#states.set(step, toHex(states[i] as Uint8Array));
    } else {
      const leaves = this.#leavesOf(batch);
      const begin = {
        inputRoot: inputRoot(REGION),
        taskPath: pathOf(Number(batch)),
        first: initialOpening(image, REGION),
      };
      const task = { ...begin, end: await trace.end(), midpoints: await trace.statesAt(midpointSteps(0, 0)) };
      this.#openings.set(Number(batch), openingOf(resultTree(leaves), leaves, 0, task) ?? null);
    }
  }

  answer({ kind, batch, index }: Pick<Demand, "kind" | "batch" | "index">): Answer {
    if (kind === "code") return answerCode(image, index);
    if (kind === "input") return answerInput(REGION, pathOf(Number(batch)), index);
    const leaves = this.#leavesOf(batch);
    return answerOutput(resultTree(leaves), leaves, 0, this.#output, index);
  }

  #leavesOf = (batch: bigint): ResultLeaf[] => [this.#leaves[Number(batch) % TASKS] as ResultLeaf];
}

export const TRUTH = new Story(REGION);
/** The run with another input: a lie that a trace bears out to its end. */
export const LIE = new Story(regionOf(2));
/** A root without a tree. */
export const NOISE: Result = { ...TRUTH.result(0n), resultRoot: toHex(keccak(REGION)) };

const cut = new Runner().run(compileProgram(endless.module), REGION, { steps: 1_000n, ...ROOM });
const EXHAUSTED = Array.from({ length: TASKS }, (_, taskIndex) => {
  const { kind, code, output } = cut;
  return resultOf({ taskIndex, kind, code, steps: LIMITS.steps, outputRoot: outputRoot(output), outputLength: 0 });
});

/** What a batch of a job truly gives. */
export const rightResult = ({ programId }: { readonly programId: Hex }, batch: bigint): Result =>
  programId === PROGRAMS.endless ? (EXHAUSTED[Number(batch) % TASKS] as Result) : TRUTH.result(batch);
