// Reproduces the packages that a Python caller has installed. python/src/conun/packages.py writes their list.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import { type Declaration, namesIn, type Requirement } from "../requirements/declared.ts";
import type { Site } from "../requirements/uv-install.ts";
import type { Environment } from "./environment.ts";
import { type Identity, identityOf, isSamePackage } from "./identity.ts";
import type { ContainerOptions } from "./options.ts";

const LIST_FILE = "conun-installed.json";
const word = z.string().check(z.regex(/^\w\S*$/));
const packageSchema = z.object({
  name: word,
  version: word,
  /** Its metadata folder on this machine. */
  metadata: z.string(),
  /** Whether tasks cannot do without it. */
  isRequired: z.boolean(),
  /** Of the wheel that it was installed from, if not through an index. */
  url: z.nullish(word),
  /** Its name and version in conda-forge, if it came from there. */
  conda: z.nullish(word),
});
const listSchema = z.object({ packages: z.array(packageSchema), cuda: z.nullish(word) });

export interface InstalledPackage extends z.infer<typeof packageSchema> {
  readonly identity: Identity;
}

export interface JobEnvironment extends Environment {
  /** If nothing was declared: the caller's packages, which the other fields reproduce. */
  readonly installed?: readonly InstalledPackage[];
}

export const INSTALLED_FAILED = {
  code: "REQUIREMENTS_UNMET",
  message: "The packages that are installed here cannot be installed for workers.",
  hint: "Each needs a wheel for Linux on your index; set UV_INDEX for a private one. To use other versions, list the packages in the script's PEP 723 header or in requirements.txt.",
} as const;

/**
 * Undefined unless the declaration is such a list. Nothing is added to a base image.
 *
 * @throws ConunError `REQUIREMENTS_UNMET` if the list is invalid.
 */
export async function readInstalled(
  declaration: Declaration | undefined,
  { base, gpus }: ContainerOptions,
): Promise<JobEnvironment | undefined> {
  if (declaration === undefined || basename(declaration.path) !== LIST_FILE) return undefined;
  const { packages, cuda } = await readFile(declaration.path, "utf8")
    .then((text) => listSchema.parse(JSON.parse(text)))
    .catch((cause: unknown) => {
      throw failure("REQUIREMENTS_UNMET", "The list of installed packages is invalid.", {
        cause,
        hint: INSTALLED_FAILED.hint,
      });
    });
  const installed = await Promise.all(
    packages.map(async (one) => ({ ...one, identity: await identityOf(one.metadata) })),
  );
  const added = base === undefined ? installed : [];
  // Without a CUDA version, conda-forge's builds would leave the GPUs idle.
  const fromConda = gpus && !cuda ? [] : added.filter(({ conda }) => conda);
  return {
    listed: added.filter((one) => !fromConda.includes(one)).map((one) => requirementFor(one, Boolean(gpus))),
    options: [],
    ignored: [],
    folder: undefined,
    requiresPython: undefined,
    conda: fromConda.flatMap(({ conda }) => conda ?? []),
    cuda: gpus && cuda ? cuda : undefined,
    installed,
  };
}

function requirementFor({ name, url, version }: InstalledPackage, hasGpus: boolean): Requirement {
  const isUsable = url && /(any|linux\w+)\.whl/.test(url) && (!url.startsWith("file:") || existsSync(new URL(url)));
  const wanted = hasGpus ? version.replace(/\+cpu$/, "") : version;
  return { name, text: isUsable && wanted === version ? `${name} @ ${url}` : `${name}==${wanted}`, hashes: [] };
}

/** Versions such as 2.9.0+cpu are only on PyTorch's own indexes. */
export const torchFlags = (listed: readonly Requirement[]): string[] =>
  listed
    .flatMap(({ text }) => /^torch==.*\+(cpu|xpu|cu\d+|rocm[\d.]+)$/.exec(text)?.[1] ?? [])
    .map((backend) => `--torch-backend=${backend}`);

/**
 * Installs the requirements, without those optional ones that workers cannot get.
 *
 * @throws ConunError `REQUIREMENTS_UNMET`, also if an index has another package under the name of a needed one.
 */
export async function reproduce(
  installed: readonly InstalledPackage[],
  listed: readonly Requirement[],
  install: (wanted: readonly Requirement[]) => Promise<Site>,
): Promise<Site> {
  const expected = installed.filter(({ name }) => listed.some((one) => one.name === name));
  const attempt = async (wanted: readonly Requirement[]): Promise<Site> => {
    const retryWithout = (suspects: readonly string[], error: Error): Promise<Site> => {
      const optional = wanted.filter(({ name }) => expected.some((one) => one.name === name && !one.isRequired));
      const named = optional.filter(({ name = "" }) => suspects.includes(name));
      // A package that was left out can come back as the dependency of another optional one.
      const hasReturned = expected.some(({ name, isRequired }) => !isRequired && suspects.includes(name));
      const dropped = named.length === 0 && hasReturned ? optional : named;
      if (dropped.length === 0) throw error;
      return attempt(wanted.filter((one) => !dropped.includes(one)));
    };
    const site = await install(wanted).catch((error: Error) => error);
    if (site instanceof Error) {
      // The layer is cached, so a lost connection must not leave a package out.
      const [, report = ""] = site.message.split("No solution found");
      return retryWithout(namesIn(report), site);
    }
    const others = await namesakesIn(site, expected);
    if (others.length === 0) return site;
    const message = `The index has other code than this machine under the same name: ${others.join(", ")}.`;
    return retryWithout(others, failure("REQUIREMENTS_UNMET", message, { hint: INSTALLED_FAILED.hint }));
  };
  return attempt(listed);
}

async function namesakesIn(site: Site, expected: readonly InstalledPackage[]): Promise<string[]> {
  const names: string[] = [];
  for (const { name, version, identity } of expected) {
    const found = site.distributions.get(name);
    if (found === undefined) continue;
    // The GPU build that replaces a CPU build has other files.
    const comparable = version === `${found.version}+cpu` ? { ...identity, tags: "" } : identity;
    if (!isSamePackage(comparable, await identityOf(found.metadata))) names.push(name);
  }
  return names;
}

/** @param versions Of the image's packages, by name. */
export function describeDifferences(
  installed: readonly InstalledPackage[],
  versions: ReadonlyMap<string, string>,
): string | undefined {
  const differences = installed
    .filter(({ name, version }) => versions.get(name) !== version)
    .map(({ name, version }) => `${name} is ${version} here and ${versions.get(name) ?? "missing"} on workers`);
  return differences.length === 0 ? undefined : `results may differ, because ${differences.join(", ")}`;
}
