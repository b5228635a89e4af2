import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { extname } from "node:path";
import { getAsset, isSea } from "node:sea";
import { fileURLToPath } from "node:url";
import { unpackTarGzip } from "@conun/sdk/internal/node";

/** A file of the web app, as it is sent. */
export interface AppFile {
  readonly type: string;
  readonly body: Uint8Array;
}

const APP_ARCHIVE = "app.tar.gz";

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".webp": "image/webp",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
};

/** The web app's files by their path, `index.html` among them; undefined in a checkout where it was not built yet. */
export async function readApp(): Promise<ReadonlyMap<string, AppFile> | undefined> {
  const archive = await readArchive();
  if (archive === undefined) return undefined;
  const files = [...(await unpackTarGzip(archive))];
  return new Map(
    files.map(([name, body]) => [name, { type: TYPES[extname(name)] ?? "application/octet-stream", body }]),
  );
}

async function readArchive(): Promise<Uint8Array | undefined> {
  if (isSea()) return new Uint8Array(getAsset(APP_ARCHIVE));
  const beside = import.meta.url.endsWith(".ts") ? `../../../app/${APP_ARCHIVE}` : `./${APP_ARCHIVE}`;
  const path = fileURLToPath(new URL(beside, import.meta.url));
  return existsSync(path) ? readFile(path) : undefined;
}
