/** What makes two programs, or two tasks, the same work. */

import { createHash } from "node:crypto";
import type { LoadedProgram } from "@conun/sdk";
import { identifyingForm } from "@conun/sdk/internal/request";
import { decodeContainerProgram } from "@conun/sdk/runtimes";
import { deriveSeed } from "@conun/sdk/storage";
import type { TaskInput as Task } from "@conun/vm";
import { toJson } from "../../../output/output.ts";
import { estimateOptions, type JobOptions } from "../options.ts";

const DIGEST_CHARACTERS = 22;

export function digestOf(value: unknown, bytes: Uint8Array = new Uint8Array(0)): string {
  return createHash("sha256")
    .update(toJson([value]))
    .update(bytes)
    .digest("base64url")
    .slice(0, DIGEST_CHARACTERS);
}

/** Limits and prices do not count, but threads and GPUs do. So does the kind of verification, because a result must have the guarantee that is asked for. */
export function programIdentity({ id, name, bytes, traits }: LoadedProgram, options: JobOptions): string {
  const { resolver = "proofs", replicas = resolver === "votes" ? 2 : 1, confidence } = estimateOptions(options);
  const guarantee = [options.private === true, resolver, replicas, ...(confidence === undefined ? [] : [confidence])];
  if (traits.isDeterministic) return digestOf([guarantee, id, name]);
  const program = decodeContainerProgram(bytes);
  const { platform, config, layers, command } = program;
  // The GPU toolkit follows from the image.
  const { environment } = identifyingForm({ ...program, gpuToolkit: undefined });
  const image = [config, ...layers].map(({ digest }) => digest);
  return withProcessors(digestOf([guarantee, platform, image, command, environment, traits.mounts ?? []]), bytes);
}

export const withoutProcessors = (identity: string): string => identity.replace(/ .*/, "");

/** An identity with the threads and GPUs of a container program, which may divide its work and its random numbers by them. */
export function withProcessors(identity: string, program: Uint8Array): string {
  const { threads, gpus } = decodeContainerProgram(program);
  return `${withoutProcessors(identity)} ${threads} ${gpus}`;
}

/**
 * Identifies a task wherever it stands among the inputs. The first part covers all that its seed is derived from but its
 * index, and is empty if the task has a seed of its own. The second covers the rest, such as its files.
 */
export function taskKey({ stdin, args = [], seed }: Task, jobSeed: JobOptions["seed"] = 0n): string {
  if (seed !== undefined) return `.${digestOf([seed, args], stdin)}`;
  const stream = digestOf([jobSeed, deriveSeed({ stdin, args }, 0)]);
  return `${stream}.${args[0] === undefined ? "" : digestOf(args[0])}`;
}

/** Equal for tasks that get the same derived seed; undefined if the task has its own. */
export function streamOf(key: string, seedIndex: number): string | undefined {
  return key.startsWith(".") ? undefined : `${key.slice(0, DIGEST_CHARACTERS)} ${seedIndex}`;
}
