import { execFileSync } from "node:child_process";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Execution } from "@conun/sdk/internal";
import { inputRegion } from "@conun/vm";
import { writeLayout } from "../../../sdk/src/node/containers/layout.ts";
import { blobPath, jsonBlob, MEDIA_TYPES, memoryBlob } from "../../../sdk/src/node/images/image.ts";
import { tarOf } from "../../../sdk/src/node/packages/tar.ts";
import { until } from "../../lib/until.ts";
import { pack } from "./archive.ts";
import type { Release } from "./release.ts";

export interface ImageFacts {
  /** Base 64 of the two container programs of one image. The private one has the keys of its encrypted blobs. */
  readonly programs: Readonly<Record<"public" | "private", string>>;
}

/** A task of `task.c`. Its input is also the key of its checkpoint. */
export const taskOf = (input: string): Execution => ({
  key: input,
  region: inputRegion({ stdin: Buffer.from(input) }),
  limits: { steps: 600_000_000n, pages: 1024, outputBytes: 2 ** 20 },
});

/** Writes an OCI layout whose only file is a C program of this folder, compiled. */
export async function writeImage(folder: string, source: string): Promise<string> {
  const file = join(folder, "task");
  const flags = ["-Os", "-static", "-nostdlib", "-fno-stack-protector", "-s"];
  execFileSync("gcc", [...flags, "-o", file, join(import.meta.dirname, source)]);
  const tar = await tarOf([{ name: "task", data: readFileSync(file) }], 0o755);
  const layer = memoryBlob(MEDIA_TYPES.tar, tar);
  const rootfs = { type: "layers", diff_ids: [layer.digest] };
  const config = jsonBlob(MEDIA_TYPES.config, {
    os: "linux",
    architecture: "amd64",
    config: { Cmd: ["/task"] },
    rootfs,
  });
  const layout = join(folder, "layout");
  await writeLayout(layout, "task", config, [layer]);
  writeFileSync(join(layout, blobPath(layer.digest)), tar);
  return layout;
}

/**
 * Records a storage node with an image, plain and encrypted, and a worker's image store with both and with the checkpoint of an
 * interrupted task. Needs gcc and Podman, on x64.
 */
export async function recordImages(release: Release, folder: string, out: string): Promise<void> {
  const { buildContainerProgram, ContainerRuntime } =
    await release.module<typeof import("@conun/sdk/node")>("sdk/src/node/index.ts");
  const { HeliaStorage } = await release.module<typeof import("@conun/storage-node")>("storage-node/src/index.ts");
  const image = await writeImage(folder, "task.c");
  const kept = join(folder, "kept");
  await using stack = new AsyncDisposableStack();
  const storage = stack.adopt(new HeliaStorage({ dataDir: join(kept, "storage"), listen: [] }), (one) => one.stop());
  await storage.start();
  const runtime = stack.adopt(await ContainerRuntime.open({ directory: join(kept, "containers") }), (one) =>
    one.close(),
  );

  const programs: Record<string, string> = {};
  const blobKey = (digest: string) => `0x${digest.slice(-64)}` as const;
  for (const [name, options] of Object.entries({ public: {}, private: { blobKey } })) {
    const { bytes, publish } = await buildContainerProgram(undefined, { image, ...options });
    await publish(storage);
    programs[name] = Buffer.from(bytes).toString("base64");
    const executable = stack.use(await runtime.load(bytes, { storage }));
    // Closing the runtime interrupts it.
    executable.run(taskOf(`wait ${name}`)).catch(() => undefined);
  }
  const saved = (): string[] => globSync(join(kept, "containers/checkpoints/*/state"));
  await until("both tasks have saved", () => saved().filter((file) => readFileSync(file).length > 0).length === 2);
  await stack.disposeAsync();

  pack(kept, join(out, "images.br"));
  writeFileSync(join(out, "images.json"), `${JSON.stringify({ programs }, undefined, 2)}\n`);
}
