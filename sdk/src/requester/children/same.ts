/** What stays the same where tasks of a job are posted again, whoever does it and why. */

import { parseInputRegion } from "@conun/vm";
import type { ParsedInput } from "@conun/vm/internal";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import { isPrivate, taskLimitsOf } from "../../private/spec.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { speedOfPrice } from "../../protocol/speeds.ts";
import type { MapOptions } from "../options.ts";
import type { JobView } from "../types/job-view.ts";

/**
 * Some tasks of a job as they were stored, each with its arguments and its seed: `parseInputRegion` of `@conun/vm` makes an
 * input of a region.
 *
 * @throws StorageError where nobody serves them.
 */
export async function* sameTasks(
  job: Pick<JobView, "inputs">,
  tasks: Iterable<number>,
  signal?: AbortSignal,
): AsyncGenerator<{ readonly index: number; readonly region: Uint8Array }, void, undefined> {
  const stored = await job.inputs({ signal });
  for (const index of tasks) {
    for (const { region } of await stored.tasks(index, index + 1, { signal })) yield { index, region };
  }
}

/** The same tasks, as inputs of another job. */
export async function* sameInputs(
  ...asked: Parameters<typeof sameTasks>
): AsyncGenerator<ParsedInput, void, undefined> {
  for await (const { region } of sameTasks(...asked)) yield parseInputRegion(region);
}

/** The name that a job passes on. A child is worth posting without it. */
export async function sameName(job: Pick<JobView, "manifest">, signal: AbortSignal | undefined): Promise<string> {
  return (await job.manifest({ signal }).catch(() => undefined))?.name ?? "";
}

/**
 * Options with the room, pool, privacy and judges of a job, where they name none. Steps are measured anew, and prices are today's,
 * for the same speed.
 *
 * @param storesFiles `outputs.storesFiles` of the job's manifest. It is passed on unless the options name an output limit.
 */
export function sameSettings(spec: JobSpec, options: MapOptions = {}, storesFiles = false): MapOptions {
  const { limits = {}, price = {}, resolver, replicas = spec.replicas } = options;
  const own = taskLimitsOf(spec);
  const { memoryBytes = Number(own.pages) * WASM_PAGE_BYTES, outputBytes = Number(own.outputBytes) } = limits;
  const pool = options.pool ?? (decodeExtension(spec).pool || undefined);
  const keepsVotes = spec.resolver === NOBODY && resolver === undefined;
  const { stepsPerSecond = speedOfPrice(spec.maxStepPrice) } = price;
  return {
    ...options,
    limits: {
      ...limits,
      memoryBytes,
      outputBytes,
      ...(storesFiles && limits.outputBytes === undefined && { storesFiles }),
    },
    price: { ...price, stepsPerSecond },
    ...(pool !== undefined && { pool }),
    private: isPrivate(spec) || options.private === true,
    ...(keepsVotes && { resolver: "votes", replicas }),
  };
}
