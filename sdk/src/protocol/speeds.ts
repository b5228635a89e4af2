import { PRICED_STEPS } from "./units.ts";

/**
 * Steps a second of an ordinary thread, by which steps are turned into hours for prices: what the machine made with everyday
 * programs (counting primes, sorting, looking up words, tracing rays) on one core of a rented server. Tight loops over
 * numbers make several times as many.
 */
export const ORDINARY_STEPS = 3_000_000_000n;
/** Steps a second of a modest machine, which time limits are meant for: it should be able to take any job. */
export const MODEST_STEPS = 200_000_000n;
/** Steps a second of the slowest machine that windows are made for; `Windows.SLOWEST_STEPS` of the contracts. */
export const SLOWEST_STEPS = 20_000_000n;

/** Seconds that an ordinary thread takes for so many steps. */
export const threadSeconds = (steps: bigint): number => Number(steps) / Number(ORDINARY_STEPS);

/** Speeds that prices follow, in quarter octaves from {@link ORDINARY_STEPS}: from an eighth of it to 32 times as much. */
const LEVELS = { least: -12, most: 20, perOctave: 4 } as const;
/**
 * A step price that follows a speed ends in these four digits of wei, plus the speed's level. A job has no field for its speed,
 * and medians, workers and displays need it to compare jobs by the hour.
 */
const MARK = { modulus: 10_000n, zero: 7_050n } as const;
/** Below this many wei, the mark would change a price by more than a ten-millionth. */
const LEAST_MARKED = 10n ** 11n;

const factorOf = (level: number): number => 2 ** (level / LEVELS.perOctave);

function levelOf(stepPrice: bigint): number {
  const level = Number((stepPrice % MARK.modulus) - MARK.zero);
  return stepPrice >= LEAST_MARKED && level >= LEVELS.least && level <= LEVELS.most ? level : 0;
}

/** Wei for 10^9 steps at which an hour of a program of this speed costs what an hour of an ordinary one does at `ordinary`. */
export function priceAtSpeed(ordinary: bigint, stepsPerSecond: number): bigint {
  const exact = LEVELS.perOctave * Math.log2(stepsPerSecond / Number(ORDINARY_STEPS));
  const level = Math.min(LEVELS.most, Math.max(LEVELS.least, Math.round(exact)));
  const price = BigInt(Math.round(Number(ordinary) / factorOf(level)));
  const mark = MARK.zero + BigInt(level);
  const marked = price - ((price - mark) % MARK.modulus);
  return level === 0 || marked < LEAST_MARKED ? ordinary : marked;
}

/** Steps a second that a step price was set for; the ordinary speed unless `priceAtSpeed` made it. */
export const speedOfPrice = (stepPrice: bigint): number => Number(ORDINARY_STEPS) * factorOf(levelOf(stepPrice));

/** The step price at which an ordinary program costs as much by the hour: the inverse of `priceAtSpeed`, to six digits. */
export function ordinaryPrice(stepPrice: bigint): bigint {
  const level = levelOf(stepPrice);
  return level === 0 ? stepPrice : BigInt(Number((Number(stepPrice) * factorOf(level)).toPrecision(6)));
}

/** Steps of an ordinary program that take as long as these steps of a job with this step price. */
export const ordinarySteps = (steps: bigint, stepPrice: bigint): bigint =>
  levelOf(stepPrice) === 0 ? steps : BigInt(Math.round(Number(steps) / factorOf(levelOf(stepPrice))));

/** Wei that an hour of an ordinary thread costs, at a price for 10^9 steps. */
export const pricePerHour = (stepPrice: bigint): bigint =>
  (ordinaryPrice(stepPrice) * ORDINARY_STEPS * 3_600n) / PRICED_STEPS;
