import { ROUND_PARTS, SLOWEST_STEPS } from "@conun/sdk/protocol";

/** The time that a resolver gives a defender, in seconds. */
export interface DefenceTime {
  /** What each clock of a game has at least. */
  readonly floor: number;
  /** What all games against one owner add to it at most. */
  readonly longestQueue: number;
}

/** Results of one job that a worker has to defend, or will have to. */
export interface Exposure {
  readonly results: number;
  /** Of each result: a game can be begun about every one. */
  readonly tasks: number;
  readonly taskSteps: number;
  /** Seconds of a core that a task takes; undefined where none was timed. */
  readonly taskSeconds: number | undefined;
  readonly time: DefenceTime;
  /** Of the inputs and outputs of each result; undefined where none was seen. */
  readonly bytes?: number | undefined;
  /** Its program, and the seconds that a core takes to lower it; undefined where it is not at hand. */
  readonly program?: { readonly id: string; readonly seconds: number } | undefined;
}

/** Seconds of replays that can become due at once, and the seconds that there are for them. */
export interface Shortfall {
  readonly needed: number;
  readonly given: number;
}

/** Going through a task's steps takes 4 to 7.5 times as long as running it. */
const SLOWDOWN = 7.5;
/** Steps a second of a replay at most. It has no SIMD, so a program that is mostly SIMD replays about 40 times as slowly as it runs. */
const FASTEST_REPLAY = 1e9;
/** Where more games run than snapshots can be kept for, each move of a defender begins with the task's first step. */
const REPLAYS_A_GAME = ROUND_PARTS.length + 1;
/** Of a clock's floor; the rest is for transactions. */
const FLOOR_SHARE = 0.5;
/** A clock of fewer seconds is for trying things out: no chain that carries value includes a move in it for certain. */
const PLAY_FLOOR = 60;

/** Bytes a second that the main thread makes ready to be shown: it hashes them twice. */
const HASHED = 40e6;

const SLOWEST = Number(SLOWEST_STEPS);

/**
 * Seconds of a core that the replays of games about all these tasks take at worst. A timing says little of tasks that are
 * short, or ran beside much else: so it is never more than on the slowest machine that clocks are made for.
 */
export function replaysOf({ results, tasks, taskSteps, taskSeconds = Number.POSITIVE_INFINITY }: Exposure): number {
  const replay = Math.max(SLOWDOWN * taskSeconds, taskSteps / FASTEST_REPLAY);
  return results * tasks * Math.min(REPLAYS_A_GAME * replay, taskSteps / SLOWEST);
}

/**
 * Whether so many cores could answer games about all tasks of these results, begun at once; undefined if so. The games of a
 * job become due evenly, from the floor on: so it is enough to look at the moments at which those of one are all due.
 * No clock grows with the size of programs, inputs or outputs, and more cores neither lower nor hash them sooner: all of that
 * has to fit into the floor.
 */
export function shortfallOf(exposures: readonly Exposure[], cores: number): Shortfall | undefined {
  const earnest = exposures.filter(({ time }) => time.floor >= PLAY_FLOOR);
  const programs = new Map(earnest.map(({ program }) => [program?.id, program?.seconds ?? 0]));
  const lowering = [...programs.values()].reduce((sum, seconds) => sum + seconds, 0);
  const hashing = earnest.reduce((sum, { results, bytes = 0 }) => sum + (results * bytes) / HASHED, 0);
  const loads = earnest.map((one) => ({
    from: FLOOR_SHARE * one.time.floor,
    span: one.time.longestQueue,
    seconds: replaysOf(one) / cores,
  }));
  const dueBy = (moment: number): number =>
    loads.reduce(
      (sum, { from, span, seconds }) => sum + seconds * Math.min(1, Math.max(0, (moment - from) / span)),
      lowering + hashing,
    );
  return [...new Set(loads.flatMap(({ from, span }) => [from, from + span]))]
    .map((given) => ({ needed: dueBy(given), given }))
    .find(({ needed, given }) => needed > given);
}
