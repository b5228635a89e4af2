/**
 * How an instruction of vectors works on 64-bit halves. Each form but `inline` has a function of numbers
 * (`scripts/vector-helpers.ts`), which is called once for each half of the result:
 *
 * | form | low half | high half |
 * |---|---|---|
 * | halves | `f(a.low, b.low)`, or `f(a.low)` | `f(a.high, b.high)` |
 * | shift | `f(a.low, n)` | `f(a.high, n)` |
 * | narrow | `f(a.low, a.high)` | `f(b.low, b.high)` |
 * | narrowZero | `f(a.low, a.high)` | 0 |
 * | extendLow, extendHigh | `f(x)` with `x` the half that is meant, `f(x, y)` of two | the same of `x >> 32`, `y >> 32` |
 * | swizzle | `f(a.low, a.high, b.low)` | `f(a.low, a.high, b.high)` |
 * | mask | `f(a.low)`, with the bits of `f(a.high)` behind | |
 * | test | `f(a.low)` and `f(a.high)` | |
 */
export type Form =
  "inline" | "halves" | "shift" | "narrow" | "narrowZero" | "extendLow" | "extendHigh" | "swizzle" | "mask" | "test";

const PATTERNS: readonly (readonly [RegExp, Form])[] = [
  [/^v128\.|splat$|_lane(_[su])?$|shuffle$/, "inline"],
  [/swizzle$/, "swizzle"],
  [/\.(shl|shr_[su])$/, "shift"],
  [/\.narrow_/, "narrow"],
  [/_zero$/, "narrowZero"],
  [/(extend|extmul|convert|promote)_low_/, "extendLow"],
  [/(extend|extmul)_high_/, "extendHigh"],
  [/\.bitmask$/, "mask"],
  [/\.all_true$/, "test"],
];

export const formOf = (name: string): Form => PATTERNS.find(([pattern]) => pattern.test(name))?.[1] ?? "halves";

/** Name of an instruction's function; both halves of a vector are extended by the same one. */
export const helperName = (name: string): string => name.replace(/_(low|high)_/, "_").replace(/[^a-z0-9]/g, "_");
