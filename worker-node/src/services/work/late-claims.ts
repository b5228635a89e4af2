import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { canBeJoined } from "@conun/sdk/protocol";
import type { NotedClaims } from "../../chain/noted-claims.ts";
import { Component } from "../../component.ts";
import { freeSlot } from "../../strategy/pick.ts";
import { AT_ONCE } from "../../strategy/reckoning.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { BatchChoice } from "./batch-choice.ts";
import { claimsSharedBatches } from "./claim-risk.ts";
import type { Committer } from "./committer.ts";
import type { Draft } from "./draft.ts";
import type { Preparer } from "./preparer.ts";
import type { Profit } from "./profit.ts";

const RETRY_MS = 3_000;

interface LateClaimsParts extends Pick<Shared, "account" | "config" | "drafts" | "draws" | "log" | "wake"> {
  readonly batches: Pick<BatchChoice, "claimable">;
  readonly claims: Pick<NotedClaims, "add">;
  readonly committer: Pick<Committer, "claim">;
  readonly preparer: Pick<Preparer, "known" | "longSeconds" | "paceOf">;
  readonly profit: Pick<Profit, "isWorth">;
}

/** Claims long batches that have started here without a claim, where waiting for their results would lose them. */
export class LateClaims extends Component<LateClaimsParts> {
  /** In steady time. */
  readonly #notBefore = new WeakMap<Draft, number>();

  async send(): Promise<void> {
    const unclaimed = this.parts.drafts.all.filter((draft) => this.#mayClaim(draft));
    for (const [job, drafts] of Map.groupBy(unclaimed, (draft) => draft.job)) {
      for (const draft of drafts) if (this.#isClosing(draft)) await this.#claim(job, [draft]);
      const untouched = drafts.filter(({ batch }) => !job.batches.has(batch));
      if (this.#claimsUntouched(job, untouched.length)) await this.#claim(job, untouched);
    }
  }

  #mayClaim(draft: Draft): boolean {
    return draft.isUnclaimed && steadyNow() >= (this.#notBefore.get(draft) ?? 0);
  }

  /** Another worker has committed. The audit or replica slot would close before the run ends, and leave that result unchecked. */
  #isClosing(draft: Draft): boolean {
    const view = draft.job.batches.get(draft.batch);
    return claimsSharedBatches(this.parts.config) && view !== undefined && canBeJoined(view) && this.#runsLong(draft);
  }

  /**
   * A public coordinator can claim few batches until it has timed a task. The others then wait for checks for as long as several
   * tasks take, and other workers would compute them again.
   */
  #claimsUntouched(job: JobView, count: number): boolean {
    const { batches, config, preparer } = this.parts;
    const prepared = config.public?.enabled && count > 0 ? preparer.known(job) : undefined;
    return (
      prepared !== undefined && preparer.paceOf(prepared).mode === "claim-first" && batches.claimable(prepared) >= count
    );
  }

  #runsLong({ job, isLong, startedAt }: Draft): boolean {
    const { preparer } = this.parts;
    if (startedAt === undefined) return false;
    if (isLong) return true;
    // A forger that reveals too few steps makes the other batches of its job seem short.
    const prepared = preparer.known(job);
    if (prepared?.timing !== "revealed" || preparer.paceOf(prepared).seconds > preparer.longSeconds) return false;
    return steadyNow() - startedAt > preparer.longSeconds * 1000;
  }

  async #claim(job: JobView, due: readonly Draft[]): Promise<void> {
    const { account, claims, committer, draws, log, profit, wake } = this.parts;
    const self = account.for(job.spec)?.self;
    if (self === undefined) return;
    const worth = (stepPrice: bigint): boolean => profit.isWorth(job, stepPrice);
    const chances = { ...(await draws.chances(job, self)), worth };
    const slots = due
      .filter((draft) => this.#mayClaim(draft))
      .map(({ batch }) => freeSlot(job, job.batches.get(batch), batch, self, chances))
      .filter((free) => typeof free !== "string")
      .slice(0, AT_ONCE);
    if (slots.length === 0) return;
    const group = due.filter((draft) => slots.some(({ batch }) => batch === draft.batch));
    claims.add(slots.map(({ batch, slot }) => ({ job: job.id, batch, slot, allotment: self.allotmentId })));
    for (const draft of group) draft.awaitsClaim = true;
    void committer
      .claim(job, group, slots, () => undefined)
      .catch((error: unknown) => {
        const batch = group.map((draft) => draft.batch).join(", ");
        log.info({ job: job.id, batch, error: describeError(error) }, "a running batch was not claimed");
      })
      .finally(() => {
        for (const draft of group) {
          draft.awaitsClaim = false;
          this.#notBefore.set(draft, steadyNow() + RETRY_MS);
        }
        wake();
      });
  }
}
