// What a lab's server sends when its desktops all need a new image.
import { randomBytes } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { totalSize } from "@conun/sdk/internal";
import { hostImage } from "../../sdk/src/node/containers/host-image.ts";
import { imageConfig, writeLayout } from "../../sdk/src/node/containers/layout.ts";
import { blobPath, type LocalBlob, MEDIA_TYPES, memoryBlob } from "../../sdk/src/node/images/image.ts";
import { packLayer } from "../../sdk/src/node/images/layers.ts";
import { startLab } from "../../test/lib/lab.ts";
import type { Program } from "../../test/lib/process.ts";
import { until } from "../../test/lib/until.ts";
import { numberLines } from "../lab/desktops.ts";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const WORKERS = 8;
const LAYER_MEGABYTES = [80, 40, 20, 10, 5, 2, 1];

/** Writes an image of random bytes, which no transfer can compress, and returns its size. */
async function writeImage(folder: string): Promise<number> {
  const layers: LocalBlob[] = [...(await hostImage(["sleep"])).layers];
  for (const megabytes of LAYER_MEGABYTES) {
    const file = { path: join(folder, "random"), size: megabytes * 1e6 };
    await writeFile(file.path, randomBytes(file.size));
    layers.push(memoryBlob(MEDIA_TYPES.tar, await buffer(packLayer(new Map([[`${megabytes}`, file]])))));
  }
  const digests = layers.map(({ digest }) => digest);
  await writeLayout(folder, "spread", imageConfig(digests, { Env: ["PATH=/bin"] }), layers);
  for (const layer of layers) await writeFile(join(folder, blobPath(layer.digest)), layer.open());
  return totalSize(layers);
}

/** All that a process has written. Storage is reached only through the validator's, so this is an upper bound. */
async function writtenBy({ pid }: Program): Promise<number> {
  return Number(/wchar: (\d+)/.exec(await readFile(`/proc/${pid}/io`, "utf8"))?.[1]);
}

async function loaded(worker: Program, signal: AbortSignal): Promise<void> {
  const isOver = (): boolean => signal.aborted || worker.log.includes("container image is loaded");
  await until("a worker loads the image", isOver, { seconds: 600, context: () => worker.log });
  signal.throwIfAborted();
}

export async function spreadRows({ signal }: BenchContext): Promise<Row[]> {
  await using lab = await startLab();
  signal.addEventListener("abort", () => void lab[Symbol.asyncDispose](), { once: true });
  const invitation = await lab.invite(`desktops --worker --machines ${WORKERS + 1}`);
  const workers = await Promise.all(Array.from({ length: WORKERS }, (_, at) => lab.desktop(`pc${at}`, invitation)));
  const image = lab.computer("image").folder;
  const bytes = await writeImage(image);

  // They wait until the upload is over, so that it is not counted.
  for (const worker of workers) worker.signal("SIGSTOP");
  const line = `conun job map --image ${image} --lines - --yes --no-wait -- sleep 3000`;
  const before = await lab.server
    .run(line, { input: numberLines(32) })
    .then(() => writtenBy(lab.validator))
    .finally(() => workers.map((worker) => worker.signal("SIGCONT")));
  await Promise.all(workers.map((worker) => loaded(worker, signal)));
  const together = await writtenBy(lab.validator);
  await loaded(await lab.desktop("late", invitation), signal);
  const late = ((await writtenBy(lab.validator)) - together) / bytes;
  for (const worker of workers) worker.signal("SIGTERM");

  const note = `${Math.round(bytes / 1e6)} MB; ${late.toFixed(2)} more for a ninth worker that joins later`;
  return [{ name: "image_origin_copies", value: round((together - before) / bytes), unit: "copies", goal: 2, note }];
}
