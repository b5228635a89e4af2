import { basename, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { failure } from "../../errors/failure.ts";
import { checkPrivateOption } from "../../private/option.ts";
import { requireNoSecretValue } from "../../requester/plan/input-secrets.ts";
import type { NamedProgram } from "../../requester/plan/program.ts";
import { type ContainerProgram, encodeContainerProgram } from "../../runtimes/container-program.ts";
import { resourcesOf } from "../../runtimes/container-resources.ts";
import { warn } from "../requirements/differences.ts";
import { withLayers } from "./compose.ts";
import { dataLayers } from "./data-layer.ts";
import { scriptsOf } from "./expectations/code.ts";
import { refuseWindowsLineEnds } from "./expectations/line-ends.ts";
import { unmetExpectations } from "./expectations/warnings.ts";
import { gpuToolkitOf } from "./gpu-needs.ts";
import type { LocalImage } from "./image.ts";
import { INIT, withInit } from "./init.ts";
import { modelLayers } from "./models/layers.ts";
import type { ContainerBuildOptions } from "./options.ts";
import { describeImage, publishImage } from "./publish.ts";
import { configOf } from "./read.ts";
import { isRScript } from "./script.ts";
import { ACTIVATED } from "./system-layers.ts";
import { readTargetImage, type TargetedOptions } from "./target.ts";

const invalid = (message: string, hint: string): Error => failure("ARGUMENT_INVALID", message, { hint });

/**
 * Makes a container program of a script, a conda environment or an image. It needs no container engine and uploads nothing: the image
 * is stored when a job is prepared.
 *
 * @param place The script, or what `image: true` or `env: true` stands for. Undefined if those options name it themselves.
 * @throws ConunError `ARGUMENT_INVALID`, `PROGRAM_UNREADABLE`, `FILES_UNREADABLE`, `REQUIREMENTS_UNMET`, `PACKAGE_MISSING`,
 *   `IMAGE_BUILD_FAILED`, `IMAGE_INVALID`, `CACHE_UNWRITABLE`, `SECRET_FOUND`.
 *
 * @example
 * const program = await buildContainerProgram("classify.py", { files: "weights", threads: 4 });
 * const job = await conun.map(program, photos, { pool: "lab" });
 */
export async function buildContainerProgram(
  place: string | undefined,
  options: ContainerBuildOptions = {},
): Promise<Required<NamedProgram>> {
  return buildForTarget(place, options);
}

/** As {@link buildContainerProgram}, with defaults that suit a pool's machines. */
export async function buildForTarget(
  place: string | undefined,
  options: TargetedOptions,
): Promise<Required<NamedProgram>> {
  const { blobKey, command = [], onProgress, signal } = options;
  const resources = resourcesOf(options);
  const path = pathOf(place, options);
  refuseWindowsLineEnds(scriptsOf(options), command);
  requireNoSecretValue(command.join(" "), options, () => "The command");
  const modules: string[] = [];
  const onModules: TargetedOptions["onModules"] = (paths) => {
    modules.push(...paths);
    options.onModules?.(paths);
  };
  const image = await imageOf(path, { ...options, gpus: resources.gpus, onModules });
  for (const text of unmetExpectations(path, options, modules)) warn(options, text);
  const stored = await describeImage(image, { blobKey, onProgress, signal });
  const program = { ...stored, ...(await repeatedSettingsOf(image, options)) };
  return {
    name: basename(resolve(path)),
    bytes: encodeContainerProgram({ ...program, command: commandOf(options), ...resources }),
    async publish(storage, job = {}) {
      const { signal } = job;
      if (checkPrivateOption(job) && blobKey === undefined) {
        const hint = "Build it with `conun.buildContainer(path, { private: true })`.";
        throw invalid("The image of a private job must be encrypted, and this one is not.", hint);
      }
      const published = await publishImage(image, storage, { blobKey: blobKey ?? job.blobKey, onProgress, signal });
      if (blobKey === undefined && job.blobKey !== undefined) return published;
      if (JSON.stringify(published) === JSON.stringify(stored)) return undefined;
      throw failure("IMAGE_INVALID", "The storage gave the image other CIDs than expected.", { hint: "Try again." });
    },
  };
}

/** A command replaces the image's entry point, so it must begin with the image's process 1. */
function commandOf({ command = [], image }: TargetedOptions): string[] {
  if (command.length === 0) return [];
  return image ? [INIT, ...command] : [INIT, ACTIVATED, ...command];
}

/** Plans, workers and retries read these settings from the program, because they do not have the image. */
async function repeatedSettingsOf(
  { config }: LocalImage,
  options: TargetedOptions,
): Promise<Pick<ContainerProgram, "environment" | "gpuToolkit">> {
  const entries = (await configOf(config)).config?.Env ?? [];
  const variables: Record<string, string> = Object.fromEntries(entries.map((one) => one.split(/=(.*)/s, 2)));
  const { CONUN_MODELS } = variables;
  return { environment: CONUN_MODELS ? { CONUN_MODELS } : {}, gpuToolkit: gpuToolkitOf(variables, options) };
}

async function imageOf(path: string, options: TargetedOptions): Promise<LocalImage> {
  if (options.image) return savedImage(path, options);
  refuseBuildOnWindows();
  if (isRScript(path)) return (await import("./r.ts")).buildRImage(path, options);
  if (!options.command?.length) return (await import("./python.ts")).buildPythonImage(path, options);
  const { readEnvironmentFile } = await import("./environment-file.ts");
  const { buildEnvironmentImage } = await import("./environment-image.ts");
  return buildEnvironmentImage(await readEnvironmentFile(path, options), options);
}

/** There, micromamba and uv cannot make Linux's links and commands, or correct the paths in its binaries. */
function refuseBuildOnWindows(): void {
  if (process.platform !== "win32") return;
  throw failure("IMAGE_BUILD_FAILED", "Windows cannot build the Linux image that --native and --env need.", {
    hint: "Run this in WSL, or name a finished image with --image (`image` in code and pipelines).",
  });
}

function checkEnvOptions(place: string | undefined, options: ContainerBuildOptions): void {
  const { command = [], env, native } = options;
  const other = (["image", "base", "requirements"] as const).find((name) => options[name]);
  if (other !== undefined) throw invalid(`\`env\` cannot be used with \`${other}\`.`, "Omit one of them.");
  const hasScript = env !== true && place !== undefined && place !== env;
  if (command.length > 0 ? hasScript || native : !hasScript) {
    const hint = "Give a command (after -- on the command line), or a script with --native.";
    throw invalid("An environment runs either a command or a script.", hint);
  }
  if (!hasScript && options.python !== undefined) {
    throw invalid("`python` applies only to a Python script.", "Put the version in the environment file.");
  }
}

function pathOf(place: string | undefined, options: ContainerBuildOptions): string {
  const { base, command = [], env, image, native } = options;
  if (env) checkEnvOptions(place, options);
  if (image && (native || base !== undefined || (image !== true && place !== undefined && place !== image))) {
    throw invalid(
      "An image runs its own command, not a script.",
      "To run a Python script in it, use --native --base IMAGE.",
    );
  }
  if (!image && !env && command.length > 0)
    throw invalid("A command needs an image.", "Name one with --image, or build one with --env.");
  const path = [image, place, env].find((one) => typeof one === "string");
  if (!path) throw invalid("There is neither a script nor an image.", "Name one of them.");
  return path.startsWith("file:") ? fileURLToPath(path) : path;
}

async function savedImage(path: string, options: TargetedOptions): Promise<LocalImage> {
  const { command = [] } = options;
  const data = await dataLayers(options);
  const image = await readTargetImage(path, options);
  const { config } = await configOf(image.config);
  if ([command, config?.Entrypoint ?? [], config?.Cmd ?? []].flat().length === 0) {
    throw invalid(`The image ${path} has no command.`, "Give one: after -- on the command line, or as `command`.");
  }
  const { layers, variables } = await modelLayers(options);
  const settings = variables.length === 0 ? {} : { Env: [...(config?.Env ?? []), ...variables] };
  return withLayers(await withInit(image), [...layers, ...data], settings);
}
