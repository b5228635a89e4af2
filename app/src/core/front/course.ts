import type { Course } from "@conun/sdk/internal";

/** The last price that anything was computed for. */
export const lastPrice = ({ periods }: Course): bigint | undefined =>
  periods.findLast(({ price }) => price !== undefined)?.price;
