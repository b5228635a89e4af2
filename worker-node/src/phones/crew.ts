import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { untilAborted } from "@conun/cli-kit/internal";
import type { Hex } from "@conun/sdk";
import { Component } from "../component.ts";
import type { Device, Waiting } from "../fleet/dispatcher.ts";
import type { Scheduler } from "../fleet/scheduler.ts";
import type { Shared } from "../services/service.ts";
import type { PhoneStatus } from "../services/status/extension-status.ts";
import { type Helper, PHONE_SECONDS, phoneShare, phonesAhead } from "../strategy/capacity.ts";
import { stakeOf } from "../strategy/trust.ts";
import type { Lent, PhoneReport, Pile } from "./messages.ts";
import { pick, secondsOf } from "./pick.ts";

interface CrewParts
  extends Pick<Shared, "log" | "notes">,
    Pick<Scheduler, "books" | "dispatcher" | "members" | "roster"> {
  /** Milliseconds since 1970. */
  readonly now?: (() => number) | undefined;
}

/** A phone that has called since the worker started. */
interface Phone extends Device, Helper {
  memoryBytes: number;
  speed: number;
  /** The share of its answers that was last computed again. */
  checked: number;
  readonly unfit: Set<string>;
  pile: number;
  lent: readonly Lent[];
  /** Until when it should have come back; milliseconds since 1970. */
  due: number;
  judged: Promise<unknown>;
}

/** The crew keeps its token: phones come back after a restart. */
export const TOKEN = "phones-token";
/** How long a phone waits for tasks, and how often it is looked whether there are some. */
const WAIT_MS = 20_000;
const LOOK_MS = 500;
/** How much longer than expected a phone may take. */
const PATIENCE = { factor: 4, ms: 60_000 } as const;
/** Speed that a phone is taken to have before it has shown one, and what is believed of what it says. */
const SPEED = { first: 0.3, least: 0.02, most: 4 } as const;

/** Lends the scheduler's waiting tasks to phones, and brings their answers back. */
export class Crew extends Component<CrewParts> {
  /** What phones show with every request. */
  readonly token: string = this.parts.notes.get<string>(TOKEN)?.value ?? randomBytes(18).toString("base64url");
  /** Where phones join, once that is served. */
  address: string | undefined;
  readonly #phones = new Map<string, Phone>();

  constructor(parts: CrewParts) {
    super(parts);
    parts.notes.set(TOKEN, this.token);
  }

  /** Takes a phone in, or back. Returns its id, which it keeps for itself; undefined if it was dropped. */
  join(name: string, memoryBytes: number, id = ""): string | undefined {
    const { log, roster } = this.parts;
    const seat = roster.get(id)?.isPhone ? id : randomBytes(16).toString("hex");
    if (roster.isOut(seat)) return undefined;
    roster.seen({ seat, name }, true);
    (this.#active(seat) as Phone).memoryBytes = memoryBytes;
    if (seat !== id) log.info({ phone: name }, "a phone joined");
    return seat;
  }

  /** Whether a phone is of the crew, and was not dropped. */
  has(id: string): boolean {
    return this.#active(id) !== undefined;
  }

  /** Takes the answers of a phone in, and everything else back. */
  report(id: string, { pile, answers, unfit }: PhoneReport): void {
    const { dispatcher, roster } = this.parts;
    const phone = this.#active(id);
    if (phone === undefined) return;
    const { lent } = phone;
    phone.lent = [];
    roster.seen({ seat: id, name: roster.get(id)?.name ?? "" }, true);
    // While the worker is paused it checks nothing.
    if (pile !== phone.pile || dispatcher.cores === 0) return;
    const tooLarge = lent[unfit ?? -1];
    if (tooLarge !== undefined) phone.unfit.add(tooLarge.run.work.job.id);
    const judged: Promise<unknown>[] = [];
    let [core, took] = [0, 0];
    for (const { task, outcome, seconds } of answers) {
      const asked = lent[task];
      if (asked === undefined) continue;
      phone.checked = roster.checkedShare(id, stakeOf(asked.run.work.job.spec));
      core += secondsOf([asked]);
      took += seconds;
      const taken = dispatcher.answer(asked, phone, { outcome, seconds });
      if (taken !== undefined) judged.push(taken);
    }
    if (took > 0) phone.speed = (phone.speed + Math.min(SPEED.most, Math.max(SPEED.least, core / took))) / 2;
    phone.judged = Promise.allSettled([phone.judged, ...judged]).then(() => {
      if (!roster.isOut(id)) roster.answered(id, judged.length);
    });
  }

  /** Tasks for a phone as soon as there are some, and all that it said before was judged; none after some time. */
  async next(id: string, gone: AbortSignal): Promise<Pile> {
    const signal = AbortSignal.any([gone, AbortSignal.timeout(WAIT_MS)]);
    await Promise.race([this.judged(id), untilAborted(signal)]);
    while (!signal.aborted && this.has(id)) {
      const pile = this.hand(id);
      if (pile.tasks.length > 0) return pile;
      await sleep(LOOK_MS, undefined, { signal }).catch(() => undefined);
    }
    return { pile: 0, tasks: [] };
  }

  /** Resolves when all that a phone has said so far was judged. */
  async judged(id: string): Promise<void> {
    await this.#phones.get(id)?.judged;
  }

  /** A program that phones need now. */
  program(id: string): Uint8Array | undefined {
    return this.#here.flatMap(({ lent }) => lent).find(({ run }) => run.work.job.spec.programId === id)?.run.work
      .program;
  }

  /** Tasks for a phone that has nothing in hand; none if there are none for it. */
  hand(id: string): Pile {
    const { dispatcher, members } = this.parts;
    const phone = this.#active(id);
    if (phone === undefined) return { pile: 0, tasks: [] };
    const taken = new Set<Waiting>(this.#here.flatMap(({ lent }) => lent));
    const isFree = (one: Waiting): one is Lent =>
      one.run.work !== undefined && !one.run.work.isPrivate && !taken.has(one);
    const free = dispatcher.cores === 0 ? [] : dispatcher.waiting.filter(isFree);
    const most = phoneShare(secondsOf(free), members.cores, phone);
    phone.lent = pick(free, { ...phone, seconds: PHONE_SECONDS * phone.speed, most });
    phone.due = this.#now + PATIENCE.ms + (PATIENCE.factor * secondsOf(phone.lent) * 1000) / phone.speed;
    if (phone.lent.length > 0) phone.pile++;
    const tasks = phone.lent.map(({ task, run: { work, taskSeconds = 0, signal } }) => {
      return { offer: { ...work, taskSeconds, signal }, slot: { task } };
    });
    return { pile: phone.pile, tasks };
  }

  /** Gives back what a phone has in hand. */
  leave(id: string): void {
    const phone = this.#phones.get(id);
    if (phone !== undefined) Object.assign(phone, { lent: [], due: 0 });
  }

  /** Credits the devices that computed a batch with its pay. The worker does this itself. */
  paid(job: Hex, batch: bigint, paid: { readonly amount: bigint; readonly steps: bigint }): void {
    this.parts.roster.paid(job, batch, paid);
  }

  /** Drops the phones with unchecked answers in a refuted batch. The worker does this itself. */
  refuted(job: Hex, batch: bigint): void {
    this.parts.roster.refuted(job, batch);
  }

  /** Seconds of a core to prepare ahead for the phones that are here. */
  ahead(taskSeconds: number): number {
    return phonesAhead(this.#here, this.parts.members.cores, taskSeconds);
  }

  status(): readonly PhoneStatus[] {
    return this.parts.roster.phones.flatMap(({ seat }) => this.statusOf(seat) ?? []);
  }

  statusOf(id: string): PhoneStatus | undefined {
    const { books, roster } = this.parts;
    const [record, phone] = [roster.get(id), this.#phones.get(id)];
    if (record === undefined) return undefined;
    const { name, tasks, outFor: dropped } = record;
    return {
      ...{ name, since: Math.floor(record.joinedAt / 1000), seen: Math.floor(record.seenAt / 1000), tasks, dropped },
      ...{ earned: `${record.earned}`, awaited: `${books.awaited(id)}` },
      ...{ here: phone !== undefined && this.#isHere(phone), checked: phone?.checked ?? 1 },
    };
  }

  #active(id: string): Phone | undefined {
    const record = this.parts.roster.get(id);
    if (!record?.isPhone || record.outAt !== undefined) return undefined;
    const phone = this.#phones.get(id) ?? {
      ...{
        who: { seat: id, name: record.name },
        trust: "phone" as const,
        memoryBytes: 0,
        speed: SPEED.first,
        checked: 1,
      },
      ...{ unfit: new Set<string>(), pile: 0, lent: [], due: 0, judged: Promise.resolve() },
    };
    this.#phones.set(id, phone);
    return phone;
  }

  get #here(): readonly Phone[] {
    return [...this.#phones.values()].filter((phone) => this.#isHere(phone));
  }

  /** A phone that does not come back holds nothing any more. */
  #isHere(phone: Phone): boolean {
    if (phone.due >= this.#now && !this.parts.roster.isOut(phone.who.seat)) return true;
    phone.lent = [];
    return false;
  }

  get #now(): number {
    return (this.parts.now ?? Date.now)();
  }
}
