import type { RunSummary } from "@conun/sdk";
import { disputedVerdict } from "./guarantee.ts";

/** The fields of JSON output that say whether results can still change. */
export interface Finality {
  readonly final: boolean;
  /** Unix seconds at which the last running challenge window ends. */
  readonly windowEnd: number | null;
}

/** A pool's results depend on their spot checks alone. All others can change until their challenge windows end. */
export function finalityOf({
  guarantee,
  verdicts,
  windowEnd,
}: Pick<RunSummary, "guarantee" | "verdicts" | "windowEnd">): Finality {
  const final = guarantee.kind === "pool" ? disputedVerdict(verdicts) === undefined : windowEnd === undefined;
  return { final, windowEnd: windowEnd ?? null };
}
