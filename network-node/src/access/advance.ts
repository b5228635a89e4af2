// In a lab, a transfer for a job includes an advance, so that its checks and the next jobs need no transfer of their own.
import { CON } from "@conun/sdk";
import { max, min } from "@conun/sdk/internal";
import { totalOf, type User } from "./ledger.ts";
import type { Period } from "./periods.ts";

/** An advance is one of so many parts of the compute quota, up to an amount in wei. */
const ADVANCE = { parts: 10n, most: 1_000n * CON } as const;
/** Advances that may lie unused in a user's accounts. */
const MAX_UNUSED = 2n;

const fullAdvance = (quota: bigint): bigint => min(quota / ADVANCE.parts, ADVANCE.most);

/** Wei to add to a transfer. `sent` and `used` are the period's totals, including this transfer and its job. */
export function advanceFor(quota: bigint, { sent, used }: { readonly sent: bigint; readonly used: bigint }): bigint {
  const full = fullAdvance(quota);
  const mostSent = min(quota, used + MAX_UNUSED * full);
  return max(0n, min(full, mostSent - sent));
}

/** Wei that a user can draw for jobs in a period. An advance in one account must not keep another from using the quota. */
export const jobAllowance = (user: User, quota: bigint, period: Period): bigint =>
  quota + min(totalOf(user, "advance", period), MAX_UNUSED * fullAdvance(quota));
