// The paths that a script names in its text. They decide where tasks find the sent files, and show which files are missing.
import { existsSync, readdirSync, statSync } from "node:fs";
import { dirname, join, parse, posix } from "node:path";
import { searchableText } from "../../scripts/text.ts";
import { isInside } from "../upload/paths.ts";

const LITERAL = /#.*|(["'])((?:\\.|(?!\1)[^\\])*)\1/g;
const MAX_PATH_LENGTH = 255;
const USING_PATH = /glob|listdir|scandir|walk|iterdir|isdir|exists|Path\(|path\.join|list\.files|file\.path/;
const WRITING = /writ|sav|dump|\bout|_out|to_|mkdir|makedirs|dir\.create|\b(png|pdf|svg|sink)\(|["'][wax][bt+]*["']/i;
const OWN_FOLDER = /__file__|sys\.argv\[0\]|sys\.path\[0\]|--file=|this\.path/;
const PACKAGE_DATA = /__file__|importlib.*resources|pkg_resources|pkgutil/;
const IMPORTING = /import_module|__import__|iter_modules|walk_packages/;
/** matplotlib reads its settings from the working folder, without being told. */
const PLOTTING = /\b(import|from) +([\w., ]{1,200}, *)?(matplotlib|pylab|seaborn)\b/;
const ASSIGNMENT = /^\s*([\w.]+) *(?:=|<-) *["']/;
const WALKING =
  /walk\((["']\.\/?["']|os\.getcwd)|(Path\((["']\.["'])?\)|cwd\(\))\.(rglob|walk)|["'](\.\/)?\*\*\/|list\.files\(((["']\.["'],|\w+ *=).*)?recursive/;
const EXTENSION = /^\*\.[\w.]+$/;
const SHOWN_PATHS = 5;
/** The Python client adds this package to the modules of a function. */
const CLIENT_PACKAGE = "conun/";

interface NamedPath {
  /** Relative and normalized. A pattern or template ends before its first variable part, unless it is like `*.csv`. */
  readonly path: string;
  /** Whether its line looks as if it wrote there. */
  readonly isWritten: boolean;
  /** False for a plain word, which is rarely meant as the folder that has its name. */
  readonly mayBeFolder: boolean;
}

export interface ScriptText {
  readonly paths: readonly NamedPath[];
  /** Whether the script looks for its own folder. */
  readonly usesOwnFolder: boolean;
  /** Whether it searches its working folder and all below. */
  readonly walks: boolean;
  /** The folders of its modules, if it imports others by computed names. */
  readonly searchedFolders: readonly string[];
  readonly code: string;
}

/** @param sources The script and its modules, by their names. */
export function readScriptText(sources: ReadonlyMap<string, Uint8Array>): ScriptText {
  const own = [...sources].filter(([name]) => !name.startsWith(CLIENT_PACKAGE));
  const lines = own.flatMap(([, bytes]) => searchableText(bytes).split("\n"));
  const has = (pattern: RegExp): boolean => lines.some((line) => pattern.test(line));
  const inPaths = new Set(lines.filter((line) => USING_PATH.test(line)).flatMap((line) => line.split(/[^\w.]+/)));
  const paths = [
    ...lines.flatMap((line) => pathsIn(line, USING_PATH.test(line) || inPaths.has(ASSIGNMENT.exec(line)?.[1] ?? " "))),
    ...own.flatMap(([name, bytes]) => pathsBeside(name, searchableText(bytes))),
  ];
  if (has(PLOTTING)) paths.push({ path: "matplotlibrc", isWritten: false, mayBeFolder: false });
  const searchedFolders = has(IMPORTING) ? [...new Set(own.map(([name]) => posix.dirname(name)))] : [];
  return { paths, usesOwnFolder: has(OWN_FOLDER), walks: has(WALKING), searchedFolders, code: lines.join("\n") };
}

/** A module of a package may mean its own folder as the start of its paths. */
function pathsBeside(module: string, code: string): NamedPath[] {
  const folder = posix.dirname(module);
  if (folder === "." || !PACKAGE_DATA.test(code)) return [];
  const paths = code.split("\n").flatMap((line) => pathsIn(line, USING_PATH.test(line)));
  return paths.map((one) => ({ ...one, path: posix.join(folder, one.path) }));
}

/** @param usesPath Whether the line, or the variable that it sets, has to do with paths. */
function pathsIn(line: string, usesPath: boolean): NamedPath[] {
  const isWritten = WRITING.test(line.replace(/\bstdout\b/g, ""));
  return [...line.matchAll(LITERAL)].flatMap(({ 0: whole, 2: text, index }) => {
    const isKey = line[index - 1] === "[" || line[index + whole.length] === ":";
    if (text === undefined || text.length > MAX_PATH_LENGTH || (isKey && !/[./]/.test(text))) return [];
    const path = EXTENSION.test(text) ? text : posix.normalize(text.replace(/[^/]*[*?%{].*/, ""));
    return /^(\/|\.\/?$)|\0/.test(path) ? [] : [{ path, isWritten, mayBeFolder: usesPath || path.includes("/") }];
  });
}

/**
 * Names the files of this machine that a script seems to read, and that tasks will lack. A script that treats one as optional
 * would succeed with another result.
 *
 * @param sent The relative paths of the files and folders that tasks have.
 * @param ownFolder That of the script among them.
 */
export function describeUnsent(
  script: string,
  { paths, searchedFolders, usesOwnFolder }: ScriptText,
  sent: ReadonlySet<string>,
  ownFolder: string,
): string | undefined {
  const written = new Set(paths.filter(({ isWritten }) => isWritten).map(({ path }) => path));
  const starts = [dirname(script), ...(isInside(".", script) ? ["."] : [])];
  const isUnsent = ({ path, mayBeFolder }: NamedPath, start: string): boolean => {
    if (EXTENSION.test(path)) {
      const matches = (name: string): boolean => name.endsWith(path.slice(1));
      return ![...sent, ...written].some(matches) && readdirSync(start).some(matches);
    }
    const local = join(start, path);
    // A script that is among the sent files may change to its own folder.
    const isSent = [".", ownFolder].some((folder) => sent.has(posix.join(folder, path).replace(/\/$/, "")));
    return !isSent && existsSync(local) && (mayBeFolder || statSync(local).isFile());
  };
  // As in `Path(__file__).with_suffix(".yaml")`.
  const suffixes = usesOwnFolder ? paths.filter(({ path }) => /^\.\w+$/.test(path) && !script.endsWith(path)) : [];
  const namesakes = suffixes.flatMap((one) => (one.isWritten ? [] : { ...one, path: parse(script).name + one.path }));
  const read = [...paths, ...namesakes].filter(({ path }) => /\w/.test(path) && !written.has(path));
  const named = read.filter((one) => starts.some((start) => isUnsent(one, start))).map(({ path }) => path);
  const modules = searchedFolders
    .flatMap((folder) => readdirSync(join(dirname(script), folder)).map((name) => posix.join(folder, name)))
    .filter((path) => path.endsWith(".py") && !sent.has(path) && !sent.has(posix.join(ownFolder, path)));
  const unsent = [...new Set([...named, ...modules])];
  if (unsent.length === 0) return undefined;
  const more = unsent.length > SHOWN_PATHS ? ` and ${unsent.length - SHOWN_PATHS} more` : "";
  const list = `${unsent.slice(0, SHOWN_PATHS).join(", ")}${more}`;
  return `${script} or its modules may need ${list}, which this machine has and tasks will lack. To send what it reads, give --files the folder from which these paths start`;
}
