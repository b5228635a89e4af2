import * as z from "zod/mini";
import { storageError } from "../errors.ts";
import { readJson, send } from "./requests.ts";

/** Where a worker serves the blocks that it has fetched. */
export interface Holder {
  readonly host: string;
  readonly port: number;
  /** The pre-shared TLS key of a closed network's worker, in hexadecimal. */
  readonly key?: string | undefined;
}

interface Announcement extends Omit<Holder, "host"> {
  /** The CID of a file that contains the block. Its holders are named too. */
  readonly file?: string | undefined;
}

export const peerKeySchema: z.ZodMiniOptional<z.ZodMiniString> = z.optional(z.string().check(z.regex(/^[\da-f]{64}$/)));

const answerSchema = z.object({ peers: z.array(z.object({ host: z.string(), port: z.int(), key: peerKeySchema })) });

/**
 * Tells a storage service that this machine serves a block on a port, and learns who did so earlier. The answer is untrusted.
 *
 * @throws StorageError, or what `fetch` throws.
 */
export function announceBlock(url: string, cid: string, port: number, signal: AbortSignal): Promise<Holder[]> {
  return announce(url, cid, { port }, signal);
}

/** {@link announceBlock} with all fields of the request. */
export async function announce(url: string, cid: string, own: Announcement, signal: AbortSignal): Promise<Holder[]> {
  const headers = { "content-type": "application/json" };
  const body = JSON.stringify(own);
  const response = await send({ url }, { method: "POST", path: `v0/peers/${cid}`, headers, body, signal });
  const { data, error } = answerSchema.safeParse(await readJson(response));
  if (data === undefined) throw storageError("STORAGE_UNREACHABLE", `${url} sent no list of peers.`, error);
  return data.peers;
}
