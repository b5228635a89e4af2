import { describeError, type Hex } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import type { Commitment } from "../../store/journal.ts";
import type { Service, Shared } from "../service.ts";

/** Between two looks. A result is checked at the second look after its reveal, when the storage has seen that too. */
const LOOK_MS = 2_000;

/**
 * An open network's full validator may delete outputs until their reveal names them, also after its receipt. This finds such
 * outputs, and marks them as not stored, so that they are uploaded again.
 */
export class EvictedOutputs
  extends Component<Pick<Shared, "journal" | "log" | "market" | "signal" | "storages">>
  implements Service
{
  /** By assignment: whether its outputs were checked after its reveal. */
  #revealed = new Map<Hex, boolean>();
  #lookAt = 0;

  round(): void {
    if (steadyNow() < this.#lookAt) return;
    const revealed = this.parts.journal.all().filter((entry) => this.#isRevealed(entry));
    const due = revealed.filter(({ assignment, stored }) => stored && this.#revealed.get(assignment) === false);
    this.#revealed = new Map(revealed.map(({ assignment }) => [assignment, this.#revealed.get(assignment) ?? false]));
    this.#lookAt = Number.POSITIVE_INFINITY;
    // The first place of a manifest URI is the one that took the outputs.
    const byPlace = Map.groupBy(due, ({ hint = "" }) => hint.split(" ")[1] ?? "");
    void Promise.all([...byPlace].map(([url, entries]) => this.#check(url, entries))).then(() => {
      this.#lookAt = steadyNow() + LOOK_MS;
    });
  }

  #isRevealed({ job, batch, slot, turn }: Commitment): boolean {
    const view = this.parts.market.job(job)?.batches.get(batch);
    const attempt = view && lastAttempt(view, slot);
    return attempt?.turn === turn && (attempt.status === "revealed" || attempt.status === "paid");
  }

  async #check(url: string, entries: readonly Commitment[]): Promise<void> {
    const { journal, log, signal, storages } = this.parts;
    try {
      const isEvicting = await storages.isEvicting(url, signal);
      for (const { assignment, batch, hint = "", job } of entries) {
        if (isEvicting && !(await storages.has(url, hint.split(" ")[0] as string, signal))) {
          log.warn({ job, batch: `${batch}`, url }, "the storage has deleted outputs; uploading them again");
          journal.lost(assignment);
        }
        this.#revealed.set(assignment, true);
      }
    } catch (error) {
      if (!signal.aborted) log.debug({ url, error: describeError(error) }, "stored outputs could not be checked");
    }
  }
}
