/** Decides whether the calls of a scheduled job may share tasks. */

import { readTask, toTask } from "@conun/sdk/internal/request";
import type { TaskInput } from "@conun/vm";
import type { AppendOptions } from "../append.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { type FileOptions, sendsFiles } from "../inputs/sends-files.ts";

export type BundleOptions = FileOptions &
  Pick<AppendOptions, "append"> & { readonly functionFile?: string | undefined };

/** Calls wait in memory, whereas the inputs of other jobs are read as the server stores them. */
const MAX_HELD_BYTES = 128 * 2 ** 20;

/** The job's first calls. Undefined unless it is a Python executor's. Its calls must share their processes anyway. */
export async function callsToBundle(
  inputs: MapInputs,
  program: string,
  options: BundleOptions,
): Promise<TaskInput[] | undefined> {
  const isExecutor = options.append !== undefined && options.functionFile !== undefined;
  const isSmall = inputs.bytes !== undefined && inputs.bytes <= MAX_HELD_BYTES;
  if (!isExecutor || !isSmall || sendsFiles(inputs, options)) return undefined;
  const calls: TaskInput[] = [];
  for await (const input of inputs.read()) calls.push(await readTask(toTask(input, program)));
  return calls;
}
