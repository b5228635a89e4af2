import { describeError } from "@conun/sdk";
import { canBeJoined } from "@conun/sdk/protocol";
import type { NotedClaims } from "../../chain/noted-claims.ts";
import { Component } from "../../component.ts";
import { steadyNow } from "../../steady-time.ts";
import { freeSlot } from "../../strategy/pick.ts";
import type { Shared } from "../service.ts";
import { claimsSharedBatches } from "./claim-risk.ts";
import type { Committer } from "./committer.ts";
import type { Draft } from "./draft.ts";
import type { Preparer } from "./preparer.ts";
import type { Profit } from "./profit.ts";

const RETRY_MS = 3_000;

interface LateClaimsParts extends Pick<Shared, "account" | "config" | "drafts" | "draws" | "log" | "wake"> {
  readonly claims: Pick<NotedClaims, "add">;
  readonly committer: Pick<Committer, "claim">;
  readonly preparer: Pick<Preparer, "known" | "longSeconds" | "paceOf">;
  readonly profit: Pick<Profit, "isWorth">;
}

/**
 * Claims the audit or replica slot of a long batch that was running here, unclaimed, when another worker committed to it. The slot
 * would close before the run ends, and the other result would stand unchecked.
 */
export class LateClaims extends Component<LateClaimsParts> {
  /** In steady time. */
  readonly #notBefore = new WeakMap<Draft, number>();

  async send(): Promise<void> {
    const { config, drafts } = this.parts;
    if (!claimsSharedBatches(config)) return;
    for (const draft of drafts.all) if (this.#isDue(draft)) await this.#claim(draft);
  }

  #isDue(draft: Draft): boolean {
    const { job, batch, stage, held, awaitsClaim } = draft;
    if (stage !== "running" || held !== undefined || awaitsClaim) return false;
    const view = job.batches.get(batch);
    if (view === undefined || !canBeJoined(view)) return false;
    return this.#runsLong(draft) && steadyNow() >= (this.#notBefore.get(draft) ?? 0);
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

  async #claim(draft: Draft): Promise<void> {
    const { account, claims, committer, draws, log, profit, wake } = this.parts;
    const { job, batch } = draft;
    const self = account.for(job.spec)?.self;
    if (self === undefined) return;
    const worth = (stepPrice: bigint): boolean => profit.isWorth(job, stepPrice);
    const chances = { ...(await draws.chances(job, self)), worth };
    const free = freeSlot(job, job.batches.get(batch), batch, self, chances);
    if (typeof free === "string" || !this.#isDue(draft)) return;
    claims.add([{ job: job.id, batch, slot: free.slot, allotment: self.allotmentId }]);
    draft.awaitsClaim = true;
    void committer
      .claim(job, [draft], [free], () => undefined)
      .catch((error: unknown) => {
        log.info({ job: job.id, batch: `${batch}`, error: describeError(error) }, "a running batch was not claimed");
      })
      .finally(() => {
        draft.awaitsClaim = false;
        this.#notBefore.set(draft, steadyNow() + RETRY_MS);
        wake();
      });
  }
}
