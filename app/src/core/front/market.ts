import type { AtWork, ShownResult } from "@conun/sdk/internal";
import type { CellState } from "../cells.ts";

/** A result with the cell that shows it. */
export interface Result extends Omit<ShownResult, "status"> {
  readonly state: CellState;
}

/** The market as the front page shows it. */
export interface Market {
  /** The last ones, the oldest first. */
  readonly results: readonly Result[];
  readonly atWork: readonly AtWork[];
  /** What jobs are called, as far as that is known. */
  readonly names: ReadonlyMap<string, string>;
}

/** How much fell to each of a few, the most first. */
export interface Share {
  readonly key: string;
  readonly results: number;
  readonly earned: bigint;
}

/** Results and pay by whatever is asked for: by job, or by computer. */
export function sharesBy(results: readonly Result[], keyOf: (result: Result) => string): readonly Share[] {
  const shares = new Map<string, { results: number; earned: bigint }>();
  for (const result of results) {
    const share = shares.get(keyOf(result)) ?? { results: 0, earned: 0n };
    share.results++;
    share.earned += result.earned;
    shares.set(keyOf(result), share);
  }
  return [...shares].map(([key, share]) => ({ key, ...share }));
}

/** Jobs and computers that are at work now. */
export function nowOf({ atWork }: Market): { readonly jobs: readonly string[]; readonly computers: number } {
  return {
    jobs: [...new Set(atWork.map(({ job }) => job))],
    computers: new Set(atWork.map(({ owner }) => owner)).size,
  };
}

/** Steps up to which a browser computes a result in some seconds. */
const SOON = 20_000_000_000n;

/** An accepted result to compute again, drawn from those that do not take long; undefined if there is none. */
export function drawResult(results: readonly Result[], random: () => number = Math.random): Result | undefined {
  const fit = results.filter(({ state, steps }) => state === "done" && steps <= SOON);
  return fit[Math.floor(random() * fit.length)];
}

/** Seconds without a result after which the market is called quiet: between two results nobody is at work for a moment. */
const A_WHILE = 120;

/** Whether nobody computes, nor has for a while. */
export const isQuiet = ({ atWork, results }: Market, now: number): boolean =>
  atWork.length === 0 && now - (results.at(-1)?.time ?? 0) > A_WHILE;
