import { type Address, currentAssignments, sameAddress } from "@conun/sdk";
import type { AssignmentState } from "@conun/sdk/internal";
import type { BatchView } from "../../strategy/view.ts";
import type { ExposedBatch } from "./exposure.ts";

/** `lost`: it has ended without pay. */
export type ResultState = "uncommitted" | "open" | "disputed" | "paid" | "lost";

/** An operator's first commitment to a batch from an attempt on: as its first worker, or as an auditor. */
export function attemptOf(
  batch: BatchView | undefined,
  operator: Address,
  { isAudit = false, turn }: Pick<ExposedBatch, "isAudit" | "turn">,
): AssignmentState | undefined {
  const isOwn = (one: AssignmentState): boolean => one.commitment !== undefined && sameAddress(one.operator, operator);
  return batch?.assignments.find((one) => one.slot > 0 === isAudit && one.turn >= turn && isOwn(one));
}

export function resultState(batch: BatchView | undefined, own: AssignmentState | undefined): ResultState {
  if (batch === undefined || own === undefined) return "uncommitted";
  if (own.status === "paid") return "paid";
  if (own.status === "committed") return "open";
  if (own.status !== "revealed") return "lost";
  const differs = currentAssignments(batch).some(({ resultRoot = own.resultRoot }) => resultRoot !== own.resultRoot);
  return own.contests > 0 || differs ? "disputed" : "open";
}
