// The CUDA version of a Python image: which one to ask for, how to get it, and which one it has.
import { cudaObstacle, type Nvidia } from "../../runtimes/cuda.ts";
import type { ImagePlatform } from "./image.ts";

/** PyTorch's builds, newest first. From 12.8 on they leave out cards before Turing, which CUDA 12 itself still supports. */
const TORCH_BUILDS = [
  { cuda: "13.0", leastCapability: 7.5 },
  { cuda: "12.8", leastCapability: 7.5 },
  { cuda: "12.6", leastCapability: 5 },
  { cuda: "11.8", leastCapability: 3.5 },
];
/** Of the newest `torch` on PyPI. */
const PYPI_MAJOR = 13;
/** CUDA's runtime library on PyPI, newest first. */
const RUNTIMES = ["nvidia-cuda-runtime", "nvidia-cuda-runtime-cu12", "nvidia-cuda-runtime-cu11"];

const majorOf = (cuda: string): number => Number.parseInt(cuda, 10);

/** The version that most of these machines support; of several, the newest. */
export function cudaFor(machines: readonly Nvidia[]): string | undefined {
  const counts = TORCH_BUILDS.map(({ cuda, leastCapability }) => {
    const supported = machines.filter((nvidia) => cudaObstacle(cuda, nvidia) === undefined);
    return supported.filter(({ capability = leastCapability }) => capability >= leastCapability).length;
  });
  return TORCH_BUILDS[counts.indexOf(Math.max(1, ...counts))]?.cuda;
}

/** What is added to a call of uv. */
export interface Steering {
  readonly flags: readonly string[];
  readonly constraints: readonly string[];
}

/**
 * Ways to get packages for a CUDA version, to be tried in order. PyTorch's own index has the newest releases; behind a mirror,
 * or for an older release, PyPI may have one. Empty if PyPI's default will do.
 */
export function steeringsFor(cuda: string | undefined, platform: ImagePlatform): Steering[] {
  if (cuda === undefined || majorOf(cuda) >= PYPI_MAJOR) return [];
  const builds = TORCH_BUILDS.map((build) => build.cuda).filter((one) => majorOf(one) === majorOf(cuda));
  const build = builds.find((one) => one.localeCompare(cuda, "en", { numeric: true }) <= 0) ?? builds.at(-1);
  if (build === undefined) return [];
  const constraints = RUNTIMES.map((name) => `${name}<${majorOf(cuda) + 1}`);
  const fromTorch = { flags: [`--torch-backend=cu${build.replace(".", "")}`], constraints };
  // For arm64, PyPI's older releases are for CPUs only.
  return platform === "linux/amd64" ? [fromTorch, { flags: [], constraints }] : [fromTorch];
}

/** The version that installed packages were built for. @param versions By name. */
export function cudaOfPackages(versions: ReadonlyMap<string, string>): string | undefined {
  const ofTorch = /\+cu(\d\d)(\d)/.exec(versions.get("torch") ?? "");
  if (ofTorch !== null) return `${ofTorch[1]}.${ofTorch[2]}`;
  return RUNTIMES.map((name) => /^\d+\.\d+/.exec(versions.get(name) ?? "")?.[0]).find(Boolean);
}
