// The requester's composition root. The SDK's functions take only a client, so no caller can pass the extensions in.
import { availableQuota } from "../access/allowance.ts";
import { formerOwnersOf } from "../pools/network-pool.ts";
import { isInTrustedLab, trustedLabOf } from "../requester/results/trusted-lab.ts";
import { cancelIfStopped } from "../requester/settle/administrator-stop.ts";
import { readNames } from "../status/names.ts";
import type { Lab } from "./lab.ts";

export { fetchExcludedNodes } from "../fleets/excluded-nodes.ts";

export const lab: Lab = {
  names: readNames,
  formerOwners: formerOwnersOf,
  availableQuota,
  isTrusted: isInTrustedLab,
  trustFor: trustedLabOf,
  cancelIfStopped,
};
