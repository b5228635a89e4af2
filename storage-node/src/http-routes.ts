import { DEFAULT_TIMEOUT, MAX_BLOCK_BYTES, MAX_PROVIDERS, parseCid, storageError } from "@conun/sdk/internal/storage";
import * as z from "zod/mini";
import { gzipped } from "./compression.ts";
import { type Call, limited, parseBody, REQUEST_TIMEOUT, readBody, streamed, wantsOnlyCached } from "./http-call.ts";

const pinRequest = z.strictObject({
  until: z.optional(z.int().check(z.nonnegative())),
  providers: z.optional(z.array(z.string()).check(z.maxLength(MAX_PROVIDERS))),
  timeout: z.optional(z.int().check(z.gte(1), z.lte(REQUEST_TIMEOUT))),
});

/** Whether a request for content asks for one block. */
export const wantsBlock = ({ req }: Pick<Call, "req">): boolean =>
  req.query("format") === "raw" || req.header("accept") === "application/vnd.ipld.raw";

/** The answer that is one block. */
export function sendBlock(c: Call, block: Uint8Array, headers: Readonly<Record<string, string>> = {}): Response {
  const own = { "content-type": "application/vnd.ipld.raw", "content-length": `${block.length}` };
  return c.body(streamed(c, [block]), 200, { ...headers, ...own });
}

export async function sendContent(c: Call): Promise<Response> {
  const { node, group, signal } = c.env;
  const [cid, format] = [parseCid(c.req.param("rest")), c.req.query("format")];
  if ((format ?? "raw") !== "raw" || c.req.header("accept") === "application/vnd.ipld.car") {
    throw storageError("STORAGE_BAD_INPUT", "Files and single blocks (format=raw) are served, no archives.");
  }
  if (group !== undefined && wantsOnlyCached(c)) await node.readBlock(cid);
  const caching = {
    etag: `"${cid}${format === "raw" ? ".raw" : ""}"`,
    "cache-control": "public, max-age=29030400, immutable",
  };
  c.header("x-content-type-options", "nosniff");
  if (wantsBlock(c)) {
    const elsewhere = (error: unknown) => group?.findBlock(cid, signal) ?? Promise.reject(error);
    const block = await node.readBlock(cid).catch(elsewhere);
    const packed = c.env.compress === false ? undefined : await gzipped(block, c.req.header("accept-encoding"));
    c.header("vary", "accept-encoding", { append: true });
    if (packed === undefined) return sendBlock(c, block, caching);
    return sendBlock(c, packed, { ...caching, etag: `W/${caching.etag}`, "content-encoding": "gzip" });
  }
  const { size, content } = await node.open(`${cid}`, { signal });
  const range = parseRange(c.req.header("range"), size);
  const headers = { ...caching, "content-type": "application/octet-stream", "accept-ranges": "bytes" };
  if (range === "unsatisfiable") return c.body(null, 416, { ...headers, "content-range": `bytes */${size}` });
  const { first, length } = range ?? { first: 0, length: size };
  if (range !== undefined) c.header("content-range", `bytes ${first}-${first + length - 1}/${size}`);
  return c.body(streamed(c, content(first, length)), range ? 206 : 200, { ...headers, "content-length": `${length}` });
}

export async function storeBlock(c: Call): Promise<Response> {
  const [{ node, signal }, cid] = [c.env, parseCid(c.req.param("rest"))];
  const bytes = await readBody(c, MAX_BLOCK_BYTES);
  if (c.req.query("pin") === "true")
    return c.json(await node.putPinned(cid, bytes, { until: untilOf(c), signal }), 201);
  await node.putBlock(cid, bytes);
  return c.json({ cid: c.req.param("rest"), size: bytes.length }, 201);
}

export async function storeObject(c: Call): Promise<Response> {
  const { node, incoming, maxObjectBytes, signal } = c.env;
  return c.json(await node.put(limited(incoming, maxObjectBytes), { until: untilOf(c), signal }), 201);
}

export async function describeObject(c: Call): Promise<Response> {
  const [{ node, signal }, cid] = [c.env, c.req.param("rest")];
  return c.json({ cid, ...(await node.describe(cid, { signal })) });
}

export async function pinObject(c: Call): Promise<Response> {
  const { timeout = DEFAULT_TIMEOUT, until, providers } = parseBody(await readBody(c), pinRequest, "pin");
  const pin = await c.env.node.pin(c.req.param("rest"), { until, providers, timeout, signal: c.env.signal });
  c.env.group?.funding?.renew(pin.cid);
  return c.json(pin);
}

export async function unpinObject(c: Call): Promise<Response> {
  const [options, rest] = [c.env, c.req.param("rest")];
  if (options.group !== undefined) {
    const hint = "It is removed when it expires.";
    throw storageError(
      "STORAGE_DENIED",
      "Nothing is unpinned in a group: others may need the same content.",
      undefined,
      hint,
    );
  }
  // Without a token the caller may be the worker, who has its receipt.
  if (options.token === undefined && options.keeper?.vouchesFor(parseCid(rest).toString())) {
    const hint = "It is removed when it expires. Only a service with a token can remove it earlier.";
    throw storageError("STORAGE_DENIED", `A receipt was signed for ${rest}.`, undefined, hint);
  }
  if (options.node.jobFiles.isHold(parseCid(rest).toString())) {
    throw storageError(
      "STORAGE_DENIED",
      `${rest} keeps the files of a job.`,
      undefined,
      "Only its owner can free them.",
    );
  }
  await options.node.unpin(rest);
  return c.body(null, 204);
}

function untilOf({ req }: Call): number | undefined {
  const text = req.query("until");
  if (text === undefined) return undefined;
  const until = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(until)) return until;
  throw storageError("STORAGE_BAD_INPUT", `"${text}" is not a time in Unix seconds.`);
}

/** Part of a file. */
export interface ByteRange {
  readonly first: number;
  readonly length: number;
}

/**
 * Reads a `Range` header with one range (RFC 9110, section 14). Several ranges, other units and malformed ones are
 * ignored, as the RFC allows: the whole file is sent.
 */
export function parseRange(header: string | undefined, size: number): ByteRange | "unsatisfiable" | undefined {
  const match = /^bytes=(\d*)-(\d*)$/.exec(header ?? "");
  if (match === null) return undefined;
  const [, from = "", to = ""] = match;
  if (from === "" && to === "") return undefined;
  if (from === "") {
    const length = Math.min(Number(to), size);
    return length === 0 ? "unsatisfiable" : { first: size - length, length };
  }
  const first = Number(from);
  const last = to === "" ? size - 1 : Math.min(Number(to), size - 1);
  if (to !== "" && Number(to) < first) return undefined;
  return first >= size ? "unsatisfiable" : { first, length: last - first + 1 };
}
