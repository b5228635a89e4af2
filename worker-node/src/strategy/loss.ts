import { count, roughCon } from "@conun/cli-kit/internal";
import { costOf, netOf, type Reckoning } from "./reckoning.ts";
import type { Refusal } from "./refusal.ts";

/** Why batches are not taken, if they do not pay. */
export function judgeReckoning(reckoning: Reckoning): Refusal | undefined {
  if (netOf(reckoning) >= 0n) return undefined;
  const { batches, pay } = reckoning;
  const parts = (["gas", "electricity", "risk"] as const)
    .filter((kind) => reckoning[kind] > 0n)
    .map((kind) => `${kind} ${roughCon(reckoning[kind])}`);
  const detail = `${count(batches, "batch", "batches")} would bring ${roughCon(pay)} and cost ${roughCon(costOf(reckoning))}`;
  return { reason: "at-a-loss", detail: `${detail}: ${parts.join(", ")}`, reckoning };
}
