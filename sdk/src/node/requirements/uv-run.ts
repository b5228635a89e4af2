// Writes a request to files, and runs a command of `uv pip` on them.
import { readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { stringify } from "smol-toml";
import { failure } from "../../errors/failure.ts";
import { withFolder } from "../packages/folders.ts";
import type { Following } from "../packages/progress.ts";
import { runTool, type ToolOptions } from "../packages/tools.ts";
import { withoutSecrets } from "./declared.ts";
import { type Provided, writePlaceholders } from "./placeholders.ts";
import { findUv, indexVariables } from "./uv.ts";
import { hasDefaultIndex, type UvSettings } from "./uv-settings.ts";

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

export interface UvOptions extends Following, Pick<ToolOptions, "failed"> {
  /** An interpreter of this machine. Default: any that uv finds. */
  readonly python: string | undefined;
  /** Whether the lines also apply where packages ask for other versions of each other. */
  readonly overrides?: boolean;
}

/**
 * @param folder Gets the request's files.
 * @throws ConunError as `failed` says, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function runUv(
  [command, ...flags]: readonly ["install" | "compile", ...string[]],
  request: UvRequest,
  folder: string,
  options: UvOptions,
): Promise<void> {
  const { failed, python, signal } = options;
  const constraints = join(folder, "constraints.txt");
  await writeFile(
    constraints,
    [...request.constraints, ...(await writePlaceholders(folder, request.provided))].join("\n"),
  );
  const requirements = await writeRequirements(request, folder);
  const args = [
    command === "install" ? `--requirement=${requirements}` : requirements,
    ...(request.settings.script ? [`--project=${folder}`] : []),
    ...(options.overrides ? [`--override=${pathToFileURL(requirements)}`] : []),
    ...request.target,
    ...(python === undefined ? [] : [`--python=${python}`]),
    // uv splits this value at spaces.
    `--constraint=${pathToFileURL(constraints)}`,
    "--only-binary=:all:",
    ...flags,
  ];
  let output = "";
  await runTool(await findUv(options), ["pip", command, "--no-progress", "--color=never", ...args], {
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
}

/** Resolves a request, and returns the text of the result. The file's name selects its format. Throws as {@link runUv}. */
export function compileWithUv(
  request: UvRequest,
  file: "resolved.txt" | "pylock.toml",
  flags: readonly string[],
  options: UvOptions,
): Promise<string> {
  return withFolder(async (folder) => {
    // Without this flag, uv would overwrite the `output-file` of the user's settings.
    await runUv(["compile", `--output-file=${join(folder, file)}`, "--no-header", ...flags], request, folder, options);
    return readFile(join(folder, file), "utf8");
  });
}

/** `uv pip` ignores the indexes, sources and settings of a script, but reads those of a project. Returns the path. */
async function writeRequirements({ cwd, lines, settings }: UvRequest, folder: string): Promise<string> {
  const path = join(folder, settings.script === undefined ? "requirements.txt" : "pyproject.toml");
  const project = { name: "your-script", version: "0", dependencies: lines };
  const text =
    settings.script === undefined
      ? lines.map((line) => withAbsoluteLinks(line, cwd)).join("\n")
      : stringify({ project, tool: { uv: { ...settings.script, workspace: {} } } });
  await writeFile(path, text);
  return path;
}

/** Variables override files, so pip's indexes are passed only if neither the job nor uv's own files name one. */
export function variablesFor({ lines, settings }: UvRequest): NodeJS.ProcessEnv {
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
    /^(?:-f|--find-links)[ =]+["']?(?!["'$]|\w\w+:)(.+?)["']?$/,
    (_, path: string) => `-f ${pathToFileURL(resolve(cwd, path))}`,
  );
