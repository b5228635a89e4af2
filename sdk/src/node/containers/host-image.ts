import { readFile } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { HostFailure } from "@conun/vm";
import { createTar } from "nanotar";
import { type LocalImage, MEDIA_TYPES, memoryBlob } from "../images/image.ts";
import { execute, findProgram, hostPlatform } from "./host.ts";
import { imageConfig } from "./layout.ts";

/** A small image that needs no registry: programs of this machine in /bin, with the libraries that they load. */
export async function hostImage(programs: readonly string[]): Promise<LocalImage> {
  const platform = hostPlatform();
  if (platform === undefined) throw new HostFailure("host-broken", "This machine's programs do not run in containers.");
  const sources = new Map<string, string>();
  const libraryFolders = new Set<string>();
  for (const name of programs) {
    const path = findProgram(name);
    if (path === undefined) throw new HostFailure("host-broken", `${name} is not on the search path.`);
    sources.set(`/bin/${basename(name)}`, path);
    // ldd fails for a static program, which needs no libraries.
    const { stdout } = await execute("ldd", [path]).catch(() => ({ stdout: "" }));
    for (const [library] of stdout.matchAll(/\/\S+(?= \(0x)/g)) {
      sources.set(library, library);
      libraryFolders.add(dirname(library));
    }
  }
  const files = await Promise.all(
    [...sources].map(async ([target, source]) => ({ name: target.slice(1), data: await readFile(source) })),
  );
  const layer = memoryBlob(MEDIA_TYPES.tar, createTar(files, { attrs: { mode: "755", uid: 0, gid: 0, mtime: 0 } }));
  const Env = ["PATH=/bin", `LD_LIBRARY_PATH=${[...libraryFolders].join(":")}`];
  return { platform, config: imageConfig([layer.digest], { Env }), layers: [layer] };
}
