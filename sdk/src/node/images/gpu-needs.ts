// What an image needs of a GPU, and the check of that inside a task.

import { warn } from "../requirements/differences.ts";
import type { TargetedOptions } from "./target.ts";

const VERSION = /\d+\.\d+/;

/**
 * `CONUN_CUDA` or `CONUN_ROCM`, as an image declares it or as its maker's variables suggest. A job without GPUs gets it too,
 * because its retry may ask for one.
 *
 * @param variables The image's.
 */
export function gpuVariablesOf(
  variables: Readonly<Record<string, string | undefined>>,
  options: TargetedOptions,
): Record<string, string> {
  const { CONUN_CUDA, CONUN_ROCM } = variables;
  if (CONUN_ROCM) return { CONUN_ROCM };
  if (CONUN_CUDA) return { CONUN_CUDA };
  if (CONUN_CUDA === "") return {};
  const { CUDA_VERSION, NVIDIA_REQUIRE_CUDA = "", ROCM_VERSION, ROCM_PATH, PATH = "" } = variables;
  const cuda = VERSION.exec(CUDA_VERSION ?? NVIDIA_REQUIRE_CUDA)?.[0];
  const hasRocm = Boolean(ROCM_VERSION || ROCM_PATH) || PATH.includes("/opt/rocm");
  if (cuda !== undefined && !hasRocm) return { CONUN_CUDA: cuda };
  if (cuda === undefined && hasRocm) return { CONUN_ROCM: VERSION.exec(ROCM_VERSION ?? "")?.[0] ?? "any" };
  const others = options.target?.otherMakers;
  if (others !== undefined && !hasRocm) {
    warn(
      options,
      `the image has no sign of CUDA or ROCm, so tasks may get a GPU of ${others.join(" or ")}, and compute on the CPU if they cannot use it`,
    );
  }
  return {};
}

/** The ROCm version that installed packages were built for. @param versions By name. */
export const rocmOfPackages = (versions: ReadonlyMap<string, string>): string | undefined =>
  /\+rocm(\d+\.\d+)/.exec(versions.get("torch") ?? "")?.[1];

/**
 * Python that ends a task whose GPU is of no use to it, because many scripts would silently fall back to the CPU. Older workers
 * compare neither makers nor versions before they claim. Asking for CUDA's version does not open the card.
 */
export const GPU_CHECK = `def gpu_problem():
    if not any(os.path.exists("/dev/" + name) for name in ("nvidiactl", "kfd", "dri", "dxg")):
        return None
    if os.environ.get("CONUN_ROCM"):
        is_usable = any(os.access("/dev/" + name, os.R_OK | os.W_OK) for name in ("kfd", "dxg"))
        return None if is_usable else "The packages need ROCm, and this task has no AMD GPU that it can open."
    cuda = os.environ.get("CONUN_CUDA", "").split(".")[0]
    if not cuda.isdecimal():
        return None
    import ctypes
    version = ctypes.c_int()
    try:
        ctypes.CDLL("libcuda.so.1").cuDriverGetVersion(ctypes.byref(version))
    except OSError as error:
        return f"The packages need CUDA {cuda}, and NVIDIA's driver cannot be loaded on this worker: {error}."
    if version.value // 1000 < int(cuda):
        return f"The packages need CUDA {cuda}, and this worker's driver supports only CUDA {version.value // 1000}."


def require_usable_gpu():
    problem = gpu_problem()
    if problem:
        print(problem, file=sys.stderr, flush=True)
        os._exit(1)
`;
