// Runs a program as its author would: as an ordinary user, in a real folder.
import { spawnSync } from "node:child_process";
import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative } from "node:path";
import type { Files } from "../cases.ts";

export interface Result {
  /** The exit code as a shell reports it, or the name of the limit that ended the task. */
  readonly exit: number | string;
  readonly stdout: string;
  /** What was made or changed. */
  readonly files: Files;
}

export interface Run {
  readonly result: Result;
  /** Standard error, and the notices of the build. */
  readonly messages: string;
}

/** Root may write everywhere and restores owners from archives, so it gives up its identity. */
const AS_USER = process.getuid?.() === 0 ? ["unshare", "--map-user=65534", "--map-group=65534"] : [];
/** Node would connect the streams to sockets, which /dev/stdout cannot open. */
const WITH_PIPES = ["bash", "-o", "pipefail", "-c", '{ "$@" <"$0" 2>&1 >&3 3>&- | cat >&2; } 3>&1 | cat'];

export const bytesAsText = (bytes: Uint8Array): string => Buffer.from(bytes).toString("latin1");

/** A new folder below `root`. Files that begin with `#!` are executable. */
export function folderWith(root: string, files: Files): string {
  const folder = mkdtempSync(join(root, "folder-"));
  for (const [index, [name, text]] of Object.entries(files).entries()) {
    const path = join(folder, name);
    mkdirSync(name.endsWith("/") ? path : dirname(path), { recursive: true });
    if (!name.endsWith("/")) writeFileSync(path, text, { mode: text.startsWith("#!") ? 0o755 : 0o644 });
    // Every copy of a program's files has the same times, a quarter of a second apart.
    utimesSync(path, 1e9, 1e9 + index / 4);
  }
  return folder;
}

/** Files, links and folders. */
function contentOf(folder: string): Files {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).map((entry) => {
    const path = join(entry.parentPath, entry.name);
    const name = relative(folder, path);
    if (entry.isDirectory()) return [`${name}/`, ""];
    return [name, entry.isSymbolicLink() ? `a link to ${readlinkSync(path)}` : bytesAsText(readFileSync(path))];
  });
  return Object.fromEntries(entries);
}

/** Leaves out the folders that the path of another entry implies. */
export function withoutParents(files: Files): Files {
  const names = Object.keys(files);
  const isParent = (name: string) => name.endsWith("/") && names.some((one) => one !== name && one.startsWith(name));
  return Object.fromEntries(Object.entries(files).filter(([name]) => !isParent(name)));
}

/** @param root A folder for the home, the temporary files and Python's bytecode. */
export function runLocally(root: string, folder: string, command: readonly string[], stdin: Uint8Array): Run {
  const home = folderWith(root, {});
  const input = `${home}.stdin`;
  writeFileSync(input, stdin);
  const env = {
    PATH: process.env.PATH,
    HOME: home,
    TMPDIR: home,
    LANG: "C.UTF-8",
    TZ: "UTC",
    PYTHONHASHSEED: "0",
    // The environment of conda-forge's Python has been moved since its installation.
    PYTHONTZPATH: "/usr/share/zoneinfo",
    PYTHONPYCACHEPREFIX: join(root, "bytecode"),
  };
  const before = contentOf(folder);
  const timeOf = (name: string): number => (name.endsWith("/") ? 0 : lstatSync(join(folder, name)).mtimeMs);
  const times = new Map(Object.keys(before).map((name) => [name, timeOf(name)]));
  const [file, ...args] = [...AS_USER, ...WITH_PIPES, input, ...command];
  const ran = spawnSync(file, args, { cwd: folder, env, timeout: 300_000, maxBuffer: 2 ** 24 });
  if (ran.error) throw ran.error;
  const changed = Object.entries(contentOf(folder)).filter(
    ([name, text]) => before[name] !== text || times.get(name) !== timeOf(name),
  );
  const files = withoutParents(Object.fromEntries(changed));
  return { result: { exit: ran.status ?? "", stdout: bytesAsText(ran.stdout), files }, messages: String(ran.stderr) };
}
