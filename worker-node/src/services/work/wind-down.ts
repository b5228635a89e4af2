import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { intentSince } from "../../idle/intent.ts";
import { batchSeconds } from "../../strategy/timing.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";
import { expectedSeconds } from "./claim-risk.ts";
import type { Draft } from "./draft.ts";
import type { Preparer } from "./preparer.ts";

/** The turns in which a finished batch is stored, committed to and revealed. */
const PUBLISHING_TURNS = 3;

/** Decides what becomes of the batches in hand when the machine is to be switched off. */
export class WindDown
  extends Component<
    Pick<Shared, "computer" | "config" | "dataDir" | "drafts" | "gate" | "log" | "startedAt"> & {
      readonly containers: { hasCheckpoint(job: JobView, batch: bigint): boolean };
      readonly preparer: Pick<Preparer, "known" | "longSeconds">;
    }
  >
  implements Service
{
  #isFinishing = false;
  /** The batches that have run on during the stop because of a checkpoint. A task that ends deletes its own. */
  readonly #checkpointed = new WeakSet<Draft>();

  /** Whether `conun-worker finish` has asked the worker to take no new work. */
  get isFinishing(): boolean {
    return this.#isFinishing;
  }

  round(): void {
    const { dataDir, drafts, gate, log, startedAt } = this.parts;
    const isFinishing = intentSince(dataDir, "finish") >= startedAt;
    if (isFinishing !== this.#isFinishing)
      log.info(isFinishing ? "finishing: no new work is taken" : "taking work again");
    this.#isFinishing = isFinishing;
    if (!isFinishing) return;
    for (const draft of drafts.all) {
      const isStuck = draft.stage === "running" ? gate.hold !== undefined : draft.waitsForJob;
      if (isStuck && draft.held === undefined && draft.can("drop")) draft.drop("the worker is finishing");
    }
  }

  /** Whether a claim outlasts a stop because its work can resume: whoever hands a batch back may not claim it again. */
  keeps({ job, batch, held, stage }: Draft): boolean {
    return held !== undefined && stage === "running" && this.parts.containers.hasCheckpoint(job, batch);
  }

  /**
   * While the worker stops: drops what is not claimed, and gives back the batches whose results would not be revealed in time.
   * A release costs at most a quarter of what an expired claim does, and an unrevealed commitment the whole bond.
   *
   * @param seconds Left to compute and commit.
   * @param secondsToExit Left until the worker exits.
   */
  handBack(seconds: number, secondsToExit: number): void {
    const { config, dataDir, drafts, preparer, startedAt } = this.parts;
    // A coordinator is replaced by its standby or comes back, and its nodes go on.
    const keepsClaims = config.fleet.enabled || intentSince(dataDir, "restart") >= startedAt;
    for (const draft of drafts.all) {
      if (draft.stage !== "running" && draft.stage !== "computed") continue;
      const isAwaited = draft.held !== undefined;
      const canResume = this.keeps(draft);
      if (canResume) this.#checkpointed.add(draft);
      const canPublish = this.#checkpointed.has(draft) && secondsToExit > PUBLISHING_TURNS * preparer.longSeconds;
      if (!isAwaited || !(keepsClaims || canResume || canPublish || this.#endsWithin(draft, seconds)))
        draft.drop("the worker stops");
    }
  }

  #endsWithin({ job, batch, stage, tasks, started, done, lastStartedAt }: Draft, seconds: number): boolean {
    const { computer, preparer } = this.parts;
    const view = job.batches.get(batch);
    // Nobody can reveal before the other workers of a batch have committed.
    if (seconds <= 0 || (view !== undefined && view.committed + 1 < view.slots)) return false;
    if (stage === "computed") return true;
    const prepared = preparer.known(job);
    if (prepared === undefined) return false;
    const each = expectedSeconds(prepared);
    const spent = started > done ? Math.min(each, (steadyNow() - lastStartedAt) / 1000) : 0;
    return batchSeconds(tasks - done, each, computer.cores) - spent <= seconds;
  }
}
