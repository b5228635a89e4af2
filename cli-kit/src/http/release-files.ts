import { createReadStream, readFileSync } from "node:fs";
import { stat } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { isSea } from "node:sea";
import { pipeline } from "node:stream/promises";
import { fileURLToPath } from "node:url";

/** Where the files of a release are served, from the web app's own address. */
export const RELEASE_PATH = "release/";

const SUMS = "SHA256SUMS";
/** A line of it. A name leads into no other folder, and needs no escaping in an address or a header. */
const LISTED = /^[\da-f]{64} [ *](\w[\w.~-]*)\r?$/gim;

/** The folder that `release:build` makes; undefined outside a clone. */
export const cloneRelease = (): string | undefined =>
  !isSea() && import.meta.url.endsWith(".ts") ? fileURLToPath(new URL("../../../release", import.meta.url)) : undefined;

/** The files that a folder's `SHA256SUMS` lists now; none where it has no such list. */
export function releasedIn(folder: string | undefined): readonly string[] {
  if (folder === undefined) return [];
  try {
    return [...readFileSync(join(folder, SUMS), "utf8").matchAll(LISTED)].map(([, name = ""]) => name);
  } catch {
    return [];
  }
}

/**
 * Answers with a file of a release, its list of digests, or the list's signature; with nothing else that lies there.
 *
 * @param onBytes Hears how much is about to be sent.
 */
export async function sendReleased(
  { method }: IncomingMessage,
  response: ServerResponse,
  { folder, name }: { readonly folder: string; readonly name: string },
  onBytes?: (bytes: number) => void,
): Promise<void> {
  const listed = releasedIn(folder);
  const isOffered = listed.length > 0 && [SUMS, `${SUMS}.sig`, ...listed].includes(name);
  const path = join(folder, name);
  const found = isOffered ? await stat(path).catch(() => undefined) : undefined;
  if (!found?.isFile() || (method !== "GET" && method !== "HEAD")) return void response.writeHead(404).end();
  response.writeHead(200, {
    ...(name === SUMS
      ? { "content-type": "text/plain; charset=utf-8" }
      : { "content-type": "application/octet-stream", "content-disposition": `attachment; filename="${name}"` }),
    "content-length": found.size,
    "cache-control": "no-cache",
    "x-content-type-options": "nosniff",
  });
  if (method === "HEAD") return void response.end();
  onBytes?.(found.size);
  // A download that is given up, or a file that goes meanwhile, ends its connection and nothing else.
  await pipeline(createReadStream(path), response).catch(() => undefined);
}
