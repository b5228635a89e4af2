// Fetches pure-Python packages for the sandbox. Only pip can resolve for WASI, and only uv follows uv's settings.
import { readFile } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { ENGINES } from "../../scripts/engines.ts";
import { entriesBelow } from "../packages/entries.ts";
import { withFolder } from "../packages/folders.ts";
import { pipSourceSettings } from "../packages/mirrors.ts";
import type { Following } from "../packages/progress.ts";
import type { Requirement, Requirements } from "./declared.ts";
import { checkLocalPaths, hasMissingPath, warn } from "./differences.ts";
import { distributionOf, interpreter, resolveWheels } from "./pip.ts";
import { conflictHint, PROVIDED } from "./provided.ts";
import { isProvided, withSources } from "./selection.ts";
import { installWithUv, LOCAL_FILES, unusedPipSettings } from "./uv-install.ts";
import type { UvRequest } from "./uv-run.ts";
import { hasAmbientIndex, readUvSettings } from "./uv-settings.ts";
import { fileChecker, unpackWheels } from "./wheels.ts";

export interface Fetched {
  /** By their paths below a folder on the import path. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Of the distributions in `files`, by name. */
  readonly versions: ReadonlyMap<string, string>;
  /** The engine's distributions that they need. */
  readonly provided: readonly string[];
}

export const NOTHING: Fetched = { files: new Map(), versions: new Map(), provided: [] };

/** uv's nearest platform. No compiled wheel exists for it with the engine's Python, so uv takes the pure ones. */
const UV_TARGET = [`--python-version=${ENGINES.python.version}`, "--python-platform=wasm32-pyodide2024"];

export const isUnmet = (error: unknown): error is ConunError =>
  error instanceof ConunError && error.code === "REQUIREMENTS_UNMET";

/**
 * Fetches some of the requirements in a file. The others still decide the versions and sources of dependencies.
 *
 * @throws ConunError `REQUIREMENTS_UNMET`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function fetchPackages(
  chosen: readonly Requirement[],
  requirements: Requirements,
  source: string,
  following: Following,
): Promise<Fetched> {
  checkLocalPaths(chosen, "REQUIREMENTS_UNMET");
  const { listed, options, uv } = requirements;
  const cwd = dirname(source);
  const others = listed.filter(
    (one) => one.name !== undefined && !chosen.includes(one) && !isProvided(one) && !hasMissingPath(one),
  );
  const settings = await readUvSettings(uv, cwd);
  const ofPip = pipSourceSettings();
  if (uv !== undefined || (hasAmbientIndex(settings) && ofPip.length === 0)) {
    const withHashes = (line: string, one: Requirement): string =>
      [line, ...(isProvided(one) ? [] : one.hashes)].join(" --hash=");
    const lines = [...options, ...chosen.map((one) => withHashes(one.text, one))];
    const constraints = others.map((one) => withHashes(constraintOf(one, cwd), one));
    const provided = [...PROVIDED].map(([name, version]) => ({ name, version }));
    const fetched = await fetchWithUv(
      { lines, constraints, provided, target: UV_TARGET, settings, cwd },
      source,
      following,
    );
    // uv applies a source only to a direct requirement.
    const indirect = withSources(requirements).filter(
      (one) => others.includes(one) && fetched.versions.has(one.name ?? ""),
    );
    return indirect.length === 0 ? fetched : fetchPackages([...chosen, ...indirect], requirements, source, following);
  }
  if (hasAmbientIndex(settings)) {
    warn(
      following,
      `uv's indexes are not used, because pip has the setting ${ofPip.join(", ")}. To use them, add [tool.uv] to the header`,
    );
  }
  const lines = [...options, ...chosen.map(({ text }) => text)];
  const constraints = others.map((one) => constraintOf(one, cwd));
  const { wheels, provided } = await resolveWheels({ lines, constraints, cwd, source }, following.signal);
  const versions = new Map([...wheels.keys()].map((wheel) => [distributionOf(wheel), wheel.split("-")[1] as string]));
  return { files: await unpackWheels(wheels, listed), versions, provided };
}

/** A constraint starts with a name, and has no extras. */
function constraintOf({ name, text }: Requirement, cwd: string): string {
  const plain = text.replace(/\[[\w\s,.-]*\]/, "");
  const [, place, rest] = /^(?:[\w.-]+\s*@\s*)?([^;]+\.whl[^\s;]*)(.*)/.exec(plain) ?? [];
  if (place === undefined) return plain;
  return `${name} @ ${/^\w\w+:/.test(place) ? place : pathToFileURL(resolve(cwd, place))} ${rest}`;
}

function fetchWithUv(request: UvRequest, source: string, following: Following): Promise<Fetched> {
  const unused = unusedPipSettings(request);
  if (unused.length > 0) warn(following, `uv fetches the packages, without pip's setting ${unused.join(", ")}`);
  const message = `The requirements in ${source} cannot be met on workers.`;
  const options = { ...following, python: interpreter(), failed: { code: "REQUIREMENTS_UNMET", message } } as const;
  return withFolder(async (folder) => {
    const site = await installWithUv(request, folder, options).catch((error: unknown) => {
      if (!isUnmet(error) || !error.message.includes("No solution found")) throw error;
      throw failure("REQUIREMENTS_UNMET", error.message, conflictHint(error.message.slice(message.length)));
    });
    const isUnused = (name: string): boolean =>
      LOCAL_FILES.test(name) ||
      /^bin$|\.dist-info\/RECORD$/.test(name) ||
      (name.endsWith(".dist-info") && PROVIDED.has(distributionOf(name)));
    const check = fileChecker();
    const files = new Map<string, Uint8Array>();
    for (const [name, entry] of await entriesBelow(site.path, isUnused)) {
      if (!("path" in entry)) continue;
      check("A package", name, entry.size);
      files.set(name, await readFile(entry.path));
    }
    const packed = [...site.distributions].filter(([name]) => !PROVIDED.has(name));
    return {
      files,
      versions: new Map(packed.map(([name, { version }]) => [name, version])),
      provided: [...site.distributions.keys()].filter((name) => PROVIDED.has(name)),
    };
  });
}
