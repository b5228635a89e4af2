/** Completes the job tree from manifests and older blocks, for readers that have no key and no local record. */
import type { Client } from "../client/client.ts";
import { newestBlock } from "../client/head.ts";
import { findPosting, postingsIn } from "../history/postings.ts";
import { isPrivate } from "../private/spec.ts";
import { type Address, type JobId, sameAddress } from "../protocol/primitives.ts";
import type { JobState } from "../protocol/state.ts";
import { TRIAL_BLOCKS } from "../requester/children/keys.ts";
import { idPrefixOf, retriedBySalt } from "../requester/children/retry-link.ts";
import { JobTree, type Link, TASK_ROLES, type TreeJob } from "../requester/children/tree.ts";
import { type CheckRecord, decodeRecord } from "../requester/pools/record.ts";
import { readRecord } from "../requester/segments/record.ts";
import { shortLine } from "../short-text.ts";
import type { JobManifest } from "../storage/codec/manifest.ts";
import { httpStorage } from "../storage/http/http-storage.ts";
import { isHttpAddress, parseManifestUri } from "../storage/manifest-uri.ts";
import { fetchJobManifest } from "../storage/read/objects.ts";
import type { JobRole } from "./types.ts";

const MANIFEST_MS = { timeout: 4_000, retry: 60_000 } as const;
/** A requester can link its own jobs in a circle. */
const MAX_DEPTH = 8;
/** Checks that a job may have had before the blocks that were read. */
const UNSEEN_CHECKS = 64;
/** Later jobs with the same program whose manifests are read, because they may be retries with a key. */
const MAX_DESCRIBED = 32;
const MAX_NAME = 80;
const NAMED_OF_STREAM = 16;

type NamedJob = Pick<TreeJob, "jobId" | "spec" | "hint">;
type IsOneUser = (account: Address, other: Address) => boolean;

export interface Kinship {
  readonly role: JobRole | undefined;
  /** The job that the user posted, or the first one of its task stream; the job itself if it belongs to no other. */
  readonly root: TreeJob;
}

export class Families {
  readonly tree: JobTree = new JobTree();
  readonly #client: Client;
  readonly #isOneUser: IsOneUser;
  readonly #storage: readonly string[];
  readonly #manifests = new Map<JobId, { readonly manifest: JobManifest | undefined; readonly at: number }>();

  /**
   * @param storage The network's services. Those that a stranger's job names are not asked.
   * @param isOneUser Whether one account may retry the job of another, as a browser does that of its user's laptop.
   */
  constructor(client: Client, storage: readonly string[], isOneUser: IsOneUser = sameAddress) {
    this.#client = client;
    this.#isOneUser = isOneUser;
    this.#storage = storage.filter(isHttpAddress);
  }

  /** Adds a job by its id, unless it is known. */
  async load(jobId: JobId, signal: AbortSignal | undefined): Promise<TreeJob | undefined> {
    const job = this.tree.get(jobId) ?? (await findPosting(this.#client, jobId, signal));
    if (job !== undefined) this.tree.add([job], UNSEEN_CHECKS);
    return job;
  }

  /** Reads all jobs of the same requester that work for this one. */
  async descendantsOf(job: JobState, signal: AbortSignal | undefined): Promise<TreeJob[]> {
    const { spec, postedBlock } = job;
    const postings = await postingsIn(this.#client, spec.requester, { fromBlock: postedBlock - TRIAL_BLOCKS, signal });
    this.tree.add(postings);
    const unlinked = postings.filter(
      (one) => one.spec.programId === spec.programId && one.log.blockNumber > postedBlock && !this.tree.linkOf(one),
    );
    await Promise.all(unlinked.slice(0, MAX_DESCRIBED).map((one) => this.#linkOf(one, signal)));
    return this.tree.descendantsOf(job, TASK_ROLES).map((link) => link.job);
  }

  async nameOf(job: NamedJob): Promise<string | undefined> {
    return shortLine((await this.#manifestOf(job))?.name ?? "", MAX_NAME) || undefined;
  }

  /** The different names of a task stream's jobs, such as a workflow's rules. Of many jobs, a spread of them is read. */
  async nameOfStream(jobs: readonly NamedJob[]): Promise<string | undefined> {
    const step = Math.ceil(jobs.length / NAMED_OF_STREAM);
    const names = await Promise.all(jobs.filter((_, at) => at % step === 0).map((job) => this.nameOf(job)));
    return shortLine([...new Set(names.filter((name) => name !== undefined))].join(", "), MAX_NAME) || undefined;
  }

  async kinshipOf(job: TreeJob, signal: AbortSignal | undefined): Promise<Kinship> {
    const link = await this.#linkOf(job, signal);
    let root = job;
    let parent = link?.parent;
    for (let depth = 0; parent !== undefined; depth++) {
      if (depth === MAX_DEPTH) return { role: undefined, root: job };
      root = parent;
      parent = (await this.#linkOf(root, signal))?.parent;
    }
    return { role: await this.#roleOf(job, link), root };
  }

  /** What a public check, backup or redo says of itself. */
  async recordOf(job: TreeJob): Promise<CheckRecord | undefined> {
    const manifest = (await this.#manifestOf(job)) ?? {};
    try {
      return this.tree.linkOf(job)?.role === "check" ? decodeRecord(job.jobId, manifest) : undefined;
    } catch {
      return undefined;
    }
  }

  async #linkOf(job: TreeJob, signal: AbortSignal | undefined): Promise<Link | undefined> {
    const { tree } = this;
    tree.add([job]);
    if (tree.linkOf(job) === undefined) await this.#loadRetried(job, signal);
    if (tree.linkOf(job) === undefined) await this.#attachByManifest(job, signal);
    return tree.linkOf(job);
  }

  async #roleOf(job: TreeJob, link: Link | undefined): Promise<JobRole | undefined> {
    if (link === undefined) {
      // A trial is posted before its parent.
      return (await this.#manifestOf(job))?.rerun?.purpose === "trial" ? "trial" : undefined;
    }
    if (link.role === "stream") return undefined;
    if (link.role === "check" && (await this.#isBackup(job, link.parent))) return "backup";
    return link.role === "repost" ? "retry" : link.role;
  }

  async #isBackup(job: TreeJob, parent: TreeJob): Promise<boolean> {
    const manifest = await this.#manifestOf(job);
    if (manifest === undefined) return false;
    if (!isPrivate(job.spec)) return manifest.rerun?.purpose === "backup";
    // Its purpose is encrypted, but a check excludes the member whose results it checks.
    const inherited = (await this.#manifestOf(parent))?.exclude ?? [];
    return (manifest.exclude ?? []).every((owner) => inherited.includes(owner));
  }

  async #loadRetried(job: TreeJob, signal: AbortSignal | undefined): Promise<void> {
    const { spec } = job;
    const { block, idPrefix } = retriedBySalt(spec.salt) ?? {};
    if (block === undefined || block > (await newestBlock(this.#client, 0, signal)).number) return;
    const postings = await postingsIn(this.#client, undefined, { fromBlock: block, toBlock: block, signal });
    const own = postings.filter((one) => this.#isOneUser(one.spec.requester, spec.requester));
    this.tree.add(own);
    const parent = own.find(({ jobId }) => idPrefixOf(jobId) === idPrefix);
    if (parent !== undefined) this.tree.attach({ job, parent, role: "retry" });
  }

  /** Anybody can write a manifest, so it only says where to look. */
  async #attachByManifest(job: TreeJob, signal: AbortSignal | undefined): Promise<void> {
    const { continues, retryOf } = (await this.#manifestOf(job)) ?? {};
    const run = continues?.run as JobId | undefined;
    const id = run ?? (retryOf as JobId | undefined);
    const parent = id && (await this.load(id, signal));
    if (parent === undefined) return;
    const account = run
      ? (await readRecord({ client: this.#client, id: run, spec: parent.spec }, { signal }))?.account
      : parent.spec.requester;
    if (sameAddress(account, job.spec.requester)) this.tree.attach({ job, parent, role: run ? "segments" : "retry" });
  }

  /** Undefined if it has expired, or is stored elsewhere. */
  async #manifestOf(job: NamedJob): Promise<JobManifest | undefined> {
    const kept = this.#manifests.get(job.jobId);
    if (kept !== undefined && (kept.manifest !== undefined || performance.now() < kept.at + MANIFEST_MS.retry))
      return kept.manifest;
    const manifest = await this.#fetchManifest(job).catch(() => undefined);
    this.#manifests.set(job.jobId, { manifest, at: performance.now() });
    return manifest;
  }

  async #fetchManifest({ hint, spec }: NamedJob): Promise<JobManifest | undefined> {
    const [url, ...providers] = this.#storage;
    if (url === undefined) return undefined;
    const options = { providers, signal: AbortSignal.timeout(MANIFEST_MS.timeout) };
    return fetchJobManifest(parseManifestUri(hint).cid, spec.manifestDigest, httpStorage({ url }), options);
  }
}
