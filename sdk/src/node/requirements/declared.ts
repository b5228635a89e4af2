/** Finds and reads a script's requirements: its PEP 723 header, or a requirements.txt. */
import { existsSync } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { failure } from "../../errors/failure.ts";
import { decodeText, searchableText } from "../../scripts/text.ts";
import type { Following } from "../packages/progress.ts";

export interface Declaration {
  readonly path: string;
  /** The TOML of a script's header. Without it, the file is a requirements file. */
  readonly header?: string;
  /** Whether the file was only found nearby, so that it may describe another environment than the job's. */
  readonly isImplicit: boolean;
}

export interface Requirement {
  /** Normalized. Undefined for a folder or URL that does not tell. */
  readonly name: string | undefined;
  /** As pip reads it, without hashes. */
  readonly text: string;
  /** As `ALGORITHM:HEX`. If there are any, the wheel must have one of them. */
  readonly hashes: readonly string[];
}

export interface Requirements {
  readonly listed: readonly Requirement[];
  /** Lines with options for pip, such as its index. */
  readonly options: readonly string[];
  /** Constraints and overrides. The installer reads them itself, but does not install the engine's packages. */
  readonly constraints?: readonly Requirement[];
  /** A header's [tool.uv]. */
  readonly uv?: Readonly<Record<string, unknown>> | undefined;
  /** What is declared and has no effect. */
  readonly ignored: readonly string[];
}

const HEADER = /^# \/\/\/ script\r?\n((?:#(?: .*)?\r?\n)+)# \/\/\/\r?$/m;
const LOOSE_HEADER = /^# ?\/\/\/ ?script[ \t]*\r?\n(?:#.*\r?\n)*/m;
const HASH = /\s--hash[ =](\S+)/g;
const MAX_NESTING = 20;

export const normalized = (name: string): string => name.toLowerCase().replace(/[-_.]+/g, "-");

/** The words of an installer's report, as names of distributions. */
export const namesIn = (report: string): string[] => report.match(/\w(?:[\w.-]*\w)?/g)?.map(normalized) ?? [];

/** Removes the credentials, and query parameters that look like credentials, from the URLs in a text. */
export const withoutSecrets = (text: string): string =>
  text.replace(/\bhttps?:\/\/[^\s"'`]+/g, (url) =>
    url
      .replace(/\/\/[^/]*@/, "//")
      .replace(/([?&][\w-]*(?:token|key|sig|secret|password|credential|auth)[\w-]*=)[^&#]*/gi, "$1"),
  );

/** Expands variables as pip and uv do in a requirements file. */
export const withVariables = (text: string): string =>
  text.replace(/\$\{(\w+)\}/g, (whole, name: string) => process.env[name] ?? whole);

/**
 * A script as workers get it. Only this machine needs the credentials of the indexes in its header.
 *
 * @throws ConunError `ARGUMENT_INVALID` if it has such credentials and is in a legacy encoding, which rewriting would corrupt.
 */
export function withoutHeaderSecrets(script: Uint8Array, name: string): Uint8Array {
  const [header = ""] = LOOSE_HEADER.exec(searchableText(script)) ?? [];
  if (withoutSecrets(header) === header) return script;
  return new TextEncoder().encode(decodeText(script, name).replace(LOOSE_HEADER, withoutSecrets));
}

export const withoutModuleSecrets = (modules: ReadonlyMap<string, Uint8Array>): Map<string, Uint8Array> =>
  new Map(
    [...modules].map(([path, bytes]) => [path, path.endsWith(".py") ? withoutHeaderSecrets(bytes, path) : bytes]),
  );

/** As `findDeclaration`, with a warning if a script has a header that is not well-formed. */
export async function reviewDeclaration(
  place: string,
  script: string | undefined,
  { onNotice }: Following,
): Promise<Declaration | undefined> {
  const declaration = await findDeclaration(place, script);
  const text = script ?? (place.endsWith(".py") ? await textAt(place).catch(() => "") : "");
  if (declaration?.header === undefined && LOOSE_HEADER.test(text)) {
    onNotice?.(
      `warning: the header of ${place} is ignored. Its first line must be "# /// script" and its last "# ///", without trailing spaces, and each line between them must be "#" or start with "# "`,
    );
  }
  return declaration;
}

/**
 * Finds the Python requirements that a program declares.
 *
 * @param place A script, a folder or a requirements file.
 * @param script The text of the script at that place, if it has been read.
 */
export async function findDeclaration(place: string, script?: string): Promise<Declaration | undefined> {
  const path = resolve(place);
  const found = await stat(path).catch(() => undefined);
  const text = script ?? (found?.isDirectory() ? "" : await textAt(path));
  if (script === undefined && !found?.isDirectory() && !path.endsWith(".py")) return { path, isImplicit: false };
  const header = HEADER.exec(text)?.[1]?.replace(/^# ?/gm, "");
  if (header !== undefined) return { path, header, isImplicit: false };
  const beside = join(found?.isDirectory() ? path : dirname(path), "requirements.txt");
  const isThere = found !== undefined && (await stat(beside).catch(() => undefined))?.isFile() === true;
  return isThere ? { path: beside, isImplicit: true } : undefined;
}

export function requirementOf(line: string): Requirement {
  const text = line.replace(HASH, "").trim();
  const name = /^(\w[\w.-]*)\s*(?:$|[[(<>=!~;@])/.exec(text)?.[1];
  const wheel = /([^/\\@\s-]+)-[^/\\]*\.whl\b/.exec(text)?.[1];
  const either = wheel ?? name;
  return { name: either && normalized(either), text, hashes: [...line.matchAll(HASH)].map(([, hash = ""]) => hash) };
}

/** Reads a requirements file and those that it includes. Editable projects are left out: they have no wheel. */
export async function readRequirements(path: string, depth = 0): Promise<Requirements> {
  if (depth > MAX_NESTING) throw failure("REQUIREMENTS_UNMET", `${path} includes itself.`, { hint: "Fix the file." });
  const text = await textAt(path);
  if (/^(channels|dependencies):/m.test(text)) {
    throw failure("REQUIREMENTS_UNMET", `${path} is a conda environment, not a list of requirements for pip.`, {
      hint: "Give it with --env, and run the script with --native.",
    });
  }
  return parseRequirements(text, dirname(path), depth);
}

/** As {@link readRequirements}. @param folder Where the paths of included files start. */
export async function parseRequirements(content: string, folder: string, depth = 0): Promise<Requirements> {
  const listed: Requirement[] = [];
  const options: string[] = [];
  const ignored: string[] = [];
  const constraints: Requirement[] = [];
  const text = content.replace(/(^|\s)#.*/gm, "").replace(/\\\r?\n/g, " ");
  for (const line of text.split("\n").map((one) => one.trim())) {
    const [, option = "", value = ""] = /^(--[\w-]+|-\w)[ =]*["']?(.*?)["']?$/.exec(line) ?? [];
    const file = localPathOf(withVariables(value), folder);
    // The project's own modules are sent with the script.
    if (["-e", "--editable"].includes(option) && !/^\.\/?(\[.*)?$/.test(value)) ignored.push(line);
    if (line === "" || ["-e", "--editable", "--no-binary", "--require-hashes"].includes(option)) continue;
    if (option === "") listed.push(requirementOf(line));
    else if (file && ["-r", "--requirement"].includes(option)) {
      const included = await readRequirements(file, depth + 1);
      listed.push(...included.listed);
      options.push(...included.options);
      ignored.push(...included.ignored);
      constraints.push(...(included.constraints ?? []));
    } else if (file && ["-c", "--constraint"].includes(option)) {
      options.push(`-c ${JSON.stringify(file)}`);
      const included = await readRequirements(file, depth + 1);
      constraints.push(...included.listed, ...(included.constraints ?? []));
    } else if (file && ["-f", "--find-links"].includes(option) && existsSync(file)) {
      // As with pip, a folder next to the file that names it comes first.
      options.push(`-f ${pathToFileURL(file)}`);
    } else options.push(line);
  }
  return { listed, options, constraints, ignored };
}

function localPathOf(place: string, folder: string): string | undefined {
  if (/^https?:/.test(place)) return undefined;
  return place.startsWith("file:///") ? fileURLToPath(place) : resolve(folder, place);
}

const textAt = (path: string): Promise<string> =>
  readFile(path).then(
    (bytes) => decodeText(bytes, path),
    (cause: unknown) => {
      throw failure("REQUIREMENTS_UNMET", `${path} cannot be read.`, { cause, hint: "Name an existing file." });
    },
  );
