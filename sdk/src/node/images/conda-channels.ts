// The channels of an environment file, as micromamba gets them.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { isAbsolute, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { digestOf } from "../packages/download.ts";
import { CONDA_FORGE, TARGETS } from "./conda-install.ts";

const INDEX = "repodata.json";
const SUBDIRS = ["noarch", ...Object.values(TARGETS).map(({ subdir }) => subdir)];

/** conda-forge takes the place of conda's default channels. @throws As {@link channelOf}. */
export function channelsOf(listed: readonly string[], folder: string): string[] {
  const named = listed.filter((name) => name !== "nodefaults").map((name) => channelOf(name, folder));
  return [...new Set(listed.includes("nodefaults") && named.length > 0 ? named : [...named, CONDA_FORGE])];
}

/**
 * Expands variables, as conda does, and gives a local channel as a `file:` URL.
 *
 * @param folder Where relative paths start.
 * @throws Error for an unset variable, or a path that is no channel.
 */
export function channelOf(text: string, folder: string): string {
  const name = text.replace(/\$\{?(\w+)\}?/g, (_, variable: string) => {
    const value = process.env[variable];
    if (value === undefined) throw new Error(`a channel needs the variable ${variable}, which is not set`);
    return value;
  });
  const path = name.startsWith("file:") ? fileURLToPath(name) : resolve(folder, name.replace(/^~(?=\/)/, homedir));
  if (SUBDIRS.some((subdir) => existsSync(join(path, subdir, INDEX)))) return pathToFileURL(path).href;
  if (!/^([.~]|file:)/.test(name) && !isAbsolute(name)) return name;
  throw new Error(`the channel ${path} has no noarch/${INDEX}, which \`conda index\` writes`);
}

/** Changes when a local channel is indexed again. @param names Channels, and packages that may begin with one. */
export function localChannelState(names: readonly string[], subdir: string): Promise<string[]> {
  const places = names
    .filter((name) => name.startsWith("file:"))
    .map((name) => fileURLToPath(name.replace(/::.*/, "")));
  // A place can also be the file of one package.
  const files = places.flatMap((place) => [place, join(place, "noarch", INDEX), join(place, subdir, INDEX)]);
  return Promise.all(files.map((file) => readFile(file).then(digestOf, () => "")));
}
