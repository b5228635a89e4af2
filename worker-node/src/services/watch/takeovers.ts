import type { Hex } from "@conun/sdk";
import { decodeExtension, lastAttempt } from "@conun/sdk/protocol";
import type { ResultLeaf } from "@conun/vm";
import { Component } from "../../component.ts";
import { batchKey } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";
import type { DraftResult } from "../work/draft.ts";

type Leaves = Promise<readonly ResultLeaf[] | undefined>;

interface Kept {
  readonly job: Hex;
  readonly batch: bigint;
  readonly result: DraftResult;
  /** Read as soon as the takeover is seen: the outputs may be removed with a commitment that came too late. */
  leaves?: Leaves;
  differs?: true;
}

interface TakeoversParts extends Pick<Shared, "bundles" | "drafts" | "market"> {
  /** Has a batch verified. */
  readonly onDiffers: (job: Hex, batch: bigint) => void;
}

/** Compares the result of a backup that took a batch over with the one that this worker has computed for it. */
export class Takeovers extends Component<TakeoversParts> implements Service {
  readonly #kept = new Map<string, Kept>();

  round(): void {
    const { drafts } = this.parts;
    for (const { job, batch, result } of drafts.all) {
      if (result === undefined || decodeExtension(job.spec).backupDelay === 0) continue;
      const key = batchKey(job.id, batch);
      if (this.#kept.get(key)?.result !== result) this.#kept.set(key, { job: job.id, batch, result });
    }
    for (const [key, kept] of this.#kept) if (!this.#follow(kept)) this.#kept.delete(key);
  }

  /** This worker's leaves of a batch whose takeover revealed another result; else undefined. */
  contradicting(job: Hex, batch: bigint): Leaves | undefined {
    const kept = this.#kept.get(batchKey(job, batch));
    return kept?.differs && kept.leaves;
  }

  /** Whether a takeover in a job is still to be compared or refuted. */
  concerns(job: Hex): boolean {
    return [...this.#kept.values()].some((kept) => kept.job === job);
  }

  /** @returns Whether the result is still needed. */
  #follow(kept: Kept): boolean {
    const { bundles, drafts, market, onDiffers } = this.parts;
    const job = market.job(kept.job);
    const view = job?.batches.get(kept.batch);
    const holder = view && lastAttempt(view, 0);
    if (holder?.status === "claimed") return true;
    const isShown = holder?.status === "revealed";
    if (holder === undefined || (holder.status !== "committed" && !isShown)) {
      return drafts.find(kept.job, kept.batch) !== undefined;
    }
    if (holder.turn === 0 || job?.mine.has(kept.batch)) return false;
    const { resultRoot, totalSteps, bundle } = kept.result;
    if (holder.resultRoot === resultRoot && holder.totalSteps === totalSteps) return false;
    kept.leaves ??= bundles.leaves(bundle).catch(() => undefined);
    if (isShown && !kept.differs) {
      kept.differs = true;
      onDiffers(kept.job, kept.batch);
    }
    return true;
  }
}
