import { basename } from "node:path";
import type { TaskInputs } from "@conun/sdk";
import type { TaskInput } from "@conun/sdk/internal";
import type { FileTask } from "@conun/sdk/internal/node";

export const taskOf = (input: TaskInput): FileTask =>
  typeof input === "string" || input instanceof Uint8Array || "arrayBuffer" in input ? { stdin: input } : input;

/** Inputs that all have these arguments, before their own. @param program Its file, whose name tasks have first. */
export async function* withArguments(
  inputs: TaskInputs,
  program: string,
  common: readonly string[],
): AsyncGenerator<TaskInput> {
  for await (const input of inputs) {
    const task = taskOf(input);
    const [name = basename(program), ...own] = task.args ?? [];
    yield { ...task, args: [name, ...common, ...own] };
  }
}
