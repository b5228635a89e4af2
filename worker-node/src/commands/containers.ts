import type { Settings } from "@conun/cli-kit";
import { changeConfig } from "../config/edit.ts";
import { loadAgain } from "../config/load.ts";
import { workerError } from "../errors.ts";
import type { CommandContext } from "./context.ts";

const RESTART = "Restart the worker to apply this.";

export interface AllowOptions {
  readonly pool: readonly string[];
  readonly requester: readonly string[];
  readonly gpu?: readonly string[];
}

/** Adds pools, requesters and GPUs to the `containers` section of the configuration file. */
export async function containersAllow(context: CommandContext, { pool, requester, gpu }: AllowOptions): Promise<void> {
  const before = context.loaded.config.containers;
  const name = pool.find((one) => !/^\d+$/.test(one));
  if (name !== undefined) {
    throw workerError("USAGE", `--pool takes a pool's number, not "${name}": see \`conun pool list\`.`);
  }
  const { pools, requesters, gpus } = await change(context, {
    "containers.pools": [...new Set([...before.pools, ...pool.map(Number)])],
    "containers.requesters": [...new Set([...before.requesters, ...requester.map((one) => one.toLowerCase())])],
    "containers.gpus": gpu && [...new Set([...before.gpus, ...gpu])],
  });
  context.out.result(
    { pools, requesters, gpus },
    `Containers are on in pool ${pools.join(", ")} for ${requesters.join(", ")}.\n` +
      `Check this machine with \`conun-worker doctor${gpus.length > 0 ? " --gpu" : ""}\`. ${RESTART}`,
  );
}

export async function containersOff(context: CommandContext): Promise<void> {
  const { pools, requesters, gpus } = await change(context, { "containers.pools": [], "containers.requesters": [] });
  const isOverridden = pools.length > 0 && requesters.length > 0;
  const text = isOverridden
    ? "The file is changed, but CONUN_CONTAINERS_POOLS and CONUN_CONTAINERS_REQUESTERS keep containers on."
    : `Containers are off. ${RESTART}`;
  context.out.result({ pools, requesters, gpus }, text);
}

async function change({ loaded }: CommandContext, settings: Settings) {
  if (loaded.file === undefined) {
    throw workerError("USAGE", "There is no configuration file yet: run `conun-worker init` first.");
  }
  await changeConfig(loaded.file, settings);
  return loadAgain(loaded).config.containers;
}
