import { randomBytes } from "node:crypto";
import {
  claimFree,
  claimFreeAndCommit,
  commit,
  formatCon,
  fromUnits,
  type Hex,
  handBack,
  type JobId,
} from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { backupAttempt } from "@conun/sdk/protocol";
import { commitment as commitmentOf, toHex } from "@conun/vm";
import { toBeHex } from "ethers";
import { batchOf } from "../../chain/outbox.ts";
import { Component } from "../../component.ts";
import { promiseCap } from "../../config/coin-rate.ts";
import type { Commitment } from "../../store/journal.ts";
import { freeSlot, type Pick as Slot } from "../../strategy/pick.ts";
import { restsOnPool } from "../../strategy/policy.ts";
import { margin } from "../../strategy/timing.ts";
import type { JobView, Self } from "../../strategy/view.ts";
import { within } from "../../within.ts";
import type { Deliveries } from "../duties/deliveries.ts";
import type { Publisher } from "../duties/publisher.ts";
import { KeyedThrottle } from "../keyed-throttle.ts";
import type { Service, Shared } from "../service.ts";
import type { Doubts } from "./doubts.ts";
import type { Draft, HeldSlot } from "./draft.ts";
import type { Preparer } from "./preparer.ts";
import type { Profit } from "./profit.ts";
import type { Retries } from "./retries.ts";

/** Slots in one transaction, at most. */
const GROUP = 16;
/** Milliseconds within which container batches count as started together, and for which a result waits for the others. */
const SIBLING_MS = 500;

/** Sends claims, commitments and releases; the journal knows every commitment before the chain does. */
export class Committer
  extends Component<
    Pick<
      Shared,
      "account" | "clock" | "config" | "drafts" | "draws" | "journal" | "log" | "outbox" | "results" | "signal" | "wake"
    > & {
      readonly deliveries: Pick<Deliveries, "askAhead">;
      readonly doubts: Pick<Doubts, "has">;
      readonly preparer: Pick<Preparer, "known" | "longSeconds">;
      readonly profit: Profit;
      readonly publisher: Pick<Publisher, "publish">;
      readonly retries: Retries;
    }
  >
  implements Service
{
  /** In steady time. */
  readonly #dueSince = new WeakMap<Draft, number>();
  readonly #throttle = new KeyedThrottle();

  round(): void {
    const now = steadyNow();
    const due = this.parts.drafts.all.filter((draft) => draft.isDue(now));
    for (const [job, drafts] of Map.groupBy(due, (draft) => draft.job)) {
      const computed = drafts.filter(({ stage }) => stage === "computed");
      const [short, held] = [true, false].map((isShort) =>
        computed.filter((draft) => (draft.held === undefined) === isShort),
      ) as [Draft[], Draft[]];
      if (!this.parts.profit.waitsForMore(job, short))
        this.#begin(job, "claimAndCommit", short, (some) => this.#commitShort(job, some));
      this.#begin(job, "commit", held, (some) => this.#commitHeld(job, some));
      const failed = drafts.filter(({ stage }) => stage === "failed");
      for (const draft of failed) this.#begin(job, `release/${draft.batch}`, [draft], () => this.#release(draft));
    }
  }

  /**
   * Claims slots for drafts of a job, as far as others were not faster.
   *
   * @param onSent Called when the claim was broadcast.
   * @returns The drafts that hold a slot now; the others are forgotten.
   */
  async claim(
    job: JobView,
    drafts: readonly Draft[],
    slots: readonly Slot[],
    onSent: () => void,
  ): Promise<readonly Draft[]> {
    const claims = slots.map(({ batch, slot }) => ({ batch, slot }));
    try {
      const facts = { job: job.id, batches: claims.length };
      // What is held is no plan any more as soon as it is mined: the job's free budget is without it from then on.
      const take: typeof claimFree = async (client, parameters) => {
        const sent = await claimFree(client, parameters);
        const { blockNumber } = sent.receipt;
        for (const event of sent.events) {
          if (event.name !== "BatchClaimed") continue;
          const draft = drafts.find(({ batch }) => batch === event.batch);
          // The view may have told of the claim before its receipt came, and the draft has gone on since.
          if (!draft?.can("hold")) continue;
          draft.hold({ slot: event.slot, turn: event.turn, deadline: event.deadline, block: blockNumber });
        }
        return sent;
      };
      await this.parts.outbox.send(take, { spec: job.spec, claims, onSent }, "claimed", facts);
      for (const draft of drafts) if (draft.held === undefined && draft.stage === "claiming") draft.end();
      return drafts.filter(({ held }) => held !== undefined);
    } catch (error) {
      const offender = batchOf(error);
      const rest = drafts.filter(({ batch }) => batch !== offender);
      if (offender === undefined || rest.length === 0) throw error;
      for (const draft of drafts) if (draft.batch === offender && draft.stage === "claiming") draft.end();
      const others = slots.filter(({ batch }) => batch !== offender);
      return this.claim(job, rest, others, onSent);
    }
  }

  /** Batches that started together often end together. The first would take a block for itself, and the others the next. */
  #awaitsSibling([first]: readonly Draft[]): boolean {
    if (first === undefined) return false;
    const since = this.#dueSince.get(first) ?? steadyNow();
    this.#dueSince.set(first, since);
    const isSibling = ({ job, isActive, lastStartedAt }: Draft): boolean =>
      job === first.job && isActive && Math.abs(lastStartedAt - first.lastStartedAt) < SIBLING_MS;
    return steadyNow() < since + SIBLING_MS && this.parts.drafts.all.some(isSibling);
  }

  #begin(job: JobView, kind: string, due: readonly Draft[], send: (drafts: readonly Draft[]) => Promise<void>): void {
    const { drafts, preparer, retries, wake } = this.parts;
    const key = `${job.id}/${kind}`;
    const { needs, taskSeconds = 0 } = preparer.known(job) ?? {};
    // Container batches always count as long, because they are claimed first.
    const hasShortTasks = needs !== undefined && taskSeconds < preparer.longSeconds;
    const isComing = (draft: Draft) =>
      draft.job === job && (hasShortTasks ? draft.isActive : draft.stage === "running" && !draft.isLong);
    const more = due.length < GROUP && drafts.all.some(isComing);
    if (due.length === 0 || !this.#throttle.free(key, more)) return;
    if (needs !== undefined && this.#awaitsSibling(due)) return;
    const group = due.slice(0, GROUP);
    for (const draft of group) draft.send();
    this.#throttle.take(key);
    void send(group)
      .catch((error) => retries.failed(job, group, error))
      .finally(() => {
        this.#throttle.release(key);
        wake();
      });
  }

  /** Slot and attempt are chosen now, from the newest view. */
  async #commitShort(job: JobView, group: readonly Draft[]): Promise<void> {
    const { account, draws, drafts, journal, outbox, profit, retries } = this.parts;
    const self = account.for(job.spec)?.self;
    if (self === undefined) return retries.again(group);
    const worth = (stepPrice: bigint) => profit.isWorth(job, stepPrice);
    const paysFor = await profit.judgeOfResults(job);
    const chances = { ...(await draws.chances(job, self)), worth, takesOver: true };
    const chosen: Draft[] = [];
    const entries: Commitment[] = [];
    for (const draft of this.#sound(group)) {
      const view = job.batches.get(draft.batch);
      draft.seen = view?.block ?? 0;
      const slot = freeSlot(job, view, draft.batch, self, chances);
      const takeoverFrom = (view && backupAttempt(job.spec, view, chances.now))?.from ?? 0;
      if (slot === "not-drawn") retries.again([draft]);
      else if (typeof slot === "string") retries.lost(draft, slot);
      else if (slot.slot === 0 && chances.now < takeoverFrom) retries.again([draft]);
      else {
        chosen.push(draft);
        entries.push(this.#entry(draft, slot, self));
      }
    }
    if (entries.length === 0) return;
    if (!paysFor(chosen)) return retries.unpaid(chosen, profit.waitsForMore(job, chosen));
    journal.commit(...entries);
    const claims = entries.map(({ batch, slot, turn, commitment }) => ({ batch, slot, turn, commitment }));
    const facts = { job: job.id, batches: claims.length };
    const { events } = await outbox.send(
      claimFreeAndCommit,
      { spec: job.spec, claims },
      "claimed and committed",
      facts,
    );
    const won = new Set(events.flatMap((event) => (event.name === "BatchClaimed" ? [event.batch] : [])));
    for (const draft of chosen.filter(({ batch }) => won.has(batch))) {
      retries.remember(job, "won");
      drafts.setAside(draft);
      draft.end();
    }
    // Who was faster is known by now, but for what the budget did not hold.
    retries.again(
      chosen.filter(({ batch }) => !won.has(batch)),
      0,
    );
  }

  async #commitHeld(job: JobView, due: readonly Draft[]): Promise<void> {
    const group = this.#sound(due);
    if (group.length === 0) return;
    const { account, config, journal, outbox, retries } = this.parts;
    const self = account.for(job.spec)?.self;
    if (self === undefined) return retries.again(group);
    const entries = group.map((draft) => this.#entry(draft, draft.held as HeldSlot, self));
    journal.commit(...entries);
    const onSent = restsOnPool(job.spec) ? await this.#uploadFirst(job, entries) : undefined;
    const commits = entries.map(({ batch, slot, commitment }) => ({ batch, slot, commitment }));
    const facts = { job: job.id, batches: commits.length };
    const maxFeePerGas = promiseCap(config, job.spec.bond);
    await outbox.send(commit, { jobId: job.id as JobId, commits, maxFeePerGas, onSent }, "committed", facts);
    for (const draft of group) draft.end();
  }

  /**
   * A slow upload outlasts the time to reveal, and a revealed batch gets no backup if its worker dies. Nobody can take over or
   * copy these claims, so their own time is used. What fails here is tried again before the reveal.
   *
   * @returns Asks for the receipts. Call it once the commitment is broadcast, which should not wait behind these requests.
   */
  async #uploadFirst(job: JobView, entries: readonly Commitment[]): Promise<(() => void) | undefined> {
    const { clock, deliveries, drafts, publisher, signal } = this.parts;
    const deadlines = drafts.all.filter((draft) => draft.job === job).flatMap(({ held }) => held?.deadline ?? []);
    const seconds = (Math.min(...deadlines) - clock.now() - margin(job.spec.commitTimeout)) / 2;
    if (seconds <= 0) return undefined;
    const uploads = entries.filter(({ stored }) => !stored).map((entry) => publisher.publish(job, entry));
    await within(seconds * 1000, signal, () => Promise.allSettled(uploads)).catch(() => signal.throwIfAborted());
    return () => {
      for (const { assignment } of entries) deliveries.askAhead(job, assignment);
    };
  }

  /** Drafts without those that came into doubt a moment ago: they are computed again. */
  #sound(group: readonly Draft[]): readonly Draft[] {
    const { doubts, retries } = this.parts;
    const doubted = group.filter(({ job, batch, result }) => result && doubts.has(job.id, batch, result.bundle));
    retries.again(doubted, 0);
    return group.filter((draft) => !doubted.includes(draft));
  }

  async #release(draft: Draft): Promise<void> {
    const { log, outbox } = this.parts;
    const { job, batch, held, failure: reason } = draft;
    if (held !== undefined) {
      const facts = { job: job.id, batch: `${batch}`, reason };
      const claim = { spec: job.spec, batch, slot: held.slot };
      const { events } = await outbox.send(handBack, claim, "released a batch", facts, "warn");
      const lost = fromUnits(events.find((event) => event.name === "AssignmentReleased")?.penaltyUnits ?? 0n);
      if (lost === 0n) log.info(facts, "the release cost no stake");
      else log.warn(facts, `the release cost ${formatCon(lost)} CON of stake`);
    }
    draft.end();
  }

  /** The commitment for an assignment: the one in the journal if there is one, so that it is never another. */
  #entry({ job, batch, result }: Draft, { slot, turn }: Slot | HeldSlot, { allotmentId }: Self): Commitment {
    if (result === undefined) throw new TypeError("a draft without a result");
    const { results } = this.parts;
    const place = { jobId: job.id, batch, slot, turn };
    const { resultRoot, totalSteps, bundle } = result;
    const known = results.commitment(place);
    const same = known?.resultRoot === resultRoot && known.totalSteps === totalSteps;
    if (known !== undefined && same && known.allotment === allotmentId) return known;
    const assignment = results.idOf(place);
    const opening = { resultRoot, totalSteps, salt: toHex(randomBytes(32)) };
    return {
      ...{ assignment, job: job.id, batch, slot, turn, allotment: allotmentId, ...opening, bundle },
      commitment: commitmentOf({ assignmentId: assignment, allotmentId: toBeHex(allotmentId, 32) as Hex, ...opening }),
      hint: undefined,
      stored: false,
      createdAt: Math.floor(Date.now() / 1000),
    };
  }
}
