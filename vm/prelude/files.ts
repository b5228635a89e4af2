import { Buffer, bytesOf, type Data } from "./bytes.ts";
import * as system from "./system.ts";

type Options =
  string | { readonly encoding?: string; readonly flag?: string; readonly recursive?: boolean } | undefined;
/** A path, or the number of an open file. */
type File = string | number | URL;

const CREATE = 1;
const EXCLUSIVE = 4;
const TRUNCATE = 8;
const MODES: Readonly<Record<string, system.Mode>> = {
  r: { how: 0, reads: true, writes: false, appends: false },
  "r+": { how: 0, reads: true, writes: true, appends: false },
  w: { how: CREATE | TRUNCATE, reads: false, writes: true, appends: false },
  wx: { how: CREATE | EXCLUSIVE, reads: false, writes: true, appends: false },
  "w+": { how: CREATE | TRUNCATE, reads: true, writes: true, appends: false },
  a: { how: CREATE, reads: false, writes: true, appends: true },
  "a+": { how: CREATE, reads: true, writes: true, appends: true },
};
/** Streams by the paths that scripts know them by. */
const STREAMS: Readonly<Record<string, number>> = { "/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2 };

const encodingOf = (options: Options): string | undefined =>
  typeof options === "string" ? options : options?.encoding;
const pathOf = (path: string | URL): string =>
  String(path).startsWith("file://") ? decodeURIComponent(String(path).slice(7)) : String(path);

export function openSync(path: string | URL, flag = "r"): number {
  const name = pathOf(path);
  const stream = STREAMS[name];
  if (stream !== undefined) return stream;
  const mode = MODES[flag];
  if (!mode) throw new TypeError(`The flag ${flag} is not known: use ${Object.keys(MODES).join(", ")}.`);
  return system.open(name, mode);
}

export function closeSync(fd: number): void {
  if (fd > 2) system.close(fd);
}

/** Runs `use` on an open file; closes it if it was opened here. */
function withFile<T>(file: File, flag: string, use: (fd: number) => T): T {
  if (typeof file === "number") return use(file);
  const fd = openSync(file, flag);
  try {
    return use(fd);
  } finally {
    closeSync(fd);
  }
}

function readAll(fd: number): Buffer {
  const parts: Uint8Array[] = [];
  for (let size = 65_536; ; size = Math.min(2 * size, 2 ** 24)) {
    const part = new Uint8Array(size);
    const length = system.read(fd, part);
    if (length === 0) return Buffer.concat(parts);
    parts.push(part.subarray(0, length));
  }
}

export function readFileSync(file: File, options?: Options): Buffer | string {
  const bytes = withFile(file, "r", readAll);
  const encoding = encodingOf(options);
  return encoding === undefined ? bytes : bytes.toString(encoding);
}

export function writeFileSync(file: File, data: Data, options?: Options): void {
  const flag = (typeof options === "object" ? options.flag : undefined) ?? "w";
  withFile(file, flag, (fd) => system.write(fd, bytesOf(data, encodingOf(options))));
}

export function appendFileSync(file: File, data: Data, options?: Options): void {
  withFile(file, "a", (fd) => system.write(fd, bytesOf(data, encodingOf(options))));
}

export function readSync(
  fd: number,
  into: ArrayBufferView,
  offset = 0,
  length = into.byteLength - offset,
  place?: number,
): number {
  if (typeof place === "number") system.seek(fd, place, 0);
  return system.read(fd, bytesOf(into).subarray(offset, offset + length));
}

/** Of a text the third argument is the place, of bytes it is the first of them. */
export function writeSync(fd: number, data: Data, offset?: number | null, length?: number, place?: number): number {
  const at = typeof data === "string" ? offset : place;
  if (typeof at === "number") system.seek(fd, at, 0);
  const bytes = bytesOf(data);
  const from = typeof data === "string" ? 0 : (offset ?? 0);
  const part = bytes.subarray(from, typeof data === "string" || length === undefined ? undefined : from + length);
  system.write(fd, part);
  return part.length;
}

export function existsSync(path: string | URL): boolean {
  try {
    system.stat(pathOf(path));
    return true;
  } catch {
    return false;
  }
}

export function statSync(path: string | URL): object {
  const { size, isFolder } = system.stat(pathOf(path));
  return { size, isDirectory: () => isFolder, isFile: () => !isFolder, isSymbolicLink: () => false };
}

export function readdirSync(path: string | URL, options?: { readonly withFileTypes?: boolean }): unknown[] {
  const found = system.list(pathOf(path));
  if (!options?.withFileTypes) return found.map(({ name }) => name).sort();
  return found.map(({ name, isFolder }) => ({ name, isDirectory: () => isFolder, isFile: () => !isFolder }));
}

export function mkdirSync(path: string | URL, options?: Options): void {
  const name = pathOf(path);
  if (typeof options !== "object" || !options.recursive) {
    system.makeFolder(name);
    return;
  }
  const parts = name.split("/");
  for (let count = 1; count <= parts.length; count++) {
    const part = parts.slice(0, count).join("/");
    if (part !== "" && !existsSync(part)) system.makeFolder(part);
  }
}

export function rmSync(path: string | URL, options?: { readonly recursive?: boolean; readonly force?: boolean }): void {
  const name = pathOf(path);
  if (options?.force && !existsSync(name)) return;
  if (!system.stat(name).isFolder) {
    system.unlink(name);
    return;
  }
  if (options?.recursive) for (const child of system.list(name)) rmSync(`${name}/${child.name}`, options);
  system.removeFolder(name);
}

export const unlinkSync = (path: string | URL): void => system.unlink(pathOf(path));
export const rmdirSync = (path: string | URL): void => system.removeFolder(pathOf(path));
export const renameSync = (from: string | URL, to: string | URL): void => system.rename(pathOf(from), pathOf(to));
export const truncateSync = (path: string, size = 0): void => withFile(path, "r+", (fd) => system.truncate(fd, size));

/** The same functions as promises. */
export const promises = Object.fromEntries(
  Object.entries({
    readFile: readFileSync,
    writeFile: writeFileSync,
    appendFile: appendFileSync,
    stat: statSync,
    readdir: readdirSync,
    mkdir: mkdirSync,
    rm: rmSync,
    unlink: unlinkSync,
    rename: renameSync,
  }).map(([name, call]) => [name, async (...values: unknown[]) => (call as (...all: unknown[]) => unknown)(...values)]),
);
