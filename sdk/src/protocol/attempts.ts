import type { AssignmentState } from "./state.ts";

/** Whether an attempt has its slot: its time may be over, but nobody has ended it. */
export function isHeld({ status }: Pick<AssignmentState, "status">): boolean {
  return status === "claimed" || status === "committed" || status === "revealed";
}
