import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, dirname, join } from "node:path";
import { subgraphError } from "./errors.ts";

const GND = "@graphprotocol/gnd-linux-x64";
/** The oldest PostgreSQL that graph-node works with. */
const OLDEST = 14;
/** Where Debian keeps PostgreSQL, a folder for each version; only some of its commands are on the PATH. */
const DEBIAN = "/usr/lib/postgresql";
const COMPILERS = ["cc", "gcc", "clang"];

/** A program's path, or a sentence that says why there is none. */
type Found = { readonly path: string } | { readonly why: string };

/** Why graph-node or its database cannot run here, as a sentence; undefined where they can. */
export function whyNoGraphNode(): string | undefined {
  return [graphNode(), compiler()].find((found) => "why" in found)?.why ?? whyNoPostgres();
}

/** Why PostgreSQL cannot run here, as a sentence; undefined where it can. */
export function whyNoPostgres(): string | undefined {
  const found = postgres();
  return "why" in found ? found.why : undefined;
}

/** Path of graph-node, in its form for development. Throws SubgraphError `GRAPH_UNAVAILABLE` where it cannot run. */
export const findGraphNode = (): string => pathOf(graphNode());

/** Folder of PostgreSQL's programs. Throws SubgraphError `GRAPH_UNAVAILABLE` where there is none. */
export const findPostgres = (): string => pathOf(postgres());

/** Path of a C compiler. Throws SubgraphError `GRAPH_UNAVAILABLE` where there is none. */
export const findCompiler = (): string => pathOf(compiler());

function pathOf(found: Found): string {
  if ("why" in found) throw subgraphError("GRAPH_UNAVAILABLE", found.why);
  return found.path;
}

function graphNode(): Found {
  const { platform, arch } = process;
  if (platform !== "linux" || arch !== "x64")
    return { why: `graph-node is made for Linux x64 only, this is ${platform} ${arch}.` };
  const path = locate(GND, "bin/gnd");
  if (path === undefined) return { why: `The optional package ${GND} is not installed.` };
  const { status, stderr, error } = spawnSync(path, ["--version"], { encoding: "utf8" });
  if (status === 0) return { path };
  return { why: `graph-node does not run here: ${error?.message ?? stderr.trim().split("\n").at(-1)}` };
}

function compiler(): Found {
  const folders = (process.env.PATH ?? "").split(delimiter);
  const path = COMPILERS.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
  if (path !== undefined) return { path };
  return {
    why: `There is no C compiler here (${COMPILERS.join(", ")}) for what keeps graph-node on the loopback interface.`,
  };
}

/** A file of an installed package, which need not export it. */
function locate(name: string, file: string): string | undefined {
  const folders = createRequire(import.meta.url).resolve.paths(name) ?? [];
  return folders.map((folder) => join(folder, name, file)).find((path) => existsSync(path));
}

/** The PostgreSQL on the PATH, or else the newest of Debian's. */
function postgres(): Found {
  const versions = existsSync(DEBIAN) ? readdirSync(DEBIAN).sort((a, b) => Number(b) - Number(a)) : [];
  const folders = [...(process.env.PATH ?? "").split(delimiter), ...versions.map((name) => join(DEBIAN, name, "bin"))];
  let why = `There is no PostgreSQL ${OLDEST} or newer here.`;
  for (const folder of folders) {
    const file = join(folder, "initdb");
    if (!existsSync(file)) continue;
    const path = dirname(realpathSync(file));
    const version = spawnSync(join(path, "postgres"), ["--version"], { encoding: "utf8" }).stdout ?? "";
    if (Number(/\d+/.exec(version)?.[0] ?? 0) < OLDEST) continue;
    if (process.getuid?.() !== 0 || openToAll(path)) return { path };
    why = `PostgreSQL does not run as root, and other users cannot reach the one in ${path}.`;
  }
  return { why };
}

/** Whether every user can reach a folder, so that PostgreSQL can run as somebody else where we are root. */
function openToAll(path: string): boolean {
  const reachable = (statSync(path).mode & 0o001) !== 0;
  return reachable && (path === dirname(path) || openToAll(dirname(path)));
}
