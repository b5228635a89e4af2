import type { Fields } from "./chain/codec.ts";
import { Misfit } from "./chain/codec.ts";
import { Filler, subjectsOf } from "./moves/fill.ts";
import type { CallMove, Move } from "./moves/move.ts";
import { playDelivery } from "./players/delivery.ts";
import { playDemands } from "./players/demands.ts";
import { closeJobs, playExits } from "./players/exits.ts";
import { Games } from "./players/games.ts";
import { playCouncil, playVoters } from "./players/governance.ts";
import { playPledges } from "./players/pledges.ts";
import { playRequester } from "./players/requester.ts";
import { playWorkers } from "./players/workers.ts";
import { openBooks, type Verdict } from "./verdict/verdict.ts";
import { addressOf } from "./world/accounts.ts";
import { type Cast, castOf } from "./world/cast.ts";
import { YEAR } from "./world/prices.ts";
import type { Call } from "./world/scene.ts";
import type { Setting } from "./world/setting.ts";
import type { Stage } from "./world/stage.ts";

/** Events that a standing move answers at most. */
const MOST_ANSWERS = 16;

/** The coalition's moves among honest players, from a stage's beginning to the end of all that they set going. */
export class Episode {
  readonly cast: Cast;
  readonly games: Games;
  readonly #close: () => Promise<Verdict>;

  static async begin(stage: Stage, setting: Setting): Promise<Episode> {
    await stage.reset();
    const cast = castOf(stage, setting);
    const episode = new Episode(cast, await openBooks(cast));
    for (const play of [playWorkers, playDelivery, playPledges, playDemands, playExits, playVoters, playCouncil])
      play(cast);
    await playRequester(cast);
    return episode;
  }

  private constructor(cast: Cast, close: () => Promise<Verdict>) {
    this.cast = cast;
    this.games = new Games(cast);
    this.#close = close;
  }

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

  /** Lets everybody play to the end, then also those who were away. */
  async end(): Promise<Verdict> {
    const { scene } = this.cast;
    await scene.run();
    scene.comeBack();
    await scene.run();
    await closeJobs(this.cast);
    return this.#close();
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
        const asker = { cast: this.cast, from: addressOf(move.by), nth };
        const call = await new Filler(asker, this.games, move, subject).call().catch(ignoreMisfit);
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
