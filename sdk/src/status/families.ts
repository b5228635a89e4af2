/** Which job a check, trial, backup, retry or segment belongs to. It needs no key and no local record. */
import type { Client } from "../client/client.ts";
import { newestBlock } from "../client/head.ts";
import { isPrivate } from "../private/spec.ts";
import { type JobId, sameAddress } from "../protocol/primitives.ts";
import { retriedByDescription, retriedBySalt } from "../requester/children/retry-link.ts";
import { readRecord } from "../requester/segments/record.ts";
import type { JobManifest } from "../storage/codec/manifest.ts";
import { httpStorage } from "../storage/http/http-storage.ts";
import { isHttpAddress, parseManifestUri } from "../storage/manifest-uri.ts";
import { fetchJobManifest } from "../storage/read/objects.ts";
import { findPosting, postingsIn } from "./postings.ts";
import { type Posting, SaltLinks } from "./salt-links.ts";
import { shortLine } from "./text.ts";
import type { JobRole } from "./types.ts";

const MANIFEST_MS = { timeout: 4_000, retry: 60_000 } as const;
/** A requester can link its own jobs in a circle. */
const MAX_DEPTH = 8;
/** Checks that a job may have had before the blocks that were read. */
const UNSEEN_CHECKS = 64;
const LATER_SEGMENTS = /^Continues the long run (0x[0-9a-f]{64})\./;

export interface Kinship {
  readonly role: JobRole | undefined;
  /** The job that the user posted; the job itself if it belongs to no other. */
  readonly root: Posting;
}

interface Link {
  readonly role: JobRole;
  readonly parent: Posting | undefined;
}

export class Families {
  readonly #client: Client;
  readonly #storage: readonly string[];
  readonly #jobs = new Map<JobId, Posting>();
  readonly #salts = new SaltLinks();
  readonly #manifests = new Map<JobId, { readonly manifest: JobManifest | undefined; readonly at: number }>();

  /** @param storage The network's services. Those that a stranger's job names are not asked. */
  constructor(client: Client, storage: readonly string[]) {
    this.#client = client;
    this.#storage = storage.filter(isHttpAddress);
  }

  add(jobs: Iterable<Posting>, unseenChecks = 0): void {
    for (const job of jobs) {
      if (this.#jobs.has(job.jobId)) continue;
      this.#jobs.set(job.jobId, job);
      this.#salts.add(job, unseenChecks);
    }
  }

  /** Adds a job by its id, unless it is known. */
  async load(jobId: JobId, signal: AbortSignal | undefined): Promise<Posting | undefined> {
    const job = this.#jobs.get(jobId) ?? (await findPosting(this.#client, jobId, signal));
    if (job !== undefined) this.add([job], UNSEEN_CHECKS);
    return job;
  }

  /** Whether its salt shows that a job belongs to another one. This reads nothing. */
  hasLinkedSalt(job: Posting): boolean {
    return (this.#salts.linkOf(job) ?? retriedBySalt(job.spec.salt)) !== undefined;
  }

  /** Whether a job is this ancestor, or descends from it by salts. This reads nothing. */
  isSaltedFrom(job: Posting, ancestor: Posting): boolean {
    let next: Posting | undefined = job;
    while (next !== undefined && next.jobId !== ancestor.jobId)
      next = this.#salts.linkOf(next)?.parent ?? this.#retriedBy(next);
    return next !== undefined;
  }

  async nameOf(job: Posting): Promise<string | undefined> {
    return shortLine((await this.#manifestOf(job))?.name ?? "", 80) || undefined;
  }

  async kinshipOf(job: Posting, signal: AbortSignal | undefined): Promise<Kinship> {
    const link = await this.#linkOf(job, signal);
    let root = job;
    let parent = link?.parent;
    for (let depth = 0; parent !== undefined; depth++) {
      if (depth === MAX_DEPTH) return { role: undefined, root: job };
      root = parent;
      parent = (await this.#linkOf(root, signal))?.parent;
    }
    return { role: link?.role, root };
  }

  async #linkOf(job: Posting, signal: AbortSignal | undefined): Promise<Link | undefined> {
    const link = this.#salts.linkOf(job);
    if (link?.role === "check" && (await this.#isBackup(job, link.parent))) return { ...link, role: "backup" };
    return link ?? (await this.#retryLink(job, signal)) ?? this.#describedLink(job, signal);
  }

  async #isBackup(job: Posting, parent: Posting): Promise<boolean> {
    const manifest = await this.#manifestOf(job);
    if (manifest === undefined) return false;
    if (!isPrivate(job.spec)) return manifest.description.includes('"purpose":"backup"');
    // Its description is encrypted, but a check excludes the member whose results it checks.
    const inherited = (await this.#manifestOf(parent))?.exclude ?? [];
    return (manifest.exclude ?? []).every((owner) => inherited.includes(owner));
  }

  #retriedBy({ spec }: Posting): Posting | undefined {
    const prefix = retriedBySalt(spec.salt)?.idPrefix;
    if (prefix === undefined) return undefined;
    return [...this.#jobs.values()].find(
      (one) => one.jobId.startsWith(prefix) && one.spec.requester === spec.requester,
    );
  }

  async #retryLink(job: Posting, signal: AbortSignal | undefined): Promise<Link | undefined> {
    const block = retriedBySalt(job.spec.salt)?.block;
    if (block === undefined) return undefined;
    if (this.#retriedBy(job) === undefined && block <= (await newestBlock(this.#client, 0, signal)).number) {
      this.add(await postingsIn(this.#client, job.spec.requester, { fromBlock: block, toBlock: block, signal }));
    }
    const parent = this.#retriedBy(job);
    return parent && { role: "retry", parent };
  }

  /** Anybody can write a description, so it only says where to look. */
  async #describedLink(job: Posting, signal: AbortSignal | undefined): Promise<Link | undefined> {
    const { description = "" } = (await this.#manifestOf(job)) ?? {};
    if (description.startsWith('{"purpose":"trial"')) return { role: "trial", parent: undefined };
    const run = LATER_SEGMENTS.exec(description)?.[1] as JobId | undefined;
    const id = run ?? retriedByDescription(description);
    const parent = id && (await this.load(id, signal));
    if (parent === undefined) return undefined;
    if (run === undefined) return parent.spec.requester === job.spec.requester ? { role: "retry", parent } : undefined;
    const record = await readRecord({ client: this.#client, id: run, spec: parent.spec }, { signal });
    return sameAddress(record?.account, job.spec.requester) ? { role: "segments", parent } : undefined;
  }

  /** Undefined if it has expired, or is stored elsewhere. */
  async #manifestOf(job: Posting): Promise<JobManifest | undefined> {
    const kept = this.#manifests.get(job.jobId);
    if (kept !== undefined && (kept.manifest !== undefined || performance.now() < kept.at + MANIFEST_MS.retry))
      return kept.manifest;
    const manifest = await this.#fetchManifest(job).catch(() => undefined);
    this.#manifests.set(job.jobId, { manifest, at: performance.now() });
    return manifest;
  }

  async #fetchManifest({ hint, spec }: Posting): Promise<JobManifest | undefined> {
    const [url, ...providers] = this.#storage;
    if (url === undefined) return undefined;
    const options = { providers, signal: AbortSignal.timeout(MANIFEST_MS.timeout) };
    return fetchJobManifest(parseManifestUri(hint).cid, spec.manifestDigest, httpStorage({ url }), options);
  }
}
