import type { Logger } from "pino";
import { Component } from "../component.ts";
import { checkedShare } from "../phones/trust.ts";
import type { SeatBooks, SeatRecord } from "./books.ts";
import type { Hello } from "./messages.ts";
import { type OutSeat, outOf, outTodo } from "./out.ts";

interface RosterParts {
  readonly books: Pick<SeatBooks, "forgetSeats" | "put" | "seats">;
  readonly log: Pick<Logger, "error" | "info">;
  /** Wei of credit that all seats have while none is out. */
  readonly risk: bigint;
  /** Called when a seat is put out, or let in again. */
  readonly onChange: (seat: string) => void;
}

/** A seat that stays away for so long begins as a new one. */
const FORGET_MS = 90 * 86_400_000;
const STRANGER = { agreed: 0, credit: 0n, outAt: undefined, outFor: undefined } as const;

/** The seats that a hub has known: when each was there last, how far it is trusted, and which are out. */
export class Roster extends Component<RosterParts> {
  readonly #records = new Map<string, SeatRecord>();
  readonly #out = new Map<string, OutSeat>();
  readonly #unsaved = new Set<string>();

  constructor(parts: RosterParts) {
    super(parts);
    parts.books.forgetSeats(Date.now() - FORGET_MS);
    for (const record of parts.books.seats()) this.#keep(record);
  }

  get out(): readonly OutSeat[] {
    return [...this.#out.values()];
  }

  isOut(seat: string): boolean {
    return this.#out.has(seat);
  }

  isProven(seat: string): boolean {
    return (this.#records.get(seat)?.agreed ?? 0) > 0;
  }

  /** The share of a seat's answers that is computed again. @param stake Wei that a wrong one can cost. */
  checkedShare(seat: string, stake: bigint): number {
    const purse = this.#out.size === 0 ? this.parts.risk : 0n;
    return checkedShare(stake, (this.#records.get(seat)?.credit ?? 0n) + purse);
  }

  /** A seat is there now, or was until now. */
  seen({ seat, name, group }: Pick<Hello, "group" | "name" | "seat">): void {
    this.#keep({ ...STRANGER, ...this.#records.get(seat), seat, name, groupName: group, seenAt: Date.now() });
    this.#unsaved.add(seat);
  }

  /** Another machine had the same answer. @param pay Wei that the task brings. */
  agreed(seat: string, pay: bigint): void {
    this.#change(seat, ({ agreed, credit }) => ({ agreed: agreed + 1, credit: credit + pay }));
  }

  /** All of a seat's answers are checked again, until it has earned its trust anew. */
  distrust(seat: string): void {
    this.#change(seat, () => ({ credit: 0n }));
  }

  /** @param task What it was wrong about, in words. */
  putOut(seat: string, task: string): void {
    if (this.isOut(seat)) return;
    this.#change(seat, () => ({ ...STRANGER, outAt: Date.now(), outFor: task }));
    const out = this.#out.get(seat);
    if (out === undefined) return;
    const facts = { seat: out.name, group: out.group, task, hint: outTodo(out) };
    this.parts.log.error(facts, `the fleet node ${out.name} computed a wrong result: it gets no more tasks`);
    this.parts.onChange(seat);
    this.save();
  }

  /** Lets a seat in again, as one of which nothing is known. */
  admit({ seat, name }: OutSeat): void {
    this.#change(seat, () => STRANGER);
    this.parts.log.info({ seat: name }, "a fleet node was readmitted: all its answers are checked at first");
    this.parts.onChange(seat);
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
    if (out === undefined) this.#out.delete(record.seat);
    else this.#out.set(record.seat, out);
  }
}
