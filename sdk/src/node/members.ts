/** Networks of one's own, as this machine knows them from earlier runs. */

import { createHash } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { parseDeployment } from "@conun/contracts/internal";
import { ConunError } from "../errors/error.ts";
import { failure } from "../errors/failure.ts";
import { useInvitation } from "../http/invitations.ts";
import type { FindOptions, FoundNetwork, KnownNetwork } from "../members/find.ts";
import { memberUrl, reachableMembers } from "../members/list.ts";
import { hasMembers, type NetworkMember } from "../protocol/own-chain.ts";
import { NOBODY, sameAddress } from "../protocol/primitives.ts";
import { writePrivate } from "./atomic.ts";
import { loadInvitations, saveInvitation } from "./invitations.ts";
import { loadNetwork, type NetworkDefinition, type NetworkOptions } from "./networks.ts";
import { conunPaths } from "./paths.ts";

export interface OpenOptions extends NetworkOptions, Omit<FindOptions, "known"> {
  /** False keeps an invitation out of the configuration folder, where other programs of this user would find it. */
  readonly savesInvitation?: boolean | undefined;
}

/** Whether a network is named by a member's address. */
export const isMemberAddress = (network: string): boolean => /^https?:\/\//i.test(network);

/**
 * The definition of a network by its name, an invitation, or the address of any of its members. Where it has members they are asked who
 * they are now, the nearest one comes first, and they are remembered for the day when that address is gone.
 *
 * @throws ConunError as {@link loadNetwork}, and `NETWORK_UNREACHABLE`, `NETWORK_CHANGED`, `NETWORK_DISPUTED`.
 *
 * @example
 * const { rpc, storage, deployment, members } = await openNetwork("https://node.example.org");
 */
export async function openNetwork(given: string, options: OpenOptions = {}): Promise<NetworkDefinition> {
  const network = useInvitation(given);
  await loadInvitations(options);
  if (isMemberAddress(network)) {
    const name = memberUrl(network) ?? network;
    const file = fileOf(name, options);
    const hint = `If its validators have recreated it, delete ${file}. If not, do not use this address.`;
    const found = await find(name, { ...options, known: await recall(file) }, hint);
    await rememberMembers({ name, ...found }, options);
    if (options.savesInvitation !== false)
      await saveInvitation(
        name,
        found.members.map(({ url }) => url),
        options,
      );
    return { name, ...found, money: { coinsPerCon: 1 } };
  }
  const saved = await loadNetwork(network, options);
  const listed = reachableMembers(
    saved.rpc.flatMap((url) => (url.endsWith("/rpc") ? [{ account: NOBODY, name: "", url: url.slice(0, -4) }] : [])),
  );
  if (!hasMembers(saved.deployment) || listed.length === 0) return saved;
  const kept = await recall(fileOf(keyOf(saved), options));
  const members = kept?.members ?? listed;
  // The definition may have been written before an upgrade that an earlier run has confirmed.
  const isOutdated = kept?.deployment.previous?.some(({ market }) => sameAddress(market, saved.deployment.market));
  const deployment = kept !== undefined && isOutdated ? kept.deployment : saved.deployment;
  const hint = `If its validators have recreated it, name one by its address, or correct "${network}" in networks.json.`;
  const found = await find(undefined, { ...options, known: { deployment, members } }, hint);
  if (found.members !== members || found.deployment !== deployment)
    await rememberMembers({ name: network, ...found }, options);
  // Other addresses are their writer's own, and stay in front.
  const own = (urls: readonly string[], path: string) =>
    urls.filter((url) => !listed.some((one) => url === one.url + path));
  const [rpc, storage] = [
    new Set([...own(saved.rpc, "/rpc"), ...found.rpc]),
    new Set([...own(saved.storage, "/storage"), ...found.storage]),
  ];
  return {
    ...found,
    ...saved,
    deployment: found.deployment,
    members: found.members,
    rpc: [...rpc],
    storage: [...storage],
  };
}

/** Keeps the members of a network that {@link openNetwork} gave. A disk that takes nothing stops nobody. */
export async function rememberMembers(
  network: Pick<NetworkDefinition, "name" | "deployment"> & { readonly members: readonly NetworkMember[] },
  options: NetworkOptions = {},
): Promise<void> {
  const { name, deployment, members } = network;
  const [file, text] = [
    fileOf(keyOf(network), options),
    `${JSON.stringify({ name, deployment, members }, undefined, 2)}\n`,
  ];
  if ((await readFile(file, "utf8").catch(() => "")) !== text)
    await writePrivate(file, text, true).catch(() => undefined);
}

/** Forgets which network an address served: for whoever runs another one there now. */
export async function forgetAddress(url: string, options: NetworkOptions = {}): Promise<void> {
  await rm(fileOf(memberUrl(url) ?? url, options), { force: true });
}

/** @param hint For an address that serves another network. */
async function find(address: string | undefined, options: FindOptions, hint: string): Promise<FoundNetwork> {
  const { findNetwork } = await import("../members/find.ts");
  return findNetwork(address, options).catch((error: unknown) => {
    const isChanged = error instanceof ConunError && error.code === "NETWORK_CHANGED";
    throw isChanged ? failure("NETWORK_CHANGED", error.message, { hint }) : error;
  });
}

/** A name may be given to a new network, whose members are others. */
const keyOf = ({ name, deployment }: Pick<NetworkDefinition, "name" | "deployment">): string =>
  isMemberAddress(name) ? name : `${name} ${deployment.chainId} ${deployment.members}`;

function fileOf(key: string, { paths = conunPaths() }: NetworkOptions): string {
  const readable = key
    .replace(/^https?:\/\/| .*/g, "")
    .replace(/[^\w.]+/g, "-")
    .slice(0, 64);
  return join(paths.data, "members", `${readable}-${createHash("sha256").update(key).digest("hex").slice(0, 8)}.json`);
}

/** Undefined where nothing is kept, or what is kept is damaged. */
async function recall(file: string): Promise<KnownNetwork | undefined> {
  try {
    const { deployment, members } = JSON.parse(await readFile(file, "utf8"));
    return { deployment: parseDeployment(deployment), members: reachableMembers(members) };
  } catch {
    return undefined;
  }
}
