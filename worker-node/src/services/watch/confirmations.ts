import { isDeepStrictEqual } from "node:util";
import { describeError, type Hex } from "@conun/sdk";
import { type MarketEvent, mayHaveSegments } from "@conun/sdk/internal";
import { readCheckedResults } from "@conun/sdk/internal/node";
import { lastAttempt } from "@conun/sdk/protocol";
import { type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { Component } from "../../component.ts";
import type { Parts } from "../../runtime/library.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";
import type { Preparer } from "../work/preparer.ts";

/** Results that one confirmation is compared with at most. */
const MAX_COMPARED = 16;

type Reveal = Extract<MarketEvent, { name: "ResultRevealed" }>;

interface ConfirmationsParts
  extends Pick<Shared, "library" | "log" | "market" | "results" | "signal" | "storages" | "wake"> {
  readonly preparer: Pick<Preparer, "known">;
  /** Has a batch verified. */
  readonly onDiffers: (job: Hex, batch: bigint) => void;
}

/** Compares a segment of a long task that this worker has confirmed with the results of the workers before it. */
export class Confirmations extends Component<ConfirmationsParts> implements Service {
  readonly #contradicted = new Map<string, { readonly job: Hex; readonly leaf: ResultLeaf }>();

  see(events: readonly MarketEvent[]): void {
    const { log, market, signal } = this.parts;
    for (const event of events) {
      if (event.name !== "ResultRevealed") continue;
      const job = market.job(event.jobId);
      if (job?.mine.get(event.batch) !== event.slot || !mayHaveSegments(job.spec)) continue;
      this.#compare(job, event).catch((error: unknown) => {
        if (!signal.aborted)
          log.warn({ job: job.id, error: describeError(error) }, "a confirmation could not be compared");
      });
    }
  }

  round(): void {
    for (const [key, { job }] of this.#contradicted) {
      if (this.parts.market.job(job) === undefined) this.#contradicted.delete(key);
    }
  }

  /** This worker's leaves for a batch that it has computed in another job, with another result; else undefined. */
  contradicting(job: Hex, batch: bigint): Promise<readonly ResultLeaf[]> | undefined {
    const found = this.#contradicted.get(batchKey(job, batch));
    return found && Promise.resolve([found.leaf]);
  }

  async #compare(job: JobView, reveal: Reveal): Promise<void> {
    const { library, market, onDiffers, preparer, results, signal, storages, wake } = this.parts;
    const parts = preparer.known(job)?.material ?? (await library.parts(job, signal));
    const { manifest, providers } = parts;
    // A confirmation excludes the workers that it checks.
    if (manifest.exclude === undefined) return;
    const [own] = (await results.leaves(reveal)) ?? [];
    if (own === undefined) return;
    const storage = storages.reader(providers);
    const checked = await readCheckedResults(manifest, own.taskIndex, { storage, providers }, signal);
    for (const { jobId, task } of checked.slice(0, MAX_COMPARED)) {
      const other = market.job(jobId);
      const batch = other?.batches.get(BigInt(task));
      if (other === undefined || batch === undefined) continue;
      const leaf = { ...own, taskIndex: task };
      const theirs = lastAttempt(batch, 0);
      if (theirs?.status !== "revealed" || theirs.resultRoot === toHex(resultTree([leaf]).root)) continue;
      // Otherwise a requester could make this worker lose a challenge against a correct result.
      if (!isDeepStrictEqual(await this.#workOf(other, task), await this.#workOf(job, own.taskIndex, parts))) continue;
      this.#contradicted.set(batchKey(jobId, batch.batch), { job: jobId, leaf });
      onDiffers(jobId, batch.batch);
      wake();
    }
  }

  /** Everything that the result of a task depends on. */
  async #workOf(job: JobView, task: number, known?: Parts): Promise<unknown> {
    const { library, signal } = this.parts;
    const { reader } = known ?? (await library.parts(job, signal));
    const { programId, limits, batchSize } = job.spec;
    return { programId, limits, batchSize, input: toHex((await reader.proof(task, { signal })).inputRoot) };
  }
}
