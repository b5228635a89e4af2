import { findPool, type LoadedProgram } from "@conun/sdk";
import { featuresOf, inBytes } from "@conun/sdk/internal/request";
import type { BuildOptions, Conun } from "@conun/sdk/node";
import { decodeContainerProgram, withResources } from "@conun/sdk/runtimes";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { doing } from "../../../output/activity.ts";
import { loadOnce } from "../../../resident.ts";
import { following } from "../../program/following.ts";
import { modulesNote, programAt, type SourceOptions } from "../../program/source.ts";
import { uploadOptionsOf } from "../../program/upload-options.ts";
import type { JobOptions } from "../options.ts";
import { mountsOf } from "../placeholders/command.ts";
import { OldIndexes } from "../placeholders/indexes.ts";
import { loadTold } from "../plan/preparing.ts";
import type { ContainerOptions } from "./options.ts";

type Options = JobOptions & SourceOptions & ContainerOptions;

/**
 * Prepares the program of a job as far as that needs no network, and returns the function that loads it. Nothing is uploaded.
 * An image is built only once its pool is known to exist.
 */
export async function jobProgram(
  context: Context,
  place: string,
  options: Options,
  onModules?: BuildOptions["onModules"],
): Promise<(conun: Conun) => Promise<LoadedProgram>> {
  const wasm = featuresOf(options).container ? undefined : await programAt(context, place, options, onModules);
  return async (conun) => {
    const { pool } = options;
    if (pool !== undefined) await findPool(conun.client, { pool, signal: context.signal });
    if (wasm !== undefined) return loadOnce(wasm, () => loadTold(context, conun, wasm));
    return conun.load(await buildContainer(context, conun, place, options, onModules), context.signal);
  };
}

/** The program of an earlier job, with the resources that the options name. Checked options name some only for a container. */
export function withAskedResources(program: Uint8Array, options: ContainerOptions): Uint8Array {
  if (options.platform !== undefined && options.platform !== decodeContainerProgram(program).platform) {
    throw cliError("USAGE", `The job's image is not for ${options.platform}.`, {
      hint: "Name the script with --native, or another image with --image.",
    });
  }
  const resources = resourcesOf(options);
  return Object.values(resources).every((one) => one === undefined) ? program : withResources(program, resources);
}

function resourcesOf(options: ContainerOptions): Parameters<typeof withResources>[1] {
  const { threads, processes, gpus, gpuMemory, disk } = options;
  const mounts = mountsOf(options);
  return {
    threads,
    processes,
    gpus,
    gpuMemory: inBytes(gpuMemory),
    disk: inBytes(disk),
    ...(mounts.length > 0 && { mounts }),
  };
}

async function buildContainer(
  context: Context,
  conun: Conun,
  place: string,
  options: Options,
  onModules: BuildOptions["onModules"],
): ReturnType<Conun["buildContainer"]> {
  const { native, image, env, command, base, python, requirements } = options;
  using shown = following(context);
  const indexes = new OldIndexes();
  indexes.add([options.files ?? []].flat());
  for (const warning of indexes.warnings()) shown.onNotice?.(`warning: ${warning}`);
  const built = await doing(context.out, image === undefined ? "building the image" : "reading the image", false, () =>
    conun.buildContainer(native ? place : undefined, {
      ...{ ...shown, native, image, env, command, base, python, requirements, ...resourcesOf(options) },
      ...uploadOptionsOf(options),
      models: options.models?.split(","),
      earlierModels: options.earlierModels,
      private: options.private,
      platform: options.platform,
      pool: options.pool,
      limits: { memoryBytes: inBytes(options.memory) },
      onModules: (paths) => {
        onModules?.(paths);
        context.out.note(modulesNote(place, paths), "status");
      },
    }),
  );
  return {
    ...built,
    publish: async (...args) => {
      using _ = shown;
      return (await built.publish?.(...args)) ?? undefined;
    },
  };
}
