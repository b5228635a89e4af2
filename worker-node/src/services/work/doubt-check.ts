import { describeError, type Hex } from "@conun/sdk";
import type { AssignmentState } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import type { Soundness } from "../../runtime/self-test/soundness.ts";
import type { Commitment } from "../../store/journal.ts";
import type { JobView } from "../../strategy/view.ts";
import { type WrongResult, wrongResultOf, wrongText } from "../../strategy/wrong-result.ts";
import type { Service, Shared } from "../service.ts";
import type { BatchRunner } from "./batch-runner.ts";
import type { Doubts } from "./doubts.ts";
import { isDeterministic, type Preparer } from "./preparer.ts";

interface DoubtCheckParts extends Pick<Shared, "drafts" | "journal" | "log" | "market" | "signal" | "wake"> {
  readonly doubts: Doubts;
  readonly preparer: Preparer;
  readonly runner: BatchRunner;
  readonly soundness: Pick<Soundness, "hold">;
}

const RETRY_MS = 2_000;

/**
 * Has results computed again that rest on the word of a machine that was found wrong: before they are committed to, and where
 * that has happened and they were not shown yet.
 */
export class DoubtCheck extends Component<DoubtCheckParts> implements Service {
  /** By bundle: steady time before which it is not computed again; infinite while it is. */
  readonly #notBefore = new Map<string, number>();
  #wrong: ReadonlyMap<Hex, WrongResult> = new Map();

  /** Results on chain that are known to be wrong, as of the last round. */
  get wrong(): readonly WrongResult[] {
    return [...this.#wrong.values()];
  }

  round(): void {
    // First: computing a draft again replaces what is known of who computed its batch.
    this.#lookAtJournal();
    const { doubts, drafts, preparer, runner } = this.parts;
    for (const draft of drafts.all) {
      const { job, batch, result, stage } = draft;
      if (stage !== "computed" || result === undefined || !doubts.has(job.id, batch, result.bundle)) continue;
      const prepared = preparer.known(job);
      if (prepared === undefined) draft.drop("a machine that computed it gave wrong answers");
      else void runner.run(draft, prepared);
    }
  }

  #lookAtJournal(): void {
    const { doubts, journal, log, market, soundness } = this.parts;
    const wrong = new Map<Hex, WrongResult>();
    for (const entry of journal.all()) {
      const { assignment, batch, bundle } = entry;
      const job = market.job(entry.job);
      if (job === undefined) continue;
      const status = statusOf(job, entry);
      const isUnshown = status === undefined || status === "committed";
      if (isUnshown && doubts.findingOf(bundle) === undefined && doubts.has(job.id, batch, bundle)) {
        doubts.note(bundle, "doubted");
      }
      if (status !== "committed" && status !== "revealed") continue;
      const finding = doubts.findingOf(bundle);
      if (finding === "doubted" && soundness.hold === undefined) void this.#again(job, entry);
      if (finding !== "wrong") continue;
      const result = wrongResultOf(job, entry);
      if (!this.#wrong.has(assignment)) log.error({ ...result, hint: wrongText(result) }, "a result of ours is wrong");
      wrong.set(assignment, result);
    }
    this.#wrong = wrong;
  }

  async #again(job: JobView, { batch, bundle, resultRoot }: Commitment): Promise<void> {
    const { doubts, log, preparer, runner, signal, wake } = this.parts;
    const prepared = preparer.known(job);
    if (prepared !== undefined && !isDeterministic(prepared)) return;
    if (steadyNow() < (this.#notBefore.get(bundle) ?? 0)) return;
    this.#notBefore.set(bundle, Number.POSITIVE_INFINITY);
    const facts = { job: job.id, batch: `${batch}` };
    try {
      const isRight = (await runner.again(job, batch)).resultRoot === resultRoot;
      doubts.note(bundle, isRight ? "right" : "wrong");
      if (isRight) log.info(facts, "a suspect result was computed again: it is correct");
      this.#notBefore.delete(bundle);
      wake();
    } catch (error) {
      if (!signal.aborted)
        log.debug({ ...facts, error: describeError(error) }, "a suspect result could not be checked yet");
      this.#notBefore.set(bundle, steadyNow() + RETRY_MS);
    }
  }
}

/** How a commitment stands on chain; undefined if it is not there. */
function statusOf(job: JobView, { batch, slot, commitment }: Commitment): AssignmentState["status"] | undefined {
  const view = job.batches.get(batch);
  const attempt = view && lastAttempt(view, slot);
  return attempt?.commitment === commitment ? attempt.status : undefined;
}
