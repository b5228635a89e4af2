import { sameAddress } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { claimTime } from "../../strategy/claims.ts";
import { type Chances, freeSlot } from "../../strategy/pick.ts";
import { restsOnPool } from "../../strategy/policy.ts";
import { batchSeconds, mustRelease, PATIENCE_SECONDS, patienceOf, secondsLeft } from "../../strategy/timing.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";
import type { StateCheck } from "../state-check.ts";
import type { Draft } from "./draft.ts";
import type { JobPace } from "./job-pace.ts";
import { isDeterministic, type Preparer } from "./preparer.ts";
import type { Retries } from "./retries.ts";

/** A lost run with fewer seconds left is finished: stopping it ends its processes, which then have to start again. */
const NEARLY_DONE = 1;

/** Holds drafts against the chain: claims that are gone, work that is in vain, and time that does not suffice. */
export class ClaimCheck
  extends Component<
    Pick<Shared, "account" | "clock" | "computer" | "drafts" | "draws" | "follower" | "gate" | "log"> & {
      readonly pace: Pick<JobPace, "seconds">;
      readonly preparer: Preparer;
      readonly retries: Pick<Retries, "remember">;
      readonly stateCheck: Pick<StateCheck, "confirms">;
    }
  >
  implements Service
{
  round(): void {
    // Working them out looks at every batch of a job.
    const chances = new Map<JobView, Chances>();
    for (const draft of this.parts.drafts.all) {
      this.#checkHeld(draft);
      this.#checkTime(draft);
      this.#checkOthers(draft, chances);
    }
  }

  /** A claim that is not on chain any more is none: blocks were undone, or its time was over and another took it. */
  #checkHeld(draft: Draft): void {
    const { account, follower, log, stateCheck } = this.parts;
    const { job, batch, held } = draft;
    if (held === undefined || follower.state.block < held.block || !draft.can("loseHold")) return;
    const { slot, turn } = held;
    const view = job.batches.get(batch);
    const now = view !== undefined && job.mine.get(batch) === slot ? lastAttempt(view, slot) : undefined;
    if (now?.turn === turn && now.status === "claimed") {
      if (now.deadline !== held.deadline) draft.hold({ ...held, deadline: now.deadline });
      return;
    }
    const allotment = account.for(job.spec)?.self.allotmentId;
    if (allotment !== undefined && !stateCheck.confirms({ job: job.id, batch, slot, allotment })) return;
    const facts = { job: job.id, batch: `${batch}`, slot, turn };
    if (this.#isDisplaced(draft)) log.info(facts, "another worker's backup finished the batch first; nothing is lost");
    else log.warn(facts, "a claim is not on chain any more");
    draft.loseHold();
  }

  /** A held batch that cannot be finished any more is given back while that is possible. */
  #checkTime(draft: Draft): void {
    const { clock, computer, gate, preparer } = this.parts;
    const { held, job, stage } = draft;
    if (held === undefined || (stage !== "running" && stage !== "computed")) return;
    const now = clock.now();
    if (now > held.deadline) {
      draft.loseHold();
      draft.drop("the claim has expired");
      return;
    }
    if (stage === "computed") return;
    const standsUntil = gate.hold?.until ?? Date.now();
    const stands = Math.max(0, (standsUntil - Date.now()) / 1000);
    const prepared = preparer.known(job);
    // Other tasks say little about such a task, which may also resume from a checkpoint: it runs for as long as time is left.
    const isOpenEnded = prepared === undefined ? restsOnPool(job.spec) : !isDeterministic(prepared);
    const taskSeconds = isOpenEnded ? 0 : (prepared?.taskSeconds ?? 0);
    const paused = gate.standsMs / 1000;
    const patience = isOpenEnded ? patienceOf(now - claimTime(job.spec, held.deadline), paused) : PATIENCE_SECONDS;
    const elapsed = (steadyNow() - (draft.startedAt ?? steadyNow())) / 1000;
    const left = stands + secondsLeft(draft, { taskSeconds, cores: computer.cores, elapsed });
    const isLate = mustRelease({ left, deadline: held.deadline, commitTimeout: job.spec.commitTimeout, now });
    // Without a free node, the coordinator runs claimed batches itself.
    const isPaused = gate.hold?.reason !== "no-seat" && paused > patience;
    if (isPaused) draft.drop("tasks were paused for too long");
    else if (isLate) draft.drop(`${left.toFixed(0)} s of work left, ${held.deadline - now} s of time`);
  }

  /** A batch that others took is dropped: nobody would pay for it. */
  #checkOthers(draft: Draft, known: Map<JobView, Chances>): void {
    const { account, draws } = this.parts;
    const { job, batch, held, stage } = draft;
    if (draft.awaitsClaim) return;
    const self = account.for(job.spec)?.self;
    if (held !== undefined || stage !== "running" || self === undefined || this.#isWorthFinishing(draft)) return;
    const chances = known.get(job) ?? { ...draws.prospects(job, self), takesOver: true };
    known.set(job, chances);
    const free = freeSlot(job, job.batches.get(batch), batch, self, chances);
    if (typeof free !== "string") return;
    if (draft.started > 0 && !draft.isLong) this.parts.retries.remember(job, "lost");
    draft.drop(free === "job-closed" ? "the job was closed" : "others took the batch");
  }

  /** Whether a run goes on even if it was lost. A displaced one shows whether the takeover is forged, unless it lags far. */
  #isWorthFinishing(draft: Draft): boolean {
    const { computer, pace, preparer } = this.parts;
    const { job, tasks, startedAt } = draft;
    const prepared = preparer.known(job);
    if (startedAt === undefined || prepared === undefined) return false;
    const seconds = batchSeconds(tasks, prepared.taskSeconds, computer.cores);
    const left = seconds - (steadyNow() - startedAt) / 1000;
    if (this.#isDisplaced(draft)) return !job.isStopped && left <= (pace.seconds(job) ?? left);
    // One that takes longer than expected may take any time.
    return !draft.isLong && Math.abs(left) < NEARLY_DONE;
  }

  #isDisplaced({ job, batch }: Draft): boolean {
    const attempts = job.batches.get(batch)?.assignments ?? [];
    return attempts.some(({ displaced, operator }) => displaced && sameAddress(operator, this.parts.account.operator));
  }
}
