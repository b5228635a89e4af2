import type { Hex } from "@conun/sdk";
import { DAY_MS } from "@conun/sdk/internal";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import type { OutSeat } from "../services/status/extension-status.ts";
import { checkedShare } from "../strategy/trust.ts";
import type { SeatBooks, SeatRecord } from "./books.ts";
import { outOf, outTodo } from "./out.ts";
import { OWN } from "./status.ts";

interface RosterParts {
  readonly books: SeatBooks;
  readonly log: Pick<Logger, "error" | "info" | "warn">;
  /** Wei of credit that all devices of a kind have while none of them is out. */
  readonly risk: Readonly<Record<Kind, bigint>>;
}

type Kind = "node" | "phone";

/** A seat that stays away for so long begins as a new one. */
const FORGET_MS = 90 * DAY_MS;
const STRANGER = { agreed: 0, credit: 0n, outAt: undefined, outFor: undefined } as const;

const kindOf = (record: SeatRecord | undefined): Kind => (record?.isPhone ? "phone" : "node");

/** The fleet nodes and phones that a worker has known: when each was there last, how far it is trusted, and which are out. */
export class Roster extends Component<RosterParts> {
  /** Called when a fleet node is put out, or let in again. */
  onChange: ((seat: string) => void) | undefined;
  readonly #records = new Map<string, SeatRecord>();
  readonly #out = { node: new Map<string, OutSeat>(), phone: new Map<string, OutSeat>() };
  readonly #unsaved = new Set<string>();

  constructor(parts: RosterParts) {
    super(parts);
    parts.books.forgetSeats(Date.now() - FORGET_MS);
    for (const record of parts.books.seats()) this.#keep(record);
  }

  /** Fleet nodes that are out. */
  get out(): readonly OutSeat[] {
    return [...this.#out.node.values()];
  }

  get isAnyOut(): boolean {
    return this.#out.node.size + this.#out.phone.size > 0;
  }

  get phones(): readonly SeatRecord[] {
    return [...this.#records.values()].filter(({ isPhone }) => isPhone);
  }

  get(seat: string): SeatRecord | undefined {
    return this.#records.get(seat);
  }

  isOut(seat: string): boolean {
    return this.#records.get(seat)?.outAt !== undefined;
  }

  isProven(seat: string): boolean {
    return (this.#records.get(seat)?.agreed ?? 0) > 0;
  }

  /** The share of a seat's answers that is computed again. @param stake Wei that a wrong one can cost. */
  checkedShare(seat: string, stake: bigint): number {
    const record = this.#records.get(seat);
    const kind = kindOf(record);
    return checkedShare(stake, (record?.credit ?? 0n) + (this.#out[kind].size === 0 ? this.parts.risk[kind] : 0n));
  }

  /** A device is there now, or was until now. */
  seen(
    { seat, name, group = "" }: Pick<SeatRecord, "name" | "seat"> & { readonly group?: string },
    isPhone = false,
  ): void {
    const fresh = { ...STRANGER, isPhone, joinedAt: Date.now(), tasks: 0, earned: 0n };
    this.#keep({ ...fresh, ...this.#records.get(seat), seat, name, groupName: group, seenAt: Date.now() });
    this.#unsaved.add(seat);
  }

  /** Answers of a phone were accepted. */
  answered(phone: string, count: number): void {
    this.#change(phone, ({ tasks }) => ({ tasks: tasks + count }));
  }

  /**
   * Another machine had the same answer. A phone gets its credit only when the batch is paid: its owner may be the requester.
   *
   * @param pay Wei that the task brings.
   */
  agreed(seat: string, pay: bigint): void {
    this.#change(seat, ({ agreed, credit, isPhone }) => ({
      agreed: agreed + 1,
      credit: isPhone ? credit : credit + pay,
    }));
  }

  /** Shares out what was paid for a batch, by steps. */
  paid(job: Hex, batch: bigint, paid: { readonly amount: bigint; readonly steps: bigint }): void {
    const { books } = this.parts;
    const part = (steps: bigint) => (paid.steps === 0n ? 0n : (paid.amount * steps) / paid.steps);
    for (const { seat, steps, checked } of books.sharesOf(job, batch)) {
      const { isPhone, name = seat === OWN.seat ? OWN.name : seat } = this.#records.get(seat) ?? {};
      if (!isPhone) books.add({ seat, name, tasks: 0, seconds: 0, earned: part(steps) });
      else this.#change(seat, (was) => ({ earned: was.earned + part(steps), credit: was.credit + part(checked) }));
    }
    this.save();
    books.settle(job, batch);
  }

  /** A result was refuted. Of the devices with unchecked answers in it, phones are dropped, and nodes lose their credit. */
  refuted(job: Hex, batch: bigint): void {
    const { books } = this.parts;
    for (const seat of books.uncheckedIn(job, batch)) {
      if (!this.#records.get(seat)?.isPhone) this.#change(seat, () => ({ credit: 0n }));
      else this.putOut(seat, `a task in batch ${batch} of job ${job.slice(0, 12)}..`);
    }
    books.settle(job, batch);
  }

  /** @param task What it was wrong about, in words. */
  putOut(seat: string, task: string): void {
    const { log } = this.parts;
    const record = this.#records.get(seat);
    if (record === undefined || this.isOut(seat)) return;
    const outFor = record.isPhone ? `its answer to ${task} was wrong` : task;
    this.#change(seat, () => ({ ...STRANGER, outAt: Date.now(), outFor }));
    const out = this.#out.node.get(seat);
    if (out === undefined) {
      log.warn({ phone: record.name, reason: outFor }, "a phone is not trusted any more: it gets no tasks");
    } else {
      const facts = { seat: out.name, group: out.group, task, hint: outTodo(out) };
      log.error(facts, `the fleet node ${out.name} computed a wrong result: it gets no more tasks`);
      this.onChange?.(seat);
    }
    this.save();
  }

  /** Lets a seat in again, as one of which nothing is known. */
  admit({ seat, name }: OutSeat): void {
    this.#change(seat, () => STRANGER);
    this.parts.log.info({ seat: name }, "a fleet node was readmitted: all its answers are checked at first");
    this.onChange?.(seat);
    this.save();
  }

  /** Stores what has changed. */
  save(): void {
    for (const seat of this.#unsaved) {
      this.parts.books.put(this.#records.get(seat) as SeatRecord);
      this.#unsaved.delete(seat);
    }
  }

  #change(seat: string, changes: (before: SeatRecord) => Partial<SeatRecord>): void {
    const before = this.#records.get(seat);
    if (before === undefined) return; // the hub's own machine
    this.#keep({ ...before, ...changes(before) });
    this.#unsaved.add(seat);
  }

  #keep(record: SeatRecord): void {
    this.#records.set(record.seat, record);
    const out = outOf(record);
    if (out === undefined) this.#out[kindOf(record)].delete(record.seat);
    else this.#out[kindOf(record)].set(record.seat, out);
  }
}
