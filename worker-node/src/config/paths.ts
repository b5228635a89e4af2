import { existsSync } from "node:fs";
import { join } from "node:path";
import { conunPaths } from "@conun/sdk/node";

/** If an administrator has created it, this folder holds the user's worker instead of a home that machines share. */
export const localFolder = (): string => `/var/lib/conun-${process.getuid?.()}`;

/** The platform's usual places for a user's configuration, keys and data. */
export function defaultPaths(env: Readonly<Record<string, string | undefined>> = process.env) {
  const local = process.platform === "linux" && existsSync(localFolder()) ? localFolder() : undefined;
  const { config, data, keystores } = conunPaths({
    ...env,
    CONUN_CONFIG_DIR: env.CONUN_CONFIG_DIR || local,
    CONUN_DATA_DIR: env.CONUN_DATA_DIR || local,
  });
  return {
    config: join(config, "worker.toml"),
    fleet: join(config, "fleet.toml"),
    state: join(data, "worker"),
    locks: join(data, "locks"),
    key: join(keystores, "operator.json"),
    /** The owner's wallet, as `conun wallet` keeps it. */
    wallet: join(conunPaths(env as NodeJS.ProcessEnv).config, "wallet.json"),
  };
}

/** Where a worker keeps the pinned code of large programs, in the folder of its state. */
export const pinnedCodeIn = (stateDir: string): string => join(stateDir, "pinned");
