/** Starts spot checks while their job still runs. The inquiry at its end compares their answers. */
import { sleep } from "../../abort.ts";
import { ConunError } from "../../errors/error.ts";
import { current } from "../../protocol/batch.ts";
import { type Address, address } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { wasStopped } from "../children/stop.ts";
import type { TaskResult } from "../track/outputs.ts";
import { isAllRevealed, progressOf } from "../track/progress.ts";
import type { CheckOptions } from "../verify/options.ts";
import { absentAmong } from "./absent.ts";
import { authorsOf } from "./authors.ts";
import { tasksOf } from "./backup-plan.ts";
import type { CheckJob, CheckJobs } from "./check-jobs.ts";
import type { Arrived, Draw, DrawRule } from "./draws.ts";
import { ableWorkersFor } from "./fitness.ts";
import type { PoolJob } from "./job.ts";
import { LocalRuns } from "./local-runs.ts";
import { announce } from "./opinions.ts";
import { inParts } from "./record.ts";

/** Nothing waits for a check while its job runs. */
const ANSWER_POLL_MS = 2_000;

interface Parts {
  readonly pool: PoolJob;
  readonly jobs: CheckJobs;
  readonly options: CheckOptions;
  readonly isDeterministic: boolean;
}

/** @param mayTimeOut Leaves out the batches in which a task may have run out of time: such a result cannot be compared. */
function arrivedIn(state: JobState, mayTimeOut: boolean): Arrived {
  const arrived = new Map<Address, number[]>();
  for (const [number, member] of authorsOf(state)) {
    const batch = state.batches.get(number) as BatchState;
    if (mayTimeOut && current(batch).some(({ totalSteps = 0n }) => totalSteps >= state.spec.limits.steps)) continue;
    const tasks = arrived.get(member) ?? [];
    arrived.set(member, tasks);
    for (const task of tasksOf(batch)) tasks.push(task);
  }
  return arrived;
}

export class EarlyChecks {
  /** Those whose checks were started. Of an earlier process, only the drawn tasks are known. */
  readonly draws: Draw[];
  readonly localResults: TaskResult[] = [];
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.draws = parts.jobs.samples.map(({ tasks, exclude }) => ({ tasks, members: exclude, among: tasks }));
  }

  /** @param signal Must abort when the job's results are in. */
  async run(rule: DrawRule, signal: AbortSignal): Promise<void> {
    const { pool, options, isDeterministic } = this.#parts;
    const local = new LocalRuns(pool, options, signal);
    // A later round or the inquiry draws again.
    const tolerate = (error: unknown): void => {
      if (!signal.aborted && !(error instanceof ConunError)) throw error;
    };
    let startedWhilePosting = 0;
    try {
      for (const [round, results] of rule.rounds.entries()) {
        const progress = await pool.job.wait({
          signal,
          until: ({ revealed, settled }) => revealed + settled >= results,
        });
        // A further check takes about as long to be answered as to be posted, and should end before the job.
        if (isAllRevealed(progress) || (round > 0 && progress.waiting <= 2 * startedWhilePosting)) return;
        const arrived = arrivedIn(await pool.job.state({ signal }), !isDeterministic);
        for (const draw of rule.draw(arrived, this.draws, round)) {
          await (isDeterministic ? this.#runHere(draw, local) : this.#post(draw, rule, signal)).catch(tolerate);
        }
        if (rule.background && !isDeterministic) {
          const { waiting } = await pool.job.wait({ signal, until: () => true });
          startedWhilePosting = Math.max(0, progress.waiting - waiting);
        }
      }
    } catch (error) {
      tolerate(error);
    } finally {
      local.close();
    }
  }

  async #runHere(draw: Draw, local: LocalRuns): Promise<void> {
    this.draws.push(draw);
    await local.run(draw.tasks, (result) => this.localResults.push(result));
  }

  async #post(draw: Draw, { background }: DrawRule, signal: AbortSignal): Promise<void> {
    const { pool, jobs, options } = this.#parts;
    const { job } = pool;
    const liars = (options.liars ?? []).map((owner) => address(owner, "liars"));
    const exclude = [...new Set([...draw.members, ...liars])];
    const [canBeAnswered, isStopped] = await Promise.all([
      this.#canBeAnswered(exclude, signal),
      wasStopped(job, signal),
    ]);
    if (!canBeAnswered || isStopped) return;
    for (const [part, tasks] of inParts(draw.tasks).entries()) {
      const record = { purpose: "check", tasks, background, ...jobs.comparisonFor(options) } as const;
      const check = await jobs.postBeside(record, exclude, signal);
      if (check === undefined) return;
      if (part === 0) this.draws.push(draw);
      announce(options, check.job.id, "check", tasks.length);
      // The inquiry closes what is still open.
      this.#closeWhenAnswered(check, signal).catch(() => undefined);
    }
  }

  async #canBeAnswered(exclude: readonly Address[], signal: AbortSignal): Promise<boolean> {
    const { job } = this.#parts.pool;
    const others = (await ableWorkersFor(job, signal)).filter(({ owner }) => !exclude.includes(owner));
    const operators = others.map(({ operator }) => operator);
    return (await absentAmong(job, operators, signal)).size < operators.length;
  }

  async #closeWhenAnswered({ job }: CheckJob, signal: AbortSignal): Promise<void> {
    while (!isAllRevealed(progressOf(await job.state({ signal }), Number.NEGATIVE_INFINITY)))
      await sleep(ANSWER_POLL_MS, signal);
    await job.leave({ closeOnly: true, maxFeePerGas: this.#parts.options.maxFeePerGas });
  }
}
