// Asks uv which folders, indexes and wheels of this machine it reads for a request.
import { readdir, readFile, stat } from "node:fs/promises";
import { basename, isAbsolute, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parse } from "smol-toml";
import { normalized, withVariables } from "./declared.ts";
import { distributionOf } from "./pip.ts";
import { compileWithUv, type UvOptions, type UvRequest } from "./uv-run.ts";
import { stringsIn } from "./uv-settings.ts";
import { wheelsIn } from "./wheel-folder.ts";

const LOCATION = /^--(?:(?:extra-)?index-url|find-links) (.+)$/gm;
const INDEX_PAGE = "index.html";

export interface LocalSources {
  /** The distributions that they offer. uv's cache does not notice when one of these is rebuilt. */
  readonly names: readonly string[];
  /** The paths whose content decides which wheels of these distributions uv takes. */
  pathsFor(names: readonly string[]): string[];
}

/** The folders of wheels, indexes and pages of links on this machine that a request uses. Throws as `runUv`. */
export async function localSourcesOf(request: UvRequest, options: UvOptions): Promise<LocalSources> {
  const places = await placesOf(request, options);
  const wheels: string[] = [];
  const indexes: string[] = [];
  const names: string[] = [];
  let hasLinks = false;
  for (const place of places) {
    wheels.push(...(await wheelsIn(place)).map((name) => join(place, name)));
    const projects = await projectsIn(place);
    if (projects.length > 0) indexes.push(place);
    names.push(...projects);
    hasLinks ||= projects.length > 0 || /\.html?$/.test(place);
  }
  const nameOf = (wheel: string): string => distributionOf(basename(wheel));
  if (hasLinks) {
    // A link can lead anywhere.
    const lock = await compileWithUv(request, "pylock.toml", refreshing([...names, ...wheels.map(nameOf)]), options);
    const urls = stringsIn(parse(lock).packages).filter((text) => /^file:.*\.whl$/.test(text));
    wheels.push(...urls.map((url) => fileURLToPath(url)));
  }
  return {
    names: [...names, ...wheels.map(nameOf)],
    pathsFor: (wanted) => [
      ...places,
      ...wheels.filter((wheel) => wanted.includes(nameOf(wheel))),
      ...indexes.flatMap((index) => wanted.map((name) => join(index, name, INDEX_PAGE))),
    ],
  };
}

/** uv's flags that make it read these distributions again. */
export const refreshing = (names: readonly string[]): string[] =>
  [...new Set(names)]
    .filter((name) => /^[a-z\d]([a-z\d-]*[a-z\d])?$/.test(name))
    .map((name) => `--refresh-package=${name}`);

/** The wheel of this machine that a distribution was installed from, if a requirement named it (PEP 610). */
export async function directWheelOf(metadata: string): Promise<string[]> {
  const text = await readFile(join(metadata, "direct_url.json"), "utf8").catch(() => "{}");
  const { url = "" } = JSON.parse(text) as { url?: string };
  return url.startsWith("file:") ? [fileURLToPath(url)] : [];
}

async function placesOf(request: UvRequest, options: UvOptions): Promise<string[]> {
  // A list at a URL needs the network, and does not name paths of this machine.
  const lines = request.lines.filter((line) => /^-(?!r|c|-requirement|-constraint)/.test(line));
  const flags = ["--offline", "--emit-index-url", "--emit-find-links"];
  const settings = await compileWithUv({ ...request, lines, provided: [] }, "resolved.txt", flags, options);
  // uv prints locations as they were written, and leaves out the indexes that serve only the packages that name them.
  const written = [...settings.matchAll(LOCATION)].map(([, location = ""]) => withVariables(location.trim()));
  const configured = stringsIn(request.settings).filter((text) => isAbsolute(text) || text.startsWith("file:"));
  const paths = [...written, ...configured].flatMap((location) => {
    if (location.startsWith("file:") && URL.canParse(location)) return [resolve(fileURLToPath(location))];
    return /^\w\w+:/.test(location) ? [] : [resolve(request.cwd, location)];
  });
  return [...new Set(paths)];
}

/** The projects of an index in the layout of PEP 503. */
async function projectsIn(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch(() => []);
  const pages = await Promise.all(names.map((name) => stat(join(folder, name, INDEX_PAGE)).catch(() => undefined)));
  return names.filter((name, index) => pages[index] !== undefined && name === normalized(name));
}
