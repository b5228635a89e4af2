import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { blocksOf } from "../../lib/documents.ts";

/** Writes the manual's C program into a folder. It takes about a second for each 500 million of its input. */
export function writeWalk(folder: string): string {
  const file = join(folder, "walk.c");
  writeFileSync(file, String(blocksOf("docs/guides/long-tasks.md").find(({ info }) => info === "c file=walk.c")?.code));
  return file;
}
