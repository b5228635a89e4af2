import { batchRange } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { Shared } from "../../services/service.ts";
import type { PreparedJob, Preparer } from "../../services/work/preparer.ts";
import { turnaroundSeconds } from "./check-rules.ts";
import { isDelegableJob } from "./delegation.ts";
import type { PublicPolicy } from "./public-policy.ts";

interface OwnWorkLimitParts extends Pick<Shared, "drafts"> {
  readonly policy: Pick<PublicPolicy, "cores" | "ownCores" | "serves">;
  readonly preparer: Pick<Preparer, "known">;
}

/** Keeps a coordinator from counting its public nodes' cores for work that they cannot have. */
export class OwnWorkLimit extends Component<OwnWorkLimitParts> {
  /** How many more batches of a job may be taken. */
  batches(prepared: PreparedJob): number {
    const { drafts, policy, preparer } = this.parts;
    const cores = policy.ownCores;
    if (policy.cores <= cores || !this.#isOwn(prepared)) return Number.POSITIVE_INFINITY;
    const inHand = drafts.unfinished(({ job }) => this.#isOwn(preparer.known(job)));
    return Math.max(0, Math.ceil((cores - inHand) / batchRange(prepared.job.spec, 0n).count));
  }

  /** Seconds that a task of a job takes on public nodes; 0 if they would not get it. */
  delegatedSeconds(prepared: PreparedJob): number {
    return this.#isOwn(prepared) ? 0 : turnaroundSeconds(prepared.taskSeconds, prepared.job.spec.commitTimeout);
  }

  #isOwn(prepared: PreparedJob | undefined): boolean {
    if (prepared === undefined) return false;
    const { spec } = prepared.job;
    return !isDelegableJob(spec, prepared.material) || !this.parts.policy.serves(spec);
  }
}
