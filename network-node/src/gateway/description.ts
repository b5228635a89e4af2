import { encodeUpgrade, type Upgrade } from "@conun/contracts/internal";
import { reachableMembers, servicesOf } from "@conun/sdk/members";
import type { MemberFolder } from "../folder/folder.ts";
import type { Seat } from "../folder/seat.ts";
import { urlOf } from "../folder/settings.ts";

/** A member's `networks.json`: all that somebody needs who knows only its address. Its own services come first. */
export function descriptionOf(
  { settings, genesis }: MemberFolder,
  seats: readonly Seat[],
  hasIndex: boolean,
  upgrades: readonly Upgrade[] = [],
  { isClosed = false, hasPool = false }: { readonly isClosed?: boolean; readonly hasPool?: boolean } = {},
) {
  const { name, deployment } = genesis;
  const own = urlOf(settings);
  const members = reachableMembers(seats);
  const network = {
    ...{ id: name, name, chainId: deployment.chainId, deployment, coin: "CON", coinsPerCon: 1, members },
    ...servicesOf(members.toSorted((a, b) => Number(b.url === own) - Number(a.url === own))),
    ...(hasIndex ? { subgraph: `${own}/index` } : {}),
    ...(isClosed ? { closed: true } : {}),
    ...(isClosed && hasPool ? { lab: true } : {}),
    ...(settings.coordinators && { coordinators: settings.coordinators }),
    // Apart from `deployment`: releases that know no upgrades would take another market for another network.
    ...(upgrades.length === 0 ? {} : { upgrades: upgrades.map(encodeUpgrade) }),
  };
  return { networks: [network] };
}
