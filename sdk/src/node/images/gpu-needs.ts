// What an image needs of a GPU, and the check of that inside a task.

import type { ContainerProgram } from "../../runtimes/container-program.ts";
import { warn } from "../requirements/differences.ts";
import type { TargetedOptions } from "./target.ts";

const VERSION = /\d+\.\d+/;

/**
 * The toolkit that an image declares with `CONUN_CUDA` or `CONUN_ROCM`, or that its maker's variables suggest.
 *
 * @param variables The image's.
 */
export function gpuToolkitOf(
  variables: Readonly<Record<string, string | undefined>>,
  options: TargetedOptions,
): ContainerProgram["gpuToolkit"] {
  const { CONUN_CUDA, CONUN_ROCM } = variables;
  if (CONUN_ROCM) return { name: "rocm", version: CONUN_ROCM };
  if (CONUN_CUDA) return { name: "cuda", version: CONUN_CUDA };
  if (CONUN_CUDA === "") return undefined;
  const { CUDA_VERSION, NVIDIA_REQUIRE_CUDA = "", ROCM_VERSION, ROCM_PATH, PATH = "" } = variables;
  const cuda = VERSION.exec(CUDA_VERSION ?? NVIDIA_REQUIRE_CUDA)?.[0];
  const hasRocm = Boolean(ROCM_VERSION || ROCM_PATH) || PATH.includes("/opt/rocm");
  if (cuda !== undefined && !hasRocm) return { name: "cuda", version: cuda };
  if (cuda === undefined && hasRocm) return { name: "rocm", version: VERSION.exec(ROCM_VERSION ?? "")?.[0] ?? "any" };
  const others = options.target?.otherMakers;
  if (others !== undefined && !hasRocm) {
    warn(
      options,
      `the image has no sign of CUDA or ROCm, so tasks may get a GPU of ${others.join(" or ")}, and compute on the CPU if they cannot use it`,
    );
  }
  return undefined;
}

/** The ROCm version that installed packages were built for. @param versions By name. */
export const rocmOfPackages = (versions: ReadonlyMap<string, string>): string | undefined =>
  /\+rocm(\d+\.\d+)/.exec(versions.get("torch") ?? "")?.[1];

/**
 * Python that ends a task whose GPU is of no use to it, because many scripts would silently fall back to the CPU. A driver
 * can break after its worker has offered the card. Asking for CUDA's version does not open the card.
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
