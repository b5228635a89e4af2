import { describeError, getAssignment, getBatch, type JobId, sameAddress, withdraw } from "@conun/sdk";
import type { ClientDeployment } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { isHeld } from "@conun/sdk/protocol";
import type { NotedClaims } from "../chain/noted-claims.ts";
import { Component } from "../component.ts";
import { leaveFor } from "../store/served-market.ts";
import type { Defence } from "./disputes/defence.ts";
import type { Disputes } from "./disputes/disputes.ts";
import type { Pledges } from "./disputes/pledges.ts";
import type { OpenCommitments } from "./duties/open-commitments.ts";
import type { Service, Shared } from "./service.ts";

/** Milliseconds between two looks for an upgrade, and between two looks at what is still open once there is one. */
const LOOK_MS = { upgrade: 30_000, open: 2_000 } as const;

export const MOVE_STAKE = "The owner moves its stake with: conun-worker stake move";

export const OUTDATED_MARKET = {
  what: "The market is outdated, so the worker takes no new work. It still finishes and defends what it has claimed.",
  todo: "Ask the network's validators to run: conun network upgrade",
} as const;

export interface UpgradeOptions {
  /** The network's deployment now. It is asked about twice a minute. */
  readonly latest: (signal: AbortSignal) => Promise<ClientDeployment>;
  /** For a caller that has the owner's key: moves the stake. It is called when the worker has nothing to do in the old market. */
  readonly moveStake?: ((newest: ClientDeployment, signal: AbortSignal) => Promise<void>) | undefined;
}

type Parts = Pick<
  Shared,
  "account" | "client" | "drafts" | "follower" | "journal" | "log" | "market" | "notes" | "polling" | "signal"
> & {
  readonly deployment?: ClientDeployment | undefined;
  readonly upgrades?: UpgradeOptions | undefined;
  readonly claims: Pick<NotedClaims, "all">;
  readonly commitments: Pick<OpenCommitments, "owes">;
  readonly defence: Pick<Defence, "stakedOwners">;
  readonly disputes: Pick<Disputes, "status">;
  readonly pledges: Pick<Pledges, "isWaiting">;
  /** Stops the worker. */
  readonly onLeft: () => void;
};

/** Leaves a market that an upgrade has replaced, once the worker has neither stake nor obligations in it. */
export class UpgradeWatch extends Component<Parts> implements Service {
  #newer = this.#ifNewer(this.parts.deployment);
  #lookAt = this.#newer === undefined ? steadyNow() + LOOK_MS.upgrade : 0;
  #isAnnounced = false;
  #wasIdle = false;
  #wasDefending = false;

  /** The deployment whose market has replaced the one that the worker serves. */
  get newer(): ClientDeployment | undefined {
    return this.#newer;
  }

  round(): void {
    const { log, polling, signal } = this.parts;
    if (steadyNow() < this.#lookAt) return;
    this.#lookAt = Number.POSITIVE_INFINITY;
    void this.#look()
      .catch((error: unknown) => {
        if (!signal.aborted)
          log[this.#newer ? "warn" : "debug"]({ error: describeError(error) }, "the upgrade check failed");
        this.#wasIdle = false;
        return LOOK_MS.upgrade;
      })
      .then((ms) => {
        this.#lookAt = steadyNow() + (this.#newer === undefined ? polling.every(ms) : ms);
      });
  }

  /** @returns Milliseconds until the next look. */
  async #look(): Promise<number> {
    const { account, client, journal, log, notes, onLeft, signal, upgrades } = this.parts;
    this.#newer ??= this.#ifNewer(await upgrades?.latest(signal));
    const newer = this.#newer;
    if (newer === undefined) return LOOK_MS.upgrade;
    // `accept.resolvers` may list the new market's resolver too.
    const isOld = (scope: string): boolean => !sameAddress(scope, newer.disputeGame);
    const isStaked = (): boolean =>
      [...account.state.allocations].some(([scope, { units }]) => units > 0n && isOld(scope));
    if (!this.#isAnnounced && isStaked() && upgrades?.moveStake === undefined) {
      log.warn({ market: newer.market, hint: MOVE_STAKE }, "the network has a new market, and new jobs go there");
    }
    this.#isAnnounced = true;
    // Twice in a row, because a worker that has just started has not chosen its work yet.
    const wasIdle = this.#wasIdle;
    this.#wasIdle = this.#isIdle();
    if (!wasIdle || !this.#wasIdle) return LOOK_MS.open;
    if (isStaked()) {
      if (upgrades?.moveStake === undefined) return LOOK_MS.open;
      await upgrades.moveStake(newer, signal);
    }
    const { owner, credit } = await account.refresh(signal);
    if (owner !== undefined && credit > 0n) await withdraw(client, { owner, signal });
    if (await this.#isDefending(isOld)) return LOOK_MS.open;
    if (!(await this.#haveEnded()) || signal.aborted || isStaked() || !this.#isIdle()) return LOOK_MS.open;
    log.info({ market: newer.market }, "nothing is open in the old market: switching to the new one");
    journal.forget(journal.all().map(({ assignment }) => assignment));
    leaveFor(notes, newer);
    onLeft();
    return LOOK_MS.open;
  }

  #isIdle(): boolean {
    const { claims, client, commitments, disputes, drafts, follower, market, pledges } = this.parts;
    if (!follower.ready || drafts.size > 0 || claims.all.length > 0 || client.tx?.pending().length) return false;
    const { running, waiting } = disputes.status();
    if (running.length > 0 || waiting > 0 || pledges.isWaiting) return false;
    return [...market.jobs].every((job) => job.mine.size === 0 && !commitments.owes(job));
  }

  /** Whether an owner that this worker defends can still lose stake in the old market. */
  async #isDefending(isOld: (resolver: string) => boolean): Promise<boolean> {
    const { defence, log } = this.parts;
    const owners = await defence.stakedOwners(isOld);
    if (owners.length > 0 && !this.#wasDefending)
      log.warn({ owners }, "staying in the old market until the owners in defend.for have moved their stake");
    this.#wasDefending = owners.length > 0;
    return this.#wasDefending;
  }

  /** Whether the contract confirms that all results in the journal have ended: an endpoint may have left out logs. */
  async #haveEnded(): Promise<boolean> {
    const { client, journal, signal } = this.parts;
    for (const { job, batch, slot, allotment } of journal.all()) {
      const place = { jobId: job as JobId, batch, signal };
      const [{ status }, held] = await Promise.all([
        getBatch(client, place),
        getAssignment(client, { ...place, slot }),
      ]);
      if (status !== "settled" && status !== "refunded" && held.allotmentId === allotment && isHeld(held)) return false;
    }
    return true;
  }

  #ifNewer(deployment: ClientDeployment | undefined): ClientDeployment | undefined {
    const served = this.parts.client.deployment.market;
    return deployment?.previous?.some(({ market }) => sameAddress(market, served)) ? deployment : undefined;
  }
}
