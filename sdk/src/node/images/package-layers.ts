// The layers between the base and the script, with a warning for each difference from what the job asked for.
import type { PythonImport } from "../../scripts/python-imports.ts";
import { describeExcluded, describeIgnored, warn } from "../requirements/differences.ts";
import { namedBy } from "../requirements/selection.ts";
import type { PythonBase } from "./base.ts";
import { cudaOfPackages } from "./cuda.ts";
import { rocmOfPackages } from "./gpu-needs.ts";
import { describeDifferences, type JobEnvironment } from "./installed.ts";
import type { Layer } from "./layers.ts";
import type { ContainerBuildOptions } from "./options.ts";
import { type PypiLayers, pypiLayers } from "./pypi.ts";
import { libraryLayers } from "./system-layers.ts";

export interface PackageLayers {
  readonly layers: readonly Layer[];
  /** They name the version of CUDA or ROCm that the image's packages were built for. */
  readonly variables: readonly string[];
}

/** @throws ConunError as `pypiLayers`. */
export async function packageLayers(
  environment: JobEnvironment,
  base: PythonBase,
  imports: readonly PythonImport[],
  options: ContainerBuildOptions,
): Promise<PackageLayers> {
  warn(options, describeIgnored(environment));
  if (!options.gpus && takesTorchFromPypi(environment, base)) {
    const fix = environment.file
      ? `pytorch-cpu to the conda packages of ${environment.file.path}`
      : 'conda = ["pytorch-cpu"] to the table [tool.conun] of the script\'s header';
    warn(options, `PyTorch from PyPI brings gigabytes of CUDA libraries. For CPUs, add ${fix}`);
  }
  const packages = await pypiLayers(environment, base, options);
  const inBase = base.distributions.toReversed().map(({ name, version }) => [name, version] as const);
  const versions = new Map([...inBase, ...Object.entries(packages?.versions ?? {})]);
  const imported = namedBy(imports, environment.listed);
  warn(options, describeExcluded(imported, [...versions.keys()], `Python ${base.version} on Linux`));
  warn(options, describeDifferences(environment.installed ?? [], versions));
  const rocm = rocmOfPackages(versions);
  const cuda = cudaOfPackages(versions) ?? (environment.conda.length > 0 ? environment.cuda : undefined);
  if (options.gpus && hasCpuTorch(environment, versions.get("torch"))) {
    warn(options, "the image has PyTorch's build for CPUs, so it cannot use the GPUs that the job pays for");
  }
  return {
    layers: packages === undefined ? [] : await withLibraries(packages, base, options),
    variables: rocm ? [`CONUN_ROCM=${rocm}`] : cuda ? [`CONUN_CUDA=${cuda}`] : [],
  };
}

const hasCpuTorch = ({ conda, cuda }: JobEnvironment, version = ""): boolean =>
  version.endsWith("+cpu") ||
  conda.some((spec) => /^pytorch-cpu\b/.test(spec) || (cuda === undefined && /^pytorch(?![\w-])/.test(spec)));

async function withLibraries(packages: PypiLayers, base: PythonBase, options: ContainerBuildOptions): Promise<Layer[]> {
  const missing = packages.libraries.filter((name) => !base.libraries.includes(name));
  if (missing.length === 0) return packages.layers;
  if (options.base === undefined) return [...packages.layers, ...(await libraryLayers(base.image.platform, options))];
  warn(
    options,
    `the base image lacks ${missing.join(", ")}, which the packages link to. If an import fails, add them to the image, or use a package such as opencv-python-headless`,
  );
  return packages.layers;
}

const takesTorchFromPypi = ({ listed, options, uv }: JobEnvironment, base: PythonBase): boolean =>
  listed.some(({ name, text }) => name === "torch" && !/[+@]/.test(text)) &&
  !base.distributions.some(({ name }) => name === "torch") &&
  options.length === 0 &&
  uv === undefined;
