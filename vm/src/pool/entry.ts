import { readdirSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { isSea } from "node:sea";
import { fileURLToPath } from "node:url";

/** First argument that makes a single executable, into which this package was built, the executor. */
export const EXECUTOR = ":executor";

/**
 * Arguments that make this Node run the executor under `flags`, with leave to read its code and no other file. A single
 * executable has the code in itself; it takes flags in one argument.
 */
export function executorArguments(flags: readonly string[]): string[] {
  if (isSea()) return [`--node-options=${flags.join(" ")}`, EXECUTOR];
  const source = import.meta.url.endsWith(".ts");
  const hashes = dirname(createRequire(import.meta.url).resolve("@noble/hashes/sha3.js"));
  const readable = [`${own(source ? "../../" : "../")}*`, `${hashes}/*`];
  return [
    ...flags,
    ...readable.map((path) => `--allow-fs-read=${path}`),
    source ? executorOfCheckout(own("../"), own("../../cache/executor.js")) : own("./executor.js"),
  ];
}

const own = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/**
 * The executor among sources: their bundle, if none of them has changed since it was made. It starts in a tenth of the time,
 * for under the executor's flags Node optimises all of what strips types.
 */
export function executorOfCheckout(sources: string, bundle: string): string {
  const made = statSync(bundle, { throwIfNoEntry: false })?.mtimeMs;
  const isCurrent =
    made !== undefined &&
    readdirSync(sources, { recursive: true, encoding: "utf8" }).every(
      (file) => statSync(join(sources, file)).ctimeMs < made,
    );
  return isCurrent ? bundle : join(sources, "pool", "executor.ts");
}
