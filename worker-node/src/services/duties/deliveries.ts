import { setTimeout as sleep } from "node:timers/promises";
import { type Address, deliver, describeError, type Hex, sameAddress } from "@conun/sdk";
import type { ChainParameters } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import type { Receipt } from "@conun/sdk/internal/storage";
import { keeperOf, lastAttempt } from "@conun/sdk/protocol";
import { StorageError } from "@conun/sdk/storage";
import { Component } from "../../component.ts";
import type { Commitment } from "../../store/journal.ts";
import type { Keeping } from "../../strategy/duty.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { OpenCommitment } from "./open-commitments.ts";
import type { OutputsOnChain } from "./outputs-on-chain.ts";
import type { Publisher } from "./publisher.ts";

/** Seconds that a keeper has at least: a sixtieth of the time to reveal, within these bounds. */
const GRACE = { share: 1 / 60, least: 3, most: 60 } as const;
/** Part of the time to reveal, counted from the commitment, from which on a keeper has no more than that. */
const PATIENCE = 1 / 4;
/** Pauses between tries grow with the time for which they have failed, up to so many milliseconds. */
const PAUSE = { share: 1 / 4, mostMs: 600_000 } as const;

/** A result of ours that its keeper owes a receipt, for `status`. */
export interface Undelivered {
  readonly job: Hex;
  readonly batch: string;
  readonly keeper: Address;
  /** CON as decimal text in wei that the market withholds; undefined before the batch is settled. */
  readonly withheld: string | undefined;
  readonly why: string;
}

/** What is known of one delivery. Times are steady. */
interface Course {
  receipt?: Receipt | undefined;
  /** A request that was sent before the commitment was mined. */
  ahead?: Promise<Receipt | undefined> | undefined;
  /** Since when the keeper is waited for: anew after the reveal. */
  waiting?: { readonly since: number; readonly isRevealed: boolean };
  /** Since when it fails, and how it did last. */
  failing?: { readonly since: number; readonly why: string };
  /** Why the outputs are not shown on the chain, and when that is looked at again. */
  unshown?: { readonly why: string; readonly until: number };
}

type DeliveriesParts = Pick<
  Shared,
  "client" | "follower" | "journal" | "outbox" | "signal" | "storages" | "timeoutMs"
> & {
  readonly publisher: Publisher;
  readonly onChain: OutputsOnChain;
};

/**
 * Gets results paid whose jobs name a keeper: by its receipt, or else by showing their outputs. Nothing of it is stored: a
 * receipt can be asked for again, and the chain tells what is withheld.
 */
export class Deliveries extends Component<DeliveriesParts> {
  readonly #courses = new Map<Hex, Course>();

  /** How it stands with a result; undefined where nothing has to be delivered from here. */
  keeping(item: OpenCommitment, { revealFloor }: ChainParameters): Keeping | undefined {
    const course = this.#courseOf(item);
    if (course === undefined || item.entry === undefined) return undefined;
    const { receipt, waiting, failing, unshown } = course;
    const now = steadyNow();
    const graceMs = 1000 * Math.min(GRACE.most, Math.max(GRACE.least, revealFloor * GRACE.share));
    const hasWaited = waiting?.isRevealed === isRevealed(item) && now >= waiting.since + graceMs;
    return {
      hasReceipt: receipt !== undefined,
      hasFailed: failing !== undefined,
      isOverdue: hasWaited && Date.now() / 1000 >= item.entry.createdAt + revealFloor * PATIENCE,
      mayShow: failing !== undefined && now >= Math.max(failing.since + graceMs, unshown?.until ?? 0),
    };
  }

  /** Notes that the keeper is needed for a result from now on. */
  awaits(item: OpenCommitment): void {
    const course = this.#courseOf(item);
    if (course === undefined || course.waiting?.isRevealed === isRevealed(item)) return;
    course.waiting = { since: steadyNow(), isRevealed: isRevealed(item) };
  }

  /**
   * Notes that storing, or a receipt, has failed; one that the market refused is not used again.
   *
   * @returns Milliseconds until the next try.
   */
  failed(item: OpenCommitment, error: unknown): number {
    const course = this.#courseOf(item);
    if (course === undefined) return 0;
    course.receipt = undefined;
    course.failing = { since: course.failing?.since ?? steadyNow(), why: describeError(error).message };
    // Before the reveal each second may count.
    return isRevealed(item) ? pauseOf(course) : 0;
  }

  /** What `status` says of a result; undefined while all goes well. */
  undelivered(item: OpenCommitment): Undelivered | undefined {
    const { job, batch, mine } = item;
    const [course, keeper] = [this.#courseOf(item), keeperOf(job.spec)];
    if (course === undefined || keeper === undefined || mine.delivered) return undefined;
    if (course.failing === undefined && mine.withheld === undefined) return undefined;
    const why = [course.failing?.why ?? "Its receipt is being asked for.", course.unshown?.why ?? []].flat().join(" ");
    return { job: job.id, batch: `${batch.batch}`, keeper, withheld: mine.withheld?.toString(), why };
  }

  receiptOf(item: OpenCommitment): Receipt | undefined {
    return this.#courseOf(item)?.receipt;
  }

  /** Asks for the receipt of stored outputs while their commitment is being mined, so that the reveal makes the next block. */
  askAhead(job: JobView, assignment: Hex): void {
    const entry = this.parts.journal.find(assignment);
    const course = this.#courseOf({ job, entry });
    if (course !== undefined && entry?.stored) course.ahead = this.#fetch(job, entry).catch(() => undefined);
  }

  /** Asks for a receipt. Outputs that went to other places alone, or that the keeper has lost, are stored once more. */
  async ask(item: OpenCommitment): Promise<void> {
    const { job, entry } = item;
    const course = this.#courseOf(item);
    if (course === undefined || entry === undefined) return;
    const { ahead } = course;
    course.ahead = undefined;
    course.receipt = await ahead;
    course.receipt ??= await this.#fetch(job, entry).catch(async (error: unknown) => {
      if (!(error instanceof StorageError) || error.code !== "STORAGE_NOT_FOUND") throw error;
      await this.parts.publisher.publish(job, entry);
      return this.#fetch(job, entry);
    });
  }

  /** Brings the receipts of results of one job. One receipt holds for all who agree: they take turns, by their slots. */
  async bring(job: JobView, items: readonly OpenCommitment[]): Promise<void> {
    const { client, follower, outbox, signal } = this.parts;
    const before = ({ batch, mine }: OpenCommitment): number =>
      batch.assignments.filter(({ slot, resultRoot }) => slot < mine.slot && resultRoot === mine.resultRoot).length;
    await sleep(Math.min(...items.map(before)) * follower.pace.turnMs(client.pollingMs), undefined, { signal });
    const receipts = items.flatMap((item) => {
      const now = job.batches.get(item.batch.batch) ?? item.batch;
      return lastAttempt(now, item.mine.slot)?.delivered ? [] : (this.receiptOf(item) ?? []);
    });
    if (receipts.length === 0) return;
    await outbox.send(deliver, { spec: job.spec, receipts }, "delivered", { job: job.id, batches: receipts.length });
  }

  /** Shows the next part of a result's outputs; where that is not done, the keeper is asked again meanwhile. */
  async show(item: OpenCommitment): Promise<void> {
    const { job, entry } = item;
    const course = this.#courseOf(item);
    if (course === undefined || entry === undefined) return;
    const why = await this.parts.onChain.showNext(job, entry).catch((error: unknown) => {
      return `Publishing the outputs on chain failed: ${describeError(error).message}`;
    });
    if (why !== undefined) course.unshown = { why, until: steadyNow() + 4 * pauseOf(course) };
  }

  forget(assignment: Hex): void {
    this.#courses.delete(assignment);
  }

  #fetch(job: JobView, { batch, resultRoot, hint = "" }: Commitment): Promise<Receipt> {
    const { client, signal, storages, timeoutMs: timeout } = this.parts;
    const [cid = ""] = hint.split(" ");
    const place = { chainId: client.chainId, market: client.deployment.market, jobId: job.id, batch };
    const wanted = { ...place, keeper: keeperOf(job.spec) as Address, cid, resultRoot };
    return storages.receipt(wanted, storages.placesOf(job), { signal, timeout });
  }

  #courseOf({ job, entry }: Pick<OpenCommitment, "job" | "entry">): Course | undefined {
    if (entry === undefined || keeperOf(job.spec) === undefined) return undefined;
    const course = this.#courses.get(entry.assignment) ?? {};
    this.#courses.set(entry.assignment, course);
    return course;
  }
}

/** The first of these results that a keeper owes a receipt. */
export const owedBy = (keeper: Address | undefined, all: readonly Undelivered[]): Undelivered | undefined =>
  all.find((one) => sameAddress(one.keeper, keeper));

const isRevealed = ({ mine }: OpenCommitment): boolean => mine.status !== "committed";

const pauseOf = ({ failing }: Course): number =>
  Math.min(PAUSE.mostMs, (steadyNow() - (failing?.since ?? steadyNow())) * PAUSE.share);
