// What this machine remembers of networks whose members it runs.
import { join } from "node:path";
import type { Member } from "@conun/network-node/internal";
import { writePrivate } from "@conun/sdk/internal/node";
import { conunPaths, forgetAddress, loadNetwork, saveNetwork } from "@conun/sdk/node";

/** The file that lists the folders of a network's members on this machine. */
export const foldersFile = (network: string): string => join(conunPaths().data, "networks", `${network}.json`);

/**
 * Has `--network NAME` mean the network of these members, with them as its first endpoints. A definition that somebody
 * wrote for a chain of another kind keeps the name.
 *
 * @returns What to give as `--network`.
 */
export async function remember(members: readonly [Member, ...Member[]]): Promise<string> {
  const [{ folder, roster, upgrades, url }] = members;
  const { name } = folder.genesis;
  const { deployment } = upgrades;
  // Whatever was here before at these addresses, it is this network now.
  await Promise.all(members.map((member) => forgetAddress(member.url)));
  const before = await loadNetwork(name).catch(() => undefined);
  if (before !== undefined && before.deployment.members === undefined) return url;
  const urls = [...new Set([...members, ...roster.seats].map((one) => one.url))];
  const at = (path: string): string[] => urls.map((one) => one + path);
  const money = before?.money === undefined ? {} : { money: before.money };
  await saveNetwork({ name, rpc: at("/rpc"), storage: at("/storage"), deployment, ...money });
  await writePrivate(foldersFile(name), JSON.stringify(members.map((member) => member.folder.path)), true);
  return name;
}
