import { rename, rm } from "node:fs/promises";
import type { CommandContext } from "../../commands/context.ts";
import { setUpInvited } from "../../commands/join-network.ts";
import { modeOf } from "../../commands/join-public.ts";
import { loadAgain } from "../../config/load.ts";
import { defaultPaths } from "../../config/paths.ts";
import { claimFiles } from "../../config/shared-home.ts";
import { savedCodeFile } from "../../fleet/saved-code.ts";
import { readIfThere, writeWhole } from "../../store/whole-file.ts";
import { stop } from "./run.ts";

/**
 * Sets up a worker with an invitation, without containers.
 *
 * An operator's key makes a machine a worker, so the key gets its usual name last. After a failure the machine can
 * still join anything, and another try with the invitation finds the key that may already hold one of its places.
 */
export async function joinLab(context: CommandContext, invitation: string, asService: boolean): Promise<void> {
  const { loaded } = context;
  const pendingKey = `${loaded.keyFile}.joining`;
  const configFile = loaded.file ?? defaultPaths().config;
  const configBefore = await readIfThere(configFile);
  try {
    const pending = { ...context, loaded: loadAgain(loaded, { "key.file": pendingKey }) };
    await setUpInvited(pending, invitation, { service: asService }, { "run.mode": modeOf(loaded, {}) });
    await stop(context);
    await claimFiles(loaded, asService);
    await rename(pendingKey, loaded.keyFile);
  } catch (error) {
    await (configBefore === undefined ? rm(configFile, { force: true }) : writeWhole(configFile, configBefore));
    throw error;
  }
  await rm(savedCodeFile(), { force: true });
}
