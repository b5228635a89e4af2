// The library is loaded on demand: most runs open no archive.
import { promisify } from "node:util";
import { gunzip } from "node:zlib";

/** The regular files of a `.tar.gz`, by path. Neither their paths nor their sizes are checked. */
export async function unpackTarGzip(archive: Uint8Array): Promise<Map<string, Uint8Array>> {
  const { unpackTar } = await import("modern-tar");
  const entries = await unpackTar(await promisify(gunzip)(archive));
  return new Map(entries.flatMap(({ header, data }) => (data === undefined ? [] : [[header.name, data] as const])));
}

/** An uncompressed tar archive without times or owners: the same files give the same bytes. */
export async function tarOf(
  files: readonly { readonly name: string; readonly data: Uint8Array | string }[],
  mode = 0o644,
): Promise<Uint8Array> {
  const { packTar } = await import("modern-tar");
  const mtime = new Date(0);
  return packTar(
    files.map(({ name, data }) => ({ header: { name, size: Buffer.byteLength(data), mode, mtime }, body: data })),
  );
}
