import { homedir } from "node:os";
import { isAbsolute, join } from "node:path";

/** Where CONUN keeps things on this machine. */
export interface Paths {
  /** Configuration and keystores. */
  readonly config: string;
  /** Databases, stored content, the local network. */
  readonly data: string;
  /** Definitions of networks. */
  readonly networks: string;
  readonly keystores: string;
  /** The deployment of the local chain, written by whoever starts one. */
  readonly localNetwork: string;
}

/** The platform's usual places. */
export interface UsualPaths extends Paths {
  /** What can be made again at any time. */
  readonly cache: string;
  /** In the cache: the code of large programs, as it was pinned. */
  readonly pinnedCode: string;
}

/**
 * The platform's usual places: XDG on Linux, Application Support on macOS, AppData on Windows. `CONUN_CONFIG_DIR` and
 * `CONUN_DATA_DIR` override them.
 */
export function conunPaths(
  env: NodeJS.ProcessEnv = process.env,
  platform: NodeJS.Platform = process.platform,
): UsualPaths {
  const home = env.HOME ?? env.USERPROFILE ?? homedir();
  const [configBase, dataBase, cache] = bases(env, platform, home);
  const config = env.CONUN_CONFIG_DIR || join(configBase, "conun");
  const data = env.CONUN_DATA_DIR || join(dataBase, "conun");
  return {
    config,
    data,
    cache,
    pinnedCode: join(cache, "pinned"),
    networks: join(config, "networks.json"),
    keystores: join(config, "keystores"),
    localNetwork: join(data, "local-network.json"),
  };
}

/** Where configuration and data of programs are kept, and where our cache is. */
function bases(env: NodeJS.ProcessEnv, platform: NodeJS.Platform, home: string): [string, string, string] {
  if (platform === "darwin") {
    const support = join(home, "Library", "Application Support");
    return [support, support, join(home, "Library", "Caches", "conun")];
  }
  if (platform === "win32") {
    const roaming = env.APPDATA || join(home, "AppData", "Roaming");
    const local = env.LOCALAPPDATA || join(home, "AppData", "Local");
    return [roaming, local, join(local, "conun", "Cache")];
  }
  // A relative one is to be ignored: it would mean another folder from each place.
  const given = (path: string | undefined): string | undefined =>
    path !== undefined && isAbsolute(path) ? path : undefined;
  return [
    given(env.XDG_CONFIG_HOME) ?? join(home, ".config"),
    given(env.XDG_DATA_HOME) ?? join(home, ".local", "share"),
    join(given(env.XDG_CACHE_HOME) ?? join(home, ".cache"), "conun"),
  ];
}
