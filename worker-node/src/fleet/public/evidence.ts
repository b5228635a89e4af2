// What lets an excluded node verify its exclusion: the coordinator names the task and its right result, and the node compares
// that with its own record of what it answered, and with a replay.
import { hash } from "node:crypto";
import { LRUCache } from "lru-cache";
import type { Outcome, Task } from "../../runtime/execute.ts";
import type { Evidence, ResultSummary } from "./protocol.ts";

/** The answers that a node remembers: its latest. */
const KEPT_ANSWERS = 50_000;

export const summaryOf = ({ code, kind, output, steps }: Outcome): ResultSummary => ({
  kind,
  code,
  steps: `${steps}`,
  outputSha256: hash("sha256", output),
});

/** Identifies a task by what decides its result. */
export const taskDigest = (input: Uint8Array, steps: bigint | string): string =>
  hash("sha256", `${hash("sha256", input)} ${steps}`);

export const evidenceOf = ({ index, input, jobId, limits }: Task, truth: Outcome): Evidence => ({
  job: jobId,
  task: Number(index),
  digest: taskDigest(input, limits.steps),
  right: summaryOf(truth),
});

/** A node's own record of its answers, by {@link taskDigest}. */
export class AnswerLog {
  readonly #answers = new LRUCache<string, ResultSummary>({ maxSize: KEPT_ANSWERS, sizeCalculation: () => 1 });

  add(digest: string, answer: ResultSummary): void {
    this.#answers.set(digest, answer);
  }

  find({ digest }: Evidence): ResultSummary | undefined {
    return this.#answers.peek(digest);
  }
}
