/** Whether two numbers differ only by rounding. docs/reference/verification.md, "Numbers", gives the reasons for the rules. */
import { areWholeApart, type Column } from "./columns.ts";
import { DEFAULT_TOLERANCE } from "./comparison.ts";
import type { Deviation, Finding } from "./finding.ts";

/** The relative noise of a long float32 computation, at most. */
const FLOAT32_NOISE = 3e-5;
/** A difference from which the default tolerance could hide a day or a position. */
const LARGE_DIFFERENCE = 0.5;
/** What float64 sums that cancel leave behind, relative to their terms. */
const REMAINDER = { least: 1e-19, most: 1e-12 } as const;
/** A remainder is at most so many units in the last place of the terms that left it. */
const REMAINDER_UNITS = 2 ** 16;
/** A narrow float's noise, in multiples of its precision. */
const NOISE_EPSILONS = 16;
const FLOAT32_EPSILON = 2 ** -23;
/** A column with fewer values says little about their scale. */
const FEW_VALUES = 8;

/** A number as a file has it. */
export interface Written {
  readonly value: number;
  /** The value of its last digit or bit. */
  readonly unit: number;
  /** In text: its significant digits, and those after the point. */
  readonly digits?: { readonly significant: number; readonly decimals: number };
}

export interface Surroundings {
  readonly tolerance: number;
  /** The precision of the numbers' type. Text counts as float64. */
  readonly epsilon: number;
  column(): Column;
  /** The largest magnitude of the whole result, and at most 1. */
  scale(): number;
}

interface Pair extends Surroundings {
  readonly a: Written;
  readonly b: Written;
  readonly difference: number;
  /** The larger magnitude. */
  readonly size: number;
  /** The tolerance, or the type's precision if that is coarser. */
  readonly allowed: number;
  readonly isNarrow: boolean;
}

export function compareNumbers(a: Written, b: Written, around: Surroundings): Finding {
  const [x, y] = [a.value, b.value];
  if (x === y || Object.is(x, y)) return undefined;
  if (!Number.isFinite(x - y)) return "number";
  const { tolerance, epsilon, column, scale } = around;
  const pair: Pair = {
    a,
    b,
    tolerance,
    epsilon,
    column,
    scale,
    difference: Math.abs(x - y),
    size: Math.max(Math.abs(x), Math.abs(y)),
    allowed: Math.max(tolerance, epsilon),
    isNarrow: epsilon > Number.EPSILON,
  };
  if (areDifferentCounts(pair)) return "whole";
  const relativeTo = (reference: number): Deviation => ({ values: [x, y], relative: pair.difference / reference });
  if (isWithinTolerance(pair, pair.size) || isFlippedDigit(pair)) return relativeTo(pair.size);
  if (isColumnNoise(pair)) return relativeTo(column().typical);
  if (isResultNoise(pair)) return relativeTo(scale());
  return areBinaryRemainders(pair) ? relativeTo(1) : "number";
}

const mayBeFloat32 = ({ value, unit }: Written): boolean =>
  Math.abs(Math.fround(value) - value) <= unit / 2 + Number.EPSILON * Math.abs(value);

function isFloat32Noise({ a, b, difference, epsilon }: Pair, reference: number): boolean {
  return mayBeFloat32(a) && mayBeFloat32(b) && difference <= Math.max(FLOAT32_NOISE, epsilon) * reference;
}

/** Whole numbers, and dates such as 2460310.5, unless something shows that they were rounded. */
function areDifferentCounts(pair: Pair): boolean {
  const { a, b, size, tolerance, isNarrow } = pair;
  const isRaised = tolerance > DEFAULT_TOLERANCE;
  const areWhole = Number.isInteger(a.value) && Number.isInteger(b.value);
  if (size > Number.MAX_SAFE_INTEGER || !(areWhole || (!isRaised && areWholeApart(a.value, b.value)))) return false;
  // The type or the printed digits end before the units, as in 1.23457e+06.
  if (Math.min(a.unit, b.unit) > 1) return pair.difference > pair.allowed * size && !isNarrow;
  if (isRaised && isFloat32Noise(pair, size)) return false;
  const { hasFractions, largestRounded } = pair.column();
  return !(isNarrow && hasFractions) && largestRounded < size / 16;
}

function isWithinTolerance(pair: Pair, reference: number): boolean {
  const { difference, allowed, tolerance, size } = pair;
  if (difference > allowed * reference) return false;
  if (difference < LARGE_DIFFERENCE || tolerance > DEFAULT_TOLERANCE || size > Number.MAX_SAFE_INTEGER) return true;
  return isFloat32Noise(pair, reference);
}

/** Nearly equal values on both sides of a rounding boundary differ by one in the last printed place. */
function isFlippedDigit({ a, b, difference, column }: Pair): boolean {
  const { unit, digits } = a.unit <= b.unit ? a : b;
  if (digits === undefined || digits.decimals < 2 || difference >= 1.5 * unit) return false;
  const significant = Math.max(digits.significant, (a.unit === b.unit && b.digits?.significant) || 0);
  if (significant >= 3) return true;
  // Among many equal values, some meet a boundary by chance.
  return significant === 2 && digits.decimals >= 3 && column().changed > 0 && column().changed <= 0.01;
}

/** Noise seldom gives two values of one sign and of very different size, as two p-values can be. */
function areAlike({ a, b, size, column }: Pair): boolean {
  const smaller = Math.min(Math.abs(a.value), Math.abs(b.value));
  return Math.sign(a.value) !== Math.sign(b.value) || size <= 100 * column().length * smaller;
}

function mayHaveCancelled(pair: Pair): boolean {
  const { a, b, difference, size, column } = pair;
  const hasOtherSign = Math.sign(a.value) * Math.sign(b.value) < 0;
  return hasOtherSign || difference <= 0.01 * size || (column().reachesZero && areAlike(pair));
}

const isColumnNoise = (pair: Pair): boolean => isWithinTolerance(pair, pair.column().typical) && mayHaveCancelled(pair);

/** Whether both numbers have so many digits that they are no float32 values by chance. */
const areSpelledFloat32 = ({ a, b }: Pair): boolean =>
  [a, b].every((one) => mayBeFloat32(one) && one.unit <= (FLOAT32_EPSILON / 100) * Math.abs(one.value));

/** The mean of centered values, or a model's intercept, has no larger values in its own column. */
function isResultNoise(pair: Pair): boolean {
  const { a, b, difference, size, allowed, epsilon, isNarrow } = pair;
  const { length, typical, reachesZero } = pair.column();
  const scale = pair.scale();
  const isShort = length < FEW_VALUES;
  if (!(isShort || reachesZero) || !areAlike(pair) || Math.max(size, typical) < REMAINDER.least * scale) return false;
  // A positive number of this size may as well be a p-value, unless it is known to be a float32.
  const mayBeNarrow =
    isNarrow || areSpelledFloat32(pair) || (Math.min(a.value, b.value) < 0 && mayBeFloat32(a) && mayBeFloat32(b));
  const noise = isShort && mayBeNarrow ? NOISE_EPSILONS * Math.max(epsilon, FLOAT32_EPSILON) : REMAINDER.most;
  return difference <= Math.min(allowed, noise) * scale;
}

/** Subtraction leaves a small multiple of a power of two, such as 1.1920929e-07. Other numbers rarely look like one. */
function areBinaryRemainders({ a, b, size, allowed }: Pair): boolean {
  const isMultiple = (value: number, unit: number): boolean => {
    const magnitude = Math.abs(value);
    // With more units than this, a number would be such a multiple by chance more than once in a hundred times.
    const units = Math.min(REMAINDER_UNITS, magnitude / unit / 100);
    const step = 2 ** Math.ceil(Math.log2(magnitude / units));
    const error = Math.abs(magnitude - step * Math.round(magnitude / step));
    const isNear = error <= unit / 2 + Number.EPSILON * magnitude;
    return value === 0 || (units >= 1 && magnitude * REMAINDER_UNITS >= size && isNear);
  };
  // `%g` and R drop trailing zeros, which the other number's length reveals.
  const longest = Math.max(a.digits?.significant ?? 0, b.digits?.significant ?? 0);
  const isRemainder = ({ value, unit, digits }: Written): boolean =>
    isMultiple(value, unit) || isMultiple(value, unit / 10 ** (longest - (digits?.significant ?? 0)));
  return size <= Math.min(allowed, DEFAULT_TOLERANCE) && size >= REMAINDER.least && isRemainder(a) && isRemainder(b);
}
