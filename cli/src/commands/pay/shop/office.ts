import { createHash } from "node:crypto";
import { realpath } from "node:fs/promises";
import { join, resolve } from "node:path";
import { conunPaths } from "@conun/sdk/node";

/** Where the shop that runs with a file says how commands reach it. */
export async function officeOf(file: string): Promise<string> {
  const hash = createHash("sha256").update(await realpath(file).catch(() => resolve(file)));
  return join(conunPaths().data, "shop", `office-${hash.digest("hex").slice(0, 16)}.json`);
}
