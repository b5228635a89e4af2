import { bareAddress } from "@conun/sdk/internal";
import { type Holder, parseCid } from "@conun/sdk/storage/parts";
import * as z from "zod/mini";
import { type Call, parseBody, readBody } from "./http-call.ts";
import { addressOf } from "./http-limits.ts";

/** Blocks that are remembered, and the latest holders of each. */
const MAX_BLOCKS = 4096;
const MAX_HOLDERS = 16;
/** Holders in one answer. */
const NAMED = 3;
/** Milliseconds for which a holder is named. A worker serves its blocks for longer. */
const HOLDS_MS = 300_000;

const announcement = z.object({ port: z.int().check(z.gte(1024), z.lte(65_535)) });

/** Remembers which workers fetch which blocks, so that they can get them from one another. It contacts none of them. */
export class Holders {
  /** Both levels are in the order of their announcements. */
  readonly #blocks = new Map<string, (Holder & { readonly at: number })[]>();

  /** Registers a holder, and returns some earlier ones. None waits for a later one, so no two wait for each other. */
  announce(cid: string, holder: Holder): Holder[] {
    const now = Date.now();
    const known = (this.#blocks.get(cid) ?? []).filter(({ at }) => now - at < HOLDS_MS);
    const own = known.findIndex(({ host, port }) => host === holder.host && port === holder.port);
    this.#blocks.delete(cid);
    this.#blocks.set(cid, own < 0 ? [...known, { ...holder, at: now }].slice(-MAX_HOLDERS) : known);
    if (this.#blocks.size > MAX_BLOCKS) this.#blocks.delete(this.#blocks.keys().next().value as string);
    return (own < 0 ? known : known.slice(0, own))
      .map(({ host, port }) => ({ holder: { host, port }, order: Math.random() }))
      .sort((a, b) => a.order - b.order)
      .slice(0, NAMED)
      .map((one) => one.holder);
  }
}

/** A caller chooses only its port: its address is the one that the request came from. */
export async function announceHolder(c: Call, holders: Holders): Promise<Response> {
  const cid = parseCid(c.req.param("rest")).toString();
  const { port } = parseBody(await readBody(c), announcement, "announcement");
  const host = bareAddress(addressOf(c.env.incoming)).replace(/^::ffff:(?=[\d.]+$)/i, "");
  return c.json({ peers: holders.announce(cid, { host, port }) });
}
