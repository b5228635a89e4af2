import { type Address, describeError, fromUnits, getHandBackAllowance, sameAddress } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { hasStopRequest } from "@conun/sdk/internal/pools";
import { canBeJoined } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { openClaims } from "../../strategy/claims.ts";
import { mayUseAllowance, STOP_SECONDS } from "../../strategy/hand-back.ts";
import { mayTake } from "../../strategy/policy.ts";
import { type Forfeited, forfeit, isAbandoned, mayForfeit } from "../../strategy/stop.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";
import type { Draft } from "./draft.ts";
import type { Preparer } from "./preparer.ts";

const POLL_MS = 2_000;

interface StopWatchParts
  extends Pick<
    Shared,
    "account" | "client" | "clock" | "computer" | "config" | "drafts" | "log" | "market" | "policy" | "signal" | "wake"
  > {
  readonly preparer: Pick<Preparer, "endTiming">;
  /** Whether the owner trusts an account because its user has a valid invitation. */
  readonly isInvited: (account: string) => boolean;
}

/** Ends the claimed tasks of a job that its requester or the administrator has stopped. `ClaimCheck` ends the unclaimed ones. */
export class StopWatch extends Component<StopWatchParts> implements Service {
  /** Of each job's last check: the block of its last event then, and the steady time before which there is no other. */
  readonly #checks = new WeakMap<JobView, { readonly changedAt: number; readonly notBefore: number }>();
  #forfeited: Forfeited = { seconds: 0, at: 0 };

  round(): void {
    const { account, market, policy, preparer } = this.parts;
    const { owner } = account.state;
    if (owner === undefined) return;
    for (const job of market.jobs) {
      if (job.isStoppedByAdministrator) this.#obey(job);
      const last = this.#checks.get(job);
      if (!job.closed || steadyNow() < (last?.notBefore ?? 0)) continue;
      const hasOpenSlots = job.batches.values().some((batch) => canBeJoined(batch) && !isAbandoned(job, batch));
      if (!hasOpenSlots) preparer.endTiming(job);
      // An idle worker must know too, or it would take the audit that another one has just handed back.
      const mayJoin = hasOpenSlots && last?.changedAt !== job.changedAt && mayTake(job, owner, policy);
      if (mayJoin || this.#running(job).length > 0) void this.#check(job, owner);
    }
  }

  /** The administrator provides a closed network's stake, so such a stop holds even where handing back has a penalty. */
  #obey(job: JobView): void {
    if (!job.batches.values().some(canBeJoined)) this.parts.preparer.endTiming(job);
    for (const draft of this.#running(job)) {
      if (isAbandoned(job, job.batches.get(draft.batch))) draft.drop("the administrator has stopped the job");
    }
  }

  #running(job: JobView): Draft[] {
    return this.parts.drafts.all.filter((draft) => draft.job === job && draft.stage === "running");
  }

  async #check(job: JobView, owner: Address): Promise<void> {
    const { log, market, signal, wake } = this.parts;
    const { changedAt } = job;
    this.#checks.set(job, { changedAt, notBefore: Number.POSITIVE_INFINITY });
    try {
      if (job.isStopped || (await hasStopRequest(job, signal))) {
        if (!job.isStopped) log.info({ job: job.id }, "a job was stopped; claims are kept only to avoid a loss");
        market.annotate(job.id, { isStopped: true });
        await this.#handBack(job, owner);
        wake();
      }
    } catch (error) {
      log.debug({ job: job.id, error: describeError(error) }, "a stop request could not be checked");
    }
    this.#checks.set(job, { changedAt, notBefore: steadyNow() + POLL_MS });
  }

  async #handBack(job: JobView, owner: Address): Promise<void> {
    const { account, client, clock, computer, config, isInvited, signal } = this.parts;
    const { spec } = job;
    const trusted = [...config.accept.requesters, ...config.containers.requesters];
    const requester = job.runOwner ?? spec.requester.toLowerCase();
    const isTrusted = trusted.includes(requester) || isInvited(requester);
    if (!isTrusted && !mayForfeit(this.#forfeited, steadyNow() / 1000)) return;
    const refilledBy = clock.now() + STOP_SECONDS + (await account.parameters()).fillTimeout;
    const mayGo = ({ batch, held }: Draft): boolean =>
      held !== undefined &&
      isAbandoned(job, job.batches.get(batch)) &&
      mayUseAllowance({ spec, turn: held.turn }, refilledBy);
    if (!this.#running(job).some(mayGo)) return;
    // Counted before the allowance is read, so that no hand-back in between is missed.
    const bonds = this.#bondsInClosedJobs(owner);
    const allowance = fromUnits(await getHandBackAllowance(client, { owner, signal }));
    const going = this.#running(job).filter(mayGo);
    if (allowance < bonds || allowance < spec.bond * BigInt(going.length)) return;
    const now = steadyNow();
    for (const draft of going) {
      const seconds = ((now - (draft.startedAt ?? now)) / 1000) * Math.min(1, draft.tasks / computer.cores);
      if (!isTrusted) this.#forfeited = forfeit(this.#forfeited, seconds, now / 1000);
      draft.drop("the requester has stopped the job");
    }
  }

  /** Wei of bonds that all of an owner's workers may be handing back at this moment, out of one allowance. */
  #bondsInClosedJobs(owner: Address): bigint {
    const closed = [...this.parts.market.jobs].filter((job) => job.closed);
    const claimsIn = (job: JobView): number => openClaims(job).filter((one) => sameAddress(one.owner, owner)).length;
    return closed.reduce((sum, job) => sum + job.spec.bond * BigInt(claimsIn(job)), 0n);
  }
}
