import { isUtf8 } from "node:buffer";
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants, gunzipSync, gzipSync } from "node:zlib";

/** A file of an archive: where it was, and who could read it. Git keeps neither modes nor empty folders. */
interface Entry {
  readonly path: string;
  readonly mode: number;
  /** Base 64 of a binary file. */
  readonly bytes?: string;
  /** Content of a text file. */
  readonly text?: string;
  /** Target of a symbolic link. A folder has none of these three. */
  readonly link?: string;
}

/** Replaces the archived folder's absolute path in text files, so that it can be unpacked anywhere. */
const FOLDER = "{{archived folder}}";

const COMPRESSION = { params: { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 9 } };

/** Writes a folder, whole, into one compressed file. */
export function pack(folder: string, file: string): void {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true })
    .map((one) => join(one.parentPath, one.name))
    .sort()
    .map((path): Entry => {
      const status = lstatSync(path);
      const entry = { path: path.slice(folder.length + 1).replaceAll("\\", "/"), mode: status.mode & 0o777 };
      if (status.isDirectory()) return entry;
      if (status.isSymbolicLink()) return { ...entry, link: readlinkSync(path) };
      const content = readFileSync(path);
      if (isUtf8(content) && !content.includes(0))
        return { ...entry, text: content.toString().replaceAll(folder, FOLDER) };
      if (content.includes(folder)) throw new Error(`${path} is binary and contains a path of this machine`);
      return { ...entry, bytes: content.toString("base64") };
    });
  writeFileSync(file, compress(JSON.stringify(entries)));
}

/** Puts the folder that a file holds where there is none. */
export function unpack(file: string, folder: string): void {
  for (const { path, mode, bytes, text, link } of JSON.parse(decompress(readFileSync(file))) as Entry[]) {
    const place = join(folder, path);
    if (link !== undefined) {
      symlinkSync(link, place);
      continue;
    }
    const content = bytes === undefined ? text?.replaceAll(FOLDER, () => folder) : Buffer.from(bytes, "base64");
    mkdirSync(content === undefined ? place : dirname(place), { recursive: true });
    if (content !== undefined) writeFileSync(place, content);
    chmodSync(place, mode);
  }
}

/** Saves the result of `anvil_dumpState`. Without anvil's own gzip layer it compresses several times better. */
export function packChain(dump: string, file: string): void {
  writeFileSync(file, compress(gunzipSync(Buffer.from(dump.slice(2), "hex")).toString()));
}

/** The argument for `anvil_loadState`, from a file that holds either a dump or the JSON inside one. */
export function unpackChain(file: string): string {
  const text = decompress(readFileSync(file));
  return text.startsWith("0x") ? text : `0x${gzipSync(text, { level: 1 }).toString("hex")}`;
}

function compress(text: string): Buffer {
  return brotliCompressSync(text, COMPRESSION);
}

function decompress(bytes: Uint8Array): string {
  return brotliDecompressSync(bytes).toString();
}
