import { type Address, describeError, type JobId } from "@conun/sdk";
import { readRunRecord } from "@conun/sdk/internal/node";
import { isProvable } from "@conun/sdk/protocol";
import { fetchJobManifest, parseHint } from "@conun/sdk/storage";
import { Component } from "../../component.ts";
import { steadyNow } from "../../steady-time.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";

/** Manifests that are fetched at a time. */
const AT_ONCE = 16;
/** The wait after a first failure. It doubles each time. */
const RETRY_MS = 5_000;
/** A later job of a long run names the run's first job in its description. */
const JOB_ID = /0x[0-9a-f]{64}/;

interface WatchedRequestersParts
  extends Pick<Shared, "client" | "config" | "log" | "market" | "signal" | "storages" | "timeoutMs"> {
  /** Called for each job of an account that is watched from now on. */
  readonly onFound: (job: JobView) => void;
}

/** The accounts of `watch.requesters`, and those that these have named on chain to post the segments of their long runs. */
export class WatchedRequesters extends Component<WatchedRequestersParts> implements Service {
  /** In lower case. */
  #all: readonly string[] = this.parts.config.watch.requesters;
  readonly #lookups = new WeakMap<JobView, { readonly failures: number; readonly notBefore: number }>();
  #running = 0;

  get all(): readonly string[] {
    return this.#all;
  }

  includes(account: Address): boolean {
    return this.#all.includes(account.toLowerCase());
  }

  round(): void {
    const { config, market } = this.parts;
    if (!config.watch.enabled || this.#all.length === 0) return;
    for (const job of market.jobs) {
      if (this.#running >= AT_ONCE) return;
      const isDue = steadyNow() >= (this.#lookups.get(job)?.notBefore ?? 0);
      if (isDue && isProvable(job.spec) && !this.includes(job.spec.requester)) void this.#lookUp(job);
    }
  }

  async #lookUp(job: JobView): Promise<void> {
    const { log, market, onFound, signal } = this.parts;
    const { requester } = job.spec;
    const failures = this.#lookups.get(job)?.failures ?? 0;
    this.#lookups.set(job, { failures, notBefore: Number.POSITIVE_INFINITY });
    this.#running++;
    try {
      if (!(await this.#isOfWatchedRun(job)) || this.includes(requester)) return;
      this.#all = [...this.#all, requester.toLowerCase()];
      log.info({ account: requester }, "watching the account of a long run");
      for (const other of market.jobs) if (other.spec.requester === requester) onFound(other);
    } catch (error) {
      this.#lookups.set(job, { failures: failures + 1, notBefore: steadyNow() + RETRY_MS * 2 ** failures });
      if (!signal.aborted) log.debug({ job: job.id, error: describeError(error) }, "a job's run could not be read");
    } finally {
      this.#running--;
    }
  }

  /** Anybody can write a description, so it only says which record to read. */
  async #isOfWatchedRun({ hint, spec }: JobView): Promise<boolean> {
    const { client, config, signal, storages, timeoutMs: timeout } = this.parts;
    const { providers } = parseHint(hint);
    const options = { providers, timeout, signal };
    const { description } = await fetchJobManifest(hint, spec.manifestDigest, storages.reader(providers), options);
    const id = JOB_ID.exec(description)?.[0] as JobId | undefined;
    if (id === undefined) return false;
    for (const requester of config.watch.requesters as Address[]) {
      const record = await readRunRecord({ client, id, spec: { ...spec, requester } }, { signal });
      if (record?.account.toLowerCase() === spec.requester.toLowerCase()) return true;
    }
    return false;
  }
}
