import { toHex } from "@conun/vm";
import { midpointRoot, pickOf } from "../../../sdk/src/dispute/game/midpoints.ts";
import { openingOf } from "../../../sdk/src/dispute/game/opening.ts";
import { midpointSteps, ROUNDS } from "../../../sdk/src/dispute/game/rounds.ts";
import { gameId } from "../../../sdk/src/dispute/game/words.ts";
import type { Segment } from "../../../sdk/src/protocol/dispute.ts";
import { type Hex, type JobId, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import type { Reference } from "./batch.ts";
import type { Role } from "./stage.ts";
import type { Result } from "./work.ts";

const NOBODY: Hex = `0x${"00".repeat(20)}`;

/** Where a game is about: slot 0 of batch 0, and the subject's position, if nothing else is said. */
export interface Place {
  readonly batch?: number;
  readonly slot?: number;
  readonly position?: number;
  /** Address of the challenger, if it is not that of whoever challenges. */
  readonly name?: string;
  /** What the defender offers for gas, if it is not the assumed price. */
  readonly offer?: bigint;
}

/** How far a game is played. */
export interface Course {
  /** Number of steps from which on the defender's trace is false; none: its trace is true. */
  readonly liesFrom?: number;
  /** Step at whose end the challenger says the trace is wrong first. */
  readonly target: number;
  /** The round after whose division nobody moves any more; none: the game is played to its last step. */
  readonly until?: number;
}

/** A game about one position of a result. */
export class Duel {
  readonly #job: Reference;
  readonly #batch: number;
  readonly #slot: number;
  readonly #position: number;
  readonly #challenger: Role;
  readonly #name: string;
  readonly #offer: bigint;
  #segment: Segment = { before: ZERO_HASH, end: ZERO_HASH, midpoints: ZERO_HASH, defender: NOBODY, payer: NOBODY };

  constructor(job: Reference, challenger: Role, place: Place = {}) {
    const { batch = 0, slot = 0, position = 0, name, offer } = place;
    this.#job = job;
    this.#challenger = challenger;
    this.#name = name ?? job.stage.address(challenger);
    this.#offer = offer ?? job.stage.assumptions.fee;
    this.#batch = batch;
    this.#slot = slot;
    this.#position = position;
  }

  get #game(): readonly unknown[] {
    return [this.#job.id, this.#batch, this.#slot, 0, this.#position, this.#name];
  }

  async challenge(): Promise<void> {
    const { stage, argument } = this.#job;
    const bond = await stage.bondOf("challengerBond");
    const place = [argument, this.#batch, this.#slot, 0, this.#position, this.#name];
    await this.#send(this.#challenger, "challenge", place, bond);
  }

  /** The defender gives up. */
  async concede(defender: Role): Promise<void> {
    const { stage, argument } = this.#job;
    await this.#send(defender, "concede", [this.#game, argument, this.#segment, stage.address(defender), "0x"]);
  }

  /** Seconds that are left to whoever has to move. */
  async secondsLeft(): Promise<number> {
    const { stage, id: jobId } = this.#job;
    const place = { batch: BigInt(this.#batch), slot: this.#slot, turn: 0, position: BigInt(this.#position) };
    const game = { jobId: jobId as JobId, ...place, challenger: this.#name as Hex };
    const id = gameId(stage.deployment.chainId, stage.game.address as Hex, game);
    const clock = await stage.game.call<Record<"movedAt" | "defenderLeft" | "challengerLeft", bigint>>("clock", id);
    const left = this.#segment.midpoints === ZERO_HASH ? clock.defenderLeft : clock.challengerLeft;
    return Number(clock.movedAt + left) - (await stage.now());
  }

  /** Whoever had to move did not. */
  async timeout(by: Role): Promise<void> {
    await this.#job.stage.travel((await this.secondsLeft()) + 1);
    await this.#send(by, "timeout", [this.#game, this.#job.argument, this.#segment]);
  }

  /** Ends a game whose assignment another one refuted. */
  async collect(by: Role): Promise<void> {
    await this.#send(by, "collect", [this.#game]);
  }

  /** Opens a position beyond the last task. */
  async openEmpty(defender: Role, { tree, leaves }: Result): Promise<void> {
    const { stage, argument } = this.#job;
    const opening = tree && openingOf(tree, leaves, this.#position);
    await this.#send(defender, "open", [this.#game, argument, opening, stage.address(defender), "0x"]);
  }

  /** The defender opens the subject by a trace, with the first midpoints. */
  async open(defender: Role, result: Result, liesFrom = Number.POSITIVE_INFINITY): Promise<readonly Hex[]> {
    const { stage, work, argument } = this.#job;
    const { subject } = work;
    const end = liesFrom === Number.POSITIVE_INFINITY ? subject.ends.truth : subject.ends.other;
    const midpoints = await this.#told(midpointSteps(0, 0), liesFrom);
    const shown = { ...work.shownTask(), end };
    const opening = result.tree && openingOf(result.tree, result.leaves, this.#position, shown);
    if (opening === undefined) throw new Error("the result cannot be opened");
    const own = stage.address(defender);
    await this.#send(defender, "open", [this.#game, argument, { ...opening, midpoints }, own, "0x"]);
    const [before] = await this.#told([0], liesFrom);
    const last = toHex(end.state);
    this.#segment = {
      before: before as Hex,
      end: last,
      midpoints: midpointRoot(midpoints, last),
      defender: own as Hex,
      payer: own as Hex,
    };
    return midpoints;
  }

  /** Plays to the end: the step that the challenger aims at decides. */
  async play(
    defender: Role,
    result: Result,
    { target, liesFrom = Number.POSITIVE_INFINITY, until = ROUNDS }: Course,
  ): Promise<void> {
    const { argument, work } = this.#job;
    let midpoints = await this.open(defender, result, liesFrom);
    let start = 0;
    for (let round = 0; ; round++) {
      const steps = midpointSteps(round, start);
      if (round > 0) {
        midpoints = await this.#told(steps, liesFrom);
        const own = this.#job.stage.address(defender);
        await this.#send(defender, "divide", [this.#game, this.#segment, midpoints, own, "0x"]);
        this.#segment = { ...this.#segment, midpoints: midpointRoot(midpoints, this.#segment.end) };
      }
      if (round === until) return;
      const found = steps.findIndex((step) => step >= target);
      const part = found < 0 ? steps.length : found;
      const pick = pickOf(midpoints, this.#segment, part);
      start = part === 0 ? start : (steps[part - 1] as number);
      if (round === ROUNDS - 1 && liesFrom === target) {
        const tape = toHex(await work.subject.truth.stepProofAt(start));
        await this.#send(this.#challenger, "pickAndProve", [this.#game, argument, this.#segment, pick, tape, "0x"]);
        return;
      }
      await this.#send(this.#challenger, "pick", [this.#game, this.#segment, pick, "0x"]);
      this.#segment = { ...this.#segment, before: pick.before, end: pick.end, midpoints: ZERO_HASH };
      if (round === ROUNDS - 1) break;
    }
    const tape = toHex(await work.subject.truth.stepProofAt(start));
    await this.#send(defender, "prove", [this.#game, argument, this.#segment, tape]);
  }

  async #told(steps: readonly number[], liesFrom: number): Promise<Hex[]> {
    const { truth, other } = this.#job.work.subject;
    const true_ = steps.filter((step) => step < liesFrom);
    const states = await truth.statesAt(true_);
    const lies = await other.statesAt(steps.slice(true_.length));
    return [...states, ...lies].map((state) => toHex(state));
  }

  async #send(role: Role, name: string, args: readonly unknown[], value = 0n): Promise<void> {
    const { stage } = this.#job;
    const price = role === this.#challenger ? stage.assumptions.fee : this.#offer;
    await stage.priced(price, () => stage.send(role, stage.game, name, args, value));
  }
}
