/** The selected tasks of a map, as the inputs of a job. */

import type { TaskInput } from "@conun/sdk/internal";
import { readTask, toTask } from "@conun/sdk/internal/request";
import { ChunkPlan, deriveSeed } from "@conun/sdk/storage";
import type { Hex } from "@conun/vm";
import { cliError } from "../../../errors.ts";
import { taskOf } from "../inputs/common-arguments.ts";
import { type MapInputs, sizeOf } from "../inputs/inputs.ts";
import type { InputRows } from "../inputs/reading.ts";
import type { JobOptions } from "../options.ts";
import { digestOf, taskKey } from "./identity.ts";
import type { SelectedTask } from "./select.ts";

/**
 * Reading them fails if one differs from its key, because its result would later be reused for other content.
 *
 * @param name The program's name, which a task without arguments gets.
 */
export async function postedInputs(
  all: MapInputs,
  tasks: readonly SelectedTask[],
  name: string,
  jobSeed: JobOptions["seed"],
): Promise<MapInputs> {
  const posted = tasks.filter(({ reused }) => reused === undefined);
  const select = async function* <T>(items: Iterable<T> | AsyncIterable<T>): AsyncGenerator<[T, SelectedTask]> {
    let index = 0;
    for await (const item of items) {
      const task = tasks[index++];
      if (task === undefined) throw changed();
      if (task.reused === undefined) yield [item, task];
    }
    if (index < tasks.length) throw changed();
  };
  const seeds = new Map<SelectedTask, Hex | Uint8Array>();
  const read = async function* (): AsyncGenerator<TaskInput> {
    for await (const [input, task] of select(all.read())) yield await verified(input, task, jobSeed, seeds.get(task));
  };
  const stamp = (first: number, count: number): string =>
    digestOf(posted.slice(first, first + count).map(({ key, seedIndex }) => [key, seedIndex]));
  if (posted.length === tasks.length) return { ...all, read, stamp };

  const plan = new ChunkPlan();
  for await (const [input, task] of select(all.read())) {
    const content = await readTask(toTask(input));
    seeds.set(task, content.seed ?? deriveSeed(content, task.seedIndex, jobSeed));
    plan.add(sizeOf(input, Buffer.byteLength(name) + 1));
  }
  const readRows: InputRows["read"] = async function* (onLine) {
    for await (const [cells] of select(all.rows.read(onLine))) yield cells;
  };
  const files = all.files && posted.flatMap(({ input }) => input ?? []);
  const rows = { ...all.rows, read: readRows };
  return { ...all, read, stamp, files, rows, count: posted.length, chunkTasks: plan.chunkTasks };
}

/** A file is still read only when its turn comes. */
async function verified(
  input: TaskInput,
  { key }: SelectedTask,
  jobSeed: JobOptions["seed"],
  derivedSeed: Hex | Uint8Array | undefined,
): Promise<TaskInput> {
  const task = taskOf(input);
  const { stdin, seed = derivedSeed } = task;
  const check = async (content: typeof stdin): Promise<void> => {
    if (taskKey(await readTask(toTask({ ...task, stdin: content })), jobSeed) !== key) throw changed();
  };
  if (typeof stdin !== "object" || stdin instanceof Uint8Array) {
    await check(stdin);
    return { ...task, seed };
  }
  const arrayBuffer = async (): Promise<ArrayBuffer> => {
    const buffer = await stdin.arrayBuffer();
    await check(new Uint8Array(buffer));
    return buffer;
  };
  return { ...task, seed, stdin: { size: stdin.size, arrayBuffer } };
}

const changed = (): Error =>
  cliError("INPUTS_UNREADABLE", "The inputs changed while they were read.", { hint: "Repeat the command." });
