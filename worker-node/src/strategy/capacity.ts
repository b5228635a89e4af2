import { formatCon, fromUnits } from "@conun/sdk";
import { type Refusal, refuse } from "./refusal.ts";

/**
 * How many more batches the stake allows, at most `want`.
 *
 * @param options.bondUnits Units that each reserves.
 * @param options.freeUnits Units of the allocation that nothing reserves.
 * @param options.atRisk Wei of stake that is reserved already.
 * @param options.maxAtRisk The operator's own limit for that; undefined: none.
 */
export function room(options: {
  readonly want: number;
  readonly bondUnits: bigint;
  readonly freeUnits: bigint;
  readonly atRisk: bigint;
  readonly maxAtRisk: bigint | undefined;
}): { readonly count: number } | Refusal {
  const { want, bondUnits, freeUnits, atRisk, maxAtRisk } = options;
  if (bondUnits === 0n) return { count: want };
  const bond = fromUnits(bondUnits);
  const byAllotment = freeUnits / bondUnits;
  if (byAllotment < 1n) {
    const detail = `${formatCon(fromUnits(freeUnits < 0n ? 0n : freeUnits))} CON free, ${formatCon(bond)} CON needed for a batch`;
    return refuse("allotment-full", detail);
  }
  const byLimit = maxAtRisk === undefined ? byAllotment : (maxAtRisk - atRisk) / bond;
  if (byLimit < 1n) {
    const used = `${formatCon(atRisk)} CON of ${formatCon(maxAtRisk ?? 0n)} CON at risk`;
    return refuse("stake-at-risk", `${used}, ${formatCon(bond)} CON more needed for a batch`);
  }
  return { count: Math.min(want, Number(byAllotment), Number(byLimit)) };
}

/** A phone that computes for this worker. */
export interface Helper {
  /** In cores. */
  readonly speed: number;
}

/** Seconds that phones compute before they ask again. */
export const PHONE_SECONDS = 15;

/**
 * Seconds of a core that a phone may take over: what it has done before the worker's own cores would get there. So nothing
 * depends on whether it comes back.
 *
 * @param waiting Seconds of a core that nobody has begun.
 */
export function phoneShare(waiting: number, cores: number, { speed }: Helper): number {
  return (waiting * speed) / (cores + speed);
}

/**
 * Seconds of a core to prepare ahead for phones, beyond what the worker's own cores need: what they have in hand, what they
 * take next, and so much that the slowest finishes a task before the worker does.
 */
export function phonesAhead(phones: readonly Helper[], cores: number, taskSeconds: number): number {
  const taken = phones.reduce((sum, { speed }) => sum + 2 * PHONE_SECONDS * speed, 0);
  return taken + Math.max(0, ...phones.map(({ speed }) => (taskSeconds * (cores + speed)) / speed));
}
