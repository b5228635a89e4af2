import { existsSync } from "node:fs";
import { mkdir, readdir, rm } from "node:fs/promises";
import { dirname, join, relative, sep } from "node:path";
import { copyInto, linkInto } from "./files.ts";

/** Where in a member's folder the engines keep the chain. No key is there, and nothing of what the member has signed last. */
export const CHAIN_FOLDERS = [
  "data/execution/geth/chaindata",
  "data/execution/geth/triedb",
  "data/consensus/data/blockstore.db",
  "data/consensus/data/state.db",
  "data/consensus/data/evidence.db",
] as const;

export const hasChain = (path: string): boolean => existsSync(join(path, CHAIN_FOLDERS[0]));

/** Without its copy of the genesis geth is given that again, and refuses a chain that begins otherwise. */
export async function removeChain(path: string): Promise<void> {
  const all = ["data/execution/genesis.json", ...CHAIN_FOLDERS];
  for (const name of all) await rm(join(path, name), { recursive: true, force: true });
}

/** The files of the chain in a folder, by their paths from there. */
async function chainFiles(path: string): Promise<string[]> {
  const there = CHAIN_FOLDERS.map((name) => join(path, name)).filter((folder) => existsSync(folder));
  const entries = await Promise.all(there.map((folder) => readdir(folder, { recursive: true, withFileTypes: true })));
  const files = entries.flat().filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => relative(path, join(parentPath, name)).replaceAll(sep, "/"));
}

/** Tables of the databases never change, nor does a file of old blocks once the next is begun. */
function isFinal(file: string, all: ReadonlySet<string>): boolean {
  const next = file.replace(/\d{4}(?=\.[cr]dat$)/, (number) => String(Number(number) + 1).padStart(4, "0"));
  return /\.(sst|ldb)$/.test(file) || (next !== file && all.has(next));
}

/** Copies the chain of a member whose engines do not run. What never changes is linked, which takes no time. */
export async function copyChain(from: string, to: string): Promise<void> {
  const files = new Set(await chainFiles(from));
  for (const file of files) {
    const [source, target] = [join(from, file), join(to, file)];
    await mkdir(dirname(target), { recursive: true });
    await (isFinal(file, files) ? linkInto(source, target) : copyInto(source, target));
  }
}
