import type { PostedJob } from "../client/events/jobs.ts";
import type { Address, Hex } from "../protocol/primitives.ts";
import { checksKey, repostKey, TRIAL_ATTEMPTS, trialKey } from "../requester/children/keys.ts";
import { saltOf } from "../requester/track/salt.ts";
import type { JobRole } from "./types.ts";

/** Checks are numbered with gaps: a repost takes a number, and two processes may take the same one. */
const CHECKS_AHEAD = 3;

export type Posting = Omit<PostedJob, "log">;

interface SaltLink {
  readonly parent: Posting;
  readonly role: JobRole;
  /** Of a check. */
  readonly number?: number;
}

/** Anybody can copy a salt, so it counts only together with its requester. */
const slotOf = (requester: Address, salt: Hex): string => `${requester} ${salt}`;

/** Recognises the jobs whose salts are derived from another job of their requester, in whatever order they are added. */
export class SaltLinks {
  readonly #posted = new Set<string>();
  readonly #expected = new Map<string, SaltLink>();

  /** @param unseenChecks How many of its first checks may never be added. */
  add(job: Posting, unseenChecks = 0): void {
    const { requester, salt } = job.spec;
    this.#posted.add(slotOf(requester, salt));
    this.#expectNext(this.linkOf(job));
    this.#expect(repostKey({ id: job.jobId }), { parent: job, role: "retry" });
    for (let attempt = 0; attempt < TRIAL_ATTEMPTS; attempt++)
      this.#expect(trialKey(salt, attempt), { parent: job, role: "trial" });
    this.#expectChecks(job, 0, unseenChecks + CHECKS_AHEAD);
  }

  /** Backups are numbered among the checks, and have their role here. */
  linkOf({ spec }: Posting): SaltLink | undefined {
    return this.#expected.get(slotOf(spec.requester, spec.salt));
  }

  #expectNext(link: SaltLink | undefined): void {
    if (link?.number !== undefined) this.#expectChecks(link.parent, link.number + 1, CHECKS_AHEAD);
  }

  #expectChecks(parent: Posting, first: number, count: number): void {
    for (let number = first; number < first + count; number++)
      this.#expect(checksKey({ id: parent.jobId }, number), { parent, role: "check", number });
  }

  #expect(key: string, link: SaltLink): void {
    const { requester } = link.parent.spec;
    const slot = slotOf(requester, saltOf(requester, key));
    if (this.#expected.has(slot)) return;
    this.#expected.set(slot, link);
    if (this.#posted.has(slot)) this.#expectNext(link);
  }
}
