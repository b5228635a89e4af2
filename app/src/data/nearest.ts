import type { Deployment } from "@conun/contracts";
import { withUpgrades } from "@conun/contracts/internal";
import type { KnownNetwork } from "@conun/sdk/internal";
import { findNetwork, memberUrl, reachableMembers, upgradesIn } from "@conun/sdk/members";

/** What counts here of a network in `networks.json`. */
interface Listed {
  readonly deployment: object;
  readonly members?: unknown;
  readonly coordinators?: readonly string[];
  readonly upgrades?: unknown;
}

/** Milliseconds for which no page is drawn. After them the list counts as it is, and pages tell that nobody answers. */
const PATIENCE_MS = 4_000;

/** The networks with their members as these are now, and the nearest one's services first. */
export function nearest<Network extends Listed>(networks: readonly Network[]): Promise<Network[]> {
  // Whoever serves this page may be the only member that can be reached from here, by another name than it has published.
  const site = networks.length === 1 ? memberUrl(new URL(".", location.href).href) : undefined;
  // A public coordinator serves the app too, but is no validator.
  const here = networks[0]?.coordinators?.some((url) => url === site) ? undefined : site;
  return Promise.all(
    networks.map(async (network) => {
      if (network.members === undefined) return network;
      const deployment = withUpgrades(network.deployment as Deployment, upgradesIn(network));
      const known: KnownNetwork = { deployment, members: reachableMembers(network.members) };
      const found = await findNetwork(here, { known, signal: AbortSignal.timeout(PATIENCE_MS) }).catch(() => undefined);
      return { ...network, ...(found?.rpc.length ? found : known) };
    }),
  );
}
