import { FormatError } from "../errors.ts";

/** What a task left: its standard output, and its files below `/out` by their path there. */
export interface TaskFiles {
  readonly stdout: Uint8Array;
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Folders that hold nothing. */
  readonly folders: readonly string[];
}

const END = 0x06054b50;
const END_BYTES = 22;
/** The comment by which `assembly/files/archive.ts` marks its archives. */
const MARK = "/out";
const CENTRAL = 0x02014b50;
const CENTRAL_BYTES = 46;
const LOCAL = 0x04034b50;
const LOCAL_BYTES = 30;
const STORED = 0;

/**
 * Takes the output of a packed program apart. Of other programs, and of those that left no files, all is standard output.
 *
 * @throws FormatError If it claims to hold files and does not: a worker changed it, or the program wrote the mark itself.
 */
export function taskFiles(output: Uint8Array): TaskFiles {
  const end = output.length - END_BYTES - MARK.length;
  const view = new DataView(output.buffer, output.byteOffset, output.byteLength);
  const text = (at: number, length: number): string => new TextDecoder().decode(output.subarray(at, at + length));
  if (end < 0 || view.getUint32(end, true) !== END || text(end + END_BYTES, MARK.length) !== MARK) {
    return { stdout: output, files: new Map(), folders: [] };
  }
  const files = new Map<string, Uint8Array>();
  const folders = new Set<string>();
  let at = view.getUint32(end + 16, true);
  let first = at;
  for (let left = view.getUint16(end + 10, true); left > 0; left--) {
    if (at + CENTRAL_BYTES > end || view.getUint32(at, true) !== CENTRAL) throw damaged("its list of files is cut");
    const size = view.getUint32(at + 24, true);
    const length = view.getUint16(at + 28, true);
    const local = view.getUint32(at + 42, true);
    const name = text(at + CENTRAL_BYTES, length);
    const content = local + LOCAL_BYTES + length;
    if (content + size > end || view.getUint32(local, true) !== LOCAL) throw damaged(`${shown(name)} is cut`);
    if (view.getUint16(at + 10, true) !== STORED) throw damaged(`${shown(name)} is compressed`);
    const path = name.endsWith("/") ? name.slice(0, -1) : name;
    checkPath(path);
    if (files.has(path) || folders.has(path)) throw damaged(`${shown(name)} is there twice`);
    if (path === name) files.set(path, output.subarray(content, content + size));
    else folders.add(path);
    first = Math.min(first, local);
    at += CENTRAL_BYTES + length;
  }
  return { stdout: output.subarray(0, first), files, folders: emptyOnes(folders, files.keys()) };
}

/** As {@link taskFiles}; an output that only looks as if it held files is standard output. */
export function splitOutput(output: Uint8Array): TaskFiles {
  try {
    return taskFiles(output);
  } catch {
    return { stdout: output, files: new Map(), folders: [] };
  }
}

/** The folders that hold nothing. No name has a zero, which sorts first: what a folder holds stands right behind it. */
function emptyOnes(folders: ReadonlySet<string>, files: Iterable<string>): string[] {
  const sortable = (path: string): string => path.replaceAll("/", "\0");
  const sorted = [...files, ...folders].map(sortable).sort();
  const full = new Set(sorted.filter((path, at) => sorted[at + 1]?.startsWith(`${path}\0`)));
  return [...folders].filter((folder) => !full.has(sortable(folder)));
}

/** Refuses names that would lead out of the folder into which files are written, on any system. */
function checkPath(path: string): void {
  const names = path.split("/");
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what no file may be called
  const isBad = names.some((name) => name === "" || name === "." || name === ".." || /[\\:\u0000-\u001f]/.test(name));
  if (isBad) throw damaged(`${shown(path)} is not a valid file name`);
}

const shown = (name: string): string => JSON.stringify(name.slice(0, 80));

function damaged(why: string): FormatError {
  return new FormatError("BAD_OUTPUT", `The task's files cannot be read: ${why}.`, "Take the output as it is.");
}
