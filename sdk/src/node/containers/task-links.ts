// Resolves a task's links as its container would. The host's kernel follows none of them: each name is looked up in a real folder.
import { constants, type Stats } from "node:fs";
import { access, lstat, readlink } from "node:fs/promises";
import { below } from "./folders.ts";

/** Ends loops, and bounds the work for one link. */
const MAX_NAMES = 256;

export interface LinkedFile {
  /** On the host, without a link in it. */
  readonly path: Buffer;
  readonly size: number;
}

interface Folder {
  /** On the host, the uppermost first. */
  readonly layers: readonly (string | Buffer)[];
  /** The entries that have been looked up. */
  readonly known: Map<string, Entry | undefined>;
}

type Entry = Folder | LinkedFile | { readonly target: string };

/** Names are in Latin-1. No process may be able to write to the folders while this is in use. */
export class TaskLinks {
  readonly #root: Folder = { layers: [], known: new Map() };

  /** @param mounts The layers of each folder in the container's root to which a link may lead. */
  constructor(mounts: Record<"out" | "in" | "checkpoint", Folder["layers"]>) {
    for (const [name, layers] of Object.entries(mounts)) this.#root.known.set(name, { layers, known: new Map() });
  }

  /** The regular file to which a path from the container's root leads; undefined if there is none, or the way leaves the mounts. */
  async fileAt(path: string): Promise<LinkedFile | undefined> {
    const names = path.split("/");
    const trail: Folder[] = [];
    for (let count = 0; count < MAX_NAMES && names.length > 0; count++) {
      const name = names.shift() as string;
      if (name === "..") trail.pop();
      if (name === ".." || name === "." || name === "") continue;
      const { layers, known } = trail.at(-1) ?? this.#root;
      if (!known.has(name)) known.set(name, await lookUp(layers, name).catch(() => undefined));
      const entry = known.get(name);
      if (entry === undefined) return undefined;
      if ("path" in entry) return names.length === 0 ? entry : undefined;
      if ("layers" in entry) trail.push(entry);
      else {
        if (entry.target.startsWith("/")) trail.length = 0;
        names.unshift(...entry.target.split("/", MAX_NAMES));
      }
    }
    return undefined;
  }
}

/** As in an overlay, folders are merged, and any other entry hides those below it. Throws if the entry is unreadable. */
async function lookUp(parents: Folder["layers"], name: string): Promise<Entry | undefined> {
  const layers: Buffer[] = [];
  for (const path of parents.map((parent) => below(parent, name))) {
    const stats = await lstat(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "ENOENT") throw error;
    });
    if (stats === undefined) continue;
    if (stats.isDirectory()) layers.push(path);
    else if (layers.length === 0) return linkOrFile(path, stats);
    else break;
  }
  return layers.length === 0 ? undefined : { layers, known: new Map() };
}

async function linkOrFile(path: Buffer, stats: Stats): Promise<Entry | undefined> {
  if (stats.isSymbolicLink()) return { target: await readlink(path, "latin1") };
  if (!stats.isFile()) return undefined;
  await access(path, constants.R_OK);
  return { path, size: stats.size };
}
