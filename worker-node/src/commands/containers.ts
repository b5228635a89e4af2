import type { Settings } from "@conun/cli-kit/internal";
import { getNetworkPool } from "@conun/sdk/internal/pools";
import { changeConfig } from "../config/edit.ts";
import { loadAgain } from "../config/load.ts";
import { splitMount } from "../config/mounts.ts";
import { workerError } from "../errors.ts";
import { allowsContainers } from "../strategy/container-policy.ts";
import { type CommandContext, reading } from "./context.ts";
import { withMounts } from "./mount-entries.ts";

const RESTART = "Restart the worker to apply this.";
export const TRUSTS_INVITED: string =
  "Containers are on for every user whom the network's administrator invites, now or later, until that invitation ends.\n" +
  "They get no network and only the folders that you offer, but share this machine's kernel. To end this: conun-worker containers off";

export interface AllowOptions {
  readonly invited?: boolean;
  readonly pool?: readonly string[];
  readonly requester?: readonly string[];
  readonly gpu?: readonly string[];
}

/** Adds pools, requesters and GPUs to the `containers` section of the configuration file. */
export async function containersAllow(context: CommandContext, options: AllowOptions): Promise<void> {
  const { pool = [], requester = [], gpu } = options;
  const needsLists = !options.invited || pool.length + requester.length > 0;
  if (needsLists && (pool.length === 0 || requester.length === 0)) {
    throw workerError("USAGE", "Give both --pool and --requester, or on a closed network --invited.");
  }
  if (options.invited) await requireNetworkPool(context);
  const before = context.loaded.config.containers;
  const name = pool.find((one) => !/^\d+$/.test(one));
  if (name !== undefined) {
    throw workerError("USAGE", `--pool takes a pool's number, not "${name}": see \`conun pool list\`.`);
  }
  const { pools, requesters, gpus, invited } = await change(context, {
    "containers.invited": options.invited,
    "containers.pools": [...new Set([...before.pools, ...pool.map(Number)])],
    "containers.requesters": [...new Set([...before.requesters, ...requester.map((one) => one.toLowerCase())])],
    "containers.gpus": gpu && [...new Set([...before.gpus, ...gpu])],
  });
  const lines = [
    ...(invited ? [TRUSTS_INVITED] : []),
    ...(pools.length > 0 ? [`Containers are on in pool ${pools.join(", ")} for ${requesters.join(", ")}.`] : []),
    `Check this machine with \`conun-worker doctor${gpus.length > 0 ? " --gpu" : ""}\`. ${RESTART}`,
  ];
  context.out.result({ pools, requesters, gpus, invited }, lines.join("\n"));
}

/** @returns The name of the network's own pool. @throws WorkerError USAGE if it has none. */
export async function requireNetworkPool(context: CommandContext): Promise<string> {
  const pool = await reading(context, (client) => getNetworkPool(client, context.signal));
  if (pool !== undefined) return pool.name;
  throw workerError("USAGE", "This network has no pool of its own, so it has no invited users' containers to allow.", {
    hint: "A closed network gets one with its first `conun network invite NAME --machines N`.",
  });
}

export async function containersOff(context: CommandContext): Promise<void> {
  const containers = await change(context, {
    "containers.pools": [],
    "containers.requesters": [],
    "containers.invited": false,
  });
  const { pools, requesters, gpus, invited } = containers;
  const isOverridden = allowsContainers({ containers });
  const cause = invited
    ? "CONUN_CONTAINERS_INVITED keeps"
    : "CONUN_CONTAINERS_POOLS and CONUN_CONTAINERS_REQUESTERS keep";
  const text = isOverridden ? `The file is changed, but ${cause} containers on.` : `Containers are off. ${RESTART}`;
  context.out.result({ pools, requesters, gpus, invited }, text);
}

export async function containersMount(context: CommandContext, mount: string): Promise<void> {
  await setMounts(context, await withMounts(context.loaded, [mount]));
}

export async function containersUnmount(context: CommandContext, name: string): Promise<void> {
  const { mounts = [] } = context.loaded.config.containers;
  const others = mounts.filter((entry) => splitMount(entry)[0] !== name);
  if (others.length === mounts.length)
    throw workerError("USAGE", `There is no mount ${name}.`, { hint: mountsText(mounts) });
  await setMounts(context, others);
}

async function setMounts(context: CommandContext, entries: readonly string[]): Promise<void> {
  const { mounts = [] } = await change(context, { "containers.mounts": entries });
  context.out.result({ mounts }, `${mountsText(mounts)}\n${RESTART}`);
}

export function mountsText(entries: readonly string[]): string {
  const mounts = entries.map(splitMount).map(([name, folder]) => `${folder} as /mnt/${name}`);
  if (mounts.length === 0) return "This machine offers no folders.";
  return `Everybody whose containers run here can read ${mounts.join(", ")}.`;
}

async function change({ loaded }: CommandContext, settings: Settings) {
  if (loaded.file === undefined) {
    throw workerError("USAGE", "There is no configuration file yet: run `conun-worker init` first.");
  }
  await changeConfig(loaded.file, settings);
  return loadAgain(loaded).config.containers;
}
