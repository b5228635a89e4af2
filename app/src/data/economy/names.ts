import type { Address, Client, Hex } from "@conun/sdk";
import type { Asset } from "@conun/sdk/internal/economy";
import { reader } from "../conun.ts";
import { either, graph } from "../graph.ts";
import { chainLog, chainLogStart } from "../log.ts";
import { type Network, network } from "../network.ts";

const MOST = 1_000;

/** What research projects say that they are about, by their ids. */
export function readProjectNames(signal: AbortSignal): Promise<ReadonlyMap<string, string>> {
  return either<ReadonlyMap<string, string>>(
    async () => {
      const { projects } = await graph<{
        readonly projects: readonly { readonly id: string; readonly about: string }[];
      }>(
        "($first: Int!) { projects(first: $first, orderBy: registeredAt, orderDirection: desc) { id about } }",
        { first: MOST },
        signal,
      );
      return new Map(projects.map(({ id, about }) => [id, about]));
    },
    () => loggedProjects(signal),
  );
}

/** Projects that were seen where the log does not reach back to all of them. */
let seen: { readonly of: Network; readonly projects: ReadonlyMap<Hex, string> } | undefined;

/** The same by the chain: by its log, and where that begins too late by one look through all that was before. */
export async function loggedProjects(signal: AbortSignal): Promise<ReadonlyMap<Hex, string>> {
  const of = network();
  const events = await chainLog(signal);
  const logged = events.flatMap((event) =>
    event.name === "ProjectRegistered" ? [[event.id, event.about] as const] : [],
  );
  if ((await chainLogStart(signal)) === undefined) return new Map(logged);
  const before = seen?.of === of ? seen.projects : await allProjects(signal);
  seen = { of, projects: new Map([...before, ...logged]) };
  return seen.projects;
}

async function allProjects(signal: AbortSignal): Promise<ReadonlyMap<Hex, string>> {
  const [{ client }, { getProjects }] = await Promise.all([reader(), import("@conun/sdk/economy")]);
  if (client.deployment.research === undefined) return new Map();
  return new Map((await getProjects(client, { signal })).map(({ id, about }) => [id, about]));
}

/** What assets are called and how they count, by their addresses in small letters. Neither ever changes. */
const known = new Map<string, Asset>();

export async function readAssets(
  client: Client,
  addresses: readonly Address[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Asset>> {
  const { getAsset } = await import("@conun/sdk/economy");
  const key = (address: Address): string => `${client.chainId} ${address.toLowerCase()}`;
  const missing = [...new Set(addresses.map((one) => one.toLowerCase() as Address))].filter(
    (one) => !known.has(key(one)),
  );
  for (const asset of await Promise.all(missing.map((address) => getAsset(client, { address, signal })))) {
    known.set(key(asset.address), asset);
  }
  return new Map(addresses.flatMap((one) => [[one.toLowerCase(), known.get(key(one)) as Asset]]));
}
