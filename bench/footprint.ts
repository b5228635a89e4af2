// What CONUN takes of a machine: room on the disk for what npm installs, and the memory of all processes of an idle worker,
// after its start and after work. Needs Linux, and for most of it the built packages.
// Arguments: what is measured (disk, installed, checkout, sources; all of these without one), and NAME=COMMAND for another
// way to run the worker, such as `file=/usr/bin/conun-worker`.
import { at } from "../scripts/lib/workspace.ts";
import { diskRows } from "./footprint/disk.ts";
import { memoryRows } from "./footprint/memory.ts";
import type { Bench } from "./lib/report.ts";

const WAYS: Readonly<Record<string, readonly string[]>> = {
  installed: [process.execPath, at("worker-node", "dist", "bin.js")],
  checkout: [at("bin", "conun-worker")],
  sources: [process.execPath, "--conditions=conun-source", at("worker-node", "src", "main.ts")],
};

export const run: Bench = async (context) => {
  const asked = context.args.length > 0 ? context.args : ["disk", ...Object.keys(WAYS)];
  const ways = asked
    .filter((word) => word !== "disk")
    .map((word) => {
      const [, name = word, command] = /^(\w+)=(.+)$/.exec(word) ?? [];
      const words = command?.split(" ") ?? WAYS[name];
      if (words === undefined)
        throw new Error(`There is no ${name}: disk, ${Object.keys(WAYS).join(", ")}, or NAME=COMMAND`);
      return [name, words] as const;
    });
  const disk = asked.includes("disk") ? await diskRows() : [];
  return { rows: [...disk, ...(ways.length > 0 ? await memoryRows(new Map(ways), context) : [])] };
};
