import { isInvitation } from "@conun/sdk/members";
import { isMemberAddress } from "@conun/sdk/node";

/** What a machine is asked to join: a public coordinator, a closed network, or a private fleet. */
export type JoinTarget = "public" | "invitation" | "fleet";

/** Anything unknown counts as a fleet's code, whose error does not repeat it. */
export function joinTargetOf(given: string): JoinTarget {
  if (isInvitation(given)) return "invitation";
  // Even a damaged invitation holds a secret, which must not be printed as a URL.
  return isMemberAddress(given.trim()) && !/\/invite\//i.test(given) ? "public" : "fleet";
}
