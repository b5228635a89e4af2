import { mkdir, readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { writeAtomic } from "@conun/sdk/internal/node";
import { exclusionsSchema, type ListOwner, type SignedExclusions } from "@conun/sdk/internal/pools";
import pLimit from "p-limit";

/** Lists that are kept, and those of them that one client can have sent. */
export const KEPT_LISTS = { total: 256, client: 8 } as const;
const FILE_NAME = /^\d+-0x[0-9a-f]{40}$/;

interface Kept {
  readonly sequence: number;
  readonly json: string;
  /** Who first sent a list of this coordinator; unknown after a restart. */
  readonly client: string | undefined;
}

/** Keeps each coordinator's newest list of excluded nodes. */
export class ExclusionLists {
  readonly #folder: string | undefined;
  /** By file name, the longest unrenewed first. */
  readonly #lists = new Map<string, Kept>();
  readonly #inTurn = pLimit(1);

  constructor(dataDir: string | null) {
    this.#folder = dataDir === null ? undefined : join(dataDir, "exclusions");
  }

  /** Reads what an earlier run saved. A damaged file counts as missing: its coordinator sends the list again. */
  async load(): Promise<void> {
    const folder = this.#folder;
    if (folder === undefined) return;
    const names = (await readdir(folder).catch(() => [])).filter((name) => FILE_NAME.test(name));
    const saved = await Promise.allSettled(
      names.map(async (name) => {
        const json = await readFile(join(folder, name), "utf8");
        const { sequence } = exclusionsSchema.parse(JSON.parse(json));
        return { name, json, sequence, savedAt: (await stat(join(folder, name))).mtimeMs };
      }),
    );
    const readable = saved.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
    for (const { name, json, sequence } of readable.sort((a, b) => a.savedAt - b.savedAt)) {
      this.#lists.set(name, { json, sequence, client: undefined });
    }
  }

  /** A list as JSON. */
  find(owner: ListOwner): string | undefined {
    return this.#lists.get(fileNameOf(owner))?.json;
  }

  /** Ignores a list that is older than the one it has. @param sender The client that counts for the limit. */
  keep(owner: ListOwner, list: SignedExclusions, sender: string): Promise<void> {
    return this.#inTurn(() => this.#keep(fileNameOf(owner), list, sender));
  }

  async #keep(name: string, list: SignedExclusions, sender: string): Promise<void> {
    const before = this.#lists.get(name);
    const { sequence } = list;
    if (before !== undefined && before.sequence > sequence) return;
    if (before === undefined) await this.#makeRoom(sender);
    const json = JSON.stringify(list);
    if (this.#folder !== undefined && before?.json !== json) {
      await mkdir(this.#folder, { recursive: true });
      await writeAtomic(join(this.#folder, name), json);
    }
    this.#lists.delete(name);
    this.#lists.set(name, { sequence, json, client: before === undefined ? sender : before.client });
  }

  /** Keys are free, so a client with too many lists displaces only its own. */
  async #makeRoom(sender: string): Promise<void> {
    const all = [...this.#lists.keys()];
    const own = all.filter((name) => this.#lists.get(name)?.client === sender);
    const [oldest] = own.length >= KEPT_LISTS.client ? own : all.length >= KEPT_LISTS.total ? all : [];
    if (oldest === undefined) return;
    this.#lists.delete(oldest);
    if (this.#folder !== undefined) await rm(join(this.#folder, oldest), { force: true });
  }
}

const fileNameOf = ({ chainId, coordinator }: ListOwner): string => `${chainId}-${coordinator}`;
