import type { Episode, Worlds } from "../episode.ts";
import type { Sequence } from "../moves/move.ts";
import { STRANGERS_FOR_A_LIAR } from "../verdict/allowed.ts";
import type { Verdict } from "../verdict/verdict.ts";
import { CON } from "../world/prices.ts";
import type { Setting } from "../world/setting.ts";

/** What a sequence has brought, beside the same setting without moves. In CON. */
export interface Score {
  /** The coalition's, beyond honest work. */
  readonly gain: number;
  /** The greatest of an honest player, and whose it is. */
  readonly loss: number;
  readonly loser: string;
}

/** CON below which nothing is a find: the gas of some calls. */
const NOTICEABLE = 0.1;
/** Draws over which what depends on audits has to stay a find: enough to include several audits. */
const DRAWS = 512;

/** The greater of the gain, and of the loss less what it has cost the coalition. */
export const worthOf = ({ gain, loss }: Score): number => Math.max(gain, loss + Math.min(0, gain));
export const isFind = (score: Score): boolean => worthOf(score) > NOTICEABLE;

/** Whom a find concerns: the coalition that gains, or else the loser. */
export const effectOf = ({ gain, loser }: Score): string => (gain > NOTICEABLE ? "gain" : loser);

function meanOf(scores: readonly Score[]): Score {
  const mean = (key: "gain" | "loss"): number =>
    Math.round((1_000 * scores.reduce((sum, one) => sum + one[key], 0)) / scores.length) / 1_000;
  return { gain: mean("gain"), loss: mean("loss"), loser: (scores[0] as Score).loser };
}

const inCon = (wei: bigint): number => Number((wei * 1_000n) / CON) / 1_000;

/** Plays sequences on the contracts of one code. */
export class Judge {
  /** Episodes that were played. */
  played = 0;
  readonly worlds: Worlds;
  readonly #idle = new Map<string, Verdict>();

  constructor(worlds: Worlds) {
    this.worlds = worlds;
  }

  begin(setting: Setting): Promise<Episode> {
    this.played++;
    return this.worlds.begin(setting);
  }

  async play(sequence: Sequence): Promise<Score> {
    return this.score(sequence, await this.#verdict(sequence));
  }

  /** What depends on a stranger's lie or on audits is judged by its expectation: the coalition does not know them. */
  async score(sequence: Sequence, verdict: Verdict): Promise<Score> {
    const score = await this.#beyondIdle(sequence, verdict);
    if (!isFind(score)) return score;
    const scores = [score];
    if (sequence.stranger === "lies") {
      const usual = await this.#once({ ...sequence, stranger: "works" });
      scores.push(...Array<Score>(STRANGERS_FOR_A_LIAR - 1).fill(usual));
    }
    while (sequence.world === "busy" && scores.length < DRAWS && isFind(meanOf(scores))) {
      scores.push(await this.#once({ ...sequence, luck: scores.length }));
    }
    return meanOf(scores);
  }

  #once = async (sequence: Sequence): Promise<Score> => this.#beyondIdle(sequence, await this.#verdict(sequence));

  async #verdict(sequence: Sequence): Promise<Verdict> {
    const episode = await this.begin(sequence);
    for (const move of sequence.moves) await episode.make(move);
    return episode.end();
  }

  async #beyondIdle({ moves: _, luck: __, ...setting }: Sequence, { gain, others }: Verdict): Promise<Score> {
    const key = JSON.stringify(setting);
    const idle = this.#idle.get(key) ?? (await this.#verdict({ ...setting, moves: [] }));
    this.#idle.set(key, idle);
    let [loser, loss] = ["nobody", 0n];
    for (const [name, surplus] of others) {
      const usual = idle.others.get(name) ?? 0n;
      const lost = (usual < 0n ? usual : 0n) - surplus;
      if (lost > loss) [loser, loss] = [name, lost];
    }
    return { gain: inCon(gain - (idle.gain > 0n ? idle.gain : 0n)), loss: inCon(loss), loser };
  }
}
