import type { BuildOptions } from "../scripts/program.ts";
import type { FilesOptions } from "../upload/places.ts";
import type { ImagePlatform } from "./image.ts";
import type { PublishImageOptions } from "./publish.ts";

/** What makes a program a container program, and what its tasks get. Memory, time and output are limits of the job. */
export interface ContainerOptions
  extends FilesOptions,
    Pick<BuildOptions, "requirements" | "onModules" | "onNotice" | "onProgress"> {
  /** Builds an image from a Python or R script and its requirements. */
  readonly native?: boolean | undefined;
  /** Runs an OCI layout, a `docker save` archive or a registry's `NAME:TAG`. `true` says that the program's path is that image. */
  readonly image?: string | boolean | undefined;
  /**
   * Builds the image from a conda environment.yml, for `command` or for a `native` script. `true` says that the program's path is
   * that file.
   */
  readonly env?: string | boolean | undefined;
  /** What runs in `env`, or in place of the entry point and command of `image`. A task's arguments follow it. */
  readonly command?: readonly string[] | undefined;
  /** With `native`: an image with Python, in place of the base from conda-forge. */
  readonly base?: string | undefined;
  /** With `native`: the Python version, such as "3.13". Default: 3.12 if `requires-python` allows it. */
  readonly python?: string | undefined;
  /**
   * Models on Hugging Face that tasks load by name, as `OWNER/NAME`, `OWNER/NAME@REVISION` or `OWNER/NAME:FILES`. They are added
   * to those of a script's header.
   */
  readonly models?: readonly string[] | undefined;
  /** @internal For a retry: the variable `CONUN_MODELS` of the job's program. */
  readonly earlierModels?: string | undefined;
  /** Default: the only one of a saved image, or else linux/amd64 unless only arm64 machines of the pool fit the job. */
  readonly platform?: ImagePlatform | undefined;
  /** CPU threads of one task. Default 1. */
  readonly threads?: number | undefined;
  /** Processes and threads that one task may have. Default 256, and 16 more for each CPU thread. */
  readonly processes?: number | undefined;
  /** GPUs of one task. Default 0, or 1 with `gpuMemory`. */
  readonly gpus?: number | undefined;
  /** Least bytes of memory of each GPU. */
  readonly gpuMemory?: number | undefined;
  /** Bytes of scratch space of one task. Default 1 GiB. */
  readonly disk?: number | undefined;
  /** Names of folders that workers offer. Tasks read them below /mnt, and run only on workers that have them all. */
  readonly mounts?: readonly string[] | undefined;
}

export interface ContainerBuildOptions extends ContainerOptions, PublishImageOptions {}

const CONTAINER_OPTIONS = [
  "native",
  "image",
  "env",
  "command",
  "base",
  "python",
  "models",
  "platform",
  "threads",
  "processes",
  "gpus",
  "gpuMemory",
  "disk",
  "mounts",
  "files",
  "requirements",
] as const;

/** The names of the container options that are set. */
export const containerOptionsIn = (options: ContainerOptions): string[] =>
  CONTAINER_OPTIONS.filter((name) => options[name] !== undefined && options[name] !== false);

export const withoutContainerOptions = <T extends ContainerOptions>(options: T): T => ({
  ...options,
  excludeFiles: undefined,
  ...Object.fromEntries(CONTAINER_OPTIONS.map((name) => [name, undefined])),
});
