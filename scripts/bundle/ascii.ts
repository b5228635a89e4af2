import { readFileSync, writeFileSync } from "node:fs";
import type { BuildOptions } from "esbuild";
import { type Bundle, bundleOf } from "./bundle.ts";

function toAscii(code: string): string {
  return code.replace(/\\\\|\\?([\u0080-\uffff])/g, (backslashes: string, character?: string) =>
    character === undefined ? backslashes : `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** A bundle of ASCII characters alone. V8 keeps such a script in one byte per character, and need not decode it. */
export async function asciiBundleOf(entry: string, file: string, options: BuildOptions): Promise<Bundle> {
  // Without template literals, only regular expressions have non-ASCII characters.
  const supported = { ...options.supported, "template-literal": false };
  const bundle = await bundleOf(entry, file, { ...options, supported });
  writeFileSync(file, toAscii(readFileSync(file, "utf8")));
  return bundle;
}
