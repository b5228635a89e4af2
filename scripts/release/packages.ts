import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { mustRun } from "../lib/run.ts";
import { at } from "../lib/workspace.ts";
import { type Piece, PLATFORMS, type Platform } from "./platforms.ts";

/** What a platform's executable is made of, on this machine. */
export interface Parts {
  readonly name: Platform["name"];
  readonly node: string;
  readonly anvil: string;
  readonly koffi?: string;
  /** Folders of packages that have their licences. */
  readonly licensed: readonly string[];
}

/** Fetches what a platform's executable is made of. @param say Hears what is fetched. */
export async function fetchParts({ name, node, anvil, koffi }: Platform, say: (line: string) => void): Promise<Parts> {
  const [nodes, anvils] = await Promise.all([fetchPackage(node, say), fetchPackage(anvil, say)]);
  const licensed = [nodes, anvils];
  // The package for Windows has no text of Node's licence. All others have the same.
  if (!existsSync(join(nodes, "LICENSE"))) licensed.push(await fetchPackage(PLATFORMS[0].node, say));
  const parts = { name, node: join(nodes, node.file), anvil: join(anvils, anvil.file), licensed };
  if (koffi === undefined) return parts;
  licensed.push(await fetchPackage(koffi.licence, say));
  return { ...parts, koffi: join(await fetchPackage(koffi.addon, say), koffi.addon.file) };
}

const fetched = new Map<string, Promise<string>>();

/** The folder with a package's files: fetched from npm once, and kept in `cache/`. Throws if it is not what it was. */
function fetchPackage(piece: Piece, say: (line: string) => void): Promise<string> {
  const folder = fetched.get(piece.package) ?? fetchAnew(piece, say);
  fetched.set(piece.package, folder);
  return folder;
}

async function fetchAnew({ package: spec, integrity }: Piece, say: (line: string) => void): Promise<string> {
  const folder = at("cache", "release", spec.replace("/", "+"));
  if (existsSync(folder)) return folder;
  say(`Fetching ${spec}...`);
  const scratch = `${folder}.${process.pid}`;
  mkdirSync(scratch, { recursive: true });
  try {
    const said = await mustRun("npm", ["pack", spec, "--json", "--pack-destination", scratch]);
    const [{ filename }] = JSON.parse(said) as [{ filename: string }];
    const tarball = join(scratch, filename);
    const found = `sha512-${createHash("sha512").update(readFileSync(tarball)).digest("base64")}`;
    if (found !== integrity) throw new Error(`${spec} is ${found}, not ${integrity}`);
    await mustRun("tar", ["-xzf", tarball, "-C", scratch, "--strip-components=1"]);
    rmSync(tarball);
    renameSync(scratch, folder);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
  return folder;
}
