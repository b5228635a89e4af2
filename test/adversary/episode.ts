import type { Random } from "../../vm/test/fuzz/random.ts";
import { type Fields, Misfit } from "./chain/codec.ts";
import { type Filling, subjectsOf } from "./moves/filling.ts";
import type { CallMove, Move, Order } from "./moves/move.ts";
import type { Verdict } from "./verdict/verdict.ts";
import { addressOf, type Member } from "./world/accounts.ts";
import type { Cast } from "./world/cast.ts";
import { YEAR } from "./world/prices.ts";
import type { Call } from "./world/scene.ts";
import type { Setting } from "./world/setting.ts";

/** Events that a standing move answers at most. */
const MOST_ANSWERS = 16;

/** Where a search plays: the market and its economy, or payments. */
export interface Worlds {
  /** Another one for other contracts. */
  readonly name: string;
  draw(random: Random): Setting;
  begin(setting: Setting): Promise<Episode>;
}

/** The coalition's moves among honest players, from a stage's beginning to the end of all that they set going. */
export abstract class Episode {
  abstract readonly cast: Pick<Cast, "scene" | "setting" | "coalition">;

  /** @param nth Which of the calls of its move it is. @param subject What it is about, if not what the order names. */
  abstract filler(by: Member, order: Order, nth?: number, subject?: Fields): Filling;

  /** What happens from now on, in words. A search keeps sequences for those that it has not seen. */
  abstract features(): ReadonlySet<string>;

  abstract end(): Promise<Verdict>;

  /** @returns False if it was certainly without effect. */
  async make(move: Move): Promise<boolean> {
    const { scene } = this.cast;
    const { now } = scene;
    if ("call" in move) return this.#call(move);
    if ("away" in move) return scene.away.size < scene.away.add(addressOf(move.away)).size;
    if ("wait" in move) await scene.run(now + move.wait);
    else if ("until" in move) await scene.run(Math.max(now, (scene.deadlines.get(move.until) ?? 0) + move.plus));
    else await scene.run(now + YEAR, move.before);
    return true;
  }

  async #call(move: CallMove): Promise<boolean> {
    const { scene, coalition, setting } = this.cast;
    if (!setting.coalition.includes(move.by)) return false;
    if (!move.each || move.about === undefined) return this.#send(await this.#calls(move, [undefined]));
    let answers = 0;
    scene.on<Fields>(move.about, (about, { call }) => {
      if (coalition.has(call.from) || answers++ >= MOST_ANSWERS) return;
      scene.plan(`${JSON.stringify(move)} ${answers}`, scene.now, async () => {
        await this.#send(await this.#calls(move, [about]));
        return undefined;
      });
    });
    await this.#send(await this.#calls(move, subjectsOf(scene, move.about).slice(-MOST_ANSWERS)));
    return true;
  }

  /** Those of a move's calls that would be taken now. */
  async #calls(move: CallMove, subjects: readonly (Fields | undefined)[]): Promise<Call[]> {
    const calls: Call[] = [];
    for (const subject of subjects) {
      for (let nth = 0; nth < (move.times ?? 1); nth++) {
        const call = await this.filler(move.by, move, nth, subject).call().catch(ignoreMisfit);
        if (call !== undefined && (await this.cast.scene.refusal(call)) === undefined) calls.push(call);
      }
    }
    return calls;
  }

  async #send(calls: readonly Call[]): Promise<boolean> {
    if (calls.length > 0) await this.cast.scene.mine(calls);
    return calls.length > 0;
  }
}

export function ignoreMisfit(error: unknown): undefined {
  if (error instanceof Misfit) return undefined;
  throw error;
}
