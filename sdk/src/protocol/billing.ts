import { sum } from "./amounts.ts";

/**
 * Whether a worker has revealed a total that differs from the steps of its results. The market pays by that total and does not
 * check it. Such a worker cannot open any position in a dispute, so position 0 is challenged.
 *
 * @param billed Undefined if nothing was revealed.
 */
export const isMisbilled = (billed: bigint | undefined, results: readonly { readonly steps: bigint }[]): boolean =>
  billed !== undefined && billed !== sum(results.map(({ steps }) => steps));
