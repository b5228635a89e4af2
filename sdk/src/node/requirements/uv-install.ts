// Installs wheels for another platform with uv, which runs no code of theirs.
import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { type Mirror, pipSourceSettings, pypiMirrors } from "../packages/mirrors.ts";
import { normalized, requirementOf, withoutSecrets } from "./declared.ts";
import { unpinnedWheels } from "./uv-key.ts";
import { directWheelOf, localSourcesOf, refreshing } from "./uv-local-files.ts";
import { runUv, type UvOptions, type UvRequest, variablesFor } from "./uv-run.ts";
import { stringsIn } from "./uv-settings.ts";

export interface Site {
  readonly path: string;
  /** By name, with the placeholders of provided distributions. `metadata` is a folder. */
  readonly distributions: ReadonlyMap<string, { readonly version: string; readonly metadata: string }>;
  /** The wheels, folders of wheels and pages of indexes on this machine that decided what it has. */
  readonly read: readonly string[];
}

/** Files that record paths and times of this machine, and URLs that may hold credentials. */
export const LOCAL_FILES: RegExp = /^\.lock$|\.dist-info\/(direct_url|uv_cache|uv_build)\.json$/;

/**
 * @param folder An empty folder.
 * @throws ConunError as `failed` says, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function installWithUv(request: UvRequest, folder: string, options: UvOptions): Promise<Site> {
  const path = join(folder, "site");
  await mkdir(path);
  const sources = await localSourcesOf(request, options);
  const requirements = request.lines.filter((line) => !line.startsWith("-")).map(requirementOf);
  // uv compares only the times of a wheel that a requirement names by its path.
  const named = requirements.filter(({ text }) => text.includes(".whl") && !/https?:/.test(text));
  const stale = [...named, ...unpinnedWheels(request).map(requirementOf)].flatMap(({ name }) => name ?? []);
  await runUv(["install", `--target=${path}`, ...refreshing([...sources.names, ...stale])], request, folder, options);
  const distributions = (await readdir(path)).sort().flatMap((entry) => {
    const [, name, version] = /^(.+)-([^-]+)\.dist-info$/.exec(entry) ?? [];
    return name && version ? [[normalized(name), { version, metadata: join(path, entry) }] as const] : [];
  });
  const own = distributions.filter(([name]) => !request.provided.some((one) => one.name === name));
  const direct = await Promise.all(own.map(([, { metadata }]) => directWheelOf(metadata)));
  const read = [...direct.flat(), ...sources.pathsFor(own.map(([name]) => name))];
  return { path, distributions: new Map(distributions), read };
}

/** The names of pip's settings for sources that uv does not get. */
export function unusedPipSettings(request: UvRequest): string[] {
  const { UV_DEFAULT_INDEX, UV_EXTRA_INDEX_URL } = variablesFor(request);
  const [{ url }] = pypiMirrors() as [Mirror];
  const isNamed = stringsIn(request.settings).some((one) => `${withoutSecrets(one)}/`.includes(url.href));
  const main = UV_DEFAULT_INDEX || isNamed || url.hostname === "pypi.org" ? [] : ["index-url"];
  return [...main, ...pipSourceSettings().filter((name) => name !== "extra-index-url" || !UV_EXTRA_INDEX_URL)];
}
