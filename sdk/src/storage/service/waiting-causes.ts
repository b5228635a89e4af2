/** `declined` is any other refusal of a worker; `no-report` is a machine that gives no reason. */
export type WaitingCause =
  | "budget"
  | "quota"
  | "storage"
  | "no-machines"
  | "starting"
  | "loading"
  | "busy"
  | "reserved"
  | "owner-present"
  | "paused"
  | "draining"
  | "off"
  | "containers-broken"
  | "not-allowed"
  | "memory"
  | "resources"
  | "excluded"
  | "declined"
  | "no-report";

/** The workers' refusal codes of each cause. Any other code is `declined`. */
const REFUSALS: readonly (readonly [WaitingCause, readonly string[]])[] = [
  ["budget", ["budget-short"]],
  ["starting", ["others-first", "not-drawn", "set-aside", "slots-taken", "all-done"]],
  ["loading", ["preparing"]],
  ["busy", ["waiting", "replaying"]],
  ["reserved", ["reserved"]],
  ["draining", ["draining"]],
  ["containers-broken", ["containers-unavailable"]],
  ["not-allowed", ["containers-off", "requester-refused", "requester-not-accepted"]],
  ["memory", ["memory-too-large"]],
  ["resources", ["resources-lacking"]],
  ["excluded", ["excluded", "barred", "owner-in-batch"]],
];

const ROUTINE: readonly WaitingCause[] = ["starting", "loading", "busy", "reserved"];

/** Whether a cause passes without anybody's help. */
export const isRoutine = (cause: WaitingCause): boolean => ROUTINE.includes(cause);

export function causeOfRefusal(refusal: string | undefined): WaitingCause {
  if (refusal === undefined) return "starting";
  return REFUSALS.find(([, codes]) => codes.includes(refusal))?.[0] ?? "declined";
}
