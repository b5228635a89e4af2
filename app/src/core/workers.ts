import type { Worker } from "@conun/sdk/history";

export const WORKER_ORDERS = ["earned", "deposit", "accepted", "refuted", "last"] as const;
export type WorkerOrder = (typeof WORKER_ORDERS)[number];

/** Those whose address holds a text, those with the most first. */
export function ordered(workers: readonly Worker[], order: WorkerOrder, sought = ""): readonly Worker[] {
  const wanted = sought.trim().toLowerCase();
  const found = wanted === "" ? [...workers] : workers.filter(({ id }) => id.includes(wanted));
  return found.sort((a, b) => Number((b[order] ?? 0) > (a[order] ?? 0)) - Number((b[order] ?? 0) < (a[order] ?? 0)));
}

/** How many of the largest it takes for half of it all; zero if there is nothing. */
export function halfOf(amounts: readonly bigint[]): number {
  const sorted = amounts.toSorted((a, b) => (a < b ? 1 : a > b ? -1 : 0));
  const whole = sorted.reduce((sum, one) => sum + one, 0n);
  if (whole === 0n) return 0;
  let few = 0;
  for (let sum = 0n; sum * 2n < whole; few++) sum += sorted[few] ?? 0n;
  return few;
}
