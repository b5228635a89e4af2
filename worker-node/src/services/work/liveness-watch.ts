import { type Address, describeError, sameAddress } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { fetchLiveness, HEARTBEAT_SECONDS, MAX_ASKED_OPERATORS } from "@conun/sdk/internal/pools";
import { backupDelayOf } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { openClaims } from "../../strategy/claims.ts";
import { mayTake } from "../../strategy/policy.ts";
import { eligibleIn } from "../../strategy/turns.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";

/** Jobs whose storage services are asked in one interval. The others have their turn in the next ones. */
const JOBS_AT_ONCE = 16;
/** A younger claim shows that its worker ran a moment ago. */
const LEAST_CLAIM_SECONDS = 2 * HEARTBEAT_SECONDS;

/** Notes in the market view which workers of a job are offline, while this one could back their claims up. */
export class LivenessWatch
  extends Component<
    Pick<
      Shared,
      "account" | "clock" | "computer" | "drafts" | "log" | "market" | "policy" | "signal" | "wake" | "works"
    >
  >
  implements Service
{
  /** In steady time. */
  readonly #askedAt = new WeakMap<JobView, number>();
  #dueAt = 0;

  round(): void {
    const { account, computer, drafts, log, market, policy, works } = this.parts;
    const { owner } = account.state;
    if (!works || owner === undefined || steadyNow() < this.#dueAt) return;
    this.#dueAt = steadyNow() + HEARTBEAT_SECONDS * 1000;
    const hasFreeCore = drafts.unfinished() < computer.cores;
    const due = [...market.jobs]
      .filter((job) => !job.closed && backupDelayOf(job.spec) > 0 && mayTake(job, owner, policy))
      .filter((job) => (job.offline?.size ?? 0) > 0 || (hasFreeCore && this.#holders(job).length > 0))
      .sort((a, b) => (this.#askedAt.get(a) ?? 0) - (this.#askedAt.get(b) ?? 0));
    for (const job of due.slice(0, JOBS_AT_ONCE)) {
      this.#askedAt.set(job, steadyNow());
      this.#ask(job).catch((error: unknown) => log.debug({ error: describeError(error) }, "heartbeats were not read"));
    }
  }

  /** Other workers with claims in a job, the oldest claim first. */
  #holders(job: JobView): Address[] {
    const { account, clock } = this.parts;
    return openClaims(job)
      .filter(({ claimedAt }) => clock.now() >= claimedAt + LEAST_CLAIM_SECONDS)
      .sort((a, b) => a.claimedAt - b.claimedAt)
      .map(({ operator }) => operator)
      .filter((operator) => !sameAddress(operator, account.operator));
  }

  async #ask(job: JobView): Promise<void> {
    const { clock, market, signal, wake } = this.parts;
    const holders = this.#holders(job);
    // Whoever is offline gets no turn to back others up.
    const rivals = holders.length === 0 ? [] : eligibleIn(job, market.atWork).map(({ operator }) => operator);
    const operators = [...new Set([...holders, ...rivals])].slice(0, MAX_ASKED_OPERATORS);
    const offline = new Map<Address, number>();
    for (const [operator, { status }] of await fetchLiveness(job.hint.split(" "), operators, signal)) {
      const since = job.offline?.get(operator);
      // An outage of the storage must not end a backup that has begun.
      const isOffline = since === undefined ? status === "offline" : status !== "online";
      if (isOffline) offline.set(operator, since ?? clock.now());
    }
    market.annotate(job.id, { offline });
    if (offline.size > 0) wake();
  }
}
