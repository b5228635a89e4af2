// Prepares what a program reads, then becomes it: `node scripts/start.ts contracts,app ENTRY [ARGUMENT ...]`.
// `app:page` is prepared only where `page` is among the arguments.
// One process, because a ctrl-C that comes between two is lost.
import { pathToFileURL } from "node:url";
import { at } from "./lib/workspace.ts";
import { products } from "./prepare.ts";

const [needed = "", entry = "", ...rest] = process.argv.slice(2);
try {
  for (const [name = "", word] of needed.split(",").map((one) => one.split(":"))) {
    if (word === undefined || rest.includes(word)) await products[name]?.();
  }
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}
process.argv.splice(1, process.argv.length, at(entry), ...rest);
await import(pathToFileURL(at(entry)).href);
