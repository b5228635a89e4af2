import { mkdirSync, renameSync, utimesSync } from "node:fs";
import { dirname } from "node:path";
import { at, EXECUTOR } from "../lib/workspace.ts";
import { type Bundle, bundleOf } from "./bundle.ts";

/** Bundles the pool's executor, whole or not at all. The file's time says when its sources were read. */
export async function bundleExecutor(): Promise<Bundle> {
  const began = new Date();
  const unfinished = at("cache", `executor.${process.pid}.js`);
  const { inputs } = await bundleOf("vm/src/pool/executor.ts", unfinished, { format: "esm" });
  utimesSync(unfinished, began, began);
  mkdirSync(dirname(EXECUTOR), { recursive: true });
  renameSync(unfinished, EXECUTOR);
  return { file: EXECUTOR, inputs };
}
