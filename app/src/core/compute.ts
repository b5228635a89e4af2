/** What this device may do for a worker, and how what it did is drawn. */

const GIB = 2 ** 30;
/** Browsers that do not say how much memory there is are taken for a small phone. */
const UNKNOWN_GIB = 2;
/** Of the device's memory, tasks may use a quarter. */
const SHARE = 4;

/** Bytes that a task may use. @param gibibytes What the browser says of the device, if it does. */
export const memoryFor = (gibibytes: number | undefined): number =>
  Math.floor(((gibibytes ?? UNKNOWN_GIB) * GIB) / SHARE);

const DEVICES: readonly (readonly [sign: RegExp, name: string])[] = [
  [/iPhone/, "iPhone"],
  [/iPad/, "iPad"],
  [/Android.*Mobile/, "Android phone"],
  [/Android/, "Android tablet"],
  [/Macintosh/, "Mac"],
  [/Windows/, "Windows"],
  [/CrOS/, "Chromebook"],
  [/Linux/, "Linux"],
];

/** What the worker calls this device in its list, by how the browser introduces itself. */
export const deviceName = (userAgent: string): string =>
  DEVICES.find(([sign]) => sign.test(userAgent))?.[1] ?? "Browser";

/** Why a device that was started does not compute right now. */
export type Hold = "hidden" | "battery" | "unknown";

/** @param charging Undefined where the browser does not say. */
export function holdOf(of: {
  readonly visible: boolean;
  readonly charging: boolean | undefined;
  readonly onBattery: boolean;
}): Hold | undefined {
  if (!of.visible) return "hidden";
  if (of.onBattery || of.charging) return undefined;
  return of.charging === undefined ? "unknown" : "battery";
}

/** A task that this device did. */
export interface Seed {
  /** Counts on from the first one. */
  readonly number: number;
  readonly job: string;
  readonly seconds: number;
}

/** So many are drawn; the oldest leave at the rim. */
export const SEEDS = 360;

/** The seeds after one more task. */
export function withSeed(seeds: readonly Seed[], job: string, seconds: number): readonly Seed[] {
  const number = (seeds.at(-1)?.number ?? 0) + 1;
  return [...seeds.slice(-SEEDS), { number, job, seconds }];
}

/** Turn from one seed to the next, as sunflowers have it: no two ever stand in a line. */
const TURN = Math.PI * (3 - Math.sqrt(5));

/**
 * Where a seed stands in a circle around 0 with the radius 1: new ones begin in the middle and push the others outwards.
 *
 * @param after How many came after it; between two whole numbers while it moves.
 */
export function seedAt(number: number, after: number): { readonly x: number; readonly y: number } {
  const radius = Math.sqrt((after + 0.5) / SEEDS);
  const angle = (number * TURN) % (2 * Math.PI);
  return { x: radius * Math.cos(angle), y: radius * Math.sin(angle) };
}

/** Its radius beside the others', up to 1: a task of a second has 0.7, one ten times as long a fifth more. */
export const seedSize = (seconds: number): number => Math.min(1, Math.max(0.45, 0.7 + 0.2 * Math.log10(seconds)));
