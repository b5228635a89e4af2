// The layer of a script's PyPI packages.
import { mkdtemp, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Following } from "../packages/progress.ts";
import { normalized, type Requirement, withoutSecrets } from "../requirements/declared.ts";
import { checkLocalPaths } from "../requirements/differences.ts";
import { withSources } from "../requirements/selection.ts";
import { installWithUv, keyOf, LOCAL_FILES, type Site, type UvRequest } from "../requirements/uv-install.ts";
import { choosesTorch, readUvSettings } from "../requirements/uv-settings.ts";
import type { PythonBase } from "./base.ts";
import { compileBytecode } from "./bytecode.ts";
import { hostPython, machineOf } from "./conda.ts";
import { type Steering, steeringsFor } from "./cuda.ts";
import { INSTALLED_FAILED, type JobEnvironment, reproduce, torchFlags } from "./installed.ts";
import { cachedLayer } from "./layer-cache.ts";
import { entriesBelow, type Layer, type LayerEntries, textEntry } from "./layers.ts";
import { systemLibrariesOf } from "./system-libraries.ts";
import { runTool } from "./tools.ts";
import { findUv } from "./uv.ts";

export const SITE = "/opt/site";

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

export interface PackageLayer {
  readonly layer: Layer;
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
export async function pypiLayer(
  environment: JobEnvironment,
  base: PythonBase,
  following: Following,
): Promise<PackageLayer | undefined> {
  const { folder: cwd = process.cwd(), installed, listed, options, uv } = environment;
  const provided = new Map(base.distributions.toReversed().map((one) => [one.name, one]));
  // These must not come from the base. The layer is before it on the import path.
  const replaced = (installed ? listed : withSources(environment)).map(({ name = "" }) => name);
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
      `--python-platform=${machineOf(base.image.platform)}-${base.libc}`,
      ...(installed ? torchFlags(wanted) : (steering?.flags ?? [])),
    ],
    settings,
    cwd,
  });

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
    if (python !== undefined) await compileBytecode(python, site.path, SITE, following);
    const entries = await entriesOf(site.path, provided);
    const versions = Object.fromEntries([...site.distributions].map(([name, { version }]) => [name, version]));
    return {
      entries,
      facts: { versions, libraries: await systemLibrariesOf(entries), lacksBytecode: python === undefined },
    };
  }

  const key = [await keyOf(requestFor(listed, steerings[0])), installed?.map(({ identity }) => identity)];
  const recipe = { key, name: "the script's packages", build };
  let built = await cachedLayer(recipe, following);
  // An earlier job may have done without a package that this one needs.
  const { versions } = built.facts;
  const lacking = installed?.filter(({ name, isRequired }) => isRequired && replaced.includes(name) && !versions[name]);
  if (lacking?.length) built = await cachedLayer({ ...recipe, key: [key, lacking.map(({ name }) => name)] }, following);
  if (built.facts.lacksBytecode) {
    following.onNotice?.(
      `warning: tasks start slowly, because there was no Python ${base.version} here to compile the packages. Install it, and delete the folder images of the cache`,
    );
  }
  return { layer: built.layer, ...built.facts };
}

/** With a base image, conda-forge may be out of reach. */
async function interpreterFor(version: string, following: Following): Promise<string | undefined> {
  const fetched = await hostPython(version, following).catch(() => following.signal?.throwIfAborted());
  if (fetched) return fetched;
  const args = ["python", "find", "--no-project", `cpython@${version}`];
  const finding = runTool(await findUv(following), args, { failed: { message: "" } });
  return (await finding.catch(() => undefined))?.trim();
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
