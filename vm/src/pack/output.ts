import { FormatError } from "../errors.ts";
import { decodeName, isInnerPath, printableName } from "../names/encoding.ts";
import { withSafeNames } from "../names/renaming.ts";

/** What a task left: its standard output, and its files below `/out` by their path there. */
export interface TaskFiles {
  readonly stdout: Uint8Array;
  /** In a path, a byte that is not UTF-8 is the lone surrogate U+DC80 to U+DCFF, as in Python. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Folders that hold nothing. */
  readonly folders: readonly string[];
  /** Only on Windows, if it forbids some of the paths: the original of each path that was changed. */
  readonly renamed?: ReadonlyMap<string, string>;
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
  const text = (at: number, length: number): string => decodeName(output.subarray(at, at + length));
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
    if (!isInnerPath(path)) throw damaged(`${shown(path)} is not a valid file name`);
    if (files.has(path) || folders.has(path)) throw damaged(`${shown(name)} is there twice`);
    if (path === name) files.set(path, output.subarray(content, content + size));
    else folders.add(path);
    first = Math.min(first, local);
    at += CENTRAL_BYTES + length;
  }
  const parents = parentsAmong([...files.keys(), ...folders]);
  const clash = [...parents].find((path) => files.has(path));
  if (clash !== undefined) throw damaged(`${shown(clash)} is both a file and a folder`);
  const empty = [...folders].filter((folder) => !parents.has(folder));
  return { stdout: output.subarray(0, first), ...withSafeNames({ files, folders: empty }) };
}

/** As {@link taskFiles}; an output that only looks as if it held files is standard output. */
export function splitOutput(output: Uint8Array): TaskFiles {
  try {
    return taskFiles(output);
  } catch {
    return { stdout: output, files: new Map(), folders: [] };
  }
}

/** The paths below which another one lies. No name has a zero, which sorts first: what a folder holds stands right behind it. */
function parentsAmong(paths: readonly string[]): Set<string> {
  const sorted = paths.map((path) => path.replaceAll("/", "\0")).sort();
  const parents = sorted.filter((path, at) => sorted[at + 1]?.startsWith(`${path}\0`));
  return new Set(parents.map((path) => path.replaceAll("\0", "/")));
}

const shown = (name: string): string => `"${printableName(name.slice(0, 80))}"`;

function damaged(why: string): FormatError {
  return new FormatError("BAD_OUTPUT", `The task's files cannot be read: ${why}.`, "Take the output as it is.");
}
