/** Which jobs work for which other ones. Bills, stops, logs and status all ask this tree. It reads nothing itself. */
import type { PostedJob } from "../../client/events/jobs.ts";
import type { Hex, JobId } from "../../protocol/primitives.ts";
import { saltOf } from "../track/salt.ts";
import { streamKeyOf, streamOfSalt } from "../track/stream-link.ts";
import { checksKey, repostKey, TRIAL_ATTEMPTS, trialKey } from "./keys.ts";
import { idPrefixOf, retriedBySalt } from "./retry-link.ts";

/**
 * A `check` may also redo or back up tasks, which only its manifest says. A `retry` has a budget of its own. So has each later job
 * of a task `stream`, whose parent is the first one.
 */
export type Role = "trial" | "check" | "repost" | "retry" | "segments" | "stream";

/** The roles that are paid out of their parent's budget, and are stopped with it. */
export const DEPENDENT_ROLES: readonly Role[] = ["check", "repost"];
/** The roles whose cost is on their parent's bill. */
export const BILLED_ROLES: readonly Role[] = ["trial", ...DEPENDENT_ROLES];
/** The roles that run their parent's tasks. */
export const TASK_ROLES: readonly Role[] = [...BILLED_ROLES, "retry", "segments"];
/** The roles whose cost is on the bill of a task stream. */
export const STREAM_ROLES: readonly Role[] = [...BILLED_ROLES, "stream"];

/** Numbers of checks that are tried beyond the known ones, because a reader may have missed some postings. */
const CHECKS_AHEAD = 3;

export type TreeJob = Omit<PostedJob, "log">;

export interface Link<Job = TreeJob> {
  readonly job: Job;
  readonly role: Role;
  readonly parent: TreeJob;
}

const timeOf = ({ spec }: TreeJob): number => streamOfSalt(spec.salt)?.at ?? 0;

/** Jobs can be added in any order, and lists keep that order. */
export class JobTree<Job extends TreeJob = TreeJob> {
  readonly #jobs = new Map<JobId, Job>();
  readonly #order = new Map<JobId, number>();
  /** By requester and salt, or the id prefix in a retry's salt. Anybody can copy a salt, so it never counts alone. */
  readonly #bySalt = new Map<string, Job[]>();
  readonly #salts = new Map<string, Hex>();
  /** By stream key. */
  readonly #streams = new Map<Hex, { first: Job; readonly jobs: Job[] }>();
  readonly #attached = new Map<JobId, Link<Job>[]>();
  readonly #unseenChecks = new Map<JobId, number>();
  /** By child. It is built on demand, because it hashes the keys of all jobs. */
  #links: Map<JobId, Link<Job>> | undefined;

  /** @param unseenChecks How many of each job's first checks may never be added. */
  add(jobs: Iterable<Job>, unseenChecks = 0): this {
    for (const job of jobs) {
      const { jobId, spec } = job;
      if (this.#jobs.has(jobId)) continue;
      const slot = `${spec.requester} ${retriedBySalt(spec.salt)?.idPrefix ?? spec.salt}`;
      this.#bySalt.set(slot, [...(this.#bySalt.get(slot) ?? []), job]);
      this.#jobs.set(jobId, job);
      this.#order.set(jobId, this.#order.size);
      this.#unseenChecks.set(jobId, unseenChecks);
      this.#addToStream(job);
      this.#links = undefined;
    }
    return this;
  }

  /** Records a link between two added jobs that their salts do not show. The caller has verified it. */
  attach(link: Link<Job>): void {
    const { job, parent } = link;
    if (this.linkOf(job) !== undefined) return;
    this.#attached.set(parent.jobId, [...(this.#attached.get(parent.jobId) ?? []), link]);
    this.#links?.set(job.jobId, link);
  }

  get(jobId: JobId): Job | undefined {
    return this.#jobs.get(jobId);
  }

  /** The added jobs of a job's task stream, oldest first. Empty if it is in none. */
  streamOf({ spec }: Pick<TreeJob, "spec">): Job[] {
    const key = streamKeyOf(spec);
    const jobs = key && this.#streams.get(key)?.jobs;
    return jobs?.toSorted((a, b) => timeOf(a) - timeOf(b)) ?? [];
  }

  /** The link of an added job to its parent. */
  linkOf({ jobId }: TreeJob): Link<Job> | undefined {
    this.#links ??= new Map(
      [...this.#jobs.values()].flatMap((parent) => this.childrenOf(parent)).map((link) => [link.job.jobId, link]),
    );
    return this.#links.get(jobId);
  }

  /** @param roles Default: all. */
  childrenOf(parent: TreeJob, roles?: readonly Role[]): Link<Job>[] {
    const attached = this.#attached.get(parent.jobId) ?? [];
    const links = [...this.#saltedChildrenOf(parent), ...this.#streamChildrenOf(parent), ...attached];
    return this.#sorted(links.filter(({ role }) => roles?.includes(role) ?? true));
  }

  /** @param roles Only links of these roles are followed. Default: all. */
  descendantsOf(root: TreeJob, roles?: readonly Role[]): Link<Job>[] {
    // A requester can link its own jobs in a circle, but a map visits each key once.
    const found = new Map(this.childrenOf(root, roles).map((link) => [link.job.jobId, link]));
    for (const { job } of found.values()) {
      for (const link of this.childrenOf(job, roles)) found.set(link.job.jobId, link);
    }
    found.delete(root.jobId);
    return this.#sorted([...found.values()]);
  }

  #addToStream(job: Job): void {
    const key = streamKeyOf(job.spec);
    if (key === undefined) return;
    const stream = this.#streams.get(key) ?? { first: job, jobs: [] };
    if (timeOf(job) < timeOf(stream.first)) stream.first = job;
    stream.jobs.push(job);
    this.#streams.set(key, stream);
  }

  #streamChildrenOf(parent: TreeJob): Link<Job>[] {
    const key = streamKeyOf(parent.spec);
    const stream = key && this.#streams.get(key);
    if (stream === undefined || stream.first.jobId !== parent.jobId) return [];
    return stream.jobs.filter((job) => job !== stream.first).map((job) => ({ job, role: "stream", parent }));
  }

  #saltedChildrenOf(parent: TreeJob): Link<Job>[] {
    const { jobId: id, spec } = parent;
    const withSalt = (role: Role, salt: string): Link<Job>[] =>
      (this.#bySalt.get(`${spec.requester} ${salt}`) ?? []).map((job) => ({ job, role, parent }));
    const withKey = (role: Role, key: string): Link<Job>[] => withSalt(role, this.#saltOf(parent, key));

    const links = withKey("repost", repostKey({ id }));
    // A check's number is the count of earlier checks and reposts, so processes that take the same one leave a gap.
    let next = links.length + (this.#unseenChecks.get(id) ?? 0);
    for (let number = 0; number < next + CHECKS_AHEAD; number++) {
      const checks = withKey("check", checksKey({ id }, number));
      if (checks.length > 0) next = Math.max(next, number) + checks.length;
      links.push(...checks);
    }
    for (let attempt = 0; attempt < TRIAL_ATTEMPTS; attempt++) {
      links.push(...withKey("trial", trialKey(spec.salt, attempt)));
    }
    return [...links, ...withSalt("retry", idPrefixOf(id))];
  }

  #saltOf({ spec: { requester } }: TreeJob, key: string): Hex {
    const name = `${requester} ${key}`;
    const salt = this.#salts.get(name) ?? saltOf(requester, key);
    this.#salts.set(name, salt);
    return salt;
  }

  #sorted(links: Link<Job>[]): Link<Job>[] {
    const placeOf = ({ job }: Link<Job>): number => this.#order.get(job.jobId) ?? 0;
    return links.sort((a, b) => placeOf(a) - placeOf(b));
  }
}
