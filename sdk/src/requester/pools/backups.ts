/**
 * Has other workers of a pool run the tasks that an offline worker holds, or that no available member may claim again.
 * The market lets nobody take over a claim in a job without fraud proofs, so a backup is a job of its own.
 */

import { sleep } from "../../abort.ts";
import { ConunError } from "../../errors/error.ts";
import { type Address, address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { wasStopped } from "../children/stop.ts";
import { holdersIn, LIVENESS_POLL_MS, offlineAmong, strandedBatches, watchOffline } from "../track/liveness.ts";
import { isAllRevealed } from "../track/progress.ts";
import type { WaitOptions } from "../track/waiting.ts";
import type { JobView } from "../types/job-view.ts";
import type { CheckOptions } from "../verify/options.ts";
import { absentAmong } from "./absent.ts";
import { type Backup, type Coverage, coverageOf, planBackups, reopenedBatches } from "./backup-plan.ts";
import type { CheckJobs } from "./check-jobs.ts";
import { ableWorkersFor } from "./fitness.ts";
import { inParts } from "./record.ts";

/** Milliseconds after which a backup that could not be posted is tried again. */
const RETRY_MS = 15_000;

/** The job's own workers may still deliver, so an outage or a lack of funds must not end the wait for them. */
function tolerate(error: unknown): undefined {
  if (!(error instanceof ConunError)) throw error;
}

export class Backups {
  readonly #job: JobView;
  readonly #jobs: CheckJobs;
  readonly #options: CheckOptions;
  readonly #mayPost: boolean;
  #retryAt = 0;

  constructor(job: JobView, jobs: CheckJobs, options: CheckOptions) {
    this.#job = job;
    this.#jobs = jobs;
    this.#options = options;
    this.#mayPost = jobs.canPost && options.backup !== false;
  }

  /** The results that are revealed by now. */
  async coverage(signal: AbortSignal | undefined): Promise<Coverage> {
    return coverageOf(await this.#job.state({ signal }), await this.#posted(signal));
  }

  /** Waits until each task has a revealed result, in the job or in a backup, or can get none. Throws as `Job.wait`. */
  async wait(options: WaitOptions): Promise<Coverage> {
    const over = new AbortController();
    const signal = AbortSignal.any([over.signal, ...(options.signal === undefined ? [] : [options.signal])]);
    const offlineIn = watchOffline(this.#job, signal);
    const needed = Promise.withResolvers<void>();
    const revealed = this.#job.wait({
      ...options,
      signal,
      until: (progress, state) => {
        if (isAllRevealed(progress)) return true;
        const atRisk = [...strandedBatches(state, offlineIn(state)), ...reopenedBatches(state)];
        if (this.#jobs.backups.length + atRisk.length > 0) needed.resolve();
        return false;
      },
    });
    const backedUp = needed.promise.then(() => this.#maintain(signal));
    try {
      await Promise.race([revealed, backedUp]);
    } finally {
      over.abort();
      needed.resolve();
      await Promise.allSettled([revealed, backedUp]);
    }
    await this.#close(await this.#posted(options.signal), options.signal).catch(tolerate);
    return this.coverage(options.signal);
  }

  async #maintain(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    while (!(await this.#step(signal).catch(tolerate))) await sleep(LIVENESS_POLL_MS, signal);
  }

  /** @returns Whether the job is complete. */
  async #step(signal: AbortSignal): Promise<boolean> {
    const state = await this.#job.state({ signal });
    const posted = await this.#posted(signal);
    const states: JobState[] = [state, ...posted.map((backup) => backup.state)];
    const offline = await offlineAmong(this.#job, states.flatMap(holdersIn), signal);
    const owners = states.flatMap(reopenedBatches).length > 0 ? await this.#availableOwners(signal) : [];
    const plan = planBackups(state, posted, { offline, owners });
    if (plan.isComplete) return true;
    await this.#close(plan.close, signal);
    if (plan.post.length === 0 || performance.now() < this.#retryAt) return false;
    this.#retryAt = performance.now() + RETRY_MS;
    // Another process may follow the same job.
    await this.#jobs.findChecks();
    const isKnown = this.#jobs.backups.length === posted.length;
    if (isKnown && this.#mayPost && (await this.#post(plan.post, signal))) this.#retryAt = 0;
    return false;
  }

  async #excluded(signal: AbortSignal): Promise<Address[]> {
    const { exclude = [] } = await this.#job.manifest({ signal });
    return [...new Set([...exclude, ...(this.#options.liars ?? [])].map((owner) => address(owner, "exclude")))];
  }

  async #availableOwners(signal: AbortSignal): Promise<Address[]> {
    const exclude = await this.#excluded(signal);
    const able = (await ableWorkersFor(this.#job, signal)).filter(({ owner }) => !exclude.includes(owner));
    const operators = able.map(({ operator }) => operator);
    const away = await absentAmong(this.#job, operators, signal);
    return able.filter(({ operator }) => !away.has(operator)).map(({ owner }) => owner);
  }

  /** @returns False if no worker could claim a backup, the job was stopped, or the money is short. */
  async #post(stranded: readonly number[], signal: AbortSignal): Promise<boolean> {
    const { onPosted } = this.#options;
    if ((await this.#availableOwners(signal)).length === 0 || (await wasStopped(this.#job, signal))) return false;
    const exclude = await this.#excluded(signal);
    for (const tasks of inParts(stranded)) {
      const backup = await this.#jobs.post({ purpose: "backup", tasks }, exclude);
      if (backup === undefined) return false;
      const message = `A backup runs ${tasks.length} task${tasks.length === 1 ? "" : "s"} whose worker went offline or was interrupted.`;
      onPosted?.({ jobId: backup.job.id, purpose: "redo", tasks: tasks.length, message });
    }
    return true;
  }

  async #close(backups: readonly Backup[], signal: AbortSignal | undefined): Promise<void> {
    const { maxFeePerGas } = this.#options;
    for (const { job, state } of backups) if (this.#mayPost && !state.closed) await job.leave({ signal, maxFeePerGas });
  }

  #posted(signal: AbortSignal | undefined): Promise<Backup[]> {
    return Promise.all(
      this.#jobs.backups.map(async (backup) => ({ ...backup, state: await backup.job.state({ signal }) })),
    );
  }
}
