// The lower layers of a Python image, and what they contain.
import { posix } from "node:path";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import zlib from "node:zlib";
import { createTarDecoder, type ParsedTarEntry } from "modern-tar";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import type { Following } from "../packages/progress.ts";
import { normalized } from "../requirements/declared.ts";
import {
  type ByteStream,
  DEFAULT_PATH,
  type LocalBlob,
  type LocalImage,
  MAX_JSON_BYTES,
  MEDIA_TYPES,
  verified,
} from "./image.ts";
import { transformed } from "./layers.ts";
import { configOf } from "./read.ts";
import { readRecord, writeRecord } from "./records.ts";
import { OPTIONAL_LIBRARIES } from "./system-libraries.ts";
import { unzstd } from "./zstd.ts";

const distributionSchema = z.object({
  name: z.string(),
  version: z.string(),
  /** The lines of its metadata that define its extras. */
  extras: z.array(z.string()),
});
const factsSchema = z.object({
  /** The command that starts Python. */
  python: z.string(),
  /** Such as "3.12". */
  version: z.string(),
  /** The C library as wheels name it, such as "manylinux_2_28". */
  libc: z.string(),
  distributions: z.array(distributionSchema),
  /** Those of `OPTIONAL_LIBRARIES` that it has. */
  libraries: z.array(z.string()),
});

export type Distribution = z.infer<typeof distributionSchema>;
export type BaseFacts = z.infer<typeof factsSchema>;

export interface PythonBase extends BaseFacts {
  readonly image: LocalImage;
}

export const GLIBC = "2.28";
export const manylinux = (glibc: string): string => `manylinux_${glibc.replace(".", "_")}`;

/** Matches the metadata file of an installed distribution. The first group is the folder on the import path. */
export const METADATA: RegExp = /^(.*\/(?:site|dist)-packages)\/[^/]+\.(?:dist-info\/METADATA|egg-info\/PKG-INFO)$/;
const LIBC = /^(\/usr)?\/lib(64|\/[^/]+)?\/libc(-2\.\d+\.so|\.so\.6)$/;
/** The minor versions of glibc for which uv can choose wheels. */
const GLIBC_TARGETS = [17, 28, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40];
const INTERESTING = /\/(python3\.\d+|libc-2\.\d+\.so|alpine-release)$/;

export function distributionOf(metadata: string): Distribution[] {
  const lines = metadata
    .split(/\r?\n\r?\n/, 1)
    .join()
    .split(/\r?\n/);
  const field = (name: string) =>
    lines
      .find((line) => line.startsWith(`${name}: `))
      ?.slice(name.length + 2)
      .trim();
  const [name = "", version = ""] = [field("Name"), field("Version")];
  if (!/^\w[\w.-]*$/.test(name) || !/^\d[\w.+!]*$/.test(version)) return [];
  const extras = lines.filter((line) => /^(Provides-Extra:|Requires-Dist:.*;.*\bextra\s*==)/.test(line));
  return [{ name: normalized(name), version, extras }];
}

/**
 * Finds the Python of an image, and its packages. The layers are read once for each machine.
 *
 * @throws ConunError `IMAGE_BUILD_FAILED` if it has no Python, `IMAGE_INVALID`.
 */
export async function inspectBase(image: LocalImage, following: Following): Promise<PythonBase> {
  const record = ["base", image.config.digest, image.layers.map(({ digest }) => digest)];
  const known = await readRecord(record, factsSchema);
  if (known !== undefined) return { ...known, image };
  const files = await interestingFiles(image.layers, following);
  const names = [...files.keys()].sort((a, b) => b.localeCompare(a, "en", { numeric: true }));
  const path = (await configOf(image.config)).config?.Env?.findLast((one) => one.startsWith("PATH="))?.slice(5);
  const pythonIn = (folder: string) =>
    names.find((name) => posix.dirname(name) === folder && /python3\.\d+$/.test(name));
  const python = (path ?? DEFAULT_PATH).split(":").map(pythonIn).find(Boolean);
  if (python === undefined) {
    const hint = "Use an image that has a command such as python3.12, or leave out the base.";
    throw failure("IMAGE_BUILD_FAILED", "The base image has no Python 3 on its PATH.", { hint });
  }
  const version = posix.basename(python).slice("python".length);
  const folders = [
    ...["lib", "lib64"].map((lib) => posix.join(python, `../../${lib}/python${version}/site-packages`)),
    ...[`../../local/lib/python${version}`, "../../lib/python3"].map((lib) => posix.join(python, lib, "dist-packages")),
  ];
  const installed = folders.flatMap((folder) => names.filter((name) => METADATA.exec(name)?.[1] === folder));
  const isMusl = files.has("/etc/alpine-release");
  const distributions = installed.flatMap((name) => distributionOf(files.get(name) ?? ""));
  const facts = {
    python,
    version,
    libc: isMusl ? "unknown-linux-musl" : manylinux(glibcOf(files)),
    distributions,
    libraries: names.map((name) => posix.basename(name)).filter((name) => OPTIONAL_LIBRARIES.has(name)),
  };
  await writeRecord(record, facts);
  return { ...facts, image };
}

/** The newest of uv's targets that the image's glibc supports. From 2.34 on, only the file's content tells the version. */
function glibcOf(files: ReadonlyMap<string, string>): string {
  const versions = [...files].map(([name, content]) =>
    LIBC.test(name) ? /(?:libc-|release version )2\.(\d+)/.exec(name + content)?.[1] : undefined,
  );
  const minor = versions.find(Boolean);
  return minor === undefined ? GLIBC : `2.${GLIBC_TARGETS.findLast((one) => one <= Number(minor)) ?? GLIBC_TARGETS[0]}`;
}

/** Interpreters, libraries and metadata in the image's file system, by absolute path. Only metadata and glibc have content. */
async function interestingFiles(layers: readonly LocalBlob[], { onProgress, signal }: Following) {
  const files = new Map<string, string>();
  for (const [index, layer] of layers.entries()) {
    onProgress?.("searching the base image for Python", index / layers.length);
    const added = new Map<string, string>();
    const tar = Readable.toWeb(Readable.from(uncompressed(layer), { objectMode: false })) as ReadableStream<Uint8Array>;
    const entries = tar.pipeThrough(createTarDecoder(), { ...(signal && { signal }) });
    for await (const { header, body } of entries as unknown as AsyncIterable<ParsedTarEntry>) {
      const name = posix.join("/", header.name);
      // A whiteout removes a path of the lower layers, or all that they have in a folder.
      const removed = name.replace(/\/\.wh\.\.wh\.\.opq$/, "").replace(/\/\.wh\.([^/]+)$/, "/$1");
      if (removed !== name) {
        for (const lower of files.keys()) if (`${lower}/`.startsWith(`${removed}/`)) files.delete(lower);
      } else if ((METADATA.test(name) || LIBC.test(name)) && header.size <= MAX_JSON_BYTES) {
        added.set(name, await text(body as unknown as ByteStream));
      } else if (INTERESTING.test(name) || OPTIONAL_LIBRARIES.has(posix.basename(name))) added.set(name, "");
      // Cancelling a body that has arrived whole would make the decoder skip a later one, which then never ends.
      if (!body.locked) for await (const _ of body as unknown as ByteStream);
    }
    for (const [name, content] of added) files.set(name, content);
  }
  return files;
}

function uncompressed(layer: LocalBlob): ByteStream {
  const content = verified(layer.open(), layer);
  if (layer.mediaType === MEDIA_TYPES.tar) return content;
  if (layer.mediaType === MEDIA_TYPES.gzip) return transformed(content, zlib.createGunzip());
  return unzstd(content);
}
