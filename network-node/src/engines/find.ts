import { execFile } from "node:child_process";
import { accessSync, constants } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { networkError } from "../errors.ts";

/** The versions that are tested, and the oldest that will do. */
export const ENGINES = {
  geth: { version: "1.17.11", least: "1.16.7", module: "github.com/ethereum/go-ethereum/cmd/geth" },
  cometbft: { version: "0.40.1", least: "0.38.0", module: "github.com/cometbft/cometbft/cmd/cometbft" },
} as const;

export type EngineName = keyof typeof ENGINES;
/** Paths of both programs. */
export type Engines = Readonly<Record<EngineName, string>>;

/** CometBFT 1 numbers its messages otherwise. */
const BEYOND: Partial<Record<EngineName, string>> = { cometbft: "1.0.0" };

/** How to get an engine on a system, in a line. */
export function howToGet(name: EngineName, platform: NodeJS.Platform = process.platform): string {
  const { module, version } = ENGINES[name];
  const system = { darwin: "macOS", win32: "Windows" }[platform as string] ?? "Linux";
  const page =
    name === "geth" ? "geth.ethereum.org/downloads" : `github.com/cometbft/cometbft/releases/tag/v${version}`;
  const packaged = name === "geth" && platform === "darwin" ? "`brew install ethereum`" : undefined;
  const first = packaged ?? `put the program for ${system} from https://${page} on your PATH`;
  return `To get ${name}: ${first}, or with Go \`go install ${module}@v${version}\`.`;
}

/** Path of an engine: where programs are, or where Go puts them. */
export function locate(name: EngineName, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const { PATH = "", GOBIN = "", GOPATH = join(homedir(), "go") } = env;
  const file = process.platform === "win32" ? `${name}.exe` : name;
  const folders = [...PATH.split(delimiter), GOBIN, join(GOPATH, "bin")].filter((folder) => folder !== "");
  return folders.map((folder) => join(folder, file)).find(isProgram);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

const isBefore = (one: string, other: string): boolean => one.localeCompare(other, "en", { numeric: true }) < 0;

async function problemOf(name: EngineName, path: string | undefined): Promise<string | undefined> {
  if (path === undefined) return `${name} is not installed.`;
  const told = await promisify(execFile)(path, ["version"]).catch(() => undefined);
  const version = /\d+\.\d+\.\d+/.exec(told?.stdout ?? "")?.[0];
  if (version === undefined) return `${path} does not run.`;
  const fits = !isBefore(version, ENGINES[name].least) && isBefore(version, BEYOND[name] ?? "9999");
  return fits ? undefined : `${path} is version ${version}, which validators do not support.`;
}

/** Finds geth and CometBFT. Throws NetworkError `ENGINE_MISSING`, which says how to get what is missing. */
export async function findEngines(env: NodeJS.ProcessEnv = process.env): Promise<Engines> {
  const names = ["geth", "cometbft"] as const;
  const paths = names.map((name) => locate(name, env));
  const problems = await Promise.all(names.map((name, index) => problemOf(name, paths[index])));
  const missing = names.filter((_, index) => problems[index] !== undefined);
  if (missing.length === 0) return { geth: paths[0] as string, cometbft: paths[1] as string };
  const hint = missing.map((name) => howToGet(name)).join("\n");
  throw networkError("ENGINE_MISSING", problems.filter(Boolean).join(" "), { hint });
}
