import { type Address, batchRange, describeError, type Hex } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { Outcome, Task } from "../../runtime/execute.ts";
import type { Service, Shared } from "../../services/service.ts";
import { steadyNow } from "../../steady-time.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { ChainResults } from "./chain-results.ts";
import { isAudit } from "./delegation.ts";
import { type ExposedBatch, type Exposure, outcomeDigest, type UncheckedAnswer } from "./exposure.ts";
import type { PublicComputer } from "./public-computer.ts";
import { attemptOf, resultState } from "./result-state.ts";

interface ExposureReviewParts extends Pick<Shared, "log" | "signal"> {
  readonly accounts: Pick<NodeAccounts, "standing">;
  readonly computer: Pick<PublicComputer, "exclude" | "own">;
  readonly exposure: Exposure;
  readonly market: Pick<Shared["market"], "job">;
  readonly operator: Address;
  readonly results: Pick<ChainResults, "isInHand" | "retract" | "withTasks">;
}

const RETRY_MS = 5_000;

/**
 * Follows results with unchecked answers to their end. Where one is disputed, or one of its nodes was caught, it recomputes the
 * answers. A refutation alone convicts no node: the coordinator may have missed the challenge.
 */
export class ExposureReview extends Component<ExposureReviewParts> implements Service {
  /** By batch, in steady time; infinite while it is being recomputed. */
  readonly #notBefore = new Map<string, number>();

  /** Whether a result must be computed again before it is committed to. */
  isDoubtful(jobId: Hex, batch: bigint): boolean {
    const { exposure, market } = this.parts;
    const exposed = exposure.find(jobId, batch);
    const job = market.job(jobId);
    if (exposed === undefined || job === undefined) return false;
    return isAudit(job, batch) || this.#suspects(exposed).length > 0;
  }

  round(): void {
    for (const [key, at] of this.#notBefore) if (at <= steadyNow()) this.#notBefore.delete(key);
    for (const exposed of this.parts.exposure.batches) this.#review(exposed);
  }

  #review(stored: ExposedBatch): void {
    const { exposure, market, operator, results } = this.parts;
    const job = market.job(stored.job);
    const view = job?.batches.get(stored.batch);
    const attempt = attemptOf(view, operator, stored.turn);
    const state = resultState(view, attempt);
    const exposed = { ...stored, isDisputed: stored.isDisputed || state === "disputed" || state === "lost" };
    if (exposed.isDisputed !== stored.isDisputed) exposure.put(exposed);
    if (this.#notBefore.has(batchKey(exposed.job, exposed.batch))) return;
    const { batch, answers, wrongTask } = exposed;
    if (state === "paid" || (answers.length === 0 && wrongTask === undefined)) exposure.close(exposed.job, batch);
    else if (job === undefined || attempt === undefined) {
      if (results.isInHand(exposed.job, batch)) return;
      if (exposed.isDisputed) exposure.lose(exposed);
      else exposure.close(exposed.job, batch);
    } else if (wrongTask !== undefined || this.#suspects(exposed).length > 0) {
      void this.#investigate(job, exposed, attempt.turn, state === "lost");
    }
  }

  #suspects({ answers, isDisputed }: ExposedBatch): readonly UncheckedAnswer[] {
    return isDisputed ? answers : answers.filter(({ node }) => this.parts.accounts.standing(node).isExcluded);
  }

  async #investigate(job: JobView, exposed: ExposedBatch, turn: number, isLost: boolean): Promise<void> {
    const { exposure, log, results, signal } = this.parts;
    const { batch } = exposed;
    const key = batchKey(job.id, batch);
    this.#notBefore.set(key, Number.POSITIVE_INFINITY);
    try {
      const task = await this.#recompute(job, exposed);
      if (task === undefined) return;
      await results.retract(job, { batch, turn, task });
      if (isLost) exposure.lose(exposed);
    } catch (error) {
      if (signal.aborted) return;
      const facts = { job: job.id, batch: `${batch}`, error: describeError(error) };
      log.warn(facts, "answers of public nodes could not be verified yet");
      // Its inputs may be gone for good.
      if (isLost && !results.isInHand(job.id, batch)) exposure.lose(exposed);
    } finally {
      this.#notBefore.set(key, steadyNow() + RETRY_MS);
    }
  }

  /** @returns A task whose answer is wrong. */
  async #recompute(job: JobView, exposed: ExposedBatch): Promise<number | undefined> {
    const { computer, exposure, results, signal } = this.parts;
    const suspects = new Set(this.#suspects(exposed));
    let { wrongTask } = exposed;
    if (suspects.size === 0) return wrongTask;
    const verify = async (answer: UncheckedAnswer, task: Task): Promise<void> => {
      const matches = (truth: Outcome): boolean => outcomeDigest(truth) === answer.digest;
      if ((await computer.own.verify({ ...task, urgent: true }, matches, signal)).isRight) return;
      computer.exclude(answer.node, task);
      wrongTask = answer.task;
    };
    const first = Number(batchRange(job.spec, exposed.batch).firstTask);
    await results.withTasks(job, exposed.batch, (tasks) =>
      Promise.all([...suspects].map((answer) => verify(answer, tasks[answer.task - first] as Task))),
    );
    const latest = exposure.find(job.id, exposed.batch);
    if (latest !== undefined) {
      exposure.put({ ...latest, answers: latest.answers.filter((answer) => !suspects.has(answer)), wrongTask });
    }
    return wrongTask;
  }
}
