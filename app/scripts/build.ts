// Builds the app: `dist/`, which any web server serves, and the same as one file for the commands that serve it, with
// the page about a worker's machine, which only they can serve.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { gzipSync } from "node:zlib";
import { build } from "vite";
import { tarOf } from "../../sdk/src/node/packages/tar.ts";
import { buildMachinePage } from "./machine-page.ts";

const root = join(import.meta.dirname, "..");
const dist = join(root, "dist");

await build({ root, logLevel: "warn" });
const files = readdirSync(dist, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => join(parentPath, name))
  .sort()
  .map((path) => ({
    name: relative(dist, path).split(sep).join("/"),
    data: new Uint8Array(readFileSync(path)),
  }));
const all = [...files, ...(await buildMachinePage())];
writeFileSync(join(root, "app.tar.gz"), gzipSync(await tarOf(all)));
