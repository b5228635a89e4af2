// The settings that decide which packages uv chooses: a header's [tool.uv], uv's files and its variables.
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parse } from "smol-toml";

export type Table = Readonly<Record<string, unknown>>;

export interface UvSettings {
  /** The header's table over that of the surrounding project, with absolute paths. Undefined if the header has none. */
  readonly script: Table | undefined;
  /** What uv finds by itself: its variables, and the files of the project, the user and the system. */
  readonly ambient: readonly Table[];
}

const LOCATIONS = ["index", "default-index", "index-url", "extra-index-url", "find-links"];
const SETTINGS = [
  ...LOCATIONS,
  "no-index",
  "index-strategy",
  "torch-backend",
  "exclude-newer",
  "exclude-newer-package",
  "resolution",
  "prerelease",
  "dependency-metadata",
  "constraint-dependencies",
  "override-dependencies",
  "exclude-dependencies",
  "no-sources",
];
const CONNECTION = ["keyring-provider", "allow-insecure-host", "native-tls", "system-certs", "offline"];
/** Other keys could make uv build code, or write outside its cache. */
const HEADER_KEYS = [...SETTINGS, ...CONNECTION, "sources"];
const VARIABLES = [...SETTINGS, "constraint", "override", "exclude", "no-config"];

const isTable = (value: unknown): value is Table => Object.prototype.toString.call(value) === "[object Object]";
const tableOf = (value: unknown): Table => (isTable(value) ? value : {});
const listOf = (value: unknown): unknown[] => [value ?? []].flat();
const picked = (table: Table, keys: readonly string[]): Table =>
  Object.fromEntries(Object.entries(table).filter(([key]) => keys.includes(key)));

const withPipTable = (table: Table): Table => ({ ...table, ...tableOf(table.pip) });

export const ignoredKeys = (header: Table): string[] => Object.keys(header).filter((key) => !HEADER_KEYS.includes(key));

/** @param folder Where relative paths start, and where uv looks for a project. */
export async function readUvSettings(header: Table | undefined, folder: string): Promise<UvSettings> {
  const { env } = process;
  const named = env.UV_CONFIG_FILE && resolve(folder, env.UV_CONFIG_FILE);
  const project = withPipTable(
    named ? anchored(tableOf(await readTable(named)), dirname(named)) : await projectTable(folder),
  );
  const homes = [
    env.APPDATA || env.XDG_CONFIG_HOME || join(homedir(), ".config"),
    env.ProgramData || "/etc",
    "/etc/xdg",
  ];
  const paths = named ? [] : homes.map((home) => join(home, "uv", "uv.toml"));
  const others = await Promise.all(paths.map(async (path) => anchored(tableOf(await readTable(path)), dirname(path))));
  const files = [project, ...others];
  const variables = VARIABLES.map((key) => [key, env[`UV_${key.toUpperCase().replaceAll("-", "_")}`]]);
  const ambient = [
    Object.fromEntries(variables.filter(([, value]) => value)),
    ...files.map((file) => picked(withPipTable(file), [...SETTINGS, "no-deps"])),
  ];
  if (header === undefined) return { script: undefined, ambient };
  const own = anchored(picked(header, HEADER_KEYS), folder);
  const names = listOf(own.index).flatMap((one) => tableOf(one).name ?? []);
  const hasOwnDefault = hasDefaultIndex(own);
  const inherited = listOf(project.index)
    .map(tableOf)
    .filter((one) => !names.some((name) => name === one.name) && !(hasOwnDefault && one.default));
  const index = [...listOf(own.index), ...inherited];
  return { script: { ...picked(project, [...SETTINGS, ...CONNECTION]), ...own, index }, ambient };
}

/** Whether these settings replace PyPI. */
export const hasDefaultIndex = (table: Table): boolean =>
  Boolean(table["index-url"] || table["no-index"]) || listOf(table.index).some((one) => tableOf(one).default);

/** Whether uv's variables or files name a source of packages, which pip would not know of. */
export const hasAmbientIndex = ({ ambient }: UvSettings): boolean =>
  ambient.some((table) => LOCATIONS.flatMap((key) => listOf(table[key])).some((one) => !tableOf(one).explicit));

/** Whether these settings may say where PyTorch comes from. A mirror of PyPI in uv's own settings does not. */
export const choosesTorch = ({ script, ambient }: UvSettings): boolean =>
  script !== undefined ||
  ambient.some((table) => ["torch-backend", "index", "extra-index-url", "find-links"].some((key) => key in table)) ||
  stringsIn(ambient).some((one) => one.includes("torch"));

/** All strings in the settings. Some are paths. */
export function stringsIn(value: unknown): string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** uv itself reports a file that is invalid. */
const readTable = (path: string): Promise<Table | undefined> =>
  readFile(path, "utf8")
    .then((text) => parse(text))
    .catch(() => undefined);

async function projectTable(folder: string): Promise<Table> {
  const table =
    (await readTable(join(folder, "uv.toml"))) ?? tableOf((await readTable(join(folder, "pyproject.toml")))?.tool).uv;
  if (isTable(table)) return anchored(table, folder);
  return dirname(folder) === folder ? {} : projectTable(dirname(folder));
}

/** With absolute paths, and without `editable`, for which uv would run a project's build code. */
function anchored(table: Table, folder: string): Table {
  const convert = (key: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((one) => convert(key, one));
    if (isTable(value)) return anchored(value, folder);
    const isPlace = ["path", "url", "index-url", "extra-index-url", "find-links"].includes(key);
    return isPlace && typeof value === "string" && !/^[\w+]{2,}:/.test(value) ? resolve(folder, value) : value;
  };
  const entries = Object.entries(table).filter(([key]) => key !== "editable");
  return Object.fromEntries(entries.map(([key, value]) => [key, convert(key, value)]));
}
