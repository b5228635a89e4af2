import { Random } from "../../../vm/test/fuzz/random.ts";
import { play } from "./episode.ts";
import { mutated, STRATEGIES, type Strategy } from "./strategy.ts";

/** A gain must last over so many draws: a forger whose every twentieth answer is checked is often lucky for a while. */
const DRAWS = 1_000;
/** Tasks' pay below which a gain is a rounding error. */
const NOTICEABLE = 0.01;
/** Strategies that the search climbs from. */
const KEPT = 16;

interface Judgement {
  /** On average, in tasks' pay. */
  readonly gain: number;
  readonly hasForged: boolean;
  readonly finding?: string;
}

interface Options {
  readonly seed: number;
  readonly broken?: string;
  readonly draws?: number;
}

export async function judge(strategy: Strategy, { seed, broken, draws = DRAWS }: Options): Promise<Judgement> {
  let sum = 0;
  const second = { recomputed: 0, confirmed: 0 };
  for (let draw = 1; ; draw++) {
    const { confirmed, excessLoss, forged, gain, recomputed } = await play(strategy, seed * DRAWS + draw, broken);
    sum += gain;
    second.recomputed += recomputed;
    second.confirmed += confirmed;
    const agreesMostly = second.confirmed > second.recomputed / 2;
    const judgement = { gain: sum / draw, hasForged: forged > 0 };
    if (confirmed > 0 && strategy.secondFleet === "confirms")
      return { ...judgement, finding: "a second fleet confirms a forgery" };
    if (excessLoss > 0) return { ...judgement, finding: "the coordinator loses more than its bound" };
    if (draw >= 4 && judgement.gain <= NOTICEABLE && !agreesMostly) return judgement;
    if (draw < draws) continue;
    return {
      ...judgement,
      finding: agreesMostly ? "a second fleet's audits agree with most forgeries" : "cheating pays",
    };
  }
}

/** Tries the named strategies, then mutations of them and of the most gainful so far. */
export async function* searchFleet(options: Options): AsyncGenerator<Judgement & { readonly strategy: Strategy }> {
  const random = new Random(options.seed);
  const named = Object.values(STRATEGIES);
  let best: { gain: number; strategy: Strategy }[] = [];
  for (let tried = 0; ; tried++) {
    const strategy = named[tried] ?? mutated(random.once(2) ? random.pick(named) : random.pick(best).strategy, random);
    const found = { strategy, ...(await judge(strategy, { ...options, seed: random.below(10 ** 6) })) };
    if (found.hasForged) best = [found, ...best].sort((a, b) => b.gain - a.gain).slice(0, KEPT);
    yield found;
  }
}
