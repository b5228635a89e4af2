import type { Budget, Payment } from "@conun/sdk/internal/economy";

/** How a budget is used, in its asset's least unit. */
export interface Use {
  readonly paid: bigint;
  readonly announced: bigint;
  readonly free: bigint;
}

/** What of a budget was paid, what is announced and can still be called off, and what is free. A closed one has nothing left. */
export function useOf({ id, limit, spent }: Budget, payments: readonly Payment[]): Use {
  const announced = payments
    .filter(({ budget, status }) => budget === id && status === "announced")
    .reduce((sum, { amount }) => sum + amount, 0n);
  return { paid: spent - announced, announced: limit === 0n ? 0n : announced, free: limit === 0n ? 0n : limit - spent };
}

/** Where a payment that was announced stands: it has to wait, anybody can make it, or its time is over. */
export function dueOf({ readyAt }: Payment, lapse: number, now: number): "waits" | "ready" | "lapsed" {
  if (now < readyAt) return "waits";
  return now < readyAt + lapse ? "ready" : "lapsed";
}
