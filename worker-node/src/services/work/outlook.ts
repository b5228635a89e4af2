import { batchCount, type Hex } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { freeSlot } from "../../strategy/pick.ts";
import type { RefusalReason } from "../../strategy/refusal.ts";
import { rivalsIn, turnsOf } from "../../strategy/turns.ts";
import { isReserved, type JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Preparer } from "./preparer.ts";

/** What a worker will do about a batch that nobody holds. */
export interface Outlook {
  /** `in-hand`: it computes it, or is about to claim it; `next`: as soon as it has room. Else what is in the way. */
  readonly why: RefusalReason | "in-hand" | "next";
  /** When it looks at it again at the latest, in Unix milliseconds; infinite: not by itself. */
  readonly at: number;
}

/** Batches of a job that are told of, at most. */
const MOST = 10_000;
/** Milliseconds after which everything is looked at anew. */
const ROUND_MS = 1_000;
/** What only the owner, the requester or others change. */
const LASTING: ReadonlySet<RefusalReason> = new Set<RefusalReason>([
  ...(["job-closed", "posting-over", "spec-unknown", "no-spare-replica", "resolver-void", "all-done"] as const),
  ...(["requester-refused", "requester-not-accepted", "program-refused", "program-not-accepted"] as const),
  ...(["resolver-not-accepted", "window-too-long", "no-resolver-stake", "no-stake", "bond-too-high"] as const),
  ...(["memory-too-large", "output-too-large", "too-cheap", "barred", "owner-in-batch", "program-invalid"] as const),
  ...(["not-in-pool", "pool-not-accepted", "excluded", "containers-off"] as const),
  ...(["not-deterministic", "resources-lacking", "job-stopped", "draining"] as const),
]);

/** Answers for each batch that nobody holds whether this worker will take it, and when. */
export class Outlooks extends Component<
  Pick<Shared, "account" | "client" | "drafts" | "draws" | "follower" | "market" | "refusals"> & {
    readonly preparer: Preparer;
  }
> {
  of(id: Hex): ReadonlyMap<bigint, Outlook> {
    const { market, refusals } = this.parts;
    const job = market.job(id);
    const found = new Map<bigint, Outlook>();
    if (job === undefined) return found;
    const refused = refusals.jobs.find((one) => one.job === id)?.reason;
    const count = batchCount(job.spec);
    for (let batch = 0n; batch < count && found.size < MOST; batch++) {
      if (!isReserved(job, batch)) found.set(batch, this.#about(job, batch, refused));
    }
    return found;
  }

  #about(job: JobView, batch: bigint, refused: RefusalReason | undefined): Outlook {
    const { account, client, drafts, draws, follower, market, preparer } = this.parts;
    const now = steadyNow();
    const because = (why: RefusalReason): Outlook => ({ why, at: LASTING.has(why) ? Infinity : now + ROUND_MS });
    const draft = drafts.find(job.id, batch);
    if (draft !== undefined) return { why: "in-hand", at: Math.max(now, draft.notBefore) };
    const self = account.for(job.spec)?.self;
    if (self === undefined) return because("no-stake");
    const free = freeSlot(job, job.batches.get(batch), batch, self, draws.prospects(job, self));
    if (typeof free === "string") return because(free);
    const aside = drafts.asideUntil(job, batch);
    if (aside !== undefined) return { why: "set-aside", at: aside };
    if (refused !== undefined) return because(refused);
    const turn = turnsOf(job, self.operator, rivalsIn(job, market.atWork))(batch);
    const { idleSince = now, short } = preparer.known(job) ?? {};
    if (short !== undefined && short.until > now) return { why: "budget-short", at: short.until };
    const due = idleSince + turn * follower.pace.turnMs(client.pollingMs);
    return due > now ? { why: "others-first", at: due } : { why: "next", at: now + ROUND_MS };
  }
}
