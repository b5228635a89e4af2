import { bareAddress } from "@conun/sdk/internal";
import { peerKeySchema } from "@conun/sdk/internal/pools";
import { DAG_PB, type Holder, parseCid } from "@conun/sdk/internal/storage";
import { LRUCache } from "lru-cache";
import * as z from "zod/mini";
import { type Call, parseBody, readBody } from "./http-call.ts";
import { addressOf } from "./http-limits.ts";

/** Blocks and files that are remembered, and the latest holders of each. */
const MAX_ENTRIES = { blocks: 16_384, files: 4096 } as const;
const MAX_HOLDERS = 16;
/** Holders of a block, and of its file, in one answer. */
const NAMED = 3;
/** Milliseconds for which a holder is named. A worker serves its blocks for longer. */
const HOLDS_MS = 300_000;

const announcement = z.object({
  port: z.int().check(z.gte(1024), z.lte(65_535)),
  key: peerKeySchema,
  file: z.optional(z.string()),
});

type Entry = Holder & { readonly at: number };

/** Remembers which workers fetch which blocks, so that they can get them from one another. It contacts none of them. */
export class Holders {
  /** Holders are in the order of their announcements. Files are apart, so that their own blocks do not evict them. */
  readonly #tables = {
    blocks: new LRUCache<string, Entry[]>({ max: MAX_ENTRIES.blocks }),
    files: new LRUCache<string, Entry[]>({ max: MAX_ENTRIES.files }),
  };

  /**
   * Registers a holder, and returns some earlier ones. None waits for a later one, so no two wait for each other.
   *
   * @param file Contains the block. Some who have all of it are returned too.
   */
  announce(cid: string, holder: Holder, file = ""): Holder[] {
    const now = Date.now();
    const current = (entries: readonly Entry[] = []): Entry[] => entries.filter(({ at }) => now - at < HOLDS_MS);
    const kind = parseCid(cid).code === DAG_PB ? "files" : "blocks";
    const table = this.#tables[kind];
    const known = current(table.get(cid));
    const own = known.findIndex((one) => isSamePlace(one, holder));
    const entry = { ...holder, at: now };
    table.set(cid, own < 0 ? [...known, entry].slice(-MAX_HOLDERS) : known.with(own, entry));
    const earlier = sampleFor(holder, own < 0 ? known : known.slice(0, own));
    const isNew = (one: Holder): boolean => ![holder, ...earlier].some((other) => isSamePlace(one, other));
    return [...earlier, ...sampleFor(holder, current(this.#tables.files.peek(file)).filter(isNew))];
  }
}

const isSamePlace = (a: Holder, b: Holder): boolean => a.host === b.host && a.port === b.port;

/** Workers with a key and workers without one cannot talk to each other. */
function sampleFor(caller: Holder, entries: readonly Entry[]): Holder[] {
  return entries
    .filter(({ key }) => (key === undefined) === (caller.key === undefined))
    .map(({ host, port, key }) => ({ holder: { host, port, key }, order: Math.random() }))
    .sort((a, b) => a.order - b.order)
    .slice(0, NAMED)
    .map((one) => one.holder);
}

/** A caller chooses only its port: its address is the one that the request came from. */
export async function announceHolder(c: Call, holders: Holders): Promise<Response> {
  const cid = parseCid(c.req.param("rest")).toString();
  const { port, key, file } = parseBody(await readBody(c), announcement, "announcement");
  const host = bareAddress(addressOf(c.env.incoming)).replace(/^::ffff:(?=[\d.]+$)/i, "");
  return c.json({ peers: holders.announce(cid, { host, port, key }, file) });
}
