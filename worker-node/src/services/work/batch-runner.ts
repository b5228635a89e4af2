import { setTimeout as sleep } from "node:timers/promises";
import type { Address, Hex } from "@conun/sdk";
import { batchRange, ContractError, describeError, isContractError } from "@conun/sdk";
import { backoffDelay } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { isOwnFailure, workerError } from "../../errors.ts";
import { type Computed, type Computes, checkOutputBytes } from "../../runtime/computer.ts";
import type { Outcome, Task } from "../../runtime/execute.ts";
import type { Material } from "../../runtime/library.ts";
import { MaterialError } from "../../runtime/library.ts";
import { type Result, resultOf } from "../../runtime/result.ts";
import { bundleName } from "../../store/bundles.ts";
import type { Commitment } from "../../store/journal.ts";
import { taskPay } from "../../strategy/price.ts";
import { refuse } from "../../strategy/refusal.ts";
import type { JobView } from "../../strategy/view.ts";
import type { TaskLogs } from "../logs/task-logs.ts";
import type { Shared } from "../service.ts";
import type { Doubts } from "./doubts.ts";
import type { Draft, DraftResult } from "./draft.ts";
import { isDeterministic, type PreparedJob, type Preparer } from "./preparer.ts";

/** Milliseconds between two tries on a full disk; where each try computes a batch anew they grow up to the second. */
const ROOM_MS = { first: 2_000, computing: 300_000 } as const;

/** Brings drafts to their results. */
export class BatchRunner extends Component<
  Pick<Shared, "bundles" | "clock" | "config" | "delegation" | "journal" | "log" | "signal" | "wake"> & {
    readonly computer: Pick<Computes, "run" | "sampled">;
    readonly preparer: Preparer;
    readonly checkpoints: { attach(tasks: readonly Task[], draft: Draft, material: Material): readonly Task[] };
    readonly withOutputFiles: (task: Task, draft: Draft) => Task;
    readonly taskLogs: Pick<TaskLogs, "attach" | "sendWarnings">;
    readonly doubts: Pick<Doubts, "computed" | "has">;
    readonly labels?:
      | { record(job: JobView, batch: bigint, root: Hex, nodes: readonly (Address | undefined)[]): void }
      | undefined;
  }
> {
  readonly #early = new WeakMap<Draft, Promise<DraftResult>>();

  /** Starts the tasks of a batch whose claim is on its way. {@link run} takes over; if the claim fails, they are stopped. */
  startEarly(draft: Draft, prepared: PreparedJob): void {
    if (draft.stage !== "claiming" || this.#early.has(draft)) return;
    const result = this.#result(draft, prepared);
    result.catch(() => undefined);
    this.#early.set(draft, result);
  }

  async run(draft: Draft, prepared: PreparedJob): Promise<void> {
    const { log, preparer, taskLogs, wake } = this.parts;
    draft.run();
    try {
      const early = this.#early.get(draft);
      this.#early.delete(draft);
      const result = await (early ?? this.#result(draft, prepared));
      draft.abort.signal.throwIfAborted();
      draft.finish(result);
      const { job, batch } = draft;
      void taskLogs.sendWarnings(job.id);
      preparer.succeeded(job.id);
      log.debug({ job: job.id, batch: `${batch}`, totalSteps: `${result.totalSteps}` }, "batch is computed");
    } catch (error) {
      const stopped = draft.abort.signal.aborted;
      if (draft.stage === "running") draft.drop(describeError(error).message);
      if (!stopped) this.failed(prepared, error);
    }
    wake();
  }

  /** Runs a batch whose claim was taken up, as soon as its job is ready again. */
  async resume(draft: Draft): Promise<void> {
    const { clock, log, preparer, signal } = this.parts;
    const until = (draft.held?.deadline ?? 0) - clock.now();
    for (let waited = 0; waited < until / 2 && !signal.aborted && draft.stage === "running"; waited++) {
      const prepared = preparer.get(draft.job);
      if (!("reason" in prepared)) return this.run(draft, prepared);
      if (prepared.reason === "containers-off") return draft.drop("containers were turned off");
      await sleep(Math.min(1000, until * 250), undefined, { signal }).catch(() => undefined);
    }
    if (signal.aborted || draft.stage !== "running") return;
    log.warn({ job: draft.job.id, batch: `${draft.batch}` }, "a claim cannot be worked on in time");
    draft.drop("program or inputs are unavailable");
  }

  /** Runs a batch again whose outputs were lost; the result has to be what was committed to. */
  async rebuild(job: JobView, { batch, resultRoot, bundle }: Commitment): Promise<void> {
    const result = await this.again(job, batch);
    if (result.resultRoot !== resultRoot) {
      const message = `Batch ${batch} of job ${job.id} gave another result when it was run again.`;
      throw workerError("SECOND_COMMITMENT", message);
    }
    await this.parts.bundles.put(bundle, result.bundle);
  }

  /** Runs a batch that was committed to once more, before all other work. */
  async again(job: JobView, batch: bigint): Promise<Result> {
    const { computer, preparer, signal } = this.parts;
    const prepared = preparer.known(job) ?? preparer.get(job);
    if ("reason" in prepared) throw new MaterialError(prepared, undefined);
    if (!isDeterministic(prepared)) {
      const message = `Batch ${batch} of job ${job.id} cannot be computed again: its program is not deterministic.`;
      throw workerError("SECOND_COMMITMENT", message);
    }
    const tasks = (await preparer.tasks(prepared, batch, signal)).map((task) => ({ ...task, urgent: true }));
    return sealedResult(prepared, batch, (await computer.run({ tasks, signal })).outcomes);
  }

  /** Takes in that a batch could not be worked on: where it is the job or this machine, the job is put aside. */
  failed({ job }: PreparedJob, error: unknown): void {
    const { log, preparer, signal } = this.parts;
    if (signal.aborted) return;
    const isLostRace = isContractError(error, "NothingFree");
    const level = error instanceof ContractError ? "info" : "warn";
    const told = describeError(error);
    log[level]({ job: job.id, error: told }, isLostRace ? "others were faster" : "a batch could not be worked on");
    if (error instanceof MaterialError) preparer.suspend(job.id, error.refusal);
    else if (told.code === "DISK_FULL") preparer.suspend(job.id, refuse("disk-full", "a write has failed"));
    else if (isOwnFailure(error)) preparer.suspend(job.id, refuse("host-failure", told.message));
  }

  async #result(draft: Draft, prepared: PreparedJob): Promise<DraftResult> {
    // Seats and phones have books, which are written while a batch runs.
    const compute = () => this.#compute(draft, prepared);
    return (await this.#kept(draft)) ?? this.#withRoom(compute, ROOM_MS.computing, draft.abort.signal);
  }

  /** The result of a batch that was computed before: too few came for a quorum, and it is tried again. */
  async #kept({ job, batch }: Draft): Promise<DraftResult | undefined> {
    const { bundles, doubts, journal } = this.parts;
    const entry = journal.newest(job.id, batch);
    if (entry === undefined || doubts.has(job.id, batch, entry.bundle)) return undefined;
    return (await bundles.has(entry.bundle)) ? entry : undefined;
  }

  async #compute(draft: Draft, prepared: PreparedJob): Promise<DraftResult> {
    const { bundles, checkpoints, computer, config, doubts, labels, preparer, taskLogs, wake } = this.parts;
    const { job, batch, abort } = draft;
    const { known, material, needs } = prepared;
    // A lower bound would have long tasks handed out like short ones.
    const taskSeconds = prepared.timing === "unknown" ? {} : { taskSeconds: prepared.taskSeconds };
    const tasks = await preparer.tasks(prepared, batch, abort.signal);
    const unknown = tasks.filter(({ index }) => !known.has(index));
    // A replay gives the log of a deterministic task.
    const fresh = isDeterministic(prepared)
      ? unknown
      : taskLogs
          .attach(checkpoints.attach(unknown, draft, material), draft, material)
          .map((task) => this.parts.withOutputFiles(task, draft));
    draft.started = tasks.length - fresh.length;
    draft.done = draft.started;
    const onStart = () => draft.taskStarted();
    const onDone = () => {
      draft.taskEnded();
      // A core has become free.
      if (draft.isLong && draft.started === draft.tasks) wake();
    };
    const { providerFee } = prepared;
    const stepPrice = job.batches.get(batch)?.stepPrice ?? job.spec.minStepPrice;
    const pay = (steps: bigint) => taskPay(job.spec, stepPrice, steps, providerFee);
    const samples = tasks.flatMap(({ index }) => known.get(index) ?? []);
    const { program, isPrivate } = material;
    const isDelegable = this.parts.delegation.isDelegableJob(job.spec, material);
    const work = { job, batch, program, isPrivate, isDelegable, pay, samples, isClaimed: draft.mode === "claim-first" };
    if (fresh.length === 0) computer.sampled?.(work);
    const maxOutputBytes = config.work.maxBatchOutputBytes;
    const run = { tasks: fresh, ...taskSeconds, needs, signal: abort.signal, onStart, onDone, maxOutputBytes, work };
    const { outcomes, coreSeconds, nodes }: Computed =
      fresh.length === 0 ? { outcomes: [], coreSeconds: 0 } : await computer.run(run);
    let next = 0;
    const all = tasks.map(({ index }) => known.get(index) ?? (outcomes[next++] as Outcome));
    for (const { index } of tasks) known.delete(index);
    const outputBytes = all.reduce((sum, { output }) => sum + output.length, 0);
    checkOutputBytes(outputBytes, maxOutputBytes);
    if (fresh.length > 0) preparer.timed(prepared, outcomes, coreSeconds);
    const { resultRoot, totalSteps, bundle } = await sealedResult(prepared, batch, all);
    const name = bundleName(job.id, batch, resultRoot);
    await this.#withRoom(() => bundles.put(name, bundle), ROOM_MS.first, abort.signal);
    const nodeOf = new Map(fresh.map(({ index }, i) => [index, nodes?.[i]]));
    const taskNodes = tasks.map(({ index }) => nodeOf.get(index));
    labels?.record(job, batch, resultRoot, taskNodes);
    doubts.computed(name);
    return { resultRoot, totalSteps, bundle: name };
  }

  /** A full disk may have room again before a claim's time is over: giving the batch back would cost money. */
  async #withRoom<T>(step: () => Promise<T>, mostMs: number, signal: AbortSignal): Promise<T> {
    for (let retries = 0; ; retries++) {
      try {
        return await step();
      } catch (error) {
        const told = describeError(error);
        if (told.code !== "DISK_FULL") throw error;
        this.parts.log.warn({ error: told }, "the outputs of a batch are waiting for disk space");
        await sleep(backoffDelay(retries, ROOM_MS.first, mostMs), undefined, { signal });
      }
    }
  }
}

async function sealedResult(
  { job, material }: PreparedJob,
  batch: bigint,
  outcomes: readonly Outcome[],
): Promise<Result> {
  const { firstTask } = batchRange(job.spec, batch);
  const sealed = outcomes.map((outcome, i) => material.sealResult(firstTask + BigInt(i), outcome));
  return resultOf(firstTask, await Promise.all(sealed));
}
