/** Why a lab's machine cannot read from its server, in its owner's words. */
import { AWAITS_ADMISSION } from "@conun/sdk/internal";

export interface ServerTrouble {
  /** Completes "The lab's server ...". */
  readonly state: string;
  readonly todo: string;
}

const WAIT = "Wait: the worker continues by itself.";
const SILENT = { state: "does not answer", todo: "Check that it runs: conun-worker doctor" };

/** Each with a part of the error's message. The first match counts. */
const TROUBLES: readonly (readonly [string, ServerTrouble])[] = [
  [
    AWAITS_ADMISSION,
    {
      state: "was restored from a backup, and lets nobody in yet",
      todo: "Ask its administrator to run: conun network admit",
    },
  ],
  ["temporarily unavailable", { state: "is starting", todo: WAIT }],
  ["The node lacks block", { state: "has gone back to an earlier state, as after a restore", todo: WAIT }],
  ["No RPC address answered", SILENT],
  ["No validator lists", SILENT],
];

/** Undefined for an error of another kind, such as a refusal. */
export const serverTroubleIn = (message: string): ServerTrouble | undefined =>
  TROUBLES.find(([part]) => message.includes(part))?.[1];
