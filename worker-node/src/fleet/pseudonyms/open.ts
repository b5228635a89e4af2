import type { Address } from "@conun/sdk";
import type { Service, Shared } from "../../services/service.ts";
import type { PublicFleet } from "../public/open.ts";
import { ExclusionPublisher } from "./exclusion-publisher.ts";
import { NodeKeys } from "./node-keys.ts";
import { NodeLabels } from "./node-labels.ts";

interface Pseudonyms {
  readonly labels: NodeLabels;
  readonly services: readonly Service[];
}

/** The parts of a coordinator that tell requesters which node computed a result, and which nodes were excluded. */
export function openPseudonyms(shared: Shared, operator: Address, fleet: Pick<PublicFleet, "accounts">): Pseudonyms {
  const keys = new NodeKeys(shared.notes);
  const accounts = () => fleet.accounts.store.accounts.values();
  const exclusions = new ExclusionPublisher({ ...shared, accounts, keys, operator });
  const labels = new NodeLabels({ ...shared, exclusions, keys });
  return { labels, services: [labels, exclusions] };
}
