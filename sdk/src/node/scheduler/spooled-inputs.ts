// Inputs that can be read only once, and need not fit in memory, are kept in a temporary file for a second reading.
import { createReadStream, createWriteStream } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { pipeline } from "node:stream/promises";
import { deserialize, serialize } from "node:v8";
import { readTask, type TaskInput, type TaskInputs, toTask } from "../../requester/plan/inputs.ts";

/** @param owner Removes the file. @returns A function that gives the inputs anew each time. */
export async function spool(
  inputs: TaskInputs,
  owner: AsyncDisposableStack,
  signal: AbortSignal | undefined,
): Promise<() => TaskInputs> {
  if (Array.isArray(inputs)) return () => inputs;
  const path = join(owner.use(await mkdtempDisposable(join(tmpdir(), "conun-inputs-"))).path, "inputs");
  async function* lines(): AsyncGenerator<string> {
    for await (const input of inputs) {
      const { stdin, args, seed } = await readTask(toTask(input));
      yield `${serialize({ stdin, args, seed }).toString("base64")}\n`;
    }
  }
  await pipeline(lines, createWriteStream(path), { signal });
  return async function* (): AsyncGenerator<TaskInput> {
    await using input = createReadStream(path);
    for await (const line of createInterface({ input })) yield deserialize(Buffer.from(line, "base64"));
  };
}
