import {
  canReadLogs,
  describeError,
  distrustLogs,
  getAssignment,
  getBatch,
  getJobSpec,
  type JobId,
  readContract,
  requireLogs,
  silenceOf,
} from "@conun/sdk";
import { isBatchOver, steadyNow } from "@conun/sdk/internal";
import { isHeld, lastAttempt } from "@conun/sdk/protocol";
import { isSameSlot, type NotedClaims, type Stake } from "../chain/noted-claims.ts";
import { Component } from "../component.ts";
import { disagreement, type SlotState } from "../strategy/agreement.ts";
import { type BatchView, batchKey } from "../strategy/view.ts";
import type { Service, Shared } from "./service.ts";

/** Part of the time to act that may pass before a slot is looked at again, and the seconds within which that stays. */
const SHARE = 1 / 4;
const EVERY = { least: 2, open: 300, revealed: 1_800 } as const;
/** Looks at the chain between two checks that nobody waits for. */
const GAP = 5;
/** Milliseconds before a slot is looked at again whose check failed; and for each mending in vain. */
const RETRY_MS = 2_000;
/** Checks in a row at which nobody here knows of a contest before its events are read again; then twice as many, and so on. */
const UNMET = 3;
const MISSED = "The chain is read again, elsewhere if need be. If it happens often, replace the endpoint.";

/** How it stands with the check of one slot. Times are steady. */
interface Watched extends Stake {
  /** The block of the last event that the view had of its batch, and since when or when that was last found to be all. */
  told: number | undefined;
  since: number;
  /** Whether it is checked at once, and whether the market has agreed since the view changed. */
  asked: boolean;
  agreed: boolean;
  notBefore: number;
  /** Times that the market said something else. */
  misses: number;
  /** Whether its job was read again at an endpoint since. */
  wasRead: boolean;
  /** Checks in a row at which a contest was open that nobody here knew. */
  unmet: number;
}

interface StateCheckParts
  extends Pick<
    Shared,
    "account" | "client" | "drafts" | "follower" | "journal" | "log" | "market" | "signal" | "wake"
  > {
  readonly claims: NotedClaims;
  /** Seconds in which a challenge has to be answered; undefined where there are none. */
  readonly answerSeconds: () => number | undefined;
  /** Whether a game or a data request about a result is known. */
  readonly isMet: (result: Stake & { readonly turn: number }) => boolean;
}

/**
 * State decides, events only tell that something happened: holds each slot that the journal, a note or the view calls ours against the
 * market's own views. That is done at the start, after each gap, before a slot is taken up or given up, and when it has stood still for a
 * while. Where they differ the chain is read again.
 */
export class StateCheck extends Component<StateCheckParts> implements Service {
  #watched = new Map<string, Watched>();
  /** Slots that somebody wants to give up, since the last round. */
  readonly #wanted = new Map<string, Stake>();
  #all = false;
  #checking = false;
  #restUntil = 0;

  takeUp(): void {
    this.#all = true;
  }

  /**
   * Whether the market has confirmed what the view says of a slot. If not it is asked, and the services are woken then. A yes
   * is given once: who asks again has acted on it in vain.
   */
  confirms({ job, batch, slot, allotment }: Stake): boolean {
    const stake = { job, batch, slot, allotment };
    const watched = this.#watched.get(keyOf(stake));
    const isAgreed = !this.#all && watched?.agreed === true && watched.told === this.#viewOf(stake)?.block;
    if (isAgreed) watched.agreed = false;
    else this.#wanted.set(keyOf(stake), stake);
    return isAgreed;
  }

  async round(): Promise<void> {
    const { account, answerSeconds, client } = this.parts;
    const { revealFloor } = await account.parameters();
    const now = steadyNow();
    this.#forgetClaims();
    this.#gather(now);
    if (this.#checking) return;
    const within = (seconds: number, most: number) => 1000 * Math.min(most, Math.max(EVERY.least, seconds * SHARE));
    const dueAt = (one: Watched): number => {
      const attempt = this.#attemptOf(one);
      if (one.agreed && (attempt === undefined || !isHeld(attempt))) return Infinity;
      if (attempt?.status === "revealed") return one.since + within(answerSeconds() ?? Infinity, EVERY.revealed);
      return attempt === undefined || isHeld(attempt) ? one.since + within(revealFloor, EVERY.open) : Infinity;
    };
    const free = [...this.#watched.values()].filter(({ notBefore }) => notBefore <= now);
    const asked = free.filter((one) => one.asked);
    const due =
      now < this.#restUntil ? [] : free.filter((one) => dueAt(one) <= now).sort((a, b) => dueAt(a) - dueAt(b));
    const next = asked.length > 0 ? asked : due.slice(0, 1);
    if (next.length === 0) return;
    this.#checking = true;
    this.#restUntil = now + GAP * client.pollingMs;
    void this.#checkAll(next);
  }

  /** A claim needs no note once the journal has its commitment, or the market says that it is not ours. */
  #forgetClaims(): void {
    const { claims, client, drafts, journal, market } = this.parts;
    claims.forget((claim) => {
      const { job, batch } = claim;
      if (journal.all().some((entry) => isSameSlot(entry, claim))) return true;
      if (drafts.find(job, batch) !== undefined || market.job(job)?.mine.has(batch)) return false;
      return (client.tx?.pending().length ?? 0) === 0 && this.confirms(claim);
    });
  }

  /** Brings the list of slots up to date. */
  #gather(now: number): void {
    const { claims, journal, market } = this.parts;
    const held = [...market.jobs].flatMap(({ id: job, mine }) =>
      [...mine].map(([batch, slot]) => {
        const place = { job, batch, slot };
        return { ...place, allotment: this.#attemptOf(place)?.allotmentId ?? 0 };
      }),
    );
    const watched = new Map<string, Watched>();
    for (const { job, batch, slot, allotment } of [
      ...journal.all(),
      ...claims.all,
      ...held,
      ...this.#wanted.values(),
    ]) {
      const stake = { job, batch, slot, allotment };
      const [key, view] = [keyOf(stake), this.#viewOf(stake)];
      const fresh = {
        told: view?.block,
        since: now,
        asked: false,
        agreed: false,
        notBefore: 0,
        misses: 0,
        wasRead: false,
        unmet: 0,
      };
      const one = this.#watched.get(key) ?? { ...stake, ...fresh };
      if (one.told !== view?.block) Object.assign(one, { told: view?.block, since: now, agreed: false, unmet: 0 });
      const hasEnded = isBatchOver(view?.status);
      if (this.#all) one.agreed = false;
      one.asked ||= (this.#all && !hasEnded) || (this.#wanted.has(key) && !one.agreed);
      watched.set(key, one);
    }
    this.#watched = watched;
    this.#wanted.clear();
    this.#all = false;
  }

  async #checkAll(slots: readonly Watched[]): Promise<void> {
    const { log, signal, wake } = this.parts;
    for (const one of slots) {
      await this.#check(one).catch((error) => {
        one.notBefore = steadyNow() + RETRY_MS;
        if (!signal.aborted) log.debug({ ...factsOf(one), error: describeError(error) }, "a slot was not checked");
      });
    }
    this.#checking = false;
    wake();
  }

  async #check(one: Watched): Promise<void> {
    const { client, follower, market, signal } = this.parts;
    signal.throwIfAborted();
    let view = this.#viewOf(one);
    let differs = disagreement(view, one.slot, one.allotment, await this.#read(one));
    if (differs !== undefined) {
      // The view may just be behind: both are compared at one block.
      await follower.reached(await client.provider.getBlockNumber(), signal);
      if (!follower.ready) return;
      view = this.#viewOf(one);
      differs = disagreement(view, one.slot, one.allotment, await this.#read(one, market.block));
    }
    if (differs !== undefined) return this.#mend(one, differs);
    Object.assign(one, {
      told: view?.block,
      since: steadyNow(),
      asked: false,
      agreed: true,
      misses: 0,
      wasRead: false,
    });
    const attempt = view && lastAttempt(view, one.slot);
    const isContested = attempt?.status === "revealed" && attempt.allotmentId === one.allotment && attempt.contests > 0;
    one.unmet = isContested && !this.parts.isMet({ ...one, turn: attempt.turn }) ? one.unmet + 1 : 0;
    // The judge's events are read beside the market's, and may come a moment later.
    if (one.unmet > 0 && one.unmet < UNMET) Object.assign(one, { asked: true, notBefore: steadyNow() + RETRY_MS });
    else if (Number.isInteger(Math.log2(one.unmet / UNMET))) await this.#readAgain(one);
  }

  async #read({ job, batch, slot }: Stake, block?: number): Promise<SlotState> {
    const { client, signal } = this.parts;
    const at = { jobId: job as JobId, batch, slot, block, signal };
    const seen = await getAssignment(client, at);
    if (seen.status === "committed") return { ...seen, committed: (await getBatch(client, at)).committed };
    if (seen.status !== "revealed") return seen;
    return { ...seen, contests: Number(await readContract(client, "market", "contests", [job, batch, slot], at)) };
  }

  async #mend(one: Watched, differs: string): Promise<void> {
    const { client, log } = this.parts;
    one.asked = true;
    log.warn({ ...factsOf(one), differs, hint: MISSED }, "a slot's state in the market is ahead of its events");
    // Whoever told the logs of the last reading has left it out again.
    if (one.wasRead) distrustLogs(client, `left out events of batch ${one.batch} of job ${one.job}`);
    one.wasRead = false;
    one.wasRead = await this.#readAgain(one);
    one.notBefore = steadyNow() + RETRY_MS * Math.min(30, one.misses++);
  }

  /** Has all be read again that happened since the slot's job was posted; says whether an endpoint told all of that. */
  async #readAgain({ job }: Stake): Promise<boolean> {
    const { client, follower, market, signal } = this.parts;
    const from = market.job(job)?.postedBlock ?? (await this.#postedBlock(job as JobId));
    await requireLogs(client, from, { again: true, signal });
    const isAsked = canReadLogs(client, Infinity);
    await follower.readAgain(from, signal);
    return isAsked;
  }

  async #postedBlock(jobId: JobId): Promise<number> {
    const { client, signal } = this.parts;
    try {
      return (await getJobSpec(client, { jobId, signal })).log.blockNumber;
    } catch (error) {
      // The market knows the job: the next try goes elsewhere, or by receipts.
      if (silenceOf(error) === "logless") distrustLogs(client, `left out the posting of job ${jobId}`);
      throw error;
    }
  }

  #viewOf({ job, batch }: Pick<Stake, "job" | "batch">): BatchView | undefined {
    return this.parts.market.job(job)?.batches.get(batch);
  }

  #attemptOf(place: Omit<Stake, "allotment">): ReturnType<typeof lastAttempt> {
    const view = this.#viewOf(place);
    return view && lastAttempt(view, place.slot);
  }
}

const keyOf = ({ job, batch, slot, allotment }: Stake): string => `${batchKey(job, batch)}/${slot}/${allotment}`;

const factsOf = ({ job, batch, slot }: Stake): object => ({ job, batch: `${batch}`, slot });
