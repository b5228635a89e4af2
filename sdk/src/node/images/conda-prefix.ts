// Turns an installed conda environment into the contents of layers.
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { entriesBelow, type LayerEntries } from "../packages/entries.ts";
import { type Distribution, distributionOf, METADATA } from "./base.ts";
import { PREFIX } from "./conda-install.ts";
import type { LayerContent } from "./layer-cache.ts";
import { byPackage, entriesOfGroup, groupPackages, MAX_PACKAGE_LAYERS } from "./layer-groups.ts";
import { SYSTEM_LIBRARIES } from "./system-layers.ts";

/** Records of this machine, manuals and translations. */
const UNUSED = /^(conda-meta|man|share\/(doc|gtk-doc|info|locale|man|terminfo)|[^/]+\/sysroot\/usr\/\w+\/locale)$/;
const FOR_COMPILING =
  /^(include|lib\/[^/]+\.a|lib(exec)?\/gcc|(bin\/)?[^/]+-conda-linux-gnu[^/]*|etc\/conda\/.*activate-\w+_linux-\w+\.sh)$/;
const COMPILER = /^(.*::)?(gcc|gxx|gfortran|clang|clangxx|rust)(_impl)?(_linux-\w+)?(?![\w.-])/;
const FROM_CONDA_FORGE = /^https?:.*\/conda-forge\/[^/]+\/[^/]+$/;

/** A record of conda-meta. */
export interface CondaPackage {
  readonly name: string;
  readonly version: string;
  readonly url: string;
  readonly sha256?: string;
  readonly depends?: readonly string[];
  readonly files?: readonly string[] | null;
}

async function jsonFilesIn<T>(folder: string): Promise<T[]> {
  const values: T[] = [];
  for (const name of (await readdir(folder).catch(() => [])).sort()) {
    if (name.endsWith(".json")) values.push(JSON.parse(await readFile(join(folder, name), "utf8")));
  }
  return values;
}

export const packagesIn = (prefix: string): Promise<CondaPackage[]> => jsonFilesIn(join(prefix, "conda-meta"));

/** The variables that packages declare for activation, as NAME=VALUE. */
export async function variablesIn(prefix: string): Promise<string[]> {
  const tables = await jsonFilesIn<object>(join(prefix, "etc", "conda", "env_vars.d"));
  return tables.flatMap(Object.entries).map((pair) => pair.join("="));
}

/** Such as "3.12". Undefined without Python. */
export const pythonOf = (packages: readonly CondaPackage[]): string | undefined =>
  packages.find(({ name }) => name === "python")?.version.match(/^\d+\.\d+/)?.[0];

/** R depends on 700 MB of compilers only to install further packages, which tasks cannot do. */
export function needsCompiler(specs: readonly string[], packages: readonly CondaPackage[]): boolean {
  const users = packages.filter(({ name }) => name !== "r-base" && !COMPILER.test(name));
  return [...specs, ...users.flatMap(({ depends = [] }) => depends)].some((spec) => COMPILER.test(spec));
}

export async function contentsOf(
  prefix: string,
  packages: readonly CondaPackage[],
  canCompile: boolean,
): Promise<LayerContent[]> {
  const inImage = (name: string): string => `${PREFIX}/${name}`.slice(1);
  const found = await entriesBelow(prefix, (name) => UNUSED.test(name) || (!canCompile && FOR_COMPILING.test(name)));
  const entries: LayerEntries = new Map([...found].map(([name, entry]) => [inImage(name), entry]));
  // A process loads a library once, so wheels must get the version that the environment's packages need.
  for (const name of SYSTEM_LIBRARIES.filter((one) => found.has(`lib/${one}`))) {
    entries.set(`usr/lib64/${name}`, { link: `${PREFIX}/lib/${name}` });
  }
  const owners = new Map(packages.flatMap(({ name, files }) => (files ?? []).map((file) => [inImage(file), name])));
  const secret = new Set(packages.filter(({ url }) => !FROM_CONDA_FORGE.test(url)).map(({ name }) => name));
  // Files without an owner could be theirs.
  if (secret.size > 0) secret.add("");
  return groupPackages(byPackage(entries, owners), MAX_PACKAGE_LAYERS).map((group) => ({
    entries: entriesOfGroup(group),
    isPublic: !group.some(({ name }) => secret.has(name)),
  }));
}

/** The Python distributions on the import path. */
export async function distributionsIn(
  contents: readonly LayerContent[],
  packages: readonly CondaPackage[],
): Promise<Distribution[]> {
  const site = `${PREFIX}/lib/python${pythonOf(packages)}/site-packages`;
  const paths = contents
    .flatMap(({ entries }) => [...entries])
    .flatMap(([name, entry]) => ("path" in entry && METADATA.exec(`/${name}`)?.[1] === site ? [entry.path] : []));
  const texts = await Promise.all(paths.sort().map((path) => readFile(path, "utf8")));
  return texts.flatMap(distributionOf);
}
