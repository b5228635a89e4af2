// Builds the app: `dist/`, which any web server serves, and the same as one file for the commands that serve it, with
// the page about a worker's machine, which only they can serve.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { createTarGzip } from "nanotar";
import { build } from "vite";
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
const all = [...files, ...(await buildMachinePage())].map((file) => ({ ...file, attrs: { mtime: 0 } }));
writeFileSync(join(root, "app.tar.gz"), await createTarGzip(all));
