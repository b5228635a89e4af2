import { execFile } from "node:child_process";
import { accessSync, constants } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { conunPaths } from "@conun/sdk/node";
import { networkError } from "../errors.ts";
import { moduleVersion } from "./build-info.ts";

/** The versions that are tested, and the oldest that will do. */
export const ENGINES = {
  geth: { version: "1.17.12", least: "1.16.7", module: "github.com/ethereum/go-ethereum/cmd/geth" },
  cometbft: { version: "0.40.1", least: "0.40.1", module: "github.com/cometbft/cometbft/cmd/cometbft" },
} as const;

export type EngineName = keyof typeof ENGINES;
/** Paths of both programs. */
export type Engines = Readonly<Record<EngineName, string>>;

/** The folder in which a release has both. */
export const SHIPPED_FOLDER = "conun-engines";

/** Minor versions of CometBFT change its consensus rules. */
const COMETBFT_BEYOND = "0.41.0";
/** What CometBFT 0.39 and 0.40 print unless their makers built them. */
const COMETBFT_PLACEHOLDER = "0.39.0";

/** How to get an engine on a system, in a line. */
export function howToGet(name: EngineName, platform: NodeJS.Platform = process.platform): string {
  const { module, version } = ENGINES[name];
  const ways: string[] = [];
  if (platform === "linux" && process.arch === "x64") {
    ways.push(`install CONUN's Debian package, or unpack ${SHIPPED_FOLDER} from its Linux archive next to \`conun\``);
  }
  // CometBFT's makers may not have published programs of its version.
  if (name === "geth") {
    const download = "put the program from https://geth.ethereum.org/downloads on your PATH";
    ways.push(platform === "darwin" ? "`brew install ethereum`" : download);
  }
  ways.push(`with Go \`go install ${module}@v${version}\``);
  return `To get ${name}: ${ways.join(", or ")}.`;
}

const fileOf = (name: EngineName): string => (process.platform === "win32" ? `${name}.exe` : name);

/** Where `conun network install-engines` puts an engine. */
export const cachedPath = (name: EngineName, env: NodeJS.ProcessEnv): string =>
  join(conunPaths(env).cache, "validator", `${name}-${ENGINES[name].version}`, fileOf(name));

/** Next to the executable, as in the archive, or in /usr/lib/conun for the Debian package's /usr/bin/conun. */
const shippedFolders = (): string[] =>
  [".", "../lib/conun"].map((place) => join(dirname(process.execPath), place, SHIPPED_FOLDER));

/** Every copy of an engine: on the PATH, in an installed release, in our cache, and where Go puts programs. */
function copiesOf(name: EngineName, env: NodeJS.ProcessEnv): string[] {
  const { PATH = "", GOBIN = "", GOPATH = join(homedir(), "go") } = env;
  const within = (folders: string[]) => folders.filter(Boolean).map((folder) => join(folder, fileOf(name)));
  const paths = [
    ...within([...PATH.split(delimiter), ...shippedFolders()]),
    cachedPath(name, env),
    ...within([GOBIN, join(GOPATH, "bin")]),
  ];
  return [...new Set(paths)].filter(isProgram);
}

/** Path of the first copy of an engine, whatever its version. */
export const locate = (name: EngineName, env: NodeJS.ProcessEnv = process.env): string | undefined =>
  copiesOf(name, env)[0];

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

export const isBefore = (one: string, other: string): boolean => one.localeCompare(other, "en", { numeric: true }) < 0;

async function cometbftProblem(path: string, printed: string): Promise<string | undefined> {
  const { least } = ENGINES.cometbft;
  const recorded = await moduleVersion(path, "github.com/cometbft/cometbft");
  if (recorded === undefined && printed === COMETBFT_PLACEHOLDER) {
    const why = `it prints ${printed}, as several versions do, and has no module version in its Go build information`;
    return `${path} cannot be verified to be CometBFT ${least}: ${why}. A wrapper script must name the program by its full path.`;
  }
  const version = recorded ?? printed;
  const [release = "", prerelease] = version.split("-");
  const isOlder = isBefore(release, least) || (release === least && prerelease !== undefined);
  if (!isOlder && isBefore(release, COMETBFT_BEYOND)) return undefined;
  const why = isOlder
    ? "older versions compute block times differently and reject the other validators' blocks"
    : "newer minor versions have other consensus rules";
  return `${path} is CometBFT ${version}, and validators need ${least}: ${why}.`;
}

/** Why a program will not do as an engine, or undefined if it will. */
export async function problemOf(name: EngineName, path: string): Promise<string | undefined> {
  const told = await promisify(execFile)(path, ["version"]).catch(() => undefined);
  const version = /\d+\.\d+\.\d+(-(rc|alpha|beta)[\d.]*)?/.exec(told?.stdout ?? "")?.[0];
  if (version === undefined) return `${path} does not run.`;
  if (name === "cometbft") return cometbftProblem(path, version);
  const { least } = ENGINES[name];
  return isBefore(version, least) ? `${path} is geth ${version}, and validators need ${least} or newer.` : undefined;
}

/** An engine's first usable copy, or why there is none. */
export type EngineCheck = { readonly name: EngineName } & ({ readonly path: string } | { readonly problem: string });

async function check(name: EngineName, env: NodeJS.ProcessEnv): Promise<EngineCheck> {
  const problems: string[] = [];
  for (const path of copiesOf(name, env)) {
    const problem = await problemOf(name, path);
    if (problem === undefined) return { name, path };
    problems.push(problem);
  }
  return { name, problem: problems.join(" ") || `${name} is not installed.` };
}

/** Looks for geth and CometBFT, in this order. */
export const checkEngines = (env: NodeJS.ProcessEnv = process.env): Promise<[EngineCheck, EngineCheck]> =>
  Promise.all([check("geth", env), check("cometbft", env)]);

/** Finds geth and CometBFT. Throws NetworkError `ENGINE_MISSING`, which says how to get what is missing. */
export async function findEngines(env: NodeJS.ProcessEnv = process.env): Promise<Engines> {
  const [geth, cometbft] = await checkEngines(env);
  if ("path" in geth && "path" in cometbft) return { geth: geth.path, cometbft: cometbft.path };
  const missing = [geth, cometbft].filter((engine) => "problem" in engine);
  const hints = ["Run `conun network install-engines`, which needs Go.", ...missing.map(({ name }) => howToGet(name))];
  throw networkError("ENGINE_MISSING", missing.map(({ problem }) => problem).join(" "), { hint: hints.join("\n") });
}
