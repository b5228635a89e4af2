// Regenerates the pages of docs/ that come from the code and from bench/results, and the list of the public API:
// `pnpm build:docs`. With `--check` it only lists the files that are out of date.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { PAGES } from "./docs/pages.ts";
import { at } from "./lib/workspace.ts";

const check = process.argv.includes("--check");
for (const { file, make } of PAGES) {
  const wanted = await make();
  const isCurrent = existsSync(at(file)) && readFileSync(at(file), "utf8") === wanted;
  if (isCurrent) continue;
  process.stdout.write(`${file} ${check ? "is out of date: run `pnpm build:docs`" : "was updated"}\n`);
  if (check) {
    process.exitCode = 1;
    continue;
  }
  mkdirSync(dirname(at(file)), { recursive: true });
  writeFileSync(at(file), wanted);
}
