import { createHash } from "node:crypto";
import { appendFileSync, createReadStream } from "node:fs";
import { mkdir, readdir, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { DAY_MS } from "@conun/sdk/internal";
import type { InputsCheckpoint, InputsChunk } from "@conun/sdk/internal/storage";
import { conunPaths } from "@conun/sdk/node";
import type { MapInputs } from "../inputs/inputs.ts";

type Inputs = Pick<MapInputs, "place" | "count" | "chunkTasks" | "stamp">;

/** Milliseconds after which nobody comes back to an upload. */
const FORGOTTEN = 30 * DAY_MS;

/** A chunk of inputs that was stored, and how its inputs were then. */
interface Line extends InputsChunk {
  readonly place: number;
  readonly chunkTasks: number;
  readonly stamp: string;
}

/**
 * Comes back to what an interrupted command has stored of the same inputs, and keeps on this machine what is stored from
 * then on. Inputs that have changed since are stored again.
 *
 * @param program Its file: inputs are stored with the program's name.
 * @param seed That of the job: inputs are stored with their seeds, too.
 */
export async function openCheckpoint(
  inputs: Inputs,
  program: string,
  seed?: bigint | "index",
): Promise<InputsCheckpoint> {
  const path = pathOf(inputs, program);
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await removeForgotten(dirname(path));
  const { chunkTasks } = inputs;
  const stampOf = (place: number) => inputs.stamp(place * chunkTasks, chunkTasks) + (seed ? ` seed ${seed}` : "");
  const stored = new Map<number, InputsChunk>();
  for await (const line of linesOf(path)) {
    const { place, cid, size, root } = line;
    if (line.chunkTasks !== chunkTasks || place * chunkTasks >= inputs.count) continue;
    if (line.stamp === stampOf(place)) stored.set(place, { cid, size, root });
  }
  return {
    chunkTasks,
    stored,
    onChunk: (place, chunk) => {
      const line: Line = { place, chunkTasks, stamp: stampOf(place), ...chunk };
      appendFileSync(path, `${JSON.stringify(line)}\n`, { mode: 0o600 });
    },
  };
}

export async function forgetCheckpoint(inputs: Inputs, program: string): Promise<void> {
  await rm(pathOf(inputs, program), { force: true });
}

function pathOf({ place }: Inputs, program: string): string {
  const source = createHash("sha256").update(JSON.stringify([place, basename(program)]));
  return join(conunPaths().data, "maps", `${source.digest("hex").slice(0, 32)}.jsonl`);
}

/** What a process wrote that may have been killed in the middle of a line. */
async function* linesOf(path: string): AsyncGenerator<Line> {
  const there = await stat(path).catch(() => undefined);
  if (there === undefined) return;
  for await (const text of createInterface({ input: createReadStream(path) })) {
    try {
      yield JSON.parse(text) as Line;
    } catch {
      // a part of a line
    }
  }
}

async function removeForgotten(folder: string): Promise<void> {
  for (const name of (await readdir(folder)).filter((each) => each.endsWith(".jsonl"))) {
    const path = join(folder, name);
    const { mtimeMs = Date.now() } = (await stat(path).catch(() => undefined)) ?? {};
    if (Date.now() - mtimeMs > FORGOTTEN) await rm(path, { force: true });
  }
}
