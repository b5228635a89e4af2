import { setTimeout as sleep } from "node:timers/promises";
import {
  type Address,
  type AssignmentRef,
  con,
  DisputePlayer,
  getGameParameters,
  type Hex,
  type PlayedGame,
} from "@conun/sdk";
import type { DisputeSource, MarketEvent } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { LONGEST_QUEUE } from "@conun/sdk/internal/storage";
import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { snapshotBytes } from "../../config/policy.ts";
import type { Balance } from "../../store/ledger.ts";
import { type Look, refOf } from "../../store/verdicts.ts";
import { gasPriceOf, valueIn } from "../../strategy/funds.ts";
import type { DefenceTime } from "../../strategy/replays.ts";
import type { JobView } from "../../strategy/view.ts";
import { batchPay } from "../../strategy/watch.ts";
import type { Service, Shared } from "../service.ts";
import type { Takeovers } from "../watch/takeovers.ts";
import type { WatchedRequesters } from "../watch/watched-requesters.ts";
import type { Answerer } from "./answerer.ts";
import type { Asker } from "./asker.ts";
import type { Defence } from "./defence.ts";
import type { DisputeBudget } from "./dispute-budget.ts";
import { type DisputeStatus, gameStatus, texts } from "./dispute-status.ts";
import type { GameBooks } from "./game-books.ts";

/** Where the player would begin to read games after a restart, by resolver. */
const GAMES_FROM = "games-from";
const WARN_MS = 600_000;

interface DisputesParts
  extends Pick<
    Shared,
    | "account"
    | "client"
    | "clock"
    | "config"
    | "ledger"
    | "log"
    | "market"
    | "notes"
    | "polling"
    | "resolvers"
    | "signal"
    | "verdicts"
    | "wake"
  > {
  readonly budget: DisputeBudget;
  readonly books: GameBooks;
  readonly defence: Defence;
  readonly answerer: Answerer;
  readonly asker: Asker;
  readonly source: DisputeSource;
  readonly contradicting: Takeovers["contradicting"];
  readonly watched: Pick<WatchedRequesters, "includes">;
}

/**
 * Plays all games about results of this worker, and of owners that it defends, and those that it began itself: one
 * player for each contract that judges. What is won, lost and spent is in the ledger.
 */
export class Disputes extends Component<DisputesParts> implements Service {
  readonly #worthOf: (con: bigint) => bigint;
  /** By resolver, in lower case. */
  readonly #players: ReadonlyMap<string, DisputePlayer>;
  /** Accusations that were handed to the player. */
  readonly #accused = new Set<Hex>();
  /** By resolver, in lower case. */
  readonly #times = new Map<string, DefenceTime>();
  #answerSeconds: number | undefined;
  #waiting = 0;
  #shortAt = 0;
  /** When data requests were last looked for. */
  #answeredAt = 0;

  constructor(parts: DisputesParts) {
    super(parts);
    this.#worthOf = valueIn(parts.config.watch.coins_per_con ?? con("1"));
    this.#players = new Map(parts.resolvers.map((one) => [one.toLowerCase(), this.#player(one)]));
  }

  async start(): Promise<void> {
    const { books, client, defence, resolvers, signal } = this.parts;
    const parameters = await Promise.all(resolvers.map((resolver) => getGameParameters(client, { resolver, signal })));
    if (parameters.length > 0) this.#answerSeconds = Math.min(...parameters.map(({ answerFloor }) => answerFloor));
    for (const [i, { answerFloor, gameFloor }] of parameters.entries()) {
      const resolver = resolvers[i] as Address;
      this.#times.set(resolver.toLowerCase(), { floor: Math.min(answerFloor, gameFloor), longestQueue: LONGEST_QUEUE });
    }
    await defence.check();
    for (const [resolver, player] of this.#players) await books.catchUp(resolver as Address, player.resumeBlock);
    for (const player of this.#players.values()) await player.start();
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#players.values()].map((player) => player.stop()));
    this.#keep();
  }

  /** Hands over what was found wrong as far as the coins reach, the most valuable first. */
  round(): void {
    const { account, answerer, asker, budget, ledger, log, polling, verdicts } = this.parts;
    this.#keep();
    if (answerer.isBehind || steadyNow() >= this.#answeredAt + polling.strangersMs) {
      this.#answeredAt = steadyNow();
      answerer.round();
    }
    asker.round();
    const begun = this.#games("challenger").length;
    const state = budget.state(account.state.gas, ledger.balance("challenger").bonds, begun);
    this.#warn();
    const open = verdicts
      .accusations()
      .filter(({ verdict, wrong }) => verdict === "wrong" && wrong.length > 0)
      .flatMap((look) => {
        const found = this.#standing(look);
        return found === undefined ? [] : [{ look, ...found }];
      })
      .sort((a, b) => (a.worth < b.worth ? 1 : a.worth > b.worth ? -1 : 0));
    const standing = new Set(open.map(({ look }) => look.assignment));
    for (const assignment of this.#accused) if (!standing.has(assignment)) this.#accused.delete(assignment);
    const fresh = open.filter(({ look }) => !this.#accused.has(look.assignment));
    const room = (state?.challenges ?? 1) - Math.max(0, this.#accused.size - begun);
    for (const { look, job, worth } of fresh.slice(0, Math.max(0, room))) {
      this.#accused.add(look.assignment);
      const isRival = job.mine.has(look.batch) || this.parts.contradicting(job.id, look.batch) !== undefined;
      const finding = { ...refOf(look), wrong: look.wrong, worth, isRival };
      this.#players.get(job.spec.resolver.toLowerCase())?.accuse(finding);
      log.info({ job: look.job, batch: `${look.batch}`, slot: look.slot, wrong: look.wrong.map(String) }, "accused");
    }
    this.#waiting = open.length - this.#accused.size;
  }

  /** What was read of games and data requests may not be all. */
  takeUp(): void {
    this.parts.answerer.takeUp();
    for (const player of this.#players.values()) player.wake();
  }

  /** Whether a game or a data request about a result is known here, or none would be answered anyway. */
  isMet(result: AssignmentRef): boolean {
    const players = [...this.#players.values()];
    return players.length === 0 || this.parts.answerer.isAsked(result) || players.some((one) => one.isOpen(result));
  }

  /** The running disputes in which this worker is the defender. */
  get defended(): readonly PlayedGame[] {
    return this.#games("defender");
  }

  get running(): boolean {
    return [...this.#players.values()].some(({ open }) => open > 0);
  }

  /** Seconds in which a challenge or a data request has to be answered, at least; undefined where there are none. */
  get answerSeconds(): number | undefined {
    return this.#answerSeconds;
  }

  /** The time that a resolver gives for a defence; undefined where its games are not played. */
  timeOf(resolver: Address): DefenceTime | undefined {
    return this.#times.get(resolver.toLowerCase());
  }

  /** Takes in what happened on the market: the players look at once where it concerns a result that they have to do with. */
  see(events: readonly MarketEvent[]): void {
    const { market, verdicts } = this.parts;
    const concerns = (event: MarketEvent): boolean => {
      if (event.name === "ResolverVoided") return true;
      if (event.name !== "ResultContested" && event.name !== "AssignmentRefuted") return false;
      const { jobId, batch } = event;
      const isOurs = market.job(jobId)?.mine.has(batch) === true;
      return isOurs || verdicts.accusations().some((look) => look.job === jobId && look.batch === batch);
    };
    if (events.some(concerns)) for (const player of this.#players.values()) player.wake();
  }

  /** Why no result that may be challenged should be taken on now; undefined if nothing is in the way. */
  get shortage(): string | undefined {
    return this.parts.budget.shortage(this.parts.account.state.gas);
  }

  status(): DisputeStatus {
    const { account, answerer, budget, clock, ledger } = this.parts;
    const [defended, challenged] = [ledger.balance("defender"), ledger.balance("challenger")];
    const gas = ledger.gas();
    const coins = (one: Balance) => one.coinsWon - one.coinsLost;
    const funds = budget.state(account.state.gas, challenged.bonds, this.#games("challenger").length);
    const now = clock.now();
    return {
      defended: texts(defended),
      challenged: texts(challenged),
      gasSpent: String(gas),
      answered: answerer.answered,
      answerSeconds: this.#answerSeconds ?? 0,
      profit: String(coins(defended) + coins(challenged) - gas),
      running: [...this.#games("defender"), ...this.#games("challenger")].map((game) => gameStatus(game, now)),
      waiting: Math.max(0, this.#waiting),
      purse: funds && texts(funds),
    };
  }

  #player(resolver: Address): DisputePlayer {
    const { books, client, config, defence, notes, polling, source, wake } = this.parts;
    const { gas, watch } = config;
    const from = notes.get<number>(`${GAMES_FROM}/${resolver.toLowerCase()}`)?.value;
    return new DisputePlayer({
      ...{ client, source, resolver },
      defends: (holder) => defence.covers(holder),
      policy: { minProfit: watch.min_profit },
      worthOf: this.#worthOf,
      // What a stake is worth in coins justifies no fee if nobody said what it is worth.
      ...(watch.coins_per_con === undefined ? { maxFeePerGas: gasPriceOf(gas.max_fee_gwei) } : {}),
      memoryBytes: snapshotBytes(config),
      pause: async () => {
        const least = sleep(polling.strangersMs, undefined, { ref: false });
        await Promise.all([polling.pause(), least]);
      },
      ...(from === undefined ? {} : { fromBlock: from }),
      onEvent: (event) => {
        books.see(event);
        wake();
      },
    });
  }

  #games(side: PlayedGame["side"]): PlayedGame[] {
    const all = [...this.#players.values()].flatMap((player) => [...player.games()]);
    return all.filter((game) => game.side === side && game.end === undefined);
  }

  /** A result that was found wrong, as long as it stands. */
  #standing(look: Look): { readonly job: JobView; readonly worth: bigint } | undefined {
    const { market, watched } = this.parts;
    const job = market.job(look.job);
    const batch = job?.batches.get(look.batch);
    const held = batch && lastAttempt(batch, look.slot);
    if (job === undefined || batch === undefined || held?.status !== "revealed" || held.turn !== look.turn)
      return undefined;
    // Whoever asked for the results is out what it pays for a wrong one, and whoever has another result is not paid.
    const own = watched.includes(job.spec.requester) || job.mine.has(batch.batch);
    const con = job.spec.bond / 2n + (own ? batchPay(job.spec, batch, held.totalSteps ?? 0n) : 0n);
    return { job, worth: this.#worthOf(con) };
  }

  /** Keeps from where games have to be read after a restart. */
  #keep(): void {
    const { notes } = this.parts;
    for (const [key, player] of this.#players) {
      const name = `${GAMES_FROM}/${key}`;
      if (notes.get<number>(name)?.value !== player.resumeBlock) notes.set(name, player.resumeBlock);
    }
  }

  /** Says that coins are missing for the defence, once in a while, where there is something to defend. */
  #warn(): void {
    const { account, log } = this.parts;
    const proofs = [...this.#players.keys()].some((key) => account.state.allocations.has(key));
    const why = proofs ? this.shortage : undefined;
    if (why === undefined || steadyNow() < this.#shortAt + WARN_MS) return;
    this.#shortAt = steadyNow();
    log.warn({ operator: account.operator }, `not enough gas to defend results: ${why}`);
  }
}
