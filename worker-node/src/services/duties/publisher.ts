import { setTimeout as sleep } from "node:timers/promises";
import { keeperOf } from "@conun/sdk/protocol";
import PQueue from "p-queue";
import { Component } from "../../component.ts";
import { unaskedHint } from "../../runtime/storage.ts";
import type { Commitment } from "../../store/journal.ts";
import { outputsKeptUntil } from "../../strategy/output-retention.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { BatchRunner } from "../work/batch-runner.ts";

const UPLOADS_AT_ONCE = 4;
/** Milliseconds that the places of a job with a keeper have to say where outputs will be. */
const PLACING_MS = 1_000;

/** Hands out the outputs of results that were committed to. */
export class Publisher extends Component<
  Pick<Shared, "bundles" | "client" | "clock" | "journal" | "log" | "signal" | "storages"> & {
    readonly runner: BatchRunner;
    readonly labels?:
      | { attach(uri: string, result: Pick<Commitment, "batch" | "job" | "resultRoot">): string }
      | undefined;
  }
> {
  readonly #uploads = new PQueue({ concurrency: UPLOADS_AT_ONCE });

  /**
   * Outputs of a result that is not known to have a quorum are stored nowhere: the hint says where they will be. A keeper
   * that is silent, or takes none, keeps nobody from revealing.
   */
  async place(job: JobView, entry: Commitment): Promise<void> {
    const { journal, signal, storages } = this.parts;
    const bytes = await this.outputs(job, entry);
    const places = storages.placesOf(job);
    const hints = [storages.hintFor(bytes, job.id, places)];
    if (keeperOf(job.spec) !== undefined) {
      hints.push(sleep(PLACING_MS, undefined, { signal }).then(() => unaskedHint(bytes, places)));
    }
    const hint = await Promise.any(hints).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
    if (!journal.find(entry.assignment)?.stored) journal.placed(entry.assignment, this.#labelled(hint, entry));
  }

  async publish(job: JobView, entry: Commitment): Promise<void> {
    const { client, clock, journal, signal, storages } = this.parts;
    await this.#uploads.add(async () => {
      const bytes = await this.outputs(job, entry);
      const until = outputsKeptUntil(job.spec, clock.now());
      const { chainId, deployment, signer } = client;
      const { slot, turn } = entry;
      const assignment = { chainId, market: deployment.market, jobId: job.id, batch: Number(entry.batch), slot, turn };
      const push = signer && { ...assignment, signer, signal };
      const hint = await storages.publish(bytes, storages.placesOf(job), { until, signal, push });
      journal.published(entry.assignment, this.#labelled(hint, entry));
    });
  }

  #labelled(hint: string, entry: Commitment): string {
    return this.parts.labels?.attach(hint, entry) ?? hint;
  }

  /** The bundle of a result, from the disk or computed again. */
  async outputs(job: JobView, entry: Commitment): Promise<Uint8Array> {
    const { bundles, log, runner } = this.parts;
    const kept = await bundles.get(entry.bundle);
    if (kept !== undefined) return kept;
    log.warn({ job: job.id, batch: `${entry.batch}` }, "the outputs are not on disk; computing them again");
    await runner.rebuild(job, entry);
    const again = await bundles.get(entry.bundle);
    if (again === undefined) throw new Error("the outputs could not be made again");
    return again;
  }
}
