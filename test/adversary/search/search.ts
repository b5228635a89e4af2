import { Random } from "../../../vm/test/fuzz/random.ts";
import type { Worlds } from "../episode.ts";
import { Inventor, type Lore, newLore } from "../moves/invent.ts";
import { type CallMove, isCall, isWait, type Move, type Sequence } from "../moves/move.ts";
import type { Member } from "../world/accounts.ts";
import { isMarket, kindOf } from "../world/setting.ts";
import { effectOf, isFind, type Judge, type Score, worthOf } from "./judge.ts";
import { shrink } from "./shrink.ts";

export interface Find extends Score {
  readonly sequence: Sequence;
  /** How many sequences the search had tried. */
  readonly after: number;
}

/** A sequence that is climbed from. */
interface Entry {
  readonly feature: string;
  readonly sequence: Sequence;
  readonly worth: number;
  /** How often it was. */
  uses: number;
}

/** All that a search knows; it goes on from here as if it had never stopped. */
export interface Progress {
  readonly seed: number;
  /** Sequences that were tried, without those that cutting down took. */
  tried: number;
  readonly lore: Record<ReturnType<typeof kindOf>, Lore>;
  /** For each thing that has been seen to happen, the most gainful sequence in which it does. */
  readonly corpus: Record<string, Entry>;
  /** In how many sequences it has. */
  readonly seen: Record<string, number>;
  readonly finds: Find[];
}

export const newProgress = (seed: number): Progress => ({
  seed,
  tried: 0,
  lore: { market: newLore(), economy: newLore(), pay: newLore() },
  corpus: {},
  seen: {},
  finds: [],
});

const LONGEST = 12;
/** CON that a move counts against its sequence, so that shorter ones are kept. */
const MOVE_COST = 0.02;
/** Sequences that are all begun anew; later one of so many is. */
const [FIRST, FRESH] = [100, 3];
/** Entries among which the one to climb from is chosen. */
const CANDIDATES = 24;

const CHANGES = ["add", "add", "add", "add", "insert", "again", "vary", "vary", "vary", "drop", "setting"] as const;

/** Tries one more sequence: a random one, or one that it knows with a change. @returns What it has found. */
export async function step(judge: Judge, progress: Progress): Promise<Find | undefined> {
  const random = new Random(new Random(progress.seed).word() + progress.tried++);
  const parent = progress.tried <= FIRST || random.once(FRESH) ? undefined : parentOf(progress, random);
  const change = parent === undefined || parent.moves.length === 0 ? "add" : random.pick(CHANGES);
  const { worlds } = judge;
  const start =
    parent === undefined
      ? { ...worlds.draw(random), moves: [] }
      : change === "setting"
        ? moved(parent, worlds, random)
        : parent;
  const { moves: inherited, ...setting } = start;
  const moves: Move[] = [];
  const sequence = { ...setting, moves };
  const episode = await judge.begin(setting);
  const features = episode.features();
  const inventor = new Inventor(episode, random, progress.lore[kindOf(setting)]);
  const make = async (move: Move): Promise<void> => {
    if (moves.length === LONGEST) return;
    moves.push(move);
    if (!(await episode.make(move))) moves.pop();
  };
  const invent = async (): Promise<void> => {
    if (random.once(2)) await make(inventor.wait());
    await make(await inventor.move());
  };
  try {
    const at = random.below(Math.max(1, inherited.length));
    for (const [i, move] of inherited.entries()) {
      if (i === at && change === "insert") await invent();
      if (i === at && change === "vary") await make(isCall(move) ? await inventor.varied(move) : inventor.wait());
      else if (i !== at || change !== "drop") await make(move);
      if (i === at && change === "again" && isCall(move)) await make({ ...move, by: random.pick(setting.coalition) });
    }
    for (let more = change === "add" ? 1 + random.below(3) : 0; more > 0; more--) await invent();
    // Time passes at the end anyway.
    while (moves.length > 0 && isWait(moves.at(-1) as Move)) moves.pop();
    if (!moves.some(isCall) || JSON.stringify(sequence) === JSON.stringify(parent)) return undefined;
    const score = await judge.score(sequence, await episode.end());
    if (isFind(score)) return await record(judge, progress, sequence, score);
    keep(progress, sequence, score, features);
    return undefined;
  } catch (error) {
    throw Object.assign(error as Error, { sequence: JSON.stringify(sequence) });
  }
}

/** The same moves in another setting of their kind. */
function moved(sequence: Sequence, worlds: Worlds, random: Random): Sequence {
  let setting = worlds.draw(random);
  while (kindOf(setting) !== kindOf(sequence)) setting = worlds.draw(random);
  const successor = (member: Member): Member =>
    setting.coalition[sequence.coalition.indexOf(member)] ?? (setting.coalition[0] as Member);
  return {
    ...setting,
    moves: sequence.moves.map((move) => (isCall(move) ? { ...move, by: successor(move.by) } : move)),
  };
}

/** Of some that are drawn, the one that does what has been seen most seldom. */
function parentOf({ corpus, seen }: Progress, random: Random): Sequence | undefined {
  const entries = Object.values(corpus);
  if (entries.length === 0) return undefined;
  const wear = ({ feature, uses }: Entry): number => (seen[feature] ?? 0) / 4 + uses;
  const drawn = Array.from({ length: CANDIDATES }, () => random.pick(entries));
  const entry = drawn.reduce((least, one) => (wear(one) < wear(least) ? one : least));
  entry.uses++;
  return entry.sequence;
}

function keep({ corpus, seen }: Progress, sequence: Sequence, score: Score, features: ReadonlySet<string>): void {
  const worth = worthOf(score) - MOVE_COST * sequence.moves.length;
  const place = `${sequence.world} ${sequence.version} ${sequence.stranger} ${isMarket(sequence) || sequence.coalition[0]}`;
  const hurt = score.loss > 0 ? [`${score.loser} loses ${Math.ceil(Math.log2(1 + score.loss))}`] : [];
  for (const feature of [...features, ...hurt]) {
    seen[feature] = (seen[feature] ?? 0) + 1;
    const known = corpus[`${place}: ${feature}`];
    if (known === undefined || worth > known.worth) {
      corpus[`${place}: ${feature}`] = { feature, sequence, worth, uses: known?.uses ?? 0 };
    }
  }
}

function tokenOf({ call, order, args = {} }: CallMove): string {
  return [call, order?.call, args.spec, args["spec.extension"] && "keeper", args.commitment].filter(Boolean).join(" ");
}

const tokensOf = ({ moves }: Sequence): string[] => [...new Set(moves.filter(isCall).map(tokenOf))].sort();

/** What tells finds apart: their effect and the calls that they make, without their numbers. */
export const signatureOf = (find: Find): string => `${effectOf(find)}: ${tokensOf(find.sequence)}`;

/** Cuts a find down, unless it is one that is known with other moves around it. */
async function record(judge: Judge, progress: Progress, found: Sequence, score: Score): Promise<Find | undefined> {
  const own = tokensOf(found);
  const within = progress.finds
    .filter((find) => effectOf(find) === effectOf(score))
    .map(({ sequence }) => tokensOf(sequence))
    .filter((known) => known.every((one) => own.includes(one)));
  const rest = {
    ...found,
    moves: found.moves.filter((move) => !isCall(move) || !within.flat().includes(tokenOf(move))),
  };
  const left = within.length === 0 ? score : await judge.play(rest);
  if (!isFind(left)) return undefined;
  const sequence = await shrink(judge, rest, effectOf(left));
  const find = { sequence, after: progress.tried, ...(await judge.play(sequence)) };
  if (!isFind(find) || progress.finds.some((one) => signatureOf(one) === signatureOf(find))) return undefined;
  progress.finds.push(find);
  return find;
}
