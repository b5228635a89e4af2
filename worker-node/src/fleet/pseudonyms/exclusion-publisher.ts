import { isDeepStrictEqual } from "node:util";
import { type Address, describeError } from "@conun/sdk";
import { DAY_MS, steadyNow } from "@conun/sdk/internal";
import {
  EXCLUSION_LIMITS,
  type ExclusionList,
  type SignedExclusions,
  sendExclusions,
  signExclusions,
} from "@conun/sdk/internal/pools";
import { Component } from "../../component.ts";
import type { Service, Shared } from "../../services/service.ts";
import { KEEP_SECONDS } from "../../store/retention.ts";
import { httpServicesOf } from "../../strategy/heartbeat-targets.ts";
import type { JobView } from "../../strategy/view.ts";
import type { NodeKeys } from "./node-keys.ts";

const LIST = "excluded-nodes";
const SERVICES = "exclusion-services";
/** Storage services of jobs that get the list, and those of them that one job can name. */
const MAX_SERVICES = { total: 256, job: 4 } as const;
const LOOK_MS = 1_000;
/** A service may have lost the list, or have been down. */
const RESEND_MS = { delivered: 600_000, failed: 60_000 } as const;

interface Account {
  readonly node: Address;
  readonly tasks: number;
  /** Unix milliseconds. */
  readonly excludedAt?: number | undefined;
}

interface ExclusionPublisherParts extends Pick<Shared, "client" | "log" | "notes" | "signal"> {
  readonly accounts: () => Iterable<Account>;
  readonly keys: NodeKeys;
  readonly operator: Address;
  readonly storages: Pick<Shared["storages"], "spares">;
}

interface Exclusion {
  readonly key: string;
  /** Unix seconds. */
  readonly at: number;
  /** Its tasks that the market has paid. */
  readonly tasks: number;
}

interface SavedList {
  readonly sequence: number;
  readonly exclusions: readonly Exclusion[];
}

/** Sends the signed list of excluded nodes to the storage services of the jobs that nodes have worked on. */
export class ExclusionPublisher extends Component<ExclusionPublisherParts> implements Service {
  #list: SavedList = this.parts.notes.get<SavedList>(LIST)?.value ?? { sequence: Date.now(), exclusions: [] };
  /** By URL, the Unix day on which a job last named it, the oldest first. */
  readonly #services = new Map<string, number>(this.parts.notes.get<[string, number][]>(SERVICES)?.value);
  /** By URL, in steady time. */
  readonly #resendAt = new Map<string, number>();
  readonly #sending = new Set<string>();
  #signed: Promise<SignedExclusions> | undefined;
  /** The excluded accounts at the last look. */
  #excluded: readonly Account[] | undefined;
  #lookAt = 0;

  addServicesOf(job: Pick<JobView, "hint">): void {
    const today = Math.floor(Date.now() / DAY_MS);
    const named = httpServicesOf(job).slice(0, MAX_SERVICES.job);
    if (named.every((url) => this.#services.get(url) === today)) return;
    for (const url of named) {
      this.#services.delete(url);
      this.#services.set(url, today);
    }
    for (const url of [...this.#services.keys()].slice(0, -MAX_SERVICES.total)) this.#services.delete(url);
    this.parts.notes.set(SERVICES, [...this.#services]);
    this.#lookAt = 0;
  }

  round(): void {
    if (steadyNow() < this.#lookAt) return;
    this.#lookAt = steadyNow() + LOOK_MS;
    this.#update();
    const oldestDay = (Date.now() - KEEP_SECONDS * 1000) / DAY_MS;
    const ofJobs = [...this.#services].filter(([, day]) => day >= oldestDay).map(([url]) => url);
    if (ofJobs.length === 0) return;
    for (const url of new Set([...this.parts.storages.spares, ...ofJobs])) {
      if (!this.#sending.has(url) && (this.#resendAt.get(url) ?? 0) <= steadyNow()) void this.#sendTo(url);
    }
  }

  /** An exclusion outlasts the node's account, and ends if the node is admitted again. */
  #update(): void {
    const { accounts, keys, notes } = this.parts;
    const all = [...accounts()];
    const excluded = all.filter(({ excludedAt }) => excludedAt !== undefined);
    if (isDeepStrictEqual(excluded, this.#excluded)) return;
    this.#excluded = excluded;
    const byKey = new Map(this.#list.exclusions.map((exclusion) => [exclusion.key, exclusion]));
    for (const { node, tasks, excludedAt } of all) {
      const key = keys.of(node);
      if (excludedAt === undefined) byKey.delete(key);
      else byKey.set(key, { key, at: Math.floor(excludedAt / 1000), tasks });
    }
    // Free identities must not displace nodes that have computed many results.
    const exclusions = [...byKey.values()]
      .filter(({ at }) => at > Date.now() / 1000 - KEEP_SECONDS)
      .sort((a, b) => b.tasks - a.tasks || b.at - a.at)
      .slice(0, EXCLUSION_LIMITS.nodes - 1);
    if (isDeepStrictEqual(exclusions, this.#list.exclusions)) return;
    this.#list = { sequence: Math.max(Date.now(), this.#list.sequence + 1), exclusions };
    notes.set(LIST, this.#list);
    this.#signed = undefined;
    this.#resendAt.clear();
  }

  /** Any excluded node may be among those that share a pseudonym. */
  #published(): ExclusionList {
    const { sequence, exclusions } = this.#list;
    const nodes = exclusions.map(({ key, at }): [string, number] => [key, at]);
    if (nodes.length > 0) nodes.push([this.parts.keys.shared, Math.max(...exclusions.map(({ at }) => at))]);
    return { sequence, nodes };
  }

  async #sendTo(url: string): Promise<void> {
    const { client, log, operator, signal } = this.parts;
    const { chainId, signer } = client;
    if (signer === undefined) return;
    this.#sending.add(url);
    this.#resendAt.set(url, steadyNow() + RESEND_MS.delivered);
    try {
      this.#signed ??= signExclusions(this.#published(), chainId, signer);
      await sendExclusions(url, { chainId, coordinator: operator }, await this.#signed, signal);
    } catch (error) {
      this.#signed = undefined;
      this.#resendAt.set(url, steadyNow() + RESEND_MS.failed);
      if (!signal.aborted) log.debug({ url, error: describeError(error) }, "the list of exclusions was not delivered");
    } finally {
      this.#sending.delete(url);
    }
  }
}
