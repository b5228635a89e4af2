// The channels of an environment file, as micromamba gets them.
import { createHash } from "node:crypto";
import { createReadStream, existsSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, isAbsolute, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { failure } from "../../errors/failure.ts";
import { CONDA_FORGE } from "../packages/conda-environment.ts";
import { TARGETS } from "./conda-install.ts";
import type { CondaPackage } from "./conda-prefix.ts";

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
  const name = withVariables(text);
  const path = pathOf(name, folder);
  if (SUBDIRS.some((subdir) => existsSync(join(path, subdir, INDEX)))) return pathToFileURL(path).href;
  if (!/^([.~]|file:)/.test(name) && !isAbsolute(name)) return name;
  throw new Error(`the channel ${path} has no noarch/${INDEX}, which \`conda index\` writes`);
}

/** As {@link channelOf}, for the file of one package. It keeps a hash after `#`. */
export function packageUrlOf(text: string, folder: string): string {
  const [, place = "", hash = ""] = /^(.*?)(#[\w:]+)?$/.exec(withVariables(text)) ?? [];
  return (/^(?!file:)\w\w+:/.test(place) ? place : pathToFileURL(pathOf(place, folder)).href) + hash;
}

const withVariables = (text: string): string =>
  text.replace(/\$\{?(\w+)\}?/g, (_, variable: string) => {
    const value = process.env[variable];
    if (value === undefined) throw new Error(`a channel needs the variable ${variable}, which is not set`);
    return value;
  });

const pathOf = (place: string, folder: string): string =>
  place.startsWith("file:") ? fileURLToPath(place) : resolve(folder, place.replace(/^~(?=\/)/, homedir));

/** The paths at which local channels can have an index. @param names Channels, and packages that may begin with one. */
export function localIndexes(names: readonly string[], subdir: string): string[] {
  const channels = names
    .filter((name) => name.startsWith("file:"))
    .map((name) => fileURLToPath(name.replace(/::.*/, "")));
  return channels.flatMap((channel) => ["noarch", subdir].map((one) => join(channel, one, INDEX)));
}

/**
 * The files on this machine that installed packages came from, and the indexes next to them.
 *
 * @throws ConunError `IMAGE_BUILD_FAILED` if micromamba has taken an earlier build of one from its cache.
 */
export async function localPackages(packages: readonly CondaPackage[]): Promise<string[]> {
  const paths: string[] = [];
  for (const { url, sha256 } of packages.filter((one) => one.url.startsWith("file:"))) {
    const path = fileURLToPath(url);
    // A package that is gone can only come from the cache.
    if (sha256 && sha256 !== (await sha256Of(path).catch(() => sha256))) {
      throw failure("IMAGE_BUILD_FAILED", `${path} has changed, but micromamba installs its earlier content.`, {
        hint: "Index its channel again with `conda index`. If the file is not in a channel, give it in an explicit list.",
      });
    }
    paths.push(path, join(dirname(path), INDEX));
  }
  return paths;
}

export async function sha256Of(path: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const part of createReadStream(path)) hash.update(part);
  return hash.digest("hex");
}
