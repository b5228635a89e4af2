import { statfs } from "node:fs/promises";
import { basename, resolve } from "node:path";
import {
  checkFounders,
  checkName,
  findFolders,
  foundNetwork,
  openFolder,
  requirePorts,
  type Settings,
} from "@conun/network-node/internal";
import { readLogin } from "@conun/sdk/internal/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { startChain } from "../../../local/anvil.ts";
import { COMMAND } from "../../../name.ts";
import { defaultHost } from "../default-host.ts";
import { requireEngines } from "../engines.ts";
import { randomChainId } from "../new.ts";
import { requireServiceManager } from "../service/manager.ts";
import type { StartOptions } from "../start-options.ts";

/** Images have gigabytes, so storage may take half of the free disk, within these bounds. */
const STORAGE_GIB = { least: 20, most: 1000 } as const;
/** ISO 3166 leaves this code to its users, and Unicode uses it for an unknown region. */
const UNKNOWN_COUNTRY = "ZZ";

async function storageGib(path: string): Promise<number> {
  const disk = await statfs(path).catch(() => statfs(resolve(path, "..")).catch(() => undefined));
  const half = disk === undefined ? 0 : Math.floor((disk.bavail * disk.bsize) / 2 ** 31);
  return Math.min(STORAGE_GIB.most, Math.max(STORAGE_GIB.least, half));
}

/** Founds a closed network whose only validator is this machine. Whatever would keep it from starting is checked first. */
async function foundClosed(context: Context, path: string | undefined, options: StartOptions): Promise<void> {
  const { out, signal } = context;
  if (path === undefined) {
    throw cliError("USAGE", "A new network needs a name.", {
      hint: `For example: ${COMMAND} network start lab --closed`,
    });
  }
  const name = basename(resolve(path));
  checkName(name, path);
  const { host, others } = options.host === undefined ? defaultHost() : { host: options.host, others: [] };
  const server = {
    name: "server",
    country: UNKNOWN_COUNTRY,
    host,
    port: options.port,
    tls: true,
    storage_gib: await storageGib(path),
    ...(host === "127.0.0.1" && { listen: host }),
  };
  await requirePorts(checkFounders([server])[0] as Settings);
  if (options.service) await requireServiceManager();
  if (!options.externalEngines) await requireEngines(context);
  out.note(`creating the network "${name}" in ${resolve(path)}; other machines reach it at ${host}`);
  if (others.length > 0)
    out.note(`This machine also has ${others.join(", ")}. --host chooses the address of a new network.`);
  const startAnvil = (hardfork: string) => startChain({ hardfork, signal });
  await foundNetwork({ name, path, chainId: randomChainId(), members: [server], closed: true, startAnvil, signal });
}

/** The validator that this user administers, if its network has this name. A repeated command finds it from any directory. */
async function administeredFolder(name: string | undefined): Promise<string | undefined> {
  const path = readLogin()?.folder;
  if (path === undefined || (await findFolders(path, 0)).length === 0) return undefined;
  return name === undefined || (await openFolder(path)).genesis.name === name ? path : undefined;
}

/** Where `network start --closed` finds its validators. The network is founded if there is none. */
export async function closedFolder(
  context: Context,
  path: string | undefined,
  options: StartOptions,
): Promise<string | undefined> {
  const [here] = await findFolders(path ?? ".");
  const existing = here ?? (await administeredFolder(path));
  if (existing === undefined) {
    await foundClosed(context, path, options);
    return path;
  }
  const { host, port } = (await openFolder(existing)).settings;
  if ((options.host ?? host) !== host || (options.port ?? port) !== port) {
    throw cliError("USAGE", `This network exists already, at ${host}:${port}.`, {
      hint: `To move it, edit ${resolve(existing, "member.toml")}. Its invitations name the old address.`,
    });
  }
  return here === undefined ? existing : path;
}
