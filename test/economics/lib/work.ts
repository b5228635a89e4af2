import { initialOpening, inputRoot, type ResultLeaf, type ResultTree, resultTree, toHex } from "@conun/vm";
import { concat, keccak, type TraceEnd, taskPath, tasksRoot } from "@conun/vm/internal";
import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import type { Hex } from "../../../sdk/src/protocol/primitives.ts";
import { prepareSubject, type Subject } from "./subject.ts";

/** What tasks have read and written that no game opens. */
const UNSEEN = keccak(new TextEncoder().encode("nobody opens this"));

/** What a worker says a batch gave. */
export interface Result {
  readonly leaves: readonly ResultLeaf[];
  readonly root: Hex;
  readonly totalSteps: bigint;
  /** For games; a root that was made up has none. */
  readonly tree?: ResultTree;
}

/** The tasks of a job, with what workers may say of one batch. */
export class Work {
  readonly subject: Subject;
  readonly programId: Hex;
  readonly tasksRoot: Hex;
  readonly honest: Result;
  /** Results that cost nothing: those of another input where the subject is, made up elsewhere; the steps are likely. */
  readonly lazy: Result;
  /** As made up, with as many steps as the job allows. */
  readonly greedy: Result;
  /** A root without a tree. */
  readonly withheld: Result;
  readonly #inputRoots: Uint8Array;

  private constructor(subject: Subject, taskSteps: bigint, { taskCount, batchSize, limits }: JobSpec) {
    this.subject = subject;
    this.programId = subject.program.id;
    const roots = Array.from({ length: Number(taskCount) }, (_, i) => (i === 0 ? inputRoot(subject.region) : UNSEEN));
    this.#inputRoots = concat(roots);
    this.tasksRoot = toHex(tasksRoot(this.#inputRoots));
    const leavesOf = (first: TraceEnd["outcome"], steps: bigint): ResultLeaf[] =>
      Array.from({ length: batchSize }, (_, taskIndex) =>
        taskIndex === 0
          ? { taskIndex, ...first }
          : { taskIndex, kind: "halted", code: 0, outputRoot: UNSEEN, outputLength: 8, steps },
      );
    const { truth, other } = subject.ends;
    this.honest = resultOf(leavesOf(truth.outcome, taskSteps));
    this.lazy = resultOf(leavesOf(other.outcome, taskSteps));
    this.greedy = resultOf(leavesOf({ ...other.outcome, steps: limits.steps }, limits.steps));
    this.withheld = { leaves: [], root: toHex(UNSEEN), totalSteps: this.honest.totalSteps };
  }

  /** @param sketch A job of the right size; which program it names does not matter. */
  static async prepare(sketch: JobSpec, taskSteps: bigint): Promise<Work> {
    return new Work(await prepareSubject(sketch.limits), taskSteps, sketch);
  }

  /** What shows the subject's input. */
  shownTask(): { inputRoot: Uint8Array; taskPath: readonly Uint8Array[]; first: Uint8Array } {
    const taskCount = this.#inputRoots.length / 32;
    const shape = { taskCount, chunkTasks: 2 ** Math.ceil(Math.log2(taskCount)) };
    const chunk = new Uint8Array(32); // the tree is one chunk: nothing is above it
    return {
      inputRoot: inputRoot(this.subject.region),
      taskPath: taskPath(shape, chunk, this.#inputRoots, 0),
      first: initialOpening(this.subject.image, this.subject.region),
    };
  }
}

function resultOf(leaves: readonly ResultLeaf[]): Result {
  const tree = resultTree(leaves);
  return { leaves, tree, root: toHex(tree.root), totalSteps: tree.totalSteps };
}
