// How the web app of a closed network's administrator has a validator record a decision: docs/design/network.md.
import * as z from "zod/mini";
import { fetchWithCredentials } from "../credentials.ts";
import { failure } from "../errors/failure.ts";
import { refusalIn } from "../rpc/refusals.ts";

export const DECISIONS_PATH = "/access/decisions";
const TIMEOUT_MS = 90_000;

/** What `conun network invite`, `revoke` and `drain` do, with the default terms. */
export type Decision =
  | {
      readonly action: "invite";
      readonly name: string;
      readonly machines?: number | undefined;
      readonly replace?: boolean | undefined;
    }
  | { readonly action: "revoke"; readonly name: string }
  | { readonly action: "drain"; readonly name: string; readonly undo?: boolean | undefined };

export const DECISION_REFUSALS = {
  "not-administrator": "Only the administrator of a closed network can do this.",
  "other-site": "Only the network's own web app can do this.",
  malformed: "This is not a decision that the validator knows.",
  "bad-name": "A user's name has 1 to 64 characters, no control characters, and no space at either end.",
  "already-invited": "This name already has an invitation.",
  "other-kind": "People and machines need invitations of different names.",
  "own-invitation": "An administrator's invitation can only be changed on the server.",
  "unknown-name": "There is no user or machine of this name.",
  unavailable: "This validator cannot record decisions now.",
} as const;
export type DecisionRefusal = keyof typeof DECISION_REFUSALS;

const answerSchema = z.object({
  refusal: z.optional(z.enum(Object.keys(DECISION_REFUSALS) as DecisionRefusal[])),
  invitation: z.optional(z.string()),
  /** Of the validator's self-signed certificate, if the invitation leads to one. */
  fingerprint: z.optional(z.string()),
});
export type DecisionAnswer = z.infer<typeof answerSchema>;

/**
 * Sends a decision with the invitation that is in use for a validator, and waits until that validator applies it.
 *
 * @throws ConunError `INVITATION_REFUSED`, `NETWORK_UNREACHABLE`.
 */
export async function sendDecision(validator: string, decision: Decision): Promise<DecisionAnswer> {
  const response = await fetchWithCredentials(`${validator}${DECISIONS_PATH}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(decision),
    redirect: "error",
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const { data } = answerSchema.safeParse(await response.json().catch(() => undefined));
  if (data !== undefined && (response.ok || data.refusal !== undefined)) return data;
  throw (
    refusalIn(response.status, (name) => response.headers.get(name)) ??
    failure("NETWORK_UNREACHABLE", `${validator} has not recorded the decision: HTTP ${response.status}.`)
  );
}
