import { constants, createReadStream } from "node:fs";
import { access, realpath, stat } from "node:fs/promises";
import { basename, isAbsolute, relative, resolve, sep } from "node:path";
import { Readable } from "node:stream";
import { getMimeType } from "hono/utils/mime";
import { Problem } from "../problem.ts";

/** A download reads ahead of its socket by one chunk. */
const ONE_CHUNK = { strategy: { highWaterMark: 1 } };

export interface ShopFile {
  readonly path: string;
  readonly size: number;
  readonly etag: string;
}

/** A readable file inside the shop's folder; none where the path or a link leads out of it. */
export async function findFile(folder: string, named: string): Promise<ShopFile | undefined> {
  try {
    const [root, path] = await Promise.all([realpath(folder), realpath(resolve(folder, named))]);
    const inside = relative(root, path);
    if (inside.split(sep)[0] === ".." || isAbsolute(inside)) return undefined;
    const [found] = await Promise.all([stat(path), access(path, constants.R_OK)]);
    return found.isFile() ? { path, size: found.size, etag: `"${found.size}-${found.mtimeMs}"` } : undefined;
  } catch {
    return undefined;
  }
}

/** The one range that a request asks for; several are answered with the whole file. @throws Problem 416. */
export function rangeOf({ headers }: Request, { size, etag }: ShopFile): { start: number; end: number } | undefined {
  const [, first = "", last = ""] = /^bytes=(\d*)-(\d*)$/.exec(headers.get("range") ?? "") ?? [];
  if (first + last === "" || (headers.get("if-range") ?? etag) !== etag) return undefined;
  const start = first === "" ? Math.max(0, size - Number(last)) : Number(first);
  const end = first === "" || last === "" ? size - 1 : Math.min(size - 1, Number(last));
  if (start <= end) return { start, end };
  throw new Problem(416, "RANGE_INVALID", `The file has ${size} bytes.`, { "content-range": `bytes */${size}` });
}

export function fileAnswer(request: Request, file: ShopFile): Response {
  const { path, size, etag } = file;
  const range = rangeOf(request, file);
  const { start, end } = range ?? { start: 0, end: size - 1 };
  const name = encodeURIComponent(basename(path)).replace(/['()*]/g, "_");
  const headers = {
    "content-type": getMimeType(path) ?? "application/octet-stream",
    "content-length": String(end - start + 1),
    "content-disposition": `inline; filename*=UTF-8''${name}`,
    "accept-ranges": "bytes",
    etag,
    ...(range && { "content-range": `bytes ${start}-${end}/${size}` }),
  };
  const isEmpty = size === 0 || request.method === "HEAD";
  const body = isEmpty ? null : (Readable.toWeb(createReadStream(path, { start, end }), ONE_CHUNK) as ReadableStream);
  return new Response(body, { status: range ? 206 : 200, headers });
}
