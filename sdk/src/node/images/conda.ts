// A base image with a conda environment.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CONDA_FORGE, hostPython } from "../packages/conda-environment.ts";
import type { Following } from "../packages/progress.ts";
import { withoutSecrets } from "../requirements/declared.ts";
import { warn } from "../requirements/differences.ts";
import { satisfies } from "../requirements/versions.ts";
import { GLIBC, manylinux, type PythonBase } from "./base.ts";
import { compileBytecode } from "./bytecode.ts";
import { describeCaseLosses } from "./case-losses.ts";
import { emptyImage, withLayers } from "./compose.ts";
import { localIndexes, localPackages } from "./conda-channels.ts";
import { installForImage, PREFIX, solverSettings, TARGETS } from "./conda-install.ts";
import { contentsOf, distributionsIn, needsCompiler, packagesIn, pythonOf, variablesIn } from "./conda-prefix.ts";
import type { Environment } from "./environment.ts";
import { listText, requireGlibc, requireListed } from "./explicit-list.ts";
import { DEFAULT_PATH, type ImagePlatform } from "./image.ts";
import { cachedLayers } from "./layer-cache.ts";
import { describeLinkScripts, requireComplete } from "./link-scripts.ts";
import { ACTIVATED_PYTHON, systemLayers, variableLayers } from "./system-layers.ts";

const HEADER_FAILED = {
  message: "micromamba cannot install the packages from conda-forge.",
  hint: "Check the connection, `requires-python`, and the names and versions in [tool.conun]. Without a header or a requirements.txt, native=True asks for the versions that are installed here.",
};

/**
 * Where hosts keep a GPU's driver, besides /usr/lib64. It is mounted at the same path, and NVIDIA's toolkit before 1.18.1 does not
 * tell this image's loader. The image itself has no libraries there.
 */
const driverFolders = (machine: string): string[] => [
  `/usr/lib/${machine}-linux-gnu`,
  `/usr/lib/${machine}-linux-gnu/nvidia/current`,
  "/usr/lib",
];

/**
 * Its `version` is empty if the environment has no Python.
 *
 * @param interpreter Packages that the program needs besides those of the environment.
 * @throws ConunError `IMAGE_BUILD_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function condaBase(
  { conda, cuda, file }: Environment,
  { platform, interpreter }: { readonly platform: ImagePlatform; readonly interpreter: readonly string[] },
  following: Following,
): Promise<PythonBase> {
  const { subdir, machine } = TARGETS[platform];
  const { channels = [CONDA_FORGE], failed = HEADER_FAILED, variables = [] } = file ?? {};
  const specs = [...new Set([...interpreter, ...conda.toSorted()])];
  const explicit = file?.explicit;
  if (file?.explicit) requireListed(file.path, file.explicit, specs);
  const indexes = explicit ? [] : localIndexes([...channels, ...specs], subdir);
  const build = async (folder: string) => {
    const what = file === undefined ? `${specs.join(", ")} from conda-forge` : `the packages of ${file.path}`;
    following.onNotice?.(`installing ${what}, once for this machine`);
    const prefix = join(folder, "env");
    const list = join(folder, "explicit.txt");
    if (explicit) await writeFile(list, await listText(explicit));
    const wanted = explicit ? { specs: [`--file=${list}`] } : { specs, channels };
    await installForImage(prefix, { ...wanted, failed, platform, cuda, inside: PREFIX }, following);
    const packages = await packagesIn(prefix);
    const read = [...indexes, ...(await localPackages(packages))];
    if (file?.explicit) requireGlibc(file.path, packages);
    // Releases have accepted such packages in a script's header.
    if (file !== undefined) await requireComplete(prefix, packages);
    const version = pythonOf(packages) ?? "";
    if (version !== "" && satisfies(version, ">=3.8")) {
      await compileBytecode(await hostPython(version, following), join(prefix, "lib"), `${PREFIX}/lib`, following);
    }
    const contents = await contentsOf(prefix, packages, needsCompiler(specs, packages));
    const facts = {
      version,
      distributions: await distributionsIn(contents, packages),
      variables: await variablesIn(prefix),
      warning: describeLinkScripts(packages),
      caseWarning: describeCaseLosses(packages, contents),
    };
    return { contents, facts, read };
  };
  // Fields that are undefined do not count, so the layers of earlier releases stay valid unless they had local sources.
  const key = {
    platform,
    specs,
    channels: channels.map(withoutSecrets),
    cuda: conda.length > 0 ? cuda : undefined,
    local: indexes,
    isFromFile: file !== undefined,
    explicit: explicit?.map(withoutSecrets),
    settings: await solverSettings(following),
  };
  const { layers, facts } = await cachedLayers({ key, name: "the conda packages", build }, following);
  warn(following, facts.warning);
  warn(following, facts.caseWarning);
  const Env = [
    `PATH=${PREFIX}/bin:${DEFAULT_PATH}`,
    `CONDA_PREFIX=${PREFIX}`,
    "LANG=C.UTF-8",
    `LD_LIBRARY_PATH=${driverFolders(machine).join(":")}`,
    ...facts.variables,
    ...variables,
  ];
  const all = [...(await systemLayers(platform, following)), ...layers, ...(await variableLayers(variables))];
  const image = await withLayers(emptyImage(platform), all, { Env });
  const { version, distributions } = facts;
  return { image, python: ACTIVATED_PYTHON, version, libc: manylinux(GLIBC), distributions, libraries: [] };
}
