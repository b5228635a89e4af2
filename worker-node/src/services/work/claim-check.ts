import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { type Chances, freeSlot } from "../../strategy/pick.ts";
import { mustRelease, PATIENCE_SECONDS } from "../../strategy/timing.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";
import type { StateCheck } from "../state-check.ts";
import type { Draft } from "./draft.ts";
import type { Preparer } from "./preparer.ts";

/** Holds drafts against the chain: claims that are gone, work that is in vain, and time that does not suffice. */
export class ClaimCheck
  extends Component<
    Pick<Shared, "account" | "clock" | "computer" | "drafts" | "draws" | "follower" | "gate" | "log"> & {
      readonly preparer: Preparer;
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
    log.warn({ job: job.id, batch: `${batch}`, slot, turn }, "a claim is not on chain any more");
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
    const left = stands + ((draft.tasks - draft.done) * (preparer.known(job)?.taskSeconds ?? 0)) / computer.cores;
    const isLate = mustRelease({ left, deadline: held.deadline, commitTimeout: job.spec.commitTimeout, now });
    if (gate.standsMs > PATIENCE_SECONDS * 1000) draft.drop("tasks were paused for too long");
    else if (isLate) draft.drop(`${left.toFixed(0)} s of work left, ${held.deadline - now} s of time`);
  }

  /** A batch that others took before its tasks began is dropped: nobody would pay for it. */
  #checkOthers(draft: Draft, known: Map<JobView, Chances>): void {
    const { account, draws } = this.parts;
    const { job, batch, held, stage } = draft;
    const self = account.for(job.spec)?.self;
    if (held !== undefined || stage !== "running" || draft.started > 0 || self === undefined) return;
    const chances = known.get(job) ?? draws.prospects(job, self);
    known.set(job, chances);
    const free = freeSlot(job, job.batches.get(batch), batch, self, chances);
    if (typeof free === "string") draft.drop("others took the batch");
  }
}
