import { type GetAssignmentReturn, getAssignment, getWindowEnd } from "../../client/actions/market/batches.ts";
import { getJobSpec } from "../../client/actions/market/getJobSpec.ts";
import { getResolverStatus } from "../../client/actions/market/rules.ts";
import { readContract } from "../../client/read.ts";
import { mapAtOnce } from "../../concurrent.ts";
import type { AssignmentRef, Game, GameClock } from "../../protocol/dispute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Hex, type JobId, sameAddress } from "../../protocol/primitives.ts";
import { refuterReward } from "../../protocol/spec.ts";
import { getBonds } from "../actions/bonds.ts";
import { getDefender, getGameClock, getSegmentHash } from "../actions/resolver.ts";
import type { RevealedRoot } from "../demand/demand-check.ts";
import { readTrail } from "../events.ts";
import { NEW_TRAIL, type Trail } from "../game/follow.ts";
import type { DisputeView, FindingView, GameView } from "../game/play.ts";
import { decodeClock, keyOf, segmentHash } from "../game/words.ts";
import type { GameBook, ListedGame } from "./game-book.ts";
import type { Defends, Holder, PlayerContext } from "./player-types.ts";

/** A result that is known to be wrong. */
export interface Finding extends AssignmentRef {
  /** Positions known to be wrong. */
  readonly wrong: readonly bigint[];
  /** Wei of the chain's coin that refuting it is worth; what the reward is worth if left out. */
  readonly worth?: bigint | undefined;
  /** Whether a result of ours in the same batch is paid only if this one is refuted: it is challenged for less. */
  readonly isRival?: boolean | undefined;
}

/** The chain at one block, as a player sees it. */
export interface Sight {
  readonly view: DisputeView;
  /** Games in which the player defends. */
  readonly defends: ReadonlySet<Hex>;
  readonly games: ReadonlyMap<Hex, Seat>;
}

/** A game that the player sees, with what moving in it takes. */
export interface Seat {
  readonly view: GameView;
  readonly spec: JobSpec;
  /** What stands on the chain for the assignment now. */
  readonly result: RevealedRoot | undefined;
  /** Block of the challenge. */
  readonly block: number;
  /** It ended so long ago that nothing about it changes. */
  readonly done: boolean;
}

interface ReaderOptions {
  readonly defends: Defends;
  /** Wei of the chain's coin for wei of CON. */
  readonly worthOf: (con: bigint) => bigint;
}

/** At which block something is read. */
interface At {
  readonly block: number;
  readonly signal: AbortSignal | undefined;
}

export { keyOf };

const READS_AT_ONCE = 8;
const OVER: GameClock = { ...decodeClock(0n), state: "over" };

/** Reads what a player has to know of the chain. What it keeps is only to save requests. */
export class DisputeReader {
  readonly #context: PlayerContext;
  readonly #book: GameBook;
  readonly #options: ReaderOptions;
  readonly #specs = new Map<JobId, Promise<JobSpec>>();
  readonly #holders = new Map<string, Holder>();
  readonly #trails = new Map<Hex, Trail>();

  constructor(context: PlayerContext, book: GameBook, options: ReaderOptions) {
    this.#context = context;
    this.#book = book;
    this.#options = options;
  }

  /** The specification of a job; checked against its id. */
  spec(jobId: JobId): Promise<JobSpec> {
    const known = this.#specs.get(jobId) ?? getJobSpec(this.#context.client, { jobId }).then(({ spec }) => spec);
    this.#specs.set(jobId, known);
    known.catch(() => this.#specs.delete(jobId));
    return known;
  }

  /** Blocks were undone: what was read of them is forgotten. */
  forget(): void {
    this.#trails.clear();
    this.#holders.clear();
  }

  /** A trail that was read elsewhere; it counts only if it fits what the contract stores. */
  offer(id: Hex, trail: Trail): void {
    this.#trails.set(id, trail);
  }

  /** The chain as it is at a block. */
  async look(block: number, findings: readonly Finding[], signal?: AbortSignal): Promise<Sight> {
    const { client, resolver } = this.#context;
    const at = { block, signal };
    const keys = new Set(findings.map(keyOf));
    const listed = this.#book.games.filter((game) => !this.#book.isDone(game) || keys.has(keyOf(game.game)));
    const [status, seats] = await Promise.all([
      getResolverStatus(client, { resolver, ...at }),
      mapAtOnce(READS_AT_ONCE, listed, (game) => this.#seat(game, keys, at)),
    ]);
    const found = await mapAtOnce(READS_AT_ONCE, findings, (finding) => this.#finding(finding, at));
    const games = new Map<Hex, Seat>();
    const defends = new Set<Hex>();
    for (const seat of seats) {
      if (seat === undefined) continue;
      games.set(seat.view.id, seat);
      if (seat.defended) defends.add(seat.view.id);
    }
    const views = [...games.values()].map(({ view }) => view);
    // Only a new challenge or an opening move pays a bond, so later rounds save these requests.
    const mayPayBond = found.length > 0 || views.some(({ clock }) => clock.state === "challenged");
    const bonds = mayPayBond ? await getBonds(client, { resolver, ...at }) : { challenger: 0n, defender: 0n };
    return { view: { void: status === "void", games: views, findings: found, bonds }, defends, games };
  }

  async #finding(finding: Finding, at: At): Promise<FindingView> {
    const { client } = this.#context;
    const { jobId, batch, slot, turn, wrong, worth, isRival } = finding;
    const spec = await this.spec(jobId);
    const [current, end] = await Promise.all([
      getAssignment(client, { jobId, batch, slot, ...at }),
      getWindowEnd(client, { spec, batch, ...at }),
    ]);
    return {
      ...{ jobId, batch, slot, turn, wrong },
      stands: stands(finding, current),
      // Zero: not all results are there, and the window has not begun.
      windowEndsAt: end === 0 ? Number.MAX_SAFE_INTEGER : end,
      worth: worth ?? this.#options.worthOf(refuterReward(spec)),
      isRival,
    };
  }

  /** A game that concerns the player: it is a side of it, or the game is about one of its findings. */
  async #seat(
    listed: ListedGame,
    findings: ReadonlySet<string>,
    at: At,
  ): Promise<(Seat & { readonly defended: boolean }) | undefined> {
    const { id, game, block } = listed;
    const { client, me, resolver } = this.#context;
    const { worthOf } = this.#options;
    const challenges = sameAddress(game.challenger, me);
    if (!challenges && !findings.has(keyOf(game)) && this.#isOthers(game)) return undefined;
    const spec = await this.spec(game.jobId);
    const base = { spec, block, done: false, defended: false };
    if (this.#book.isDone(listed)) {
      const done = { id, game, clock: OVER, trail: NEW_TRAIL, segmentHash: id, stands: false, stake: 0n };
      return { ...base, done: true, view: done, result: undefined };
    }
    const current = await getAssignment(client, { ...game, ...at });
    const stillThere = stands(game, current);
    const defended = !challenges && (await this.#defended(listed, current, at));
    if (!challenges && !defended && !findings.has(keyOf(game))) return undefined;
    const [clock, stored] = await Promise.all([
      getGameClock(client, { resolver, id, ...at }),
      getSegmentHash(client, { resolver, id, ...at }),
    ]);
    if (clock.state === "none") return undefined;
    const trail = await this.#trail(listed, clock, stored, at);
    const stake = worthOf(defended ? spec.bond : refuterReward(spec));
    return {
      ...base,
      defended,
      view: { id, game, clock, trail, segmentHash: stored, stands: stillThere, stake },
      result: stillThere ? { root: current.commitmentOrRoot, totalSteps: current.steps } : undefined,
    };
  }

  /** Whether it is known for good that somebody else answers for a result. */
  #isOthers(game: Game): boolean {
    const { defends } = this.#options;
    const holder = this.#holders.get(keyOf(game));
    return typeof defends === "function" && holder !== undefined && !defends({ ...game, ...holder });
  }

  /** Whether the player answers for a result; after another attempt has begun, whether it has opened the game. */
  async #defended({ id, game, block }: ListedGame, current: GetAssignmentReturn, at: At): Promise<boolean> {
    const { client, me, resolver } = this.#context;
    const { defends } = this.#options;
    if (defends === "none") return false;
    let holder = this.#holders.get(keyOf(game));
    if (holder === undefined) {
      if (current.turn !== game.turn) {
        const { segment } = await this.#read(id, block, at);
        return sameAddress(segment?.payer, me);
      }
      const [owner, operator] = await Promise.all([
        readContract(client, "registry", "allotmentOwner", [current.allotmentId], at),
        readContract(client, "registry", "allotmentOperator", [current.allotmentId], at),
      ]);
      holder = { owner, operator };
      this.#holders.set(keyOf(game), holder);
    }
    if (defends !== "own") return defends({ ...game, ...holder });
    if (sameAddress(holder.owner, me) || sameAddress(holder.operator, me)) return true;
    const named = await getDefender(client, { resolver, owner: holder.owner, ...at });
    return sameAddress(named, me);
  }

  #read(id: Hex, fromBlock: number, { block: toBlock, signal }: At): Promise<Trail> {
    const { client, resolver } = this.#context;
    return readTrail(client, { resolver, id, fromBlock, toBlock, signal });
  }

  async #trail({ id, block }: ListedGame, clock: GameClock, stored: Hex, at: At): Promise<Trail> {
    if (clock.state === "challenged" || clock.state === "over") return NEW_TRAIL;
    const known = this.#trails.get(id);
    if (known !== undefined && fits(known, clock, stored)) return known;
    try {
      const trail = await this.#read(id, block, at);
      this.#trails.set(id, trail);
      return trail;
    } catch (error) {
      // Events that no game has: another node is asked.
      if (error instanceof RangeError) return NEW_TRAIL;
      throw error;
    }
  }
}

/** Whether a trail tells what the contract stores. */
export function fits({ segment, round, midpoints }: Trail, clock: GameClock, stored: Hex): boolean {
  if (segment === undefined || round !== clock.round || segmentHash(segment) !== stored) return false;
  return clock.state !== "picking" || midpoints !== undefined;
}

const stands = ({ turn }: Pick<Game, "turn">, current: GetAssignmentReturn): boolean =>
  current.turn === turn && current.status === "revealed";
