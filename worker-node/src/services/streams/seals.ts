import { batchCount, batchRange } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { LEASE_SECONDS } from "@conun/sdk/internal/pools";
import { Component } from "../../component.ts";
import type { Computed, Run } from "../../runtime/computer.ts";
import { executionOf, type Outcome, type Task } from "../../runtime/execute.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Leases } from "../leases/leases.ts";
import type { Shared } from "../service.ts";
import type { BatchChoice } from "../work/batch-choice.ts";
import type { BatchRunner, Continuation } from "../work/batch-runner.ts";
import type { PreparedJob } from "../work/preparer.ts";
import type { DirectRun, LoadedTask } from "./direct-run.ts";
import type { HeldRuns } from "./held-runs.ts";

interface SealsParts extends Pick<Shared, "account" | "drafts" | "refusals"> {
  readonly batches: Pick<BatchChoice, "room">;
  readonly leases: Pick<Leases, "of">;
  readonly runner: Pick<BatchRunner, "run">;
}

/** A seal is a job whose tasks workers have already. This turns a worker's own into the job's batches. */
export class Seals extends Component<SealsParts> {
  /** In steady time. */
  readonly #seenAt = new WeakMap<JobView, number>();

  /** Whether a job is left to the workers that have its tasks. They get as long to take it up as a lease lasts. */
  withholds(job: JobView): boolean {
    if (job.sealed === undefined || BigInt(job.batches.size) === batchCount(job.spec)) return false;
    const seenAt = this.#seenAt.get(job) ?? steadyNow();
    this.#seenAt.set(job, seenAt);
    if (steadyNow() >= seenAt + 1000 * LEASE_SECONDS.lapse) return false;
    this.parts.refusals.accepted(job.id, {});
    return true;
  }

  takeUp(prepared: PreparedJob, held: HeldRuns): void {
    const { account, batches, drafts, leases, runner } = this.parts;
    const { job } = prepared;
    const allocation = account.for(job.spec);
    if (job.sealed === undefined || allocation === undefined) return;
    const operator = account.operator.toLowerCase();
    for (let batch = 0n; batch < batchCount(job.spec); batch++) {
      const { firstTask, count } = batchRange(job.spec, batch);
      const named = job.sealed.slice(Number(firstTask), Number(firstTask) + count);
      const isOwn = named.every(({ holder, task }) => operator.startsWith(holder) && held.get(task) !== undefined);
      if (!isOwn || job.batches.has(batch) || drafts.find(job.id, batch) !== undefined) continue;
      if ("reason" in batches.room(prepared, allocation, 1)) return;
      const runs = named.flatMap(({ task }) => held.take(task) ?? []);
      const lease = leases.of(prepared) && "first";
      const draft = drafts.add({ job, batch, tasks: count, mode: "run-first", isLong: true, lease });
      // Finished tasks must not seem to wait for threads.
      draft.started = count;
      draft.done = runs.filter(({ ended }) => ended !== undefined).length;
      const stop = (): void => {
        for (const run of runs) run.stop();
      };
      draft.abort.signal.addEventListener("abort", stop);
      void runner.run(draft, prepared, (tasks) => continuationOf(runs, tasks) ?? void stop());
    }
  }
}

/** Undefined unless the runs are those of the batch's tasks. */
function continuationOf(runs: readonly DirectRun[], tasks: readonly Task[]): Continuation | undefined {
  if (!tasks.every((task, at) => runs[at]?.answers(task))) return undefined;
  const run = async ({ tasks: attached, signal, onStart, onDone }: Run): Promise<Computed> => {
    const finish = async (task: Task): Promise<Outcome> => {
      onStart?.();
      const { kind, code, output, steps } = await (task as LoadedTask).executable.run(executionOf(task, signal));
      onDone?.();
      return { kind, code, output, steps };
    };
    const outcomes = await Promise.all(attached.map(finish));
    return { outcomes, coreSeconds: runs.reduce((sum, { seconds }) => sum + seconds, 0) };
  };
  return { tasks: runs.map(({ continuation }, at) => ({ ...(tasks[at] as Task), executable: continuation })), run };
}
