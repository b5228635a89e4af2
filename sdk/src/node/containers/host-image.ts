import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { HostFailure } from "@conun/vm";
import { createTar } from "nanotar";
import { execute, findProgram, hostPlatform } from "./host.ts";

export const OCI_CONFIG = "application/vnd.oci.image.config.v1+json";
export const OCI_LAYER = "application/vnd.oci.image.layer.v1.tar";
export const OCI_MANIFEST = "application/vnd.oci.image.manifest.v1+json";

export interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

export interface MemoryBlob extends Descriptor {
  readonly bytes: Uint8Array;
}

export const sha256 = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");

export const memoryBlob = (mediaType: string, bytes: Uint8Array): MemoryBlob => ({
  mediaType,
  digest: `sha256:${sha256(bytes)}`,
  size: bytes.length,
  bytes,
});

export const jsonBlob = (mediaType: string, value: unknown): MemoryBlob =>
  memoryBlob(mediaType, Buffer.from(JSON.stringify(value)));

/** The configuration of an image for this machine. */
export function imageConfig(layerIds: readonly string[], config: object): MemoryBlob {
  const [os, architecture] = hostPlatform()?.split("/") ?? [];
  return jsonBlob(OCI_CONFIG, { architecture, os, config, rootfs: { type: "layers", diff_ids: layerIds } });
}

/** A small image that needs no registry: programs of this machine in /bin, with the libraries that they load. */
export async function hostImage(programs: readonly string[]): Promise<{ config: MemoryBlob; layers: MemoryBlob[] }> {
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
  const layer = memoryBlob(OCI_LAYER, createTar(files, { attrs: { mode: "755", uid: 0, gid: 0, mtime: 0 } }));
  const Env = ["PATH=/bin", `LD_LIBRARY_PATH=${[...libraryFolders].join(":")}`];
  return { config: imageConfig([layer.digest], { Env }), layers: [layer] };
}
