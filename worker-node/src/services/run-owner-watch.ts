import { type Address, describeError } from "@conun/sdk";
import { backoffDelay, steadyNow } from "@conun/sdk/internal";
import { isProvable } from "@conun/sdk/protocol";
import { runOwnerOf } from "../chain/run-owners.ts";
import { Component } from "../component.ts";
import { needsRunOwner } from "../strategy/policy.ts";
import type { JobView } from "../strategy/view.ts";
import type { Service, Shared } from "./service.ts";

/** Manifests that are fetched at a time. */
const AT_ONCE = 16;
/** The wait after a first failure. It doubles each time. */
const RETRY_MS = 5_000;

interface RunOwnerWatchParts
  extends Pick<
    Shared,
    "client" | "config" | "log" | "market" | "policy" | "signal" | "storages" | "timeoutMs" | "wake"
  > {}

/** Notes in the market view which jobs continue a long run of a requester that the configuration names. */
export class RunOwnerWatch extends Component<RunOwnerWatchParts> implements Service {
  /** By the account of a run. */
  readonly #owners = new Map<Address, string>();
  readonly #lookups = new WeakMap<JobView, { readonly failures: number; readonly notBefore: number }>();
  #running = 0;

  round(): void {
    const { config, market, policy } = this.parts;
    const watched = config.watch.enabled ? config.watch.requesters : [];
    const mayBeWatched = ({ spec }: JobView): boolean =>
      watched.length > 0 && isProvable(spec) && !watched.includes(spec.requester.toLowerCase());
    for (const job of market.jobs) {
      const runOwner = this.#owners.get(job.spec.requester);
      if (runOwner !== undefined) market.annotate(job.id, { runOwner });
      if (job.runOwner !== undefined || !(needsRunOwner(job, policy) || mayBeWatched(job))) continue;
      if (this.#running < AT_ONCE && steadyNow() >= (this.#lookups.get(job)?.notBefore ?? 0)) void this.#lookUp(job);
    }
  }

  async #lookUp(job: JobView): Promise<void> {
    const { log, market, signal, wake } = this.parts;
    const failures = this.#lookups.get(job)?.failures ?? 0;
    this.#lookups.set(job, { failures, notBefore: Number.POSITIVE_INFINITY });
    this.#running++;
    try {
      const runOwner = await runOwnerOf(job, this.parts);
      if (runOwner !== null) this.#owners.set(job.spec.requester, runOwner);
      market.annotate(job.id, { runOwner });
      this.#lookups.delete(job);
      wake();
    } catch (error) {
      this.#lookups.set(job, { failures: failures + 1, notBefore: steadyNow() + backoffDelay(failures, RETRY_MS) });
      if (!signal.aborted) log.debug({ job: job.id, error: describeError(error) }, "a job's run could not be read");
    } finally {
      this.#running--;
    }
  }
}
