// The layer of a script's PyPI packages. uv installs wheels for the target platform, and runs no code of theirs.
import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Following } from "../packages/progress.ts";
import { normalized } from "../requirements/declared.ts";
import { writePlaceholders } from "../requirements/pip.ts";
import type { PythonBase } from "./base.ts";
import { compileBytecode } from "./bytecode.ts";
import { hasMicromamba, hostPython, machineOf } from "./conda.ts";
import type { Environment } from "./environment.ts";
import { cachedLayer } from "./layer-cache.ts";
import { entriesBelow, type Layer, type LayerEntries, textEntry } from "./layers.ts";
import { runTool } from "./tools.ts";
import { findUv, indexVariables } from "./uv.ts";

export const SITE = "/opt/site";

/** Files that record paths and times of this machine. */
const LOCAL_FILES = /^\.lock$|^bin\/.*\.exe$|\.dist-info\/(direct_url|uv_cache|uv_build)\.json$/;
const PYTHON_SHEBANG = /^#!(\/bin\/sh\n'''exec' .*\n' '''|.*python.*)\n/;

/**
 * Undefined if the base has all that is needed.
 *
 * @throws ConunError `IMAGE_BUILD_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function pypiLayer(
  environment: Environment,
  base: PythonBase,
  following: Following,
): Promise<Layer | undefined> {
  const { folder: cwd, listed, options } = environment;
  const provided = new Map(base.distributions.toReversed().map((one) => [one.name, one]));
  if (listed.every(({ text }) => provided.has(normalized(text)))) return undefined;
  const lines = [
    ...options.map((line) => withAbsoluteLinks(line, cwd)),
    ...listed
      .map(({ name = "", text, hashes }) => [text, ...(provided.has(name) ? [] : hashes)].join(" --hash="))
      .sort(),
  ];
  const target = [
    `--python-version=${base.version}`,
    `--python-platform=${machineOf(base.image.platform)}-${base.libc}`,
  ];
  const env = options.some((line) => /^(-i|--index-url|--no-index)\b/.test(line)) ? {} : indexVariables();
  const local = await localFiles(lines, cwd);
  // uv's own cache does not notice a changed wheel in a folder of wheels either.
  const wheels = local.flatMap(({ path }) => /^(\w[\w.]*)-.*\.whl$/.exec(basename(path))?.[1] ?? []);
  const refreshed = [...new Set(wheels)].map((name) => `--refresh-package=${name}`);

  async function build(folder: string) {
    following.onNotice?.(
      `installing ${listed.map(({ name, text }) => name ?? text).join(", ")} with uv, once for this machine`,
    );
    const uv = await findUv(following);
    const python = await interpreterFor(base.version, uv, following);
    const [site, requirements, constraints] = [join(folder, "site"), join(folder, "r.txt"), join(folder, "c.txt")];
    await mkdir(site);
    await writeFile(requirements, lines.join("\n"));
    await writeFile(constraints, (await writePlaceholders(folder, provided.values())).join("\n"));
    const files = ["--target", site, "--requirement", requirements, "--constraint", constraints];
    const how = ["--only-binary=:all:", "--no-progress", ...(python === undefined ? [] : ["--python", python])];
    await runTool(uv, ["pip", "install", ...files, ...target, ...how, ...refreshed], {
      cwd,
      env: { ...env, UV_LINK_MODE: "hardlink", UV_COMPILE_BYTECODE: "0", UV_PYTHON_DOWNLOADS: "never" },
      signal: following.signal,
      failed: {
        message: "uv cannot install the script's packages.",
        hint: "Check the connection, the names and the versions. Each package needs a wheel for Linux. Those that conda or the base image provides keep their versions.",
      },
    });
    if (python !== undefined) await compileBytecode(python, site, SITE, following);
    else
      following.onNotice?.(
        `warning: tasks start slowly, because Python ${base.version} is not installed here to compile the packages`,
      );
    return { entries: await entriesOf(site, provided), facts: null };
  }

  const key = [lines, target, [...provided.values()], env.UV_DEFAULT_INDEX, local];
  return (await cachedLayer({ key, name: "the script's packages", build }, following)).layer;
}

/** uv would look for a relative folder of wheels next to the temporary requirements file. */
const withAbsoluteLinks = (option: string, cwd = "."): string =>
  option.replace(
    /^(?:-f|--find-links)[ =]+["']?(?!["']|\w\w+:)(.+?)["']?$/,
    (_, path: string) => `-f ${pathToFileURL(resolve(cwd, path))}`,
  );

async function interpreterFor(version: string, uv: string, following: Following): Promise<string | undefined> {
  if (await hasMicromamba()) return hostPython(version, following);
  const finding = runTool(uv, ["python", "find", "--no-project", `cpython@${version}`], { failed: { message: "" } });
  return (await finding.catch(() => undefined))?.trim();
}

interface LocalFile {
  readonly path: string;
  readonly size: number;
  readonly ctimeMs: number;
}

/** Identifies the wheels, folders and constraint files of this machine that requirements name, so that a change is noticed. */
async function localFiles(lines: readonly string[], cwd = "."): Promise<LocalFile[]> {
  const words = lines.flatMap(
    (line) => (line.startsWith("-") || /[/\\]|\.whl/.test(line) ? line.match(/"[^"]+"|[^\s=@;]+/g) : null) ?? [],
  );
  const found: LocalFile[] = [];
  const add = async (place: string | URL): Promise<void> => {
    const stats = await stat(place).catch(() => undefined);
    if (stats === undefined) return;
    const path = typeof place === "string" ? place : fileURLToPath(place);
    found.push({ path, size: stats.size, ctimeMs: stats.ctimeMs });
    // Overwriting a wheel does not change its folder.
    const names = stats.isDirectory() ? await readdir(path).catch(() => []) : [];
    for (const name of names.filter((one) => one.endsWith(".whl")).sort()) await add(join(path, name));
  };
  for (const word of words) {
    await add(word.startsWith("file:") && URL.canParse(word) ? new URL(word) : resolve(cwd, word.replaceAll('"', "")));
  }
  return found;
}

async function entriesOf(site: string, provided: ReadonlyMap<string, unknown>): Promise<LayerEntries> {
  const isPlaceholder = (name: string): boolean =>
    provided.has(normalized(/^([^/-]+)-[^/]+\.dist-info$/.exec(name)?.[1] ?? ""));
  const entries: LayerEntries = new Map();
  for (const [name, entry] of await entriesBelow(site, (name) => LOCAL_FILES.test(name) || isPlaceholder(name))) {
    const isRewritten = "path" in entry && entry.size < 2 ** 24 && /^bin\/[^/]+$|^[^/]+\.dist-info\/RECORD$/.test(name);
    const changed = isRewritten ? portable(name, await readFile(entry.path, "utf8")) : undefined;
    entries.set(`${SITE}/${name}`.slice(1), changed === undefined ? entry : textEntry(changed));
  }
  return entries;
}

/** A command or a list of installed files, without the traces of this machine. Undefined if it has none. */
function portable(name: string, text: string): string | undefined {
  if (name.startsWith("bin/")) {
    return PYTHON_SHEBANG.test(text) ? text.replace(PYTHON_SHEBANG, "#!/usr/bin/env python3\n") : undefined;
  }
  const lines = text.split("\n").filter((line) => !LOCAL_FILES.test(line.split(",", 1).join()));
  return lines.map((line) => line.replace(/^(bin\/[^,]*),.*/, "$1,,")).join("\n");
}
