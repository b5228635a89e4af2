// The layers of a script's PyPI packages.
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { MAX_LAYERS } from "../../runtimes/container-program.ts";
import { hostPython } from "../packages/conda-environment.ts";
import { entriesBelow, type LayerEntries } from "../packages/entries.ts";
import type { Following } from "../packages/progress.ts";
import { runTool } from "../packages/tools.ts";
import { normalized, type Requirement, withoutSecrets } from "../requirements/declared.ts";
import { checkLocalPaths } from "../requirements/differences.ts";
import { withSources } from "../requirements/selection.ts";
import { findUv } from "../requirements/uv.ts";
import { installWithUv, LOCAL_FILES, type Site } from "../requirements/uv-install.ts";
import { hashesOfWheels, keyOf, unpinnedWheels } from "../requirements/uv-key.ts";
import type { UvRequest } from "../requirements/uv-run.ts";
import { choosesTorch, readUvSettings } from "../requirements/uv-settings.ts";
import { satisfies } from "../requirements/versions.ts";
import type { PythonBase } from "./base.ts";
import { compileBytecode } from "./bytecode.ts";
import { TARGETS } from "./conda-install.ts";
import { type Steering, steeringsFor } from "./cuda.ts";
import { INSTALLED_FAILED, type JobEnvironment, reproduce, torchFlags } from "./installed.ts";
import { cachedLayers } from "./layer-cache.ts";
import { byPackage, entriesOfGroup, groupPackages, MAX_PACKAGE_LAYERS } from "./layer-groups.ts";
import { type Layer, textEntry } from "./layers.ts";
import { systemLibrariesOf } from "./system-libraries.ts";

export const SITE = "/opt/site";

/** For system libraries, files, start-up code and the script. */
const UPPER_LAYERS = 4;
const PYTHON_SHEBANG = /^#!(\/bin\/sh\n'''exec' .*\n' '''|.*python.*)\n/;

const DECLARED_FAILED = {
  message: "uv cannot install the script's packages.",
  hint: "Check the connection, the names and the versions. Each package needs a wheel for Linux. Those that conda or the base image provides keep their versions.",
};

const failedFor = ({ cuda }: JobEnvironment): typeof DECLARED_FAILED => ({
  message: `uv cannot install the script's packages for CUDA ${cuda}.`,
  hint: `${DECLARED_FAILED.hint} To run only on machines with newer drivers, set cuda = "13.0" in [tool.conun].`,
});

/** A constraint would take `jax[cuda13]` back to a release that lacks this extra, and so to the CPU. */
const namesBuild = ({ name, text }: Requirement): boolean =>
  /cu(da)?\d\d/.test(text) || (name === "torch" && /[+@]/.test(text));

/** The pip section of an environment file replaces a conda package that does not satisfy it, as with conda. */
function excludes({ text }: Requirement, version: string | undefined): boolean {
  const specifier = text.replace(/^[\w.-]+\s*(\[.*?\])?|;.*/g, "").trim();
  return version !== undefined && specifier !== "" && !satisfies(version, specifier);
}

export interface PypiLayers {
  readonly layers: Layer[];
  /** By name, with those of the base that they need. */
  readonly versions: Readonly<Record<string, string>>;
  /** The libraries that the wheels expect the system to have. */
  readonly libraries: readonly string[];
}

/**
 * Undefined if the base has all that is needed.
 *
 * @throws ConunError `IMAGE_BUILD_FAILED`, `REQUIREMENTS_UNMET`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function pypiLayers(
  environment: JobEnvironment,
  base: PythonBase,
  following: Following,
): Promise<PypiLayers | undefined> {
  const { folder: cwd = process.cwd(), installed, listed, options, uv } = environment;
  const provided = new Map(base.distributions.toReversed().map((one) => [one.name, one]));
  const overriding = environment.file && listed.filter((one) => excludes(one, provided.get(one.name ?? "")?.version));
  // These must not come from the base. The layers are before it on the import path.
  const replaced = (installed ? listed : (overriding ?? withSources(environment))).map(({ name = "" }) => name);
  for (const name of replaced) provided.delete(name);
  if (listed.every(({ text }) => provided.has(normalized(text)))) return undefined;
  const settings = await readUvSettings(uv, cwd);
  const lineOf = ({ name = "", text, hashes }: Requirement): string =>
    [text, ...(provided.has(name) ? [] : hashes)].join(" --hash=");
  const hasOwnChoice = installed || options.length > 0 || choosesTorch(settings) || listed.some(namesBuild);
  const steerings = hasOwnChoice || provided.has("torch") ? [] : steeringsFor(environment.cuda, base.image.platform);
  const requestFor = (wanted: readonly Requirement[], steering: Steering | undefined): UvRequest => ({
    lines: [...options, ...wanted.map(lineOf).sort()],
    constraints: steering?.constraints ?? [],
    provided: [...provided.values()],
    target: [
      `--python-version=${base.version}`,
      `--python-platform=${TARGETS[base.image.platform].machine}-${base.libc}`,
      ...(installed ? torchFlags(wanted) : (steering?.flags ?? [])),
    ],
    settings,
    cwd,
  });

  const maxLayers = Math.min(MAX_PACKAGE_LAYERS, MAX_LAYERS - UPPER_LAYERS - base.image.layers.length);

  async function build(folder: string) {
    checkLocalPaths(listed, "IMAGE_BUILD_FAILED");
    const names = installed ? "the packages" : listed.map(({ name, text }) => name ?? withoutSecrets(text)).join(", ");
    following.onNotice?.(`installing ${names} with uv, once for this machine`);
    const python = await interpreterFor(base.version, following);
    const failed = installed ? INSTALLED_FAILED : steerings.length > 0 ? failedFor(environment) : DECLARED_FAILED;
    const install = async (wanted: readonly Requirement[], [steering, ...others] = steerings): Promise<Site> =>
      installWithUv(requestFor(wanted, steering), await mkdtemp(join(folder, "uv-")), {
        ...following,
        python,
        failed,
        overrides: installed !== undefined,
      }).catch((error: unknown) => {
        if (others.length === 0 || following.signal?.aborted) throw error;
        following.onNotice?.(
          `uv failed with PyTorch's own index; looking for releases for CUDA ${environment.cuda} without it`,
        );
        return install(wanted, others);
      });
    const site = await (installed ? reproduce(installed, listed, install) : install(listed));
    await removeBytecode(site.path);
    if (python !== undefined) await compileBytecode(python, site.path, SITE, following);
    const entries = await entriesOf(site.path, provided);
    const versions = Object.fromEntries([...site.distributions].map(([name, { version }]) => [name, version]));
    const groups = groupPackages(byPackage(entries, await ownersIn(site)), maxLayers);
    return {
      contents: groups.map((group) => ({ entries: entriesOfGroup(group), isPublic: false })),
      facts: { versions, libraries: await systemLibrariesOf(entries), lacksBytecode: python === undefined },
      read: site.read,
    };
  }

  const request = requestFor(listed, steerings[0]);
  // The identities of installed packages already tell their content.
  const hasUnpinned = installed === undefined && unpinnedWheels(request).length > 0;
  const hashes = async (): Promise<string[] | undefined> => {
    const python = await interpreterFor(base.version, following);
    return hashesOfWheels(request, { ...following, python, failed: DECLARED_FAILED });
  };
  const key = {
    request: await keyOf(request, environment, following),
    wheels: hasUnpinned ? await hashes() : undefined,
    installed: installed?.map(({ identity }) => identity),
    maxLayers,
  };
  const recipe = { key, folder: resolve(cwd), name: "the PyPI packages", build };
  let built = await cachedLayers(recipe, following);
  // An earlier job may have done without a package that this one needs.
  const { versions } = built.facts;
  const lacking = installed?.filter(({ name, isRequired }) => isRequired && replaced.includes(name) && !versions[name]);
  if (lacking?.length)
    built = await cachedLayers({ ...recipe, key: [key, lacking.map(({ name }) => name)] }, following);
  if (built.facts.lacksBytecode) {
    following.onNotice?.(
      `warning: tasks start slowly, because there was no Python ${base.version} here to compile the packages. Install it, and delete the folder images of the cache`,
    );
  }
  return { layers: built.layers, ...built.facts };
}

/** With a base image, conda-forge may be out of reach. */
async function interpreterFor(version: string, following: Following): Promise<string | undefined> {
  const fetched = await hostPython(version, following).catch(() => following.signal?.throwIfAborted());
  if (fetched) return fetched;
  const args = ["python", "find", "--no-project", `cpython@${version}`];
  const finding = runTool(await findUv(following), args, { failed: { message: "" } });
  return (await finding.catch(() => undefined))?.trim();
}

/** A wheel that was packed by hand can have the bytecode of earlier sources. */
async function removeBytecode(site: string): Promise<void> {
  const folders = (await readdir(site, { recursive: true })).filter((path) => basename(path) === "__pycache__");
  for (const folder of folders) await rm(join(site, folder), { recursive: true, force: true });
}

/** The distributions' names, by the paths of their files in the image. */
async function ownersIn({ distributions }: Site): Promise<Map<string, string>> {
  const owners = new Map<string, string>();
  for (const [name, { metadata }] of distributions) {
    const record = await readFile(join(metadata, "RECORD"), "utf8").catch(() => "");
    for (const [, path] of record.matchAll(/^"?(.+?)"?,[^,\n]*,\d*$/gm)) owners.set(`${SITE}/${path}`.slice(1), name);
  }
  return owners;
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
