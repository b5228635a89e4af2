// Renames the files of a task for a file system that is stricter than Linux: docs/guides/data.md, "File names".
import { encodeName, escapeBytes, MAX_NAME_BYTES, printableName } from "./encoding.ts";

/** What a file system requires of names. */
export interface NameRules {
  /** Global patterns for the characters that must be escaped. */
  readonly forbidden: readonly RegExp[];
  readonly ignoresCase: boolean;
  readonly ignoresNormalization: boolean;
  readonly maxBytes: number;
}

/** Bytes that are not UTF-8, and unassigned characters, which macOS refuses too. */
export const NOT_UNICODE: RegExp = /[\p{Cs}\p{Cn}]/gu;
/** Reserved characters, a final dot or space, and the first letter of a device's name, also before an extension. */
export const NOT_ON_WINDOWS: RegExp =
  /[<>:"\\|?*\p{Cc}]|[. ]$|^(?=(?:con|conin\$|conout\$|prn|aux|nul|(?:com|lpt)[\d¹²³]) *(?:\.|$))./giu;

export const LINUX_NAMES: NameRules = {
  forbidden: [],
  ignoresCase: false,
  ignoresNormalization: false,
  maxBytes: MAX_NAME_BYTES,
};

/** Names that Windows, macOS and Linux all accept. */
export const PORTABLE_NAMES: NameRules = {
  forbidden: [NOT_UNICODE, NOT_ON_WINDOWS],
  ignoresCase: true,
  ignoresNormalization: true,
  maxBytes: MAX_NAME_BYTES,
};

/** Files and empty folders, by their paths. */
export interface NamedFiles<File> {
  readonly files: ReadonlyMap<string, File>;
  readonly folders: readonly string[];
  /** The original of each path that was changed. Missing if none was. */
  readonly renamed?: ReadonlyMap<string, string>;
}

/** Up to two short extensions, as in `.tar.gz`. */
const EXTENSION = /(?<=.)(?:\.\w{1,8}){1,2}$/s;

/** Equal for names that a file system takes for the same. */
function nameKey(name: string, { ignoresCase, ignoresNormalization }: NameRules): string {
  const normalized = (text: string): string => (ignoresNormalization ? text.normalize("NFD") : text);
  return ignoresCase ? normalized(normalized(name).toLowerCase().toUpperCase()) : normalized(name);
}

const escaped = (name: string, { forbidden }: NameRules): string =>
  forbidden.reduce((text, pattern) => text.replace(pattern, (found) => escapeBytes(found, "%")), name);

const fits = (name: string, { maxBytes }: NameRules): boolean => encodeName(name).length <= maxBytes;

/** The longest start of a name that has whole characters and at most so many bytes. */
function truncated(name: string, maxBytes: number): string {
  let start = "";
  let bytes = 0;
  for (const character of name) {
    bytes += encodeName(character).length;
    if (bytes > maxBytes) break;
    start += character;
  }
  return start;
}

/** The new names of those entries of one folder that cannot keep theirs. The order of `names` does not matter. */
function renameSiblings(names: Iterable<string>, rules: NameRules): Map<string, string> {
  const taken = new Set<string>();
  const take = (name: string): boolean => {
    const key = nameKey(name, rules);
    if (taken.has(key) || !fits(name, rules) || escaped(name, rules) !== name) return false;
    taken.add(key);
    return true;
  };
  const refused = [...names].sort().filter((name) => !take(name));
  const renamed = new Map<string, string>();
  // One counter for the folder keeps the work linear, however many names collide.
  let number = 1;
  for (const name of refused) {
    const wanted = escaped(name, rules);
    const extension = EXTENSION.exec(wanted)?.[0] ?? "";
    const stem = wanted.slice(0, wanted.length - extension.length);
    let candidate = wanted;
    while (!take(candidate)) {
      const ending = `~${++number}${extension}`;
      candidate = truncated(stem, rules.maxBytes - ending.length) + ending;
    }
    renamed.set(name, candidate);
  }
  return renamed;
}

type Folder = Map<string, Folder>;

/** Maps each of these paths to one that the rules allow. No two files or folders merge. */
function renamer(paths: readonly string[], rules: NameRules): (path: string) => string {
  const root: Folder = new Map();
  for (const path of paths) {
    let folder = root;
    for (const name of path.split("/")) {
      const child: Folder = folder.get(name) ?? new Map();
      folder.set(name, child);
      folder = child;
    }
  }
  const changes = new Map<Folder, Map<string, string>>();
  return (path) => {
    let folder = root;
    const names: string[] = [];
    for (const name of path.split("/")) {
      if (!changes.has(folder)) changes.set(folder, renameSiblings(folder.keys(), rules));
      names.push(changes.get(folder)?.get(name) ?? name);
      folder = folder.get(name) as Folder;
    }
    return names.join("/");
  };
}

const withPaths = <File>({ files, folders }: NamedFiles<File>, pathOf: (path: string) => string): NamedFiles<File> => ({
  files: new Map([...files].map(([path, file]) => [pathOf(path), file])),
  folders: folders.map(pathOf),
});

/** The files under the names that the task gave them. */
export function withOriginalNames<File>(given: NamedFiles<File>): NamedFiles<File> {
  const { files, folders, renamed } = given;
  return renamed === undefined ? { files, folders } : withPaths(given, (path) => renamed.get(path) ?? path);
}

/** The files under names that the rules allow. A name that is allowed and unambiguous stays. */
export function withAllowedNames<File>(given: NamedFiles<File>, rules: NameRules): NamedFiles<File> {
  const original = withOriginalNames(given);
  const paths = [...original.files.keys(), ...original.folders];
  const pathOf = renamer(paths, rules);
  const renamed = new Map(paths.map((path) => [pathOf(path), path] as const).filter(([now, before]) => now !== before));
  return renamed.size === 0 ? original : { ...withPaths(original, pathOf), renamed };
}

/** The first of `name`, `_name`, `__name` and so on that can stand beside these files. */
export function unusedName(name: string, { files, folders }: NamedFiles<unknown>, rules: NameRules): string {
  const taken = new Set([...files.keys(), ...folders].map((path) => nameKey(path.split("/")[0] as string, rules)));
  let unused = name;
  while (taken.has(nameKey(unused, rules))) unused = `_${unused}`;
  return unused;
}

/** One printable line for each renamed path. */
export const renamingLines = ({ renamed }: NamedFiles<unknown>): string[] =>
  [...(renamed ?? [])].map(([now, before]) => `"${printableName(before)}" -> "${printableName(now)}"`);

/** The files as programs get them. On Windows, a backslash or a drive letter could lead out of the folder that they write to. */
export function withSafeNames<File>(files: NamedFiles<File>): NamedFiles<File> {
  const { process } = globalThis as { readonly process?: { readonly platform?: string } };
  return process?.platform === "win32" ? withAllowedNames(files, PORTABLE_NAMES) : files;
}
