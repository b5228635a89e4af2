/** Who gets a part of the fees, in the order in which they are drawn. */
export const RECEIVERS = ["rewards", "research", "treasury"] as const;
export type Receiver = (typeof RECEIVERS)[number];

/** Fees that were shared at one time, in wei. */
export type Split = Readonly<Record<Receiver, bigint>> & { readonly time: number };

export interface Received {
  readonly thisMonth: bigint;
  readonly before: bigint;
}

/** What each has received in the month of `now`, by the reader's calendar, and before. */
export function receivedOf(splits: readonly Split[], now: number): Readonly<Record<Receiver, Received>> {
  const today = new Date(now * 1000);
  const first = new Date(today.getFullYear(), today.getMonth(), 1).getTime() / 1000;
  const of = (receiver: Receiver): Received => {
    const sum = (some: readonly Split[]) => some.reduce((all, one) => all + one[receiver], 0n);
    return {
      thisMonth: sum(splits.filter(({ time }) => time >= first)),
      before: sum(splits.filter(({ time }) => time < first)),
    };
  };
  return { rewards: of("rewards"), research: of("research"), treasury: of("treasury") };
}

/** A stream between two places, from the left edge to the right one of a box that is one unit large. */
const stream = (fromLow: number, fromHigh: number, toLow: number, toHigh: number): string =>
  `M0 ${fromLow}C.5 ${fromLow} .5 ${toLow} 1 ${toLow}V${toHigh}C.5 ${toHigh} .5 ${fromHigh} 0 ${fromHigh}Z`;

/** How thick all streams are together, beside the height of the box. */
const THICKNESS = 0.5;

/**
 * One stream that parts into several, each as thick as its share and leading to the middle of its row. Rows are equally
 * high. Turned around it is several that come together.
 */
export function parting(shares: readonly number[]): readonly string[] {
  const whole = shares.reduce((sum, one) => sum + one, 0) || 1;
  let at = (1 - THICKNESS) / 2;
  return shares.map((share, row) => {
    const thickness = (share / whole) * THICKNESS;
    const middle = (row + 0.5) / shares.length;
    const path = stream(at, at + thickness, middle - thickness / 2, middle + thickness / 2);
    at += thickness;
    return path;
  });
}
