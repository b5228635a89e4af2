// Installs wheels for another platform with uv, which runs no code of theirs.
import { mkdir, readdir, stat, writeFile } from "node:fs/promises";
import { basename, isAbsolute, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { stringify } from "smol-toml";
import { failure } from "../../errors/failure.ts";
import { runTool, type ToolOptions } from "../images/tools.ts";
import { findUv, indexVariables } from "../images/uv.ts";
import { type Mirror, pipSourceSettings, pypiMirrors } from "../packages/mirrors.ts";
import type { Following } from "../packages/progress.ts";
import { normalized, withoutSecrets } from "./declared.ts";
import { type Provided, writePlaceholders } from "./placeholders.ts";
import { hasDefaultIndex, stringsIn, type UvSettings } from "./uv-settings.ts";

export interface UvRequest {
  /** The lines of a requirements file. With settings from a header, they are all requirements. */
  readonly lines: readonly string[];
  readonly constraints: readonly string[];
  readonly provided: readonly Provided[];
  /** uv's flags for the Python version, the platform and the build of PyTorch. */
  readonly target: readonly string[];
  readonly settings: UvSettings;
  /** The folder that relative paths start from. */
  readonly cwd: string;
}

interface InstallOptions extends Following, Pick<ToolOptions, "failed"> {
  /** An interpreter of this machine. Default: any that uv finds. */
  readonly python: string | undefined;
  /** Whether the lines also apply where packages ask for other versions of each other. */
  readonly overrides?: boolean;
}

export interface Site {
  readonly path: string;
  /** By name, with the placeholders of provided distributions. `metadata` is a folder. */
  readonly distributions: ReadonlyMap<string, { readonly version: string; readonly metadata: string }>;
}

const REQUIREMENTS_FILE = "requirements.txt";
/** Files that record paths and times of this machine, and URLs that may hold credentials. */
export const LOCAL_FILES: RegExp = /^\.lock$|^bin\/.*\.exe$|\.dist-info\/(direct_url|uv_cache|uv_build)\.json$/;

/** All that decides what a request installs, apart from what the indexes hold. It has no credentials. */
export async function keyOf(request: UvRequest): Promise<string> {
  const { cwd: _, ...rest } = request;
  const { SSL_CERT_FILE: _certificates, ...indexes } = variablesFor(request);
  const key = JSON.stringify([rest, indexes, await localFiles(request)]);
  return withoutSecrets(key.replace(/\$\{(\w+)\}/g, (whole, name: string) => process.env[name] ?? whole));
}

/**
 * @param folder An empty folder.
 * @throws ConunError as `failed` says, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function installWithUv(request: UvRequest, folder: string, options: InstallOptions): Promise<Site> {
  const { failed, python, signal } = options;
  const path = join(folder, "site");
  await mkdir(path);
  const constraints = join(folder, "constraints.txt");
  await writeFile(
    constraints,
    [...request.constraints, ...(await writePlaceholders(folder, request.provided))].join("\n"),
  );
  // uv's cache does not notice a changed wheel in a folder of wheels.
  const wheels = (await localFiles(request)).flatMap(
    (one) => /^(\w[\w.]*)-.*\.whl$/.exec(basename(one.path))?.[1] ?? [],
  );
  const args = [
    ...(await writeRequirements(request, folder)),
    ...(options.overrides ? [`--override=${pathToFileURL(join(folder, REQUIREMENTS_FILE))}`] : []),
    ...request.target,
    ...new Set(wheels.map((name) => `--refresh-package=${name}`)),
    ...(python === undefined ? [] : [`--python=${python}`]),
    // uv splits this value at spaces.
    `--constraint=${pathToFileURL(constraints)}`,
    `--target=${path}`,
    "--only-binary=:all:",
  ];
  let output = "";
  await runTool(await findUv(options), ["pip", "install", "--no-progress", "--color=never", ...args], {
    cwd: request.cwd,
    env: {
      ...variablesFor(request),
      // With either of these, uv would skip the header's settings.
      ...(request.settings.script && { UV_CONFIG_FILE: undefined, UV_NO_CONFIG: undefined }),
      UV_LINK_MODE: "hardlink",
      UV_COMPILE_BYTECODE: "0",
      UV_PYTHON_DOWNLOADS: "never",
      UV_NO_WRAP: "1",
    },
    signal,
    failed,
    onOutput: (text) => {
      output += text;
    },
  });
  // After one invalid setting, uv only warns, and goes on without all of them.
  const invalid = request.settings.script && /during settings discovery:\s*((?:.+\n)+)/.exec(output)?.[1];
  if (invalid) {
    const message = `${failed.message}\n[tool.uv] is invalid: ${withoutSecrets(invalid.trim())}`;
    throw failure(failed.code ?? "IMAGE_BUILD_FAILED", message, { hint: "Fix the header." });
  }
  const distributions = (await readdir(path)).sort().flatMap((entry) => {
    const [, name, version] = /^(.+)-([^-]+)\.dist-info$/.exec(entry) ?? [];
    return name && version ? [[normalized(name), { version, metadata: join(path, entry) }] as const] : [];
  });
  return { path, distributions: new Map(distributions) };
}

/** `uv pip` ignores the indexes, sources and settings of a script, but reads those of a project. Returns its flags. */
async function writeRequirements({ cwd, lines, settings }: UvRequest, folder: string): Promise<string[]> {
  if (settings.script === undefined) {
    const path = join(folder, REQUIREMENTS_FILE);
    await writeFile(path, lines.map((line) => withAbsoluteLinks(line, cwd)).join("\n"));
    return [`--requirement=${path}`];
  }
  const path = join(folder, "pyproject.toml");
  const project = { name: "your-script", version: "0", dependencies: lines };
  await writeFile(path, stringify({ project, tool: { uv: { ...settings.script, workspace: {} } } }));
  return [`--requirement=${path}`, `--project=${folder}`];
}

/** The names of pip's settings for sources that uv does not get. */
export function unusedPipSettings(request: UvRequest): string[] {
  const { UV_DEFAULT_INDEX, UV_EXTRA_INDEX_URL } = variablesFor(request);
  const [{ url }] = pypiMirrors() as [Mirror];
  const isNamed = stringsIn(request.settings).some((one) => `${withoutSecrets(one)}/`.includes(url.href));
  const main = UV_DEFAULT_INDEX || isNamed || url.hostname === "pypi.org" ? [] : ["index-url"];
  return [...main, ...pipSourceSettings().filter((name) => name !== "extra-index-url" || !UV_EXTRA_INDEX_URL)];
}

/** Variables override files, so pip's indexes are passed only if neither the job nor uv's own files name one. */
function variablesFor({ lines, settings }: UvRequest): NodeJS.ProcessEnv {
  const variables = indexVariables();
  const { UV_DEFAULT_INDEX: _main, UV_EXTRA_INDEX_URL, ...others } = variables;
  if (hasDefaultIndex(settings.script ?? {}) || lines.some((line) => /^(-i|--index-url|--no-index)\b/.test(line))) {
    return { ...others, UV_DEFAULT_INDEX: undefined, UV_INDEX_URL: undefined };
  }
  return settings.ambient.some(hasDefaultIndex) && !process.env.CONUN_PYPI_INDEX
    ? { ...others, ...(UV_EXTRA_INDEX_URL && { UV_EXTRA_INDEX_URL }) }
    : variables;
}

/** uv would look for a relative folder of wheels next to the temporary requirements file. */
const withAbsoluteLinks = (option: string, cwd: string): string =>
  option.replace(
    /^(?:-f|--find-links)[ =]+["']?(?!["']|\w\w+:)(.+?)["']?$/,
    (_, path: string) => `-f ${pathToFileURL(resolve(cwd, path))}`,
  );

interface LocalFile {
  readonly path: string;
  readonly size: number;
  readonly ctimeMs: number;
}

/** Identifies the wheels, folders and constraint files of this machine that requirements name, so that a change is noticed. */
async function localFiles({ cwd, lines, settings }: UvRequest): Promise<LocalFile[]> {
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
  const places = stringsIn(settings).filter((one) => isAbsolute(one) || one.startsWith("file:"));
  for (const word of [...words, ...places]) {
    await add(word.startsWith("file:") && URL.canParse(word) ? new URL(word) : resolve(cwd, word.replaceAll('"', "")));
  }
  return found;
}
