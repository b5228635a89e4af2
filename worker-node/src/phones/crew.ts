import { randomBytes } from "node:crypto";
import type { Hex } from "@conun/sdk";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import { PHONE_SECONDS, phoneShare, phonesAhead } from "../strategy/capacity.ts";
import type { PhoneBooks, PhoneRecord } from "./books.ts";
import type { Judge, Told } from "./judge.ts";
import { type Member, member, speedAfter } from "./member.ts";
import type { PhoneReport, PhoneStatus, Pile } from "./messages.ts";
import type { Lent, Offers } from "./offers.ts";
import { checkedShare, stakeOf } from "./trust.ts";

interface CrewParts {
  readonly books: PhoneBooks;
  readonly offers: Offers;
  readonly judge: Pick<Judge, "judge">;
  readonly cores: number;
  readonly log: Pick<Logger, "info" | "warn">;
  readonly token: string;
  /** Wei of credit that all phones have until one of them lies. */
  readonly risk?: bigint | undefined;
  /** Milliseconds since 1970. */
  readonly clock?: (() => number) | undefined;
}

/** How long a phone waits for tasks, and how often it is looked whether there are some. */
const WAIT_MS = 20_000;
const LOOK_MS = 2_000;
/** How much longer than expected a phone may take. */
const PATIENCE = { factor: 4, ms: 60_000 } as const;

/** The phones that compute for this worker: who they are, what they have in hand, and how far they are trusted. */
export class Crew extends Component<CrewParts> {
  /** What phones show with every request. */
  readonly token: string;
  /** Where phones join, once that is served. */
  address: string | undefined;
  readonly #members = new Map<string, Member>();

  constructor(parts: CrewParts) {
    super(parts);
    this.token = parts.token;
    for (const record of parts.books.phones()) this.#members.set(record.id, member(record));
  }

  /** Takes a phone in, or back. Returns its id, which it keeps for itself; undefined if it was dropped. */
  join(name: string, memoryBytes: number, id?: string): string | undefined {
    const known = id === undefined ? undefined : this.#members.get(id);
    const seen = Math.floor(this.#now / 1000);
    const fresh = { id: randomBytes(16).toString("hex"), since: seen, tasks: 0, earned: 0n, credit: 0n };
    const one = known ?? member({ ...fresh, name, seen, dropped: undefined });
    if (one.record.dropped !== undefined) return undefined;
    one.memoryBytes = memoryBytes;
    this.#members.set(one.record.id, one);
    this.#note(one, { name, seen });
    if (known === undefined) this.parts.log.info({ phone: name }, "a phone joined");
    return one.record.id;
  }

  /** Whether a phone is of the crew, and was not dropped. */
  has(id: string): boolean {
    return this.#active(id) !== undefined;
  }

  /** Takes the answers of a phone in, to be judged after its earlier ones, and everything else back. */
  report(id: string, { pile, answers, unfit }: PhoneReport): void {
    const one = this.#active(id);
    if (one === undefined) return;
    const held = one.lent.map((task) =>
      task.slot.lease?.phone === id && !task.offer.signal.aborted ? task : undefined,
    );
    this.#giveBack(one);
    this.#note(one, { seen: Math.floor(this.#now / 1000) });
    if (pile !== one.pile) return;
    const tooLarge = unfit === undefined ? undefined : held[unfit];
    if (tooLarge !== undefined) one.unfit.add(tooLarge.offer.job.id);
    const told = new Map<Lent, Told>();
    let [core, took] = [0, 0];
    for (const { task, outcome, seconds } of answers) {
      const asked = held[task];
      if (asked === undefined) continue;
      // Nobody else gets it while it is looked at.
      asked.slot.lease = { phone: id, until: this.#now + PATIENCE.ms };
      told.set(asked, { ...asked, outcome });
      core += asked.offer.taskSeconds;
      took += seconds;
    }
    if (took > 0) one.speed = speedAfter(one.speed, core / took);
    if (told.size > 0) one.judged = one.judged.then(() => this.#judge(one, [...told.values()]));
  }

  /** Tasks for a phone as soon as there are some, and all that it said before was looked at; none after some time. */
  async next(id: string, gone: AbortSignal): Promise<Pile> {
    const { offers } = this.parts;
    const end = AbortSignal.any([gone, AbortSignal.timeout(WAIT_MS)]);
    const over = new Promise<true>((resolve) => end.addEventListener("abort", () => resolve(true), { once: true }));
    if (await Promise.race([this.judged(id), over])) return { pile: 0, tasks: [] };
    for (;;) {
      const pile = this.hand(id);
      if (pile.tasks.length > 0 || end.aborted || !this.has(id)) return pile;
      await offers.news(LOOK_MS, end);
    }
  }

  /** Resolves when all that a phone has said so far was looked at. */
  async judged(id: string): Promise<void> {
    await this.#members.get(id)?.judged;
  }

  /** A program that phones need now. */
  program(id: string): Uint8Array | undefined {
    return this.parts.offers.program(id);
  }

  /** Tasks for a phone that has nothing in hand; none if there are none for it. */
  hand(id: string): Pile {
    const one = this.#active(id);
    if (one === undefined) return { pile: 0, tasks: [] };
    const { cores, offers } = this.parts;
    const { memoryBytes, speed, unfit } = one;
    const now = this.#now;
    const most = phoneShare(offers.waiting(now), cores, one);
    one.lent = offers.pick({ seconds: PHONE_SECONDS * speed, most, memoryBytes, unfit }, now);
    const seconds = one.lent.reduce((sum, { offer }) => sum + offer.taskSeconds, 0) / speed;
    one.due = now + PATIENCE.ms + PATIENCE.factor * seconds * 1000;
    for (const { slot } of one.lent) slot.lease = { phone: id, until: one.due };
    if (one.lent.length > 0) one.pile++;
    return { pile: one.pile, tasks: one.lent };
  }

  /** Gives back what a phone has in hand. */
  leave(id: string): void {
    const one = this.#members.get(id);
    if (one === undefined) return;
    this.#giveBack(one);
    one.due = 0;
  }

  /** What was paid for a batch goes to those who computed it, by their steps. */
  paid(job: Hex, batch: bigint, { amount, steps: all }: { readonly amount: bigint; readonly steps: bigint }): void {
    const { books } = this.parts;
    for (const { phone, steps, checked } of books.sharesOf(job, batch)) {
      const one = this.#members.get(phone);
      if (one === undefined || all === 0n) continue;
      const { earned, credit } = one.record;
      this.#note(one, { earned: earned + (amount * steps) / all, credit: credit + (amount * checked) / all });
    }
    books.settle(job, batch);
  }

  /** A result did not stand: whoever had a part in it that nobody had looked at may have lied. */
  refuted(job: Hex, batch: bigint): void {
    const { books } = this.parts;
    for (const { phone, steps, checked } of books.sharesOf(job, batch)) {
      const one = this.#members.get(phone);
      if (one !== undefined && steps > checked)
        this.#drop(one, `it had a part in batch ${batch} of ${short(job)}, which was wrong`);
    }
    books.settle(job, batch);
  }

  /** Seconds of a core to prepare ahead for the phones that are here. */
  ahead(taskSeconds: number): number {
    const here = [...this.#members.values()].filter((one) => this.#isHere(one));
    return here.length === 0 ? 0 : phonesAhead(here, this.parts.cores, taskSeconds);
  }

  status(): readonly PhoneStatus[] {
    return [...this.#members.keys()].flatMap((id) => this.statusOf(id) ?? []);
  }

  statusOf(id: string): PhoneStatus | undefined {
    const one = this.#members.get(id);
    if (one === undefined) return undefined;
    const { name, since, seen, tasks, earned, dropped } = one.record;
    const awaited = `${this.parts.books.awaited(id)}`;
    const { checked } = one;
    return { name, since, seen, tasks, dropped, earned: `${earned}`, awaited, here: this.#isHere(one), checked };
  }

  async #judge(one: Member, told: readonly Told[]): Promise<void> {
    const { judge } = this.parts;
    const { id, dropped, tasks } = one.record;
    if (dropped !== undefined) return;
    const credit = one.record.credit + this.#purse;
    const [first] = told;
    if (first !== undefined) one.checked = checkedShare(stakeOf(first.offer.job.spec), credit);
    const lie = await judge.judge(id, credit, told);
    if (lie === undefined) this.#note(one, { tasks: tasks + told.length });
    else this.#drop(one, `its answer to task ${lie.task} of ${short(lie.job)} was wrong`);
  }

  /** Sends a phone away; what of its answers nobody has looked at is forgotten, and computed again. */
  #drop(one: Member, dropped: string): void {
    const { log, offers } = this.parts;
    const { id, name } = one.record;
    this.#giveBack(one);
    for (const { slots } of offers.all) {
      for (const slot of slots) {
        slot.doubt(id);
        if (slot.lease?.phone === id) slot.lease = undefined;
      }
    }
    this.#note(one, { dropped });
    log.warn({ phone: name, reason: dropped }, "a phone is not trusted any more: it gets no tasks");
  }

  #giveBack(one: Member): void {
    for (const { slot } of one.lent) if (slot.lease?.phone === one.record.id) slot.lease = undefined;
    one.lent = [];
  }

  #active(id: string): Member | undefined {
    const one = this.#members.get(id);
    return one?.record.dropped === undefined ? one : undefined;
  }

  /** A phone that does not come back holds nothing any more. */
  #isHere(one: Member): boolean {
    if (one.record.dropped === undefined && one.due >= this.#now) return true;
    this.#giveBack(one);
    return false;
  }

  #note(one: Member, changes: Partial<PhoneRecord>): void {
    one.record = { ...one.record, ...changes };
    this.parts.books.put(one.record);
  }

  /** What the owner puts up for phones that have not shown yet what they are worth. */
  get #purse(): bigint {
    const lied = [...this.#members.values()].some(({ record }) => record.dropped !== undefined);
    return lied ? 0n : (this.parts.risk ?? 0n);
  }

  get #now(): number {
    return (this.parts.clock ?? Date.now)();
  }
}

const short = (job: string): string => `job ${job.slice(0, 12)}..`;
