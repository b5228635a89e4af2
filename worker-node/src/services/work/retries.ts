import { ContractError, describeError, isContractError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { batchOf } from "../../chain/outbox.ts";
import { Component } from "../../component.ts";
import { WorkerError } from "../../errors.ts";
import { isReserved, type JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Draft } from "./draft.ts";
import type { Preparer } from "./preparer.ts";

/** A computed batch that the chain has refused so often is left alone for a while. */
const MAX_MISSES = 4;
/** Milliseconds after which a batch that others were faster with is tried again, where no event has told what became of it. */
const WAIT_MS = 16_000;
const RETRY_MS = 2_000;
/** Outcomes of short batches that are remembered. */
const REMEMBERED = 12;

/** Decides what becomes of drafts whose transaction failed: they are tried again, given back, or let go. */
export class Retries extends Component<
  Pick<Shared, "client" | "drafts" | "log" | "signal"> & { readonly preparer: Preparer }
> {
  /** Has drafts sent again after a pause. */
  again(group: readonly Draft[], pauseMs = RETRY_MS): void {
    for (const draft of group) draft.retry(steadyNow() + pauseMs);
  }

  /** Takes in that a transaction for drafts of a job was not mined. */
  failed(job: JobView, sent: readonly Draft[], error: unknown): void {
    const { log, signal } = this.parts;
    if (signal.aborted) return;
    // Some were let go or put off before the transaction was made, and may have gone on since.
    const group = sent.filter(({ isSent }) => isSent);
    const refused = error instanceof ContractError;
    if (isContractError(error, "NothingFree", "BudgetTooSmall")) {
      this.#late(job, group, error);
      return;
    }
    const offender = batchOf(error);
    const facts = { job: job.id, batches: group.length, error: describeError(error) };
    log[refused ? "info" : "warn"](facts, "a transaction was not sent");
    if (error instanceof WorkerError && error.code === "SECOND_COMMITMENT") {
      const entry = group.find((draft) => error.message.includes(`batch ${draft.batch} `)) ?? group[0];
      if (entry !== undefined) this.#giveUp(entry, error.message);
    }
    for (const draft of group) if (draft.batch === offender && draft.isSent) this.#missed(draft, error);
    const others = group.filter(({ batch }) => batch !== offender);
    this.again(others, offender === undefined ? RETRY_MS : 0);
    if (offender !== undefined || !refused) return;
    for (const draft of group) if (++draft.misses >= MAX_MISSES) this.#giveUp(draft, error.message);
  }

  /** Others hold all slots: the work was in vain. */
  lost(draft: Draft, why: string): void {
    const { drafts, log } = this.parts;
    // What others did may have become known only since: then there may be another slot.
    drafts.setAside(draft, draft.seen);
    log.info({ job: draft.job.id, batch: `${draft.batch}`, why }, "others were faster");
    this.remember(draft.job, "lost");
    draft.end();
  }

  /** Computed batches do not pay for their gas. Nothing was promised: they wait for more of their job, or are let go. */
  unpaid(group: readonly Draft[], isMoreComing: boolean): void {
    if (isMoreComing) {
      this.again(group, 0);
      return;
    }
    const { drafts, log } = this.parts;
    log.info({ job: group[0]?.job.id, batches: group.length }, "computed batches are not claimed: they would not pay");
    for (const draft of group) {
      drafts.setAside(draft);
      draft.end();
    }
  }

  /** Keeps how a batch that was run before it was claimed ended. */
  remember(job: JobView, outcome: "won" | "lost"): void {
    const recent = this.parts.preparer.known(job)?.recent;
    recent?.push(outcome);
    if (recent !== undefined && recent.length > REMEMBERED) recent.shift();
  }

  /**
   * Others were faster with the budget, or with slots of which the view does not know that yet. What is computed stays so, and is
   * sent again when something has happened to the job.
   */
  #late(job: JobView, group: readonly Draft[], error: ContractError): void {
    // Markets that claim all or nothing do not say which batch is too much.
    const last = isContractError(error, "BudgetTooSmall") && group.findLast(({ batch }) => !isReserved(job, batch));
    const late = last ? [last] : group;
    this.parts.log.debug({ job: job.id, batches: late.length, why: error.message }, "computed batches wait");
    this.again(group, 0);
    for (const draft of late) draft.retry(steadyNow() + WAIT_MS, true);
  }

  #missed(draft: Draft, error: unknown): void {
    draft.misses++;
    const over = draft.held !== undefined || draft.misses >= MAX_MISSES;
    if (over) this.#giveUp(draft, describeError(error).message);
    else this.again([draft], this.parts.client.pollingMs * 2);
  }

  #giveUp(draft: Draft, why: string): void {
    if (draft.held === undefined) this.lost(draft, why);
    else if (draft.can("drop")) draft.drop(why);
    else draft.end(); // It is its release that the chain refuses.
  }
}
