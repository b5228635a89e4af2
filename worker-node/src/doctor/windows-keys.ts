import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { conunPaths } from "@conun/sdk/node";
import { nodeKeyFile } from "../commands/join-public.ts";
import type { LoadedConfig } from "../config/load.ts";
import { otherReaders } from "../windows/readers.ts";
import { type Check, type CheckResult, ok, warn } from "./check.ts";

const TODO =
  "Keep such files in your own profile on an NTFS disk, or remove the others under Properties, Security. If others use this PC, replace the keys.";

function filesIn(folder: string): readonly string[] {
  const entries = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
  return entries.filter((entry) => entry.isFile()).map(({ name }) => join(folder, name));
}

/** The files with keys, passwords, invitations and the salts of open commitments. */
function secretsOf(loaded: LoadedConfig): readonly string[] {
  const { keyFile, file, databaseFile, config } = loaded;
  const usual = conunPaths();
  const named = [keyFile, nodeKeyFile(loaded), file, config.key.password_file, databaseFile];
  const present = named.filter((path): path is string => path !== undefined && existsSync(path));
  return [...new Set([...present, ...filesIn(usual.keystores), ...filesIn(usual.config)])];
}

function judge(paths: readonly string[]): CheckResult[] {
  const open = paths.flatMap((path) => {
    const readers = otherReaders(path);
    return readers.length === 0 ? [] : [warn("privacy", `${path} can be read by ${readers.join(", ")}`, TODO)];
  });
  return open.length > 0 ? open : [ok("privacy", "only you and administrators can read the keys and passwords")];
}

/** On Windows, who may read a file is not in its mode. Other systems refuse to use a key that is open to others. */
export const windowsKeysCheck = (loaded: LoadedConfig): Check => ({
  name: "privacy",
  run: async () => (process.platform === "win32" ? judge(secretsOf(loaded)) : []),
});
