import { join, resolve } from "node:path";
import {
  type Environment,
  overlay,
  problemsOf,
  readConfigFile,
  readVariables,
  type Settings,
  SYSTEM_VARIABLE,
  variableOf,
} from "@conun/cli-kit/internal";
import { useInvitation } from "@conun/sdk/internal";
import { workerError } from "../errors.ts";
import { defaultPaths } from "./paths.ts";
import { withoutRemovedKeys } from "./removed.ts";
import { CONFIG_KEYS, type Config, type ConfigInput, configSchema } from "./schema.ts";

/** Where a configuration comes from, weakest first: file, `CONUN_*` variables, flags. */
export interface ConfigSources {
  /** Path of the file. Default: `CONUN_WORKER_CONFIG`, else the platform's usual place, where it may be missing. */
  readonly file?: string | undefined;
  readonly env?: Environment;
  readonly flags?: Settings;
}

/** A configuration with its places resolved. */
export interface LoadedConfig {
  readonly config: Config;
  /** The same before defaults, for `createWorker`. */
  readonly values: ConfigInput;
  /** The file that was read; undefined if there was none. */
  readonly file: string | undefined;
  readonly stateDir: string;
  readonly lockDir: string;
  readonly keyFile: string;
  readonly databaseFile: string;
  /** `CONUN_*` variables that mean nothing to the worker. */
  readonly strangers: readonly string[];
  /** Keys of the file that are no longer settings. */
  readonly removedKeys: readonly string[];
  /** To read it again. */
  readonly sources: ConfigSources;
}

/** Variables with the same prefix that are not keys of the file, or belong to other commands. */
const OTHER_VARIABLES = new Set([
  ...["CONUN_WORKER_CONFIG", "CONUN_PASSWORD_FILE", "CONUN_CONFIG_DIR", "CONUN_DATA_DIR", SYSTEM_VARIABLE],
  ...[
    "CONUN_CONFIG",
    "CONUN_JOIN_CODE",
    "CONUN_STORAGE",
    "CONUN_WALLET",
    "CONUN_SIGNER",
    "CONUN_SIGNER_ACCOUNT",
    "CONUN_MAX_FEE",
    "CONUN_OUTPUT",
    "CONUN_LOG_FORMAT",
  ],
]);

/**
 * Reads and checks the configuration.
 *
 * @throws WorkerError CONFIG_INVALID naming the source and the key.
 */
export function loadConfig(sources: ConfigSources = {}): LoadedConfig {
  return loadWith(readFile(sources), sources);
}

/** The same, but of an invalid file only its places count: enough to find the worker and to show the mistake. */
export function loadDespiteMistakes(sources: ConfigSources = {}): LoadedConfig {
  try {
    return loadConfig(sources);
  } catch {
    const { path, values } = readLeniently(sources);
    const { state_dir, lock_dir, key }: ConfigInput = values ?? {};
    return loadWith({ path, values: { state_dir, lock_dir, key: { file: key?.file, signer: key?.signer } } }, sources);
  }
}

type ConfigFile = ReturnType<typeof readConfigFile>;

const namedFile = ({ file, env = process.env }: ConfigSources): string | undefined => file ?? env.CONUN_WORKER_CONFIG;

const readFile = (sources: ConfigSources): ConfigFile =>
  readConfigFile(namedFile(sources), defaultPaths(sources.env).config, workerError);

/** The file's values without a check; none if it is not TOML. */
export function readLeniently(sources: ConfigSources): ConfigFile {
  try {
    return readFile(sources);
  } catch {
    return { path: resolve(namedFile(sources) ?? defaultPaths(sources.env).config), values: undefined };
  }
}

function loadWith({ path, values: fromFile }: ConfigFile, sources: ConfigSources): LoadedConfig {
  const env = sources.env ?? process.env;
  const paths = defaultPaths(env);
  parseConfig((fromFile ?? {}) as ConfigInput, path);
  const common = { "key.password_file": env.CONUN_PASSWORD_FILE || undefined };
  const merged = overlay(fromFile ?? {}, readVariables(CONFIG_KEYS, env), common, sources.flags ?? {});
  const config = parseConfig(merged as ConfigInput, "the configuration (file, CONUN_* variables, flags together)");
  const stateDir = resolve(config.state_dir ?? paths.state);
  return {
    // From here on the network's name holds no secret.
    config: { ...config, network: useInvitation(config.network) },
    values: merged as ConfigInput,
    file: fromFile === undefined ? undefined : path,
    stateDir,
    lockDir: resolve(config.lock_dir ?? paths.locks),
    keyFile: resolve(config.key.file ?? paths.key),
    databaseFile: join(stateDir, "worker.db"),
    strangers: strangersIn(env),
    removedKeys: withoutRemovedKeys(fromFile ?? {}).removed,
    sources,
  };
}

/** The same configuration as it is now. @param flags In place of those that it was read with. */
export function loadAgain({ sources }: LoadedConfig, flags: Settings = {}): LoadedConfig {
  return loadConfig({ ...sources, flags: { ...sources.flags, ...flags } });
}

function strangersIn(env: Environment): string[] {
  const known = new Set([...CONFIG_KEYS.map(variableOf), ...OTHER_VARIABLES]);
  return Object.keys(env).filter((name) => name.startsWith("CONUN_") && env[name] && !known.has(name));
}

/** Checks a configuration and fills in its defaults. Throws WorkerError CONFIG_INVALID naming the keys. */
export function parseConfig(given: ConfigInput, source = "the configuration"): Config {
  const { values } = withoutRemovedKeys(given);
  const result = configSchema.safeParse(values);
  if (result.success) return configSchema.parse(withSegmentLimits(values));
  const lines = problemsOf(result.error);
  throw workerError("CONFIG_INVALID", `In ${source}: ${lines.join("; ")}.`, { details: { problems: lines } });
}

/** An owner's own limits on tasks apply to segments too, unless those have theirs. */
function withSegmentLimits(values: ConfigInput): ConfigInput {
  const { work = {} } = values;
  const { max_segment_seconds = work.max_task_seconds, max_checkpoint_mib = work.max_output_mib } = work;
  return { ...values, work: { ...work, max_segment_seconds, max_checkpoint_mib } };
}
