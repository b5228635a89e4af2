// Which machines run a program that was built for a CUDA version.
import type { ContainerCapacity } from "../pools/profile.ts";

export type Nvidia = NonNullable<ContainerCapacity["nvidia"]>;

/** The least driver and compute capability of each major version, newest first. Minor versions are compatible. */
const RELEASES = [
  { major: 13, driver: 580, capability: 7.5 },
  { major: 12, driver: 525, capability: 5 },
  { major: 11, driver: 450, capability: 3.5 },
];

/** Why a machine cannot use its GPUs for such a program, to follow "has". Undefined if it can, or if either is unknown. */
export function cudaObstacle(cuda: string | undefined, nvidia: Nvidia | undefined): string | undefined {
  const least = RELEASES.find(({ major }) => major <= Number.parseInt(cuda ?? "", 10));
  if (least === undefined || nvidia === undefined) return undefined;
  const needs = `(CUDA ${least.major} needs`;
  if (nvidia.driver < least.driver) return `NVIDIA driver ${nvidia.driver} ${needs} ${least.driver})`;
  const { capability = least.capability } = nvidia;
  // Blackwell cards cannot run the kernels of earlier versions.
  if (capability >= 10 && /^(11|12\.[0-7])\b/.test(cuda ?? "")) return `a GPU that is too new for CUDA ${cuda}`;
  return capability < least.capability ? `compute capability ${capability} ${needs} ${least.capability})` : undefined;
}
