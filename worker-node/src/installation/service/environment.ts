import { isAbsolute, join, resolve } from "node:path";
import { readToml, variableOf } from "@conun/cli-kit/internal";
import { conunPaths } from "@conun/sdk/node";
import type { LoadedConfig } from "../../config/load.ts";
import { CONFIG_KEYS } from "../../config/schema.ts";

const PATHS = ["state_dir", "lock_dir", "deployment", "key.file", "key.password_file"];

/**
 * What a worker has to be told to work with a configuration when it is started elsewhere: by variables, and only what
 * it would not find by itself.
 */
export function environmentOf(loaded: LoadedConfig): Record<string, string> {
  const { HOME, USERPROFILE, APPDATA, LOCALAPPDATA } = process.env;
  const usual = conunPaths({ HOME, USERPROFILE, APPDATA, LOCALAPPDATA });
  const now = conunPaths();
  const result: Record<string, string> = {};
  if (now.config !== usual.config) result.CONUN_CONFIG_DIR = resolve(now.config);
  if (now.data !== usual.data) result.CONUN_DATA_DIR = resolve(now.data);
  if (loaded.file !== undefined && loaded.file !== join(resolve(now.config), "worker.toml")) {
    result.CONUN_WORKER_CONFIG = loaded.file;
  }
  const inFile = loaded.file === undefined ? {} : readToml(loaded.file, { mustExist: false, fail: Error });
  for (const key of CONFIG_KEYS) {
    const value = valueAt(loaded.values, key);
    if (value === undefined) continue;
    const isPath = PATHS.includes(key.join("."));
    const isElsewhere = isPath && !isAbsolute(String(value));
    if (!isElsewhere && String(value) === String(valueAt(inFile, key))) continue;
    result[variableOf(key)] = isPath ? resolve(String(value)) : String(value);
  }
  return result;
}

export function valueAt(table: unknown, key: readonly string[]): unknown {
  return key.reduce<unknown>((inner, part) => (inner as Record<string, unknown> | undefined)?.[part], table);
}
