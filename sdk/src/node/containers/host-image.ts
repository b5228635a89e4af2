import { stat } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { HostFailure } from "@conun/vm";
import { packTar } from "modern-tar";
import { type LocalImage, MEDIA_TYPES, memoryBlob } from "../images/image.ts";
import { packLayer } from "../images/layers.ts";
import type { LayerEntries } from "../packages/entries.ts";
import { execute, findProgram, hostPlatform } from "./host.ts";
import { imageConfig } from "./layout.ts";

const TAR_HEADER_BYTES = 512;

/** The tar entry of an empty file that is not root's. Most images have such files, and not every account can import them. */
async function foreignFile(): Promise<Uint8Array> {
  const header = { name: ".foreign", size: 0, uid: 42, gid: 42, mode: 0o644, mtime: new Date(0) };
  return (await packTar([{ header }])).subarray(0, TAR_HEADER_BYTES);
}

/** A small image that needs no registry: programs of this machine in /bin, with the libraries that they load. */
export async function hostImage(programs: readonly string[]): Promise<LocalImage> {
  const platform = hostPlatform();
  if (platform === undefined) throw new HostFailure("host-broken", "This machine's programs do not run in containers.");
  const entries: LayerEntries = new Map();
  const add = async (target: string, path: string) =>
    entries.set(target.slice(1), { path, size: (await stat(path)).size });
  const libraryFolders = new Set<string>();
  for (const name of programs) {
    const path = findProgram(name);
    if (path === undefined) throw new HostFailure("host-broken", `${name} is not on the search path.`);
    await add(`/bin/${basename(name)}`, path);
    // ldd fails for a static program, which needs no libraries.
    const { stdout } = await execute("ldd", [path]).catch(() => ({ stdout: "" }));
    for (const [library] of stdout.matchAll(/\/\S+(?= \(0x)/g)) {
      await add(resolve(library), library);
      libraryFolders.add(dirname(resolve(library)));
    }
  }
  const layer = memoryBlob(MEDIA_TYPES.tar, Buffer.concat([await foreignFile(), await buffer(packLayer(entries))]));
  const Env = ["PATH=/bin", `LD_LIBRARY_PATH=${[...libraryFolders].join(":")}`];
  return { platform, config: imageConfig([layer.digest], { Env }), layers: [layer] };
}
