import { follow, NEW_TRAIL, type Trail, type TrailEvent } from "../../../sdk/src/dispute/game/follow.ts";
import { nextMoves } from "../../../sdk/src/dispute/game/next-moves.ts";
import { type FindingView, type GameView, MOVE_GAS, type Play } from "../../../sdk/src/dispute/game/play.ts";
import { keyOf, segmentHash } from "../../../sdk/src/dispute/game/words.ts";
import { challengeCall, type GameCall, moveCall } from "../../../sdk/src/dispute/player/sender.ts";
import type { AssignmentRef, Game, GameClock, Side } from "../../../sdk/src/protocol/dispute.ts";
import { type Address, type Hex, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import { replaySeconds } from "../../../sdk/src/protocol/revealing.ts";
import { refuterReward } from "../../../sdk/src/protocol/spec.ts";
import { WATCHER } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { COIN, CON_PER_COIN, GAS_PRICE, HOUR } from "../world/prices.ts";
import { type Call, LATENCY } from "../world/scene.ts";
import { LIMITS, type Story, TRUTH } from "../world/work.ts";
import { demandOf } from "./demands.ts";
import { isAttended, isFoundOut, isRival, TASK_SECONDS } from "./workers.ts";

/** A chunk beyond the output that nobody else asks for: its answer shows the path. */
const FAR_CHUNK = 1_234;

interface Played {
  readonly id: Hex;
  readonly game: Game;
  /** Who sent the challenge: it plays for the challenger. */
  readonly sender: Address;
  trail: Trail;
  over: boolean;
  /** Undefined: it has to be read again. */
  clock: GameClock | undefined;
}

/** A machine that replays one task after the other, as slowly as the clocks of games allow for. */
interface Replaying {
  readonly done: Set<string>;
  busy?: { readonly task: string; readonly until: number };
}

/** Both sides of every game, by the SDK's `nextMoves`; and a watcher that runs every batch again. */
export class Games {
  readonly #cast: Cast;
  readonly #games = new Map<Hex, Played>();
  readonly #machines = new Map<Address, Replaying>();

  constructor(cast: Cast) {
    this.#cast = cast;
    const { scene } = cast;
    scene.on<Game & { id: Hex }>(
      "PositionChallenged",
      ({ id, jobId, batch, slot, turn, position, challenger }, { call }) => {
        const game = { jobId, batch, slot, turn, position, challenger };
        this.#games.set(id, { id, game, sender: call.from, trail: NEW_TRAIL, over: false, clock: undefined });
        this.#rouse((other) => other.id === id);
      },
    );
    for (const name of ["PositionOpened", "SegmentDivided", "PartPicked", "GameOver"]) {
      scene.on<{ id: Hex; part: bigint }>(name, ({ id, part }, { fields }) => {
        const played = this.#games.get(id) as Played;
        if (name === "GameOver") played.over = true;
        else played.trail = follow(played.trail, { ...fields, name, part: Number(part) } as TrailEvent);
        this.#rouse((other) => other.id === id);
      });
    }
    scene.on<Game>("AssignmentRefuted", (ref) =>
      this.#rouse(({ game }) => game.jobId === ref.jobId && game.batch === ref.batch),
    );
    scene.on("ResolverVoided", () => this.#rouse(() => true));
    scene.on<AssignmentRef>("ResultRevealed", ({ jobId, batch, slot, turn }) => {
      const ref = { jobId, batch, slot, turn };
      if (!isFoundOut(cast, ref)) return;
      scene.plan(`watch ${keyOf(ref)}`, scene.now + TASK_SECONDS + LATENCY, () => this.#watch(ref));
    });
  }

  trail = (id: unknown): Trail => this.#games.get(id as Hex)?.trail ?? NEW_TRAIL;

  #rouse(which: (played: Played) => boolean): void {
    const { scene } = this.#cast;
    for (const played of [...this.#games.values()].filter((one) => !one.over && which(one))) {
      played.clock = undefined;
      for (const side of ["defender", "challenger"] as const) {
        scene.plan(`${side} ${played.id}`, scene.now + LATENCY, () => this.#play(played, side));
      }
    }
  }

  async #play(played: Played, side: Side): Promise<Call | number | undefined> {
    const { board } = this.#cast;
    const { game, id } = played;
    const holder = board.assignment(game);
    if (played.over || (side === "defender" && !isAttended(this.#cast, holder))) return undefined;
    const story = side === "challenger" ? TRUTH : board.sealed(holder)?.story;
    const me = side === "challenger" ? game.challenger : holder.operator;
    for (;;) {
      const { moves, needs, wakeAt } = await this.#think(me, [played], [], side === "defender" ? [id] : [], story);
      const [[move], [need]] = [moves, needs];
      if (side === "defender" && (need !== undefined || move?.deed.kind === "open")) {
        const readyAt = this.#replayed(me, played);
        if (readyAt !== undefined) return readyAt;
      }
      if (move !== undefined && "game" in move) {
        const context = { game, segment: played.trail.segment, spec: board.job(game.jobId).spec, mover: me };
        const value = "value" in move.deed ? move.deed.value : 0n;
        return this.#call(side === "defender" ? me : played.sender, moveCall(move.deed, context), value, game);
      }
      if (need === undefined || story === undefined) return wakeAt;
      await story.learn(game.batch, need);
    }
  }

  /** When to ask again whether a defender has replayed a game's task; undefined: it has. */
  #replayed(defender: Address, played: Played): number | undefined {
    const { now } = this.#cast.scene;
    const machine = this.#machines.get(defender) ?? { done: new Set() };
    this.#machines.set(defender, machine);
    if (machine.busy !== undefined && now >= machine.busy.until) machine.done.add(machine.busy.task);
    const task = `${played.game.jobId}/${played.game.batch}`;
    if (machine.done.has(task)) return undefined;
    if (machine.busy === undefined || now >= machine.busy.until) {
      machine.busy = { task, until: now + replaySeconds(LIMITS.steps) };
    }
    return machine.busy.until;
  }

  async #watch(ref: AssignmentRef): Promise<Call | number | undefined> {
    const { scene, board, setting } = this.#cast;
    const { spec } = board.job(ref.jobId);
    if (board.assignment(ref).status !== "revealed") return undefined;
    const windowEndsAt =
      Number(await scene.read("market.windowEnd", spec, ref.batch)) || scene.now + spec.challengeWindow;
    if (setting.world === "hidden" && !this.#hasAsked(ref)) {
      const ask = await demandOf(this.#cast, WATCHER, ref, FAR_CHUNK);
      if ((await scene.refusal(ask)) === undefined) return ask;
      return scene.now + HOUR < windowEndsAt ? scene.now + HOUR : undefined;
    }
    const worth = refuterReward(spec) / CON_PER_COIN;
    const finding = { ...ref, wrong: [0n], stands: true, windowEndsAt, worth, isRival: isRival(this.#cast, ref) };
    const games = [...this.#games.values()].filter(({ game }) => keyOf(game) === keyOf(ref));
    const { moves } = await this.#think(WATCHER, games, [finding], [], TRUTH);
    const move = moves.find((one) => "finding" in one);
    if (move === undefined) return undefined;
    const game = { ...ref, position: move.deed.position, challenger: WATCHER };
    return this.#call(WATCHER, challengeCall(spec, game), move.deed.value, game);
  }

  #hasAsked(ref: AssignmentRef): boolean {
    const asked = this.#cast.scene.events.get("ChunkDemanded") ?? [];
    return asked.some(
      ({ call }) => call.from === WATCHER && keyOf(call.args as unknown as AssignmentRef) === keyOf(ref),
    );
  }

  async #think(me: Address, games: Played[], findings: FindingView[], defends: Hex[], story?: Story): Promise<Play> {
    const { scene, board } = this.#cast;
    const views: GameView[] = [];
    for (const played of games) {
      const { id, game, trail } = played;
      played.clock ??= await scene.read<GameClock>("disputeGame.clock", id);
      const stands = board.assignment(game).status === "revealed";
      const stake = board.job(game.jobId).spec.bond / CON_PER_COIN;
      const stored = trail.segment === undefined ? ZERO_HASH : segmentHash(trail.segment);
      views.push({ id, game, trail, stands, stake, clock: played.clock, segmentHash: stored });
    }
    const challenger = findings.length === 0 ? 0n : await scene.read<bigint>("disputeGame.challengerBond");
    const known = games.flatMap(({ id, game }) => (story ? [[id, story.knowledge(game.batch)] as const] : []));
    return nextMoves(
      { void: board.void, games: views, findings, bonds: { challenger, defender: 0n } },
      {
        challenger: me,
        defender: me,
        defends: new Set(defends),
        knowledge: new Map(known),
        funds: COIN,
        policy: { minProfit: 0n, gas: MOVE_GAS },
      },
      { now: scene.now, margin: HOUR, gasPrice: GAS_PRICE },
    );
  }

  #call = (from: Address, { kind, data }: GameCall, value: bigint, game: Game): Call => ({
    from,
    name: `disputeGame.${kind}`,
    args: { game },
    data,
    value,
  });
}
