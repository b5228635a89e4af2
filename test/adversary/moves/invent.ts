import type { AbiParameter } from "../../../sdk/src/protocol/abi/types.ts";
import type { Random } from "../../../vm/test/fuzz/random.ts";
import { type Episode, ignoreMisfit } from "../episode.ts";
import { type Member, NOBODIES } from "../world/accounts.ts";
import { DAY, HOUR, YEAR } from "../world/prices.ts";
import { kindOf } from "../world/setting.ts";
import { type Filling, subjectsOf } from "./filling.ts";
import type { CallMove, Move, Order } from "./move.ts";

/** Code that is reached through others, money of tests, and vaults that differ from the rest by their calendars alone. */
const NOT_CALLED = ["annex", "machine", "dollar", "feed", "development", "reserve", "advisors"];
/** What the worlds of the market leave to those of the economy, and the other way round. */
const ELSEWHERE = {
  market: ["timelock", "treasury", "research"],
  economy: ["disputeGame", "seed", "pools"],
  pay: [] as string[],
};
/** Events that come with nearly everything. */
export const NOISE = ["Transfer", "Approval", "DelegateVotesChanged"];
const WAITS = {
  market: [2, 60, 300, 300, HOUR, DAY / 2, DAY],
  economy: [2, 300, DAY, 3 * DAY, 10 * DAY, 31 * DAY, 31 * DAY, 200 * DAY, YEAR],
  pay: [2, DAY, 6 * DAY, 29 * DAY, 29 * DAY, 91 * DAY],
};
const OFFSETS = [0, 1, 1, -1, -HOUR, -DAY];
const TIMES = [2, 4, 4, 16];
/** Parameters of calls that others have to answer, or that others build on. */
const MATTERS = /^(spec|jobId|commitment|proposalId|calldatas|payment|line|config|channel|paymentInfo)$/;
/** Calls that are tried for one move. */
const TRIES = 40;
/** Calls among which the one to try is drawn. */
const CANDIDATES = 16;

const parameterNames = new WeakMap<object, readonly string[]>();

/** The events of one name: what is known with them, and how many there are. */
interface Subject {
  readonly about: string;
  readonly names: readonly string[];
  readonly count: number;
}

/** What a search has learned of one kind of world. */
export interface Lore {
  /** How often each function was refused, by whose call it was and what about; -1 once it has been taken so. */
  readonly refused: Record<string, number>;
  /** How often each function has been in a new move, by world and role. */
  readonly used: Record<string, number>;
  /** The functions that have caused an event: many are taken from anybody, and do nothing. */
  readonly heard: Record<string, true>;
  /** The functions that players have called. */
  readonly sent: string[];
  /** What can be called in answer to events that others cause: their names, by whose call of which function it is. */
  readonly answers: Record<string, string[]>;
  /** How often a role has seen an event. */
  readonly looked: Record<string, number>;
}

export const newLore = (): Lore => ({ refused: {}, used: {}, heard: {}, sent: [], answers: {}, looked: {} });

/** Makes up moves that can be made where an episode stands. It knows functions by their ABIs alone. */
export class Inventor {
  readonly #episode: Episode;
  readonly #random: Random;
  readonly #lore: Lore;
  readonly #functions: readonly string[];
  /** The world, and who leads the coalition in it. */
  readonly #place: string;
  /** The call for the timelock that all tries of one move share. */
  #ordered: Order | undefined;
  /** The last event about a job or the like that the coalition has caused, and what is known with it. */
  #begun: Omit<Subject, "count"> | undefined;

  constructor(episode: Episode, random: Random, lore: Lore) {
    this.#episode = episode;
    this.#random = random;
    this.#lore = lore;
    const { scene, setting, coalition } = episode.cast;
    this.#place = `${setting.world} ${roleOf(setting.coalition[0] as Member)}`;
    const left = [...NOT_CALLED, ...ELSEWHERE[kindOf(setting)]];
    this.#functions = [...scene.contracts.functions].flatMap(([name, { contract, stateMutability = "" }]) =>
      stateMutability.endsWith("payable") && !left.includes(contract) ? [name] : [],
    );
    scene.on<object>("*", (about, { name, call }) => {
      lore.heard[call.name] = true;
      if (NOISE.includes(name)) return;
      if (coalition.has(call.from)) {
        const names = Object.keys(about);
        if (names.some((one) => MATTERS.test(one))) this.#begun = { about: name, names };
        return;
      }
      if (!lore.sent.includes(call.name)) lore.sent.push(call.name);
      const by = setting.coalition[0] as Member;
      const key = `${roleOf(by)} ${name}`;
      lore.looked[key] = (lore.looked[key] ?? 0) + 1;
      // The first time, the second, the fourth, and so on.
      if (!Number.isInteger(Math.log2(lore.looked[key]))) return;
      scene.plan(`look ${key}`, scene.now, () => this.#look(by, name, Object.keys(about)));
    });
  }

  /** A call that is taken now, or one that waits for events. */
  async move(): Promise<Move> {
    const random = this.#random;
    this.#ordered = undefined;
    const { coalition } = this.#episode.cast.setting;
    if (random.once(40)) return { away: random.pick(coalition) };
    if (random.once(6)) return this.#standing();
    const sequel = random.once(2) ? await this.#sequel() : undefined;
    if (sequel !== undefined) return this.#taken(sequel);
    const subjects = this.#subjects();
    for (let i = 0; i < TRIES; i++) {
      const by = random.once(2) ? (coalition[0] as Member) : random.pick(coalition);
      const move = await this.#argued({ by, ...this.#draw(roleOf(by), subjects) });
      const isTaken = await this.#works(move);
      this.#count(roleOf(by), move, isTaken);
      if (isTaken) return this.#taken(move);
    }
    return this.wait();
  }

  wait(): Move {
    const random = this.#random;
    const { scene } = this.#episode.cast;
    const ahead = [...scene.deadlines].filter(([, time]) => time > scene.now).map(([name]) => name);
    if (ahead.length > 0 && random.once(3)) return { until: random.pick(ahead), plus: random.pick(OFFSETS) };
    const { sent } = this.#lore;
    if (sent.length > 0 && random.once(3)) return { before: random.pick(sent) };
    return { wait: random.pick(WAITS[kindOf(this.#episode.cast.setting)]) };
  }

  /** The move with one thing changed. */
  async varied(move: CallMove): Promise<CallMove> {
    const random = this.#random;
    if (random.once(4)) return this.#repeated(move);
    if (random.once(8)) return { ...move, by: random.pick(this.#episode.cast.setting.coalition) };
    if (move.order !== undefined && !random.once(4)) {
      return { ...move, order: random.once(3) ? await this.#order(move) : await this.#changed(move, move.order) };
    }
    return this.#changed(move, move);
  }

  async #taken(move: CallMove): Promise<CallMove> {
    for (const { call } of [move, ...(move.order ? [move.order] : [])]) {
      this.#lore.used[`${this.#place} ${call}`] = this.#used(call) + 1;
    }
    return this.#random.once(3) ? this.#repeated(move) : move;
  }

  /** A further step in what the coalition has begun: of the calls that are taken, rather one that has seldom been made. */
  async #sequel(): Promise<CallMove | undefined> {
    if (this.#begun === undefined) return undefined;
    const { about, names } = this.#begun;
    const by = this.#random.pick(this.#episode.cast.setting.coalition);
    const ranked = this.#fitting(names)
      .map((call) => ({ call, rank: this.#rank(1 + this.#used(call)) }))
      .sort((a, b) => a.rank - b.rank);
    for (const { call } of ranked.slice(0, Math.ceil((2 * ranked.length) / 3))) {
      const move = await this.#argued({ by, call, about });
      if (await this.#works(move)) return move;
    }
    return undefined;
  }

  /** The functions that are about what is known with an event, but for those that have never done anything. */
  #fitting(names: readonly string[]): string[] {
    const isAbout = (name: string): boolean => names.includes(name) && (name === "id" || MATTERS.test(name));
    return this.#functions.filter((call) => !this.#isIdle(call) && this.#parametersOf(call).some(isAbout));
  }

  /** Tries all that fits an event, and sends nothing. */
  async #look(by: Member, about: string, names: readonly string[]): Promise<undefined> {
    for (const call of this.#fitting(names)) {
      const key = `${roleOf(by)} ${call}`;
      const known = this.#lore.answers[key] ?? [];
      if (!known.includes(about) && (await this.#works({ by, call, about }))) {
        this.#lore.answers[key] = [...known, about];
      }
    }
    return undefined;
  }

  /** A call about events that have not come yet, so that it cannot be tried: one that was taken about such. */
  async #standing(): Promise<Move> {
    const random = this.#random;
    const by = this.#episode.cast.setting.coalition[0] as Member;
    const known = Object.entries(this.#lore.answers).filter(([key]) => key.startsWith(`${roleOf(by)} `));
    if (known.length === 0) return this.wait();
    const [key, events] = random.pick(known);
    const move = await this.#argued({ by, call: key.split(" ")[1] as string, about: random.pick(events) });
    return { ...move, each: true };
  }

  #subjects(): Subject[] {
    const { scene } = this.#episode.cast;
    return [...scene.events.keys(), "waiting"].flatMap((about) => {
      const all = NOISE.includes(about) ? [] : subjectsOf(scene, about);
      return all.length === 0 ? [] : [{ about, names: Object.keys(all.at(-1) ?? {}), count: all.length }];
    });
  }

  /**
   * A function, and an event that has something to say for it. Drawn less often is what is always refused, and what has
   * been done often: sooner, unless it is a step in a longer matter.
   */
  #draw(role: string, subjects: readonly Subject[]): Order {
    const random = this.#random;
    const drawn = Array.from({ length: CANDIDATES }, () => {
      const call = random.pick(this.#functions);
      const parameters = this.#parametersOf(call);
      const fitting = subjects.flatMap((subject) =>
        Array<Subject>(parameters.filter((name) => subject.names.includes(name)).length ** 2).fill(subject),
      );
      const subject = fitting.length === 0 || random.once(4) ? undefined : random.pick(fitting);
      const back = subject !== undefined && random.once(3) ? random.below(subject.count) : 0;
      const order = { call, ...(subject && { about: subject.about }), ...(back > 0 && { back }) };
      const refused = this.#lore.refused[keyOf(role, order)] ?? 0;
      const goesOn = parameters.some((name) => MATTERS.test(name));
      const wear =
        this.#isIdle(call) && role !== "timelock" ? 100 * this.#used(call) : this.#used(call) / (goesOn ? 8 : 1);
      return { order, rank: this.#rank((3 + refused) * (1 + wear)) };
    });
    return drawn.reduce((best, one) => (one.rank < best.rank ? one : best)).order;
  }

  /** Of several, each has the least rank with a chance that goes against its wear. */
  #rank = (wear: number): number => -wear * Math.log((1 + this.#random.word()) / 2 ** 32);

  #used = (call: string): number => this.#lore.used[`${this.#place} ${call}`] ?? 0;

  /** Whether a function was called, and has never done anything that could be seen. */
  #isIdle = (call: string): boolean =>
    this.#used(call) > 0 && !(call in this.#lore.heard) && !this.#parametersOf(call).includes("commitment");

  #parametersOf(call: string): readonly string[] {
    const { inputs } = this.#episode.cast.scene.contracts.function(call);
    const names = parameterNames.get(inputs) ?? namesOf(inputs);
    parameterNames.set(inputs, names);
    return names;
  }

  /** With some arguments other than the first of their pools. */
  async #argued(move: CallMove): Promise<CallMove> {
    const filler = await this.#filled(move, move);
    const argued = this.#withArgs(move, filler);
    if (!filler.wantsOrder) return argued;
    this.#ordered ??= await this.#order(move);
    return { ...argued, order: this.#ordered };
  }

  #withArgs<O extends Order>(order: O, { choices }: Filling, least = 2): O {
    const args: Record<string, string> = {};
    for (const [path, names] of choices) {
      // What is done, and for how much, matters more than other numbers.
      const odds = /^(spec|commitment|spec.programId)$/.test(path)
        ? 1
        : /Fee$/.test(path)
          ? 2
          : Math.max(least, choices.size);
      const name = this.#random.once(odds) ? this.#random.pick(names) : names[0];
      if (name !== undefined && name !== names[0]) args[path] = name;
    }
    return Object.keys(args).length === 0 ? order : { ...order, args };
  }

  async #changed<O extends Order>(move: CallMove, order: O): Promise<O> {
    const { choices } = await this.#filled(move, order);
    if (choices.size === 0) return order;
    const [path, names] = this.#random.pick([...choices]);
    return { ...order, args: { ...order.args, [path]: this.#random.pick(names) } };
  }

  /** A call for the timelock: mostly one that it could make now, and that the coalition cannot. */
  async #order(move: CallMove): Promise<Order> {
    const subjects = this.#subjects();
    for (let i = 1; ; i++) {
      const plain = this.#draw("timelock", subjects);
      const order = this.#withArgs(plain, await this.#filled(move, plain), 1);
      const own = { ...order, by: move.by };
      const isTaken = (await this.#works(own, "timelock")) && !(await this.#works(own));
      this.#count("timelock", order, isTaken);
      if (isTaken || i === TRIES) return order;
    }
  }

  /** About each event of its kind, or several times with another name or number. */
  async #repeated(move: CallMove): Promise<CallMove> {
    const random = this.#random;
    if (move.about !== undefined && move.about !== "waiting" && random.once(2)) return { ...move, each: true };
    const open = [...(await this.#filled(move, move)).choices].flatMap(([path, names]) =>
      names.filter((name) => name === "nth" || name === "fresh").map((name) => ({ [path]: name })),
    );
    return open.length === 0
      ? move
      : { ...move, times: random.pick(TIMES), args: { ...move.args, ...random.pick(open) } };
  }

  async #filled({ by }: CallMove, order: Order): Promise<Filling> {
    const filler = this.#episode.filler(by, order);
    await filler.call().catch(ignoreMisfit);
    return filler;
  }

  #count(role: string, order: Order, isTaken: boolean): void {
    const refused = this.#lore.refused[keyOf(role, order)] ?? 0;
    this.#lore.refused[keyOf(role, order)] = isTaken || refused < 0 ? -1 : refused + 1;
  }

  /** @param sender A contract in whose name it is tried. */
  async #works(move: CallMove, sender?: string): Promise<boolean> {
    const { scene } = this.#episode.cast;
    const call = await this.#episode.filler(move.by, move).call().catch(ignoreMisfit);
    if (call === undefined) return false;
    const from = sender === undefined ? call.from : scene.contracts.address(sender);
    return (await scene.refusal({ ...call, from })) === undefined;
  }
}

const roleOf = (member: string): string => (NOBODIES.some((one) => one === member) ? "anybody" : member);
const keyOf = (role: string, { call, about }: Order): string => `${role} ${call} ${about}`;

/** Of parameters and of their structs' fields, but for a job's many. */
const namesOf = (parameters: readonly AbiParameter[]): string[] =>
  parameters.flatMap(({ name, components = [] }) => [
    name.replace(/_$/, ""),
    ...(name === "spec" ? [] : namesOf(components)),
  ]);
