import { type Address, batchRange, describeError, type Hex } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import type { Outcome, Task } from "../../runtime/execute.ts";
import type { Service, Shared } from "../../services/service.ts";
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
      const { wrongTask: task } = exposed;
      if (task !== undefined) await results.retract(job, { batch, turn, task });
      await this.#recompute(job, exposed, turn);
      if (isLost && exposure.find(job.id, batch)?.wrongTask !== undefined) exposure.lose(exposed);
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

  /** Retracts the result at its first wrong answer: its window may be about to close. */
  async #recompute(job: JobView, exposed: ExposedBatch, turn: number): Promise<void> {
    const { exposure, results } = this.parts;
    const { batch } = exposed;
    const suspects = this.#suspects(exposed);
    if (suspects.length === 0) return;
    const verified = new Set<UncheckedAnswer>();
    const verify = async (answer: UncheckedAnswer, task: Task): Promise<void> => {
      const isRight = await this.#verify(answer, task);
      const latest = exposure.find(job.id, batch);
      if (!isRight && latest !== undefined && latest.wrongTask === undefined) {
        exposure.put({ ...latest, wrongTask: answer.task });
        await results.retract(job, { batch, turn, task: answer.task });
      }
      verified.add(answer);
    };
    const first = Number(batchRange(job.spec, batch).firstTask);
    await results.withTasks(job, batch, async (tasks) => {
      const ends = await Promise.allSettled(suspects.map((one) => verify(one, tasks[one.task - first] as Task)));
      const latest = exposure.find(job.id, batch);
      if (latest) exposure.put({ ...latest, answers: latest.answers.filter((answer) => !verified.has(answer)) });
      for (const end of ends) if (end.status === "rejected") throw end.reason;
    });
  }

  async #verify({ digest, node }: UncheckedAnswer, task: Task): Promise<boolean> {
    const { accounts, computer, signal } = this.parts;
    const matches = (truth: Outcome): boolean => outcomeDigest(truth) === digest;
    if (accounts.standing(node).isExcluded) return matches((await computer.own.compute(task, signal)).outcome);
    const { isRight } = await computer.own.verify(task, matches, signal);
    if (!isRight) computer.exclude(node, task);
    return isRight;
  }
}
