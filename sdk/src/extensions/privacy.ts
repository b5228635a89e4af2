import type { withLabPrivacy } from "../scheduler/default-privacy.ts";

/** A trusted lab's default for jobs on its market. The rule is loaded on demand. */
export const withDefaultPrivacy: typeof withLabPrivacy = async (client, options) =>
  client.deployment.members
    ? (await import("../scheduler/default-privacy.ts")).withLabPrivacy(client, options)
    : options;
