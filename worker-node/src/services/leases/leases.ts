import { MAILBOX_LIMITS, resultMessage } from "@conun/sdk/internal/pools";
import type { Signer } from "ethers";
import { Component } from "../../component.ts";
import type { Result } from "../../runtime/result.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Checkpoints } from "../checkpoints/checkpoints.ts";
import type { LabShared } from "../directory-watch.ts";
import type { Service } from "../service.ts";
import type { Draft } from "../work/draft.ts";
import type { Leasing } from "../work/leasing.ts";
import type { PreparedJob } from "../work/preparer.ts";
import { JobLeases } from "./job-leases.ts";
import { isCheck, isLeasable } from "./leasable.ts";
import { MailboxLink } from "./mailbox-link.ts";

/** Nothing can be claimed after a job's posting deadline, so running batches are claimed this long before it. */
const DEADLINE_SECONDS = 600;
const TICK_MS = 500;
/** How long a stopping worker tries to give its leases back. */
const STOP_MS = 2_000;

interface LeasesParts
  extends Pick<
    LabShared,
    | "client"
    | "clock"
    | "computer"
    | "config"
    | "directory"
    | "drafts"
    | "gate"
    | "log"
    | "market"
    | "refusals"
    | "signal"
    | "wake"
  > {
  readonly checkpoints: Pick<Checkpoints, "hasJustSaved" | "isHandingOver" | "isStored" | "savedSeconds">;
  readonly isStopping: () => boolean;
}

/** In a trusted lab, batches are leased from their job's mailbox and claimed with their results: docs/design/leases.md. */
export class Leases extends Component<LeasesParts> implements Leasing, Service {
  readonly #jobs = new Map<JobView, JobLeases>();
  /** Rounds wait for the chain, and leases must not lapse meanwhile. */
  #timer: NodeJS.Timeout | undefined;

  of({ job, material }: PreparedJob): JobLeases | undefined {
    // A check must be answered by another member, and its requester waits only so long for a claim.
    if (isCheck(job, material) || !this.#isLeasable(job)) return undefined;
    const leases = this.#jobs.get(job) ?? this.#open(job);
    return leases.isUnavailable ? undefined : leases;
  }

  get isContended(): boolean {
    const { computer, drafts, market, refusals } = this.parts;
    // Behind batches that are expected to be short, a job is not refused but queued.
    const isQueued = (draft: Draft): boolean =>
      draft.lease !== "repeat" && draft.isActive && draft.started < draft.tasks;
    if (drafts.unfinished() > computer.cores && drafts.all.some(isQueued)) return true;
    return [...market.jobs].some(({ id }) => refusals.lacksRoom(id));
  }

  mustClaim(draft: Draft): boolean {
    const { job, needsClaim } = draft;
    const leases = this.#jobs.get(job);
    if (needsClaim || leases === undefined || leases.isListed("claim", draft)) return true;
    // A claim would tie a task that can move to this machine for the rest of its days.
    if (leases.isUnavailable && !this.parts.checkpoints.isStored(draft)) return true;
    return !leases.isListed("spare", draft) && !this.#isLeasable(job);
  }

  /** Undefined unless the job's mailbox answers. */
  hasCheckpoints(job: JobView): boolean | undefined {
    return this.#jobs.get(job)?.hasCheckpoints;
  }

  gathers(job: JobView, computed: readonly Draft[]): boolean {
    return this.#jobs.get(job)?.mayGather(computed) === true && this.#isLeasable(job) && !this.parts.isStopping();
  }

  async deliver(draft: Draft, { bundle, resultRoot }: Result): Promise<void> {
    const batch = Number(draft.batch);
    const result =
      bundle.length > MAILBOX_LIMITS.bundleBytes
        ? undefined
        : {
            batch,
            bundle: Buffer.from(bundle).toString("base64"),
            signature: await this.#operator.signMessage(resultMessage(draft.job.id, batch, resultRoot)),
          };
    const isFirst = (await this.#jobs.get(draft.job)?.finish(draft, result)) !== false;
    if (!isFirst && draft.isUnclaimed) draft.drop("another worker has finished the batch first");
  }

  noteFailure({ job, batch }: Draft): void {
    this.#jobs.get(job)?.failed.add(batch);
  }

  round(): void {
    const { checkpoints, drafts, gate, market, wake } = this.parts;
    for (const job of this.#jobs.keys()) if (market.job(job.id) !== job) this.#jobs.delete(job);
    if (this.#jobs.size === 0) {
      clearInterval(this.#timer);
      this.#timer = undefined;
    }
    const isCopy = (draft: Draft): boolean => this.#jobs.get(draft.job)?.isListed("spare", draft) === true;
    const hasMoved = (draft: Draft): boolean => isCopy(draft) && draft.isUnclaimed && checkpoints.isStored(draft);
    for (const draft of gate.hold === undefined ? [] : drafts.all.filter(hasMoved)) {
      draft.drop("another machine continues the paused batch from its checkpoint");
    }
    for (const draft of drafts.all.filter((one) => this.#givesWay(one))) {
      draft.drop("a batch that is far behind it gets its turn");
      wake();
    }
    const copies = drafts.all.filter(
      (draft) => draft.lease === "repeat" && draft.done < draft.tasks && isCopy(draft) && draft.isUnclaimed,
    );
    if (copies.length === 0 || gate.hold !== undefined || !this.isContended) return;
    for (const draft of copies) draft.drop("another job needs the threads of a repeated batch");
    wake();
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.release(AbortSignal.timeout(STOP_MS));
  }

  /** Gives back the leases of all unfinished batches. */
  async release(signal: AbortSignal): Promise<void> {
    await Promise.allSettled([...this.#jobs.values()].map((leases) => leases.release(signal)));
  }

  #givesWay(draft: Draft): boolean {
    const { checkpoints, isStopping } = this.parts;
    if (this.#jobs.get(draft.job)?.mustGiveWay(draft) !== true) return false;
    return draft.isUnclaimed && checkpoints.hasJustSaved(draft) && !isStopping();
  }

  get #operator(): Signer {
    return this.parts.client.signer as Signer;
  }

  #isLeasable(job: JobView): boolean {
    return isLeasable(job, this.parts) && this.parts.clock.now() < job.spec.postingDeadline - DEADLINE_SECONDS;
  }

  #open(job: JobView): JobLeases {
    const leases = new JobLeases({ ...this.parts, job, link: new MailboxLink(job, this.#operator) });
    this.#jobs.set(job, leases);
    this.#timer ??= setInterval(() => {
      for (const one of this.#jobs.values()) one.renew();
    }, TICK_MS).unref();
    return leases;
  }
}
