import type { Deployment } from "@conun/contracts";
import type { Address } from "@conun/sdk";
import type { Inside, TakeoverFile } from "../file.ts";
import { unspentOf } from "../inside/market.ts";
import type { ProvenState } from "../proof/state.ts";
import { type Sightings, small } from "./sightings.ts";

const sorted = (accounts: Iterable<Address>): Address[] => [...accounts].sort();

/** The contracts of a deployment that hold CON for others, and who these may be. */
export async function insidesOf(deployment: Deployment, seen: Sightings, state: ProvenState): Promise<Inside[]> {
  const { sale, vaults = {}, registry } = deployment;
  const inside = (contract: Address, accounts: Iterable<Address> = []): Inside => {
    return { contract: small(contract), accounts: sorted(accounts), jobs: [] };
  };
  const markets = [...seen.markets].map(async ([market, { customers, jobs }]): Promise<Inside> => {
    const unspent = await unspentOf(state, market, [...jobs.keys()]);
    const open = [...jobs.values()].filter((_, index) => unspent[index] !== 0n);
    return { ...inside(market, customers), jobs: open.map(({ spec, payers }) => ({ spec, payers: sorted(payers) })) };
  });
  return [
    ...(sale === undefined ? [] : [inside(sale, seen.buyers)]),
    ...Object.values<Address>(vaults).map((vault) => inside(vault)),
    inside(registry, seen.stakers),
    ...(await Promise.all(markets)),
  ];
}

/** What its contracts are called. */
export function namesOf({ deployer, vaults, ...rest }: Deployment, seen: Sightings): TakeoverFile["names"] {
  return Object.fromEntries([
    ...Object.entries(rest).flatMap(([name, value]) => (typeof value === "string" ? [[small(value), name]] : [])),
    ...Object.entries<Address>(vaults ?? {}).map(([name, vault]) => [small(vault), `vault ${name}`]),
    ...sorted(seen.pots).map((pot) => [pot, "research project"]),
  ]);
}
