import { type Address, batchRange, describeError, type Hex } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import type { Task } from "../../runtime/execute.ts";
import type { Service, Shared } from "../../services/service.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { ChainResults, LoadedBatch, WrongAttempt } from "./chain-results.ts";
import type { PublicRun } from "./check-rules.ts";
import { isAudit } from "./delegation.ts";
import type { ExposedBatch, Exposure, UncheckedAnswer } from "./exposure.ts";
import type { PublicPolicy } from "./public-policy.ts";
import { attemptOf, resultState } from "./result-state.ts";

interface ExposureReviewParts extends Pick<Shared, "log" | "signal"> {
  readonly accounts: Pick<NodeAccounts, "standing">;
  readonly policy: Pick<PublicPolicy, "coverLoss" | "secondLook" | "serves">;
  readonly exposure: Exposure;
  readonly market: Pick<Shared["market"], "job">;
  readonly operator: Address;
  readonly results: Pick<ChainResults, "isInHand" | "retract" | "withTasks">;
}

type Attempt = Pick<WrongAttempt, "slot" | "turn">;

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
    return (isAudit(job, batch) && !exposed.isAudit) || this.#suspects(exposed).length > 0;
  }

  round(): void {
    for (const [key, at] of this.#notBefore) if (at <= steadyNow()) this.#notBefore.delete(key);
    for (const exposed of this.parts.exposure.batches) this.#review(exposed);
  }

  #review(stored: ExposedBatch): void {
    const { exposure, market, operator, results } = this.parts;
    const job = market.job(stored.job);
    const view = job?.batches.get(stored.batch);
    const attempt = attemptOf(view, operator, stored);
    const state = resultState(view, attempt);
    const exposed = { ...stored, isDisputed: stored.isDisputed || state === "disputed" || state === "lost" };
    if (exposed.isDisputed !== stored.isDisputed) exposure.put(exposed);
    if (this.#notBefore.has(batchKey(exposed.job, exposed.batch))) return;
    const { batch, answers, wrongTask } = exposed;
    if (state === "paid" || (answers.length === 0 && wrongTask === undefined)) exposure.close(exposed.job, batch);
    else if (job === undefined || attempt === undefined) {
      if (results.isInHand(exposed.job, batch)) return;
      if (exposed.isDisputed) this.#lose(exposed);
      else exposure.close(exposed.job, batch);
    } else if (wrongTask !== undefined || this.#suspects(exposed).length > 0) {
      void this.#investigate(job, exposed, attempt, state === "lost");
    }
  }

  #lose(exposed: ExposedBatch): void {
    this.parts.exposure.lose(exposed);
    this.parts.policy.coverLoss();
  }

  #suspects({ answers, isDisputed }: ExposedBatch): readonly UncheckedAnswer[] {
    if (isDisputed) return answers;
    // Whoever agreed with a caught node may be its accomplice.
    const ofCaught = answers.filter(({ node }) => this.parts.accounts.standing(node).isExcluded);
    const tasks = new Set(ofCaught.map(({ task }) => task));
    return answers.filter(({ task }) => tasks.has(task));
  }

  async #investigate(job: JobView, exposed: ExposedBatch, attempt: Attempt, isLost: boolean): Promise<void> {
    const { exposure, log, results, signal } = this.parts;
    const { batch } = exposed;
    const key = batchKey(job.id, batch);
    this.#notBefore.set(key, Number.POSITIVE_INFINITY);
    try {
      const { wrongTask: task } = exposed;
      if (task !== undefined) await results.retract(job, { ...attempt, batch, task });
      await this.#recompute(job, exposed, attempt);
      if (isLost && exposure.find(job.id, batch)?.wrongTask !== undefined) this.#lose(exposed);
    } catch (error) {
      if (signal.aborted) return;
      const facts = { job: job.id, batch: `${batch}`, error: describeError(error) };
      log.warn(facts, "answers of public nodes could not be verified yet");
      // Its inputs may be gone for good.
      if (isLost && !results.isInHand(job.id, batch)) this.#lose(exposed);
    } finally {
      this.#notBefore.set(key, steadyNow() + RETRY_MS);
    }
  }

  /** Retracts the result at its first wrong answer: its window may be about to close. */
  async #recompute(job: JobView, exposed: ExposedBatch, attempt: Attempt): Promise<void> {
    const { accounts, exposure, policy, results } = this.parts;
    const { batch } = exposed;
    const byTask = [...Map.groupBy(this.#suspects(exposed), ({ task }) => task)];
    if (byTask.length === 0) return;
    const first = Number(batchRange(job.spec, batch).firstTask);
    const verify = async (loaded: LoadedBatch, index: number, answers: readonly UncheckedAnswer[]): Promise<void> => {
      const task = loaded.tasks[index - first] as Task;
      const { isRight, witness } = await policy.secondLook.verify(task, answers, this.#runOf(job, exposed, loaded));
      const latest = exposure.find(job.id, batch);
      if (latest === undefined) return;
      const isFirstWrong = !isRight && latest.wrongTask === undefined;
      const others = latest.answers.filter((answer) => answer.task !== index);
      // Until the coordinator has computed it, every node that gave this answer stays liable for it.
      const uncaught = answers.filter(({ node }) => !accounts.standing(node).isExcluded);
      const vouched = witness === undefined ? [] : [...uncaught, { ...(answers[0] as UncheckedAnswer), node: witness }];
      exposure.put({ ...latest, answers: [...others, ...vouched], wrongTask: isFirstWrong ? index : latest.wrongTask });
      if (isFirstWrong) await results.retract(job, { ...attempt, batch, task: index });
    };
    await results.withTasks(job, batch, async (loaded) => {
      const ends = await Promise.allSettled(byTask.map(([index, answers]) => verify(loaded, index, answers)));
      for (const end of ends) if (end.status === "rejected") throw end.reason;
    });
  }

  /** Undefined unless nodes may help. They may not in a dispute, or without a known time for a task. */
  #runOf(job: JobView, exposed: ExposedBatch, { program, tasks, taskSeconds }: LoadedBatch): PublicRun | undefined {
    const { policy, signal } = this.parts;
    if (exposed.isDisputed || taskSeconds === undefined || !policy.serves(job.spec)) return undefined;
    return { tasks, taskSeconds, signal, work: { job, batch: exposed.batch, program, pay: () => 0n } };
  }
}
