import { join } from "node:path";
import { conunPaths } from "@conun/sdk/node";

/** The platform's usual places for a user's configuration, keys and data. */
export function defaultPaths(env: Readonly<Record<string, string | undefined>> = process.env) {
  const { config, data, keystores } = conunPaths(env as NodeJS.ProcessEnv);
  return {
    config: join(config, "worker.toml"),
    fleet: join(config, "fleet.toml"),
    state: join(data, "worker"),
    locks: join(data, "locks"),
    key: join(keystores, "operator.json"),
    /** The owner's wallet, as `conun wallet` keeps it. */
    wallet: join(config, "wallet.json"),
  };
}

/** Where a worker keeps the pinned code of large programs, in the folder of its state. */
export const pinnedCodeIn = (stateDir: string): string => join(stateDir, "pinned");
