import { batchRange, ContractError, isContractError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { lastAttempt } from "@conun/sdk/protocol";
import type { NotedClaims } from "../../chain/noted-claims.ts";
import { Component } from "../../component.ts";
import { refuse } from "../../strategy/refusal.ts";
import type { JobView, Self } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";
import type { StateCheck } from "../state-check.ts";
import type { Announcements } from "./announcements.ts";
import { type BatchChoice, type Choice, isStillShort } from "./batch-choice.ts";
import type { BatchRunner } from "./batch-runner.ts";
import type { Committer } from "./committer.ts";
import type { Draft } from "./draft.ts";
import type { FairShares, Turn } from "./fair-shares.ts";
import type { JobChoice } from "./job-choice.ts";
import type { LateClaims } from "./late-claims.ts";
import type { PreparedJob } from "./preparer.ts";
import type { WindDown } from "./wind-down.ts";

const CLAIM_AGAIN_MS = 10_000;

interface ProducerParts
  extends Pick<
    Shared,
    "account" | "clock" | "drafts" | "gate" | "journal" | "log" | "market" | "refusals" | "results" | "signal" | "wake"
  > {
  readonly announcements: Pick<Announcements, "announce" | "concerns">;
  readonly jobs: JobChoice;
  readonly batches: BatchChoice;
  readonly shares: FairShares;
  readonly lateClaims: LateClaims;
  readonly runner: BatchRunner;
  readonly committer: Committer;
  readonly claims: Pick<NotedClaims, "add">;
  readonly stateCheck: Pick<StateCheck, "confirms" | "takeUp">;
  readonly windDown: Pick<WindDown, "keeps">;
  readonly isStopping: () => boolean;
}

/** Takes batches on, and has them worked on until there is a result. */
export class Producer extends Component<ProducerParts> implements Service {
  #draining = false;
  #waiting = false;

  /** Takes on nothing new, and sends no commitment again, until what an earlier run sent is known to be on chain or not. */
  wait(known: Promise<void>): void {
    this.#waiting = true;
    known
      .then(() => {
        this.#waiting = false;
        this.takeUp();
        this.parts.stateCheck.takeUp();
      })
      .catch(() => undefined); // The worker stops.
  }

  takeNothingNew(): void {
    this.#draining = true;
  }

  /** From now on nothing new is begun, and what is not promised on chain is dropped. */
  drain(): void {
    const { drafts, gate, windDown } = this.parts;
    this.takeNothingNew();
    // What stands still will not be finished in time. A hub that was just started has no seats yet: it goes on when it is back.
    const standsStill = gate.hold !== undefined && gate.hold.reason !== "no-seat";
    for (const draft of drafts.all) {
      const isVain = draft.held === undefined || (standsStill && !windDown.keeps(draft));
      if (isVain && draft.stage === "running") draft.drop("the worker stops");
    }
  }

  /** Whether a batch is held on chain or about to be, or has a result that may still be committed. */
  get unfinished(): boolean {
    return this.parts.drafts.all.some(
      // What waits for the job's budget may wait for a whole window.
      ({ held, stage, waitsForJob }) => held !== undefined || (stage !== "running" && !waitsForJob),
    );
  }

  /**
   * Takes up results that were committed to in the journal and are not on chain, because they were never sent or their
   * blocks were undone: they still may be.
   */
  takeUp(): void {
    const { drafts, journal, market } = this.parts;
    if (this.#waiting) return;
    for (const entry of journal.all()) {
      const job = market.job(entry.job);
      const batch = job?.batches.get(entry.batch);
      const sent = ((batch && lastAttempt(batch, entry.slot))?.turn ?? -1) >= entry.turn;
      if (job === undefined || sent || drafts.find(job.id, entry.batch) !== undefined) continue;
      const tasks = batchRange(job.spec, entry.batch).count;
      drafts.add({ job, batch: entry.batch, tasks, mode: "run-first", result: entry });
    }
  }

  /** Takes up claims that this process knows nothing of, then takes on new work as far as there is room. */
  async round(): Promise<void> {
    const { account, batches, gate, jobs, log, market, refusals, shares } = this.parts;
    if (account.state.allocations.size === 0) {
      const refusal = refuse("no-stake", "no allocation of stake");
      if (!this.#draining) for (const job of market.jobs) refusals.refused(job.id, refusal);
      return;
    }
    for (const job of market.jobs) {
      const held = account.for(job.spec);
      if (held !== undefined) this.#adopt(job, held.self);
    }
    if (this.#draining || this.#waiting || gate.hold !== undefined || this.parts.isStopping()) return;
    await this.parts.lateClaims.send();
    const staked = shares.admit(await jobs.candidates()).flatMap((prepared) => {
      const held = account.for(prepared.job.spec);
      return held === undefined ? [] : [{ prepared, held }];
    });
    // Audits hold up finished results. The first job's are chosen with its other batches.
    for (const { prepared, held } of staked.slice(1)) {
      for (const choice of await batches.choose(prepared, held, "audits")) this.#begin(prepared, choice, held.self);
    }
    await shares.serve((prepared, hasRivals) => this.#take(prepared, hasRivals));
    for (const { prepared, held } of staked) {
      const backups = await batches.backups(prepared, held);
      if (backups === undefined) continue;
      for (const { batch } of backups.slots)
        log.info({ job: prepared.job.id, batch: `${batch}` }, "backing up an overdue batch");
      this.#begin(prepared, backups, held.self);
    }
  }

  /** Beside rivals, a container job takes its batches one by one: a task may hold its threads for hours. */
  async #take(prepared: PreparedJob, hasRivals: boolean): Promise<Turn> {
    const { account, batches, refusals } = this.parts;
    const held = account.for(prepared.job.spec);
    if (held === undefined || this.#draining) return "satisfied";
    const scope = hasRivals && prepared.needs !== undefined ? "fewest" : "all";
    const choices = await batches.choose(prepared, held, scope);
    for (const choice of choices) this.#begin(prepared, choice, held.self);
    if (choices.some(({ slots }) => slots.length > 0)) return scope === "fewest" ? "again" : "waiting";
    return refusals.lacksRoom(prepared.job.id) && !isStillShort(prepared) ? "waiting" : "satisfied";
  }

  #begin(prepared: PreparedJob, choice: Choice, self: Self): void {
    const { mode, isLong, slots } = choice;
    const { announcements, drafts } = this.parts;
    if (slots.length === 0) return;
    const { job } = prepared;
    prepared.servedAt = steadyNow();
    const begun = slots.map(({ batch }) =>
      drafts.add({ job, batch, tasks: batchRange(job.spec, batch).count, mode, isLong }),
    );
    if (isLong && announcements.concerns(prepared)) {
      void announcements.announce(prepared, begun).then(() => this.#start(prepared, begun, choice, self));
    } else this.#start(prepared, begun, choice, self);
  }

  #start(prepared: PreparedJob, begun: readonly Draft[], choice: Choice, self: Self): void {
    const left = begun.filter(({ stage }) => stage === (choice.mode === "claim-first" ? "claiming" : "running"));
    const slots = choice.slots.filter(({ batch }) => left.some((draft) => draft.batch === batch));
    if (choice.mode === "run-first") for (const draft of left) void this.parts.runner.run(draft, prepared);
    else if (left.length > 0) void this.#claim(prepared, left, { ...choice, slots }, self);
  }

  /** Claims batches whose inputs are here and were checked, and runs them: long ones as soon as the claim is sent. */
  async #claim(prepared: PreparedJob, begun: readonly Draft[], { slots, isDealt }: Choice, self: Self): Promise<void> {
    const { claims, committer, drafts, runner, signal, wake } = this.parts;
    const long = begun.filter(({ isLong }) => isLong);
    const seen = long.map(({ job, batch }) => job.batches.get(batch)?.block ?? 0);
    const onSent = () => {
      for (const draft of long) runner.startEarly(draft, prepared);
    };
    /** A lost claim leaves a core idle: another batch is tried at once. */
    const tryOthers = () => {
      for (const [i, draft] of long.entries()) if (draft.held === undefined) drafts.setAside(draft, seen[i]);
      if (long.length > 0) wake();
    };
    try {
      for (const { batch } of begun) await prepared.material.inputs(batch, signal);
      claims.add(slots.map(({ batch, slot }) => ({ job: prepared.job.id, batch, slot, allotment: self.allotmentId })));
      // The claim may have to wait for this worker's other transactions to be sent. If claims already lag behind their
      // tasks, starting sooner would only queue more of them in front of the commitments.
      const lags = drafts.all.some(({ stage, done, tasks }) => stage === "claiming" && done === tasks);
      for (const draft of long) if (!lags && isDealt?.(draft.batch)) runner.startEarly(draft, prepared);
      const claimed = this.#draining ? [] : await committer.claim(prepared.job, begun, slots, onSent);
      if (claimed.length < begun.length) tryOthers();
      for (const draft of claimed) if (draft.stage === "claiming") void runner.run(draft, prepared);
    } catch (error) {
      if (isContractError(error, "NothingFree", "SlotTaken")) tryOthers();
      // Gas is too dear, or the chain is away: that does not change at once.
      if (!(error instanceof ContractError)) prepared.notBefore = steadyNow() + CLAIM_AGAIN_MS;
      runner.failed(prepared, error);
    } finally {
      for (const draft of begun) if (draft.stage === "claiming") draft.end();
    }
  }

  /** Claims on chain that nobody works on: left over from before a restart, or with a receipt that does not come. */
  #adopt(job: JobView, self: Self): void {
    const { clock, drafts, log, results, runner, stateCheck } = this.parts;
    for (const [batch, slot] of job.mine) {
      const view = job.batches.get(batch);
      const mine = view && lastAttempt(view, slot);
      const known = drafts.find(job.id, batch);
      if (mine?.status !== "claimed" || (known !== undefined && known.stage !== "claiming" && !known.awaitsClaim))
        continue;
      const { turn, deadline } = mine;
      const stored = results.commitment({ jobId: job.id, batch, slot, turn });
      if (clock.now() > deadline || (this.#waiting && stored !== undefined)) continue;
      // Its commitment may be on chain, in a log that was left out.
      const stake = { job: job.id, batch, slot, allotment: self.allotmentId };
      if (known === undefined && stored !== undefined && !stateCheck.confirms(stake)) continue;
      const held = { slot, turn, deadline, block: view?.block ?? 0 };
      const tasks = batchRange(job.spec, batch).count;
      const draft = known ?? drafts.add({ job, batch, tasks, mode: "claim-first", isLong: true });
      draft.hold(held);
      if (draft.stage !== "claiming") continue;
      draft.run();
      if (known === undefined)
        log.info({ job: job.id, batch: `${batch}`, slot, stored: stored !== undefined }, "resumed a claim");
      if (stored?.allotment === self.allotmentId) draft.finish(stored);
      else void runner.resume(draft);
    }
  }
}
