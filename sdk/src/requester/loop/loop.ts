import { sleep } from "../../abort.ts";
import type { WriteOptions } from "../../client/write.ts";
import { throughOutage } from "../../outages/retry.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import type { Progress } from "../track/progress.ts";
import { clock } from "../track/tracker.ts";
import type { WaitTimeouts } from "../track/waiting.ts";
import { retryOptionsOf } from "../track/waiting.ts";
import type { JobView } from "../types/job-view.ts";
import type { ChainFacts, Collected, RunAction, RunEnd, RunFacts, RunGoal, RunState, Transition } from "./states.ts";
import { afterFailure, awaitedBatches, COLLECTING, decide, hasEnded, isQuiet } from "./states.ts";

/** Milliseconds between two decisions while the last checks or disputes are outstanding. */
const BUSY_MS = 50;

export interface LoopParts {
  readonly job: JobView;
  readonly goal: RunGoal;
  readonly collected: (state: JobState | undefined) => Collected;
  readonly isDisputing: () => boolean;
  /** Its signal must abort after the run, to end the polls. */
  readonly write: WriteOptions & { readonly signal: AbortSignal };
  /** Called if the job could not be closed. It is tried again later. */
  readonly onTrouble: (error: unknown) => void;
  readonly timeouts?: WaitTimeouts | undefined;
  readonly reports?: RunReports;
}

/** The actions that only a run with a listener needs. */
export interface RunReports {
  reportComplete(): unknown;
  reportReopened(): unknown;
  /** @param awaited Gives the batches whose challenge windows have yet to begin. */
  findWindowEnd(awaited: (state: JobState) => BatchState[]): Promise<number | undefined>;
  reportRelease(): unknown;
}

/** Gathers the facts of a job's run, and carries out what `decide` makes of them. */
export class RunLoop {
  readonly #parts: LoopParts;
  #changed = Promise.withResolvers<void>();
  #chain: ChainFacts | undefined;
  #following: Promise<void> | undefined;
  #windowEnd: number | undefined;
  #work: PromiseSettledResult<unknown> | undefined;

  constructor(parts: LoopParts) {
    this.#parts = parts;
  }

  /** @param work The reading and settling that go on meanwhile. If they end or fail, so does the run. */
  async run(work: Promise<unknown>): Promise<RunEnd> {
    void Promise.allSettled([work]).then(([ended]) => {
      this.#work = ended;
      this.#changed.resolve();
    });
    let state = COLLECTING;
    while (!hasEnded(state)) {
      if (this.#work?.status === "rejected") throw this.#work.reason;
      this.#changed = Promise.withResolvers();
      const facts = this.#facts();
      const next = decide(state, facts);
      if (next === undefined) await this.#wait(state !== COLLECTING && !isQuiet(facts));
      else state = await Promise.race([this.#take(next), work.then(() => next.to)]);
    }
    return state;
  }

  /** Decides again, now and at each poll from now on. Until the first call, the loop asks the chain nothing. */
  wake(): void {
    this.#following ??= this.#follow().catch(() => undefined);
    this.#changed.resolve();
  }

  #facts(): RunFacts {
    const { goal, collected, isDisputing } = this.#parts;
    return {
      goal,
      collected: collected(this.#chain?.state),
      chain: this.#chain,
      isDisputing: isDisputing(),
      isFinished: this.#work !== undefined,
      windowEnd: this.#windowEnd,
      now: clock(),
    };
  }

  async #wait(isBusy: boolean): Promise<void> {
    const timer = isBusy ? setTimeout(this.#changed.resolve, BUSY_MS) : undefined;
    await this.#changed.promise;
    clearTimeout(timer);
  }

  /** An action is repeated during an outage. A run that stays survives any failure but its listener's. */
  async #take({ to, action }: Transition): Promise<RunState> {
    const { job, goal, write, timeouts, onTrouble } = this.#parts;
    if (action === undefined) return to;
    const perform = (): Promise<RunState> => this.#perform(action).then(() => to);
    if (action === "reportComplete") return perform();
    try {
      return await throughOutage(perform, write.signal, retryOptionsOf(job.client, timeouts));
    } catch (error) {
      if (write.signal.aborted || !goal.stays) throw error;
      onTrouble(error);
      return afterFailure(clock());
    }
  }

  async #perform(action: RunAction): Promise<void> {
    const { job, write, reports } = this.#parts;
    if (action === "poll") await this.#poll(true);
    else if (action === "close") await job.leave({ ...write, closeOnly: true });
    else if (action === "findWindowEnd") {
      this.#windowEnd = await reports?.findWindowEnd((state) => awaitedBatches(this.#facts(), state));
    } else await reports?.[action]();
  }

  /** Failures are left to the work, which polls too. */
  async #follow(): Promise<void> {
    const { job, write } = this.#parts;
    while (!(await this.#poll(false).catch(() => false))) await sleep(job.client.pollingMs, write.signal);
  }

  #poll(once: boolean): Promise<Progress> {
    const { job, write } = this.#parts;
    const until = (progress: Progress, state: JobState): boolean => {
      this.#chain = { progress, state };
      this.#changed.resolve();
      return once;
    };
    return job.wait({ signal: write.signal, until });
  }
}
