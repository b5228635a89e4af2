import { currentAssignments, describeError, getWindowEnd, type Hex, type JobId } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { backoffDelay, steadyNow } from "@conun/sdk/internal";
import pTimeout from "p-timeout";
import { Component } from "../../component.ts";
import { isOwnFailure } from "../../errors.ts";
import { MaterialError } from "../../runtime/library.ts";
import type { LookCount, Verdict } from "../../store/verdicts.ts";
import { optionalStepMs, secondsToVerify } from "../../strategy/challenge-time.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import { compareSuspects, type Suspect, unfitToWatch } from "../../strategy/watch.ts";
import type { Pledges } from "../disputes/pledges.ts";
import type { Service, Shared } from "../service.ts";
import type { Finding, Inspector } from "./inspector.ts";
import { isOurs, type LookChoice } from "./look-choice.ts";
import type { VerifyTime } from "./verify-time.ts";

/** Batches that are looked at at a time: while one waits for its data another one runs. */
const AT_ONCE = 2;
/** The limit for results that contradict the worker's own. They need no computing, and must not wait for those that do. */
const RIVALS_AT_ONCE = 8;
/** A look that failed is tried again so often, and so long after. */
const ATTEMPTS = 3;
const RETRY_MS = 5_000;

/** What the watcher does, for `status`. */
export interface WatchStatus {
  /** Looks at results of others by its own choice; otherwise only at those that differ from an own one. */
  readonly enabled: boolean;
  readonly share: number;
  /** Batches that wait for a look, and that are looked at now. */
  readonly queued: number;
  readonly looking: number;
  /** Batches that were passed over by the draw, since the start. */
  readonly passed: number;
  readonly looks: readonly LookCount[];
  /** Of a core, as measured last; 0 before the first measurement. */
  readonly stepsPerSecond: number;
}

/** A batch that may be looked at. */
interface Entry {
  readonly job: Hex;
  readonly batch: bigint;
  attempts: number;
  notBefore: number;
  /** Block of the batch's last event when it was decided on, and what was decided. */
  block: number;
  suspects: readonly Suspect[];
}

/**
 * Looks at results of others: of its own choice by the policy, and in any case where two results of a batch differ and
 * one is ours. What it finds wrong is in the verdicts, from where it is challenged.
 */
export class Watcher
  extends Component<
    Pick<Shared, "client" | "clock" | "config" | "log" | "market" | "results" | "signal" | "verdicts" | "wake"> & {
      readonly inspector: Inspector;
      readonly choice: LookChoice;
      readonly pledges: Pledges;
      readonly time: VerifyTime;
    }
  >
  implements Service
{
  readonly #queue = new Map<string, Entry>();
  readonly #active = new Set<string>();

  see(events: readonly MarketEvent[]): void {
    for (const event of events) if (event.name === "ResultRevealed") this.enqueue(event.jobId, event.batch);
  }

  takeUp(): void {
    for (const job of this.parts.market.jobs) this.enqueueRevealed(job);
  }

  enqueueRevealed(job: JobView): void {
    for (const batch of job.batches.values()) {
      if (currentAssignments(batch).some(({ status }) => status === "revealed")) this.enqueue(job.id, batch.batch);
    }
  }

  round(): void {
    const ready: Suspect[] = [];
    for (const [key, entry] of this.#queue) {
      if (this.#active.has(key)) continue;
      this.#decide(entry);
      const [first] = entry.suspects;
      if (first === undefined) this.#queue.delete(key);
      else if (entry.notBefore <= steadyNow()) ready.push(first);
    }
    ready.sort(compareSuspects);
    for (const suspect of ready) {
      if (this.#active.size < (isOurs(suspect) ? RIVALS_AT_ONCE : AT_ONCE)) this.#begin(suspect);
    }
  }

  status(): WatchStatus {
    const { choice, config, verdicts } = this.parts;
    const { enabled, share } = config.watch;
    return {
      ...{ enabled, share },
      queued: this.#queue.size - this.#active.size,
      looking: this.#active.size,
      passed: choice.passed,
      looks: verdicts.counts(),
      stepsPerSecond: Math.round(this.parts.time.speed),
    };
  }

  enqueue(job: Hex, batch: bigint): void {
    const key = batchKey(job, batch);
    if (this.#queue.has(key)) return;
    this.#queue.set(key, { job, batch, attempts: 0, notBefore: 0, block: -1, suspects: [] });
  }

  /** Which results of a batch are looked at; decided anew when something happened to it. */
  #decide(entry: Entry): void {
    const block = this.parts.market.job(entry.job)?.batches.get(entry.batch)?.block;
    if (block !== undefined && block === entry.block) return;
    entry.suspects = this.parts.choice.choose(entry.job, entry.batch);
    entry.block = block ?? -1;
  }

  #begin(suspect: Suspect): void {
    const { log, signal, wake } = this.parts;
    const { job, batch } = suspect;
    const key = batchKey(job.id, batch.batch);
    const entry = this.#queue.get(key);
    if (entry === undefined) return;
    this.#active.add(key);
    void this.#look(suspect)
      .then(() => {
        entry.block = -1;
        entry.attempts = 0;
      })
      .catch((error) => {
        if (signal.aborted) return;
        entry.notBefore = steadyNow() + backoffDelay(entry.attempts, RETRY_MS);
        const last = ++entry.attempts >= ATTEMPTS;
        const facts = { job: job.id, batch: `${batch.batch}`, error: describeError(error) };
        log.warn(facts, last ? "a result could not be verified" : "verifying a result failed; trying again");
        // It is tried again all the same, ever less often: what fails may be back before the window is over.
        if (last) this.#conclude(suspect, { verdict: "skipped", detail: describeError(error).message });
      })
      .finally(() => {
        this.#active.delete(key);
        wake();
      });
  }

  async #look(suspect: Suspect): Promise<void> {
    const { choice, client, clock, inspector, signal, time } = this.parts;
    const { job, batch } = suspect;
    const end = await getWindowEnd(client, { spec: job.spec, batch: batch.batch, signal });
    const window = { end, seconds: job.spec.challengeWindow };
    const stepMs = (): number => optionalStepMs(window, clock.now());
    // With the worker's own pay at stake, a challenge is tried up to the last moment.
    const left = (): number => (isOurs(suspect) && end > 0 ? end - clock.now() : secondsToVerify(window, clock.now()));
    const whyUnfit = (seconds: number) => unfitToWatch(suspect, choice.policy, { seconds, left: left() });
    try {
      // What was computed for a result of our own is not computed again.
      const seconds = isOurs(suspect) ? 0 : await time.seconds(suspect, (some) => whyUnfit(some) === undefined);
      const unfit = whyUnfit(seconds);
      if (unfit !== undefined) return this.#conclude(suspect, { verdict: "skipped", detail: unfit });
      const finding = await inspector.inspect(suspect, { stepMs, signal });
      time.record(suspect, finding);
      if (finding.verdict === "wrong" || finding.verdict === "withheld") {
        // Before the challenge tells everybody where to look; but a challenge in time matters more than its reward.
        const pledged = this.#pledge(suspect, finding.root);
        const milliseconds = Math.max(1, Math.min(stepMs(), (window.seconds * 1000) / 2));
        await pTimeout(pledged, { milliseconds, message: false });
      }
      this.#conclude(suspect, finding);
    } catch (error) {
      // That this machine fails, or that storage serves something else than the job names, does not change by itself.
      const final = isOwnFailure(error) || (error instanceof MaterialError && error.refusal.reason === "content-wrong");
      if (!final) throw error;
      this.#conclude(suspect, { verdict: "skipped", detail: error.message });
    }
  }

  /** Never fails. @param known The right root, where the look has run all tasks. */
  async #pledge(suspect: Suspect, known: Hex | undefined): Promise<void> {
    const { inspector, log, pledges, signal } = this.parts;
    const { job, batch, results } = suspect;
    try {
      const root = known ?? (await inspector.rootOf(suspect, signal));
      for (const { slot, turn } of results)
        await pledges.pledge({ jobId: job.id as JobId, batch: batch.batch, slot, turn }, root);
    } catch (error) {
      const facts = { job: job.id, batch: `${batch.batch}`, error: describeError(error) };
      if (!signal.aborted) log.warn(facts, "the challenger commitment was not sent");
    }
  }

  #conclude(
    { job, batch, results, value }: Suspect,
    found: { readonly verdict: Verdict; readonly detail: string } & Partial<Finding>,
  ): void {
    const { log, results: own, verdicts } = this.parts;
    const { verdict, detail, wrong = [], coreSeconds = 0 } = found;
    const createdAt = Math.floor(Date.now() / 1000);
    for (const [i, { slot, turn }] of results.entries()) {
      const assignment = own.idOf({ jobId: job.id, batch: batch.batch, slot, turn });
      const coreMs = i === 0 ? coreSeconds * 1000 : 0;
      verdicts.put({
        ...{ assignment, job: job.id, batch: batch.batch, slot, turn, verdict, wrong, coreMs, detail, createdAt },
      });
    }
    const slots = results.map(({ slot }) => slot);
    const facts = { job: job.id, batch: `${batch.batch}`, slots, verdict, seconds: Number(coreSeconds.toFixed(3)) };
    if (verdict === "wrong") log.warn({ ...facts, wrong: wrong.map(String), value: `${value}` }, "a result is wrong");
    else if (verdict === "withheld") log.warn({ ...facts, detail }, "a wrong result withholds its leaves");
    else log.debug(detail === "" ? facts : { ...facts, detail }, "verified a result");
  }
}
