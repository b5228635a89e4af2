import * as z from "zod/mini";
import { storageError } from "../errors.ts";
import { readJson, send } from "./requests.ts";

/** Where a worker serves the blocks that it has fetched. */
export interface Holder {
  readonly host: string;
  readonly port: number;
}

const answerSchema = z.object({ peers: z.array(z.object({ host: z.string(), port: z.int() })) });

/**
 * Tells a storage service that this machine serves a block on a port, and learns who did so earlier. The answer is untrusted.
 *
 * @throws StorageError, also from a service that does not know the request; what `fetch` throws.
 */
export async function announceBlock(url: string, cid: string, port: number, signal: AbortSignal): Promise<Holder[]> {
  const [headers, body] = [{ "content-type": "application/json" }, JSON.stringify({ port })];
  const response = await send({ url }, { method: "POST", path: `v0/peers/${cid}`, headers, body, signal });
  const { data, error } = answerSchema.safeParse(await readJson(response));
  if (data === undefined) throw storageError("STORAGE_UNREACHABLE", `${url} sent no list of peers.`, error);
  return data.peers;
}
