import { reachableMembers, servicesOf } from "@conun/sdk/members";
import type { MemberFolder } from "../folder/folder.ts";
import type { Seat } from "../folder/seat.ts";
import { urlOf } from "../folder/settings.ts";

/** A member's `networks.json`: all that somebody needs who knows only its address. Its own services come first. */
export function descriptionOf({ settings, genesis }: MemberFolder, seats: readonly Seat[], hasIndex: boolean) {
  const { name, deployment } = genesis;
  const own = urlOf(settings);
  const members = reachableMembers(seats);
  const network = {
    ...{ id: name, name, chainId: deployment.chainId, deployment, coin: "CON", coinsPerCon: 1, members },
    ...servicesOf(members.toSorted((a, b) => Number(b.url === own) - Number(a.url === own))),
    ...(hasIndex ? { subgraph: `${own}/index` } : {}),
  };
  return { networks: [network] };
}
