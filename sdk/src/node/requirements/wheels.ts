import { createHash } from "node:crypto";
import { failure } from "../../errors/failure.ts";
import type { Requirement } from "./declared.ts";
import { distributionOf } from "./pip.ts";

const MAX_BYTES = 200 * 2 ** 20;
const NATIVE = /\.(so(\.\d+)*|pyd|dll|dylib)$/i;
/** Scripts, headers and other data that are installed outside of the import path. */
const NOT_IMPORTED = /^[^/]+\.data\/(?!(pure|plat)lib\/)/;

const refusal = (message: string, hint?: string): Error =>
  failure("REQUIREMENTS_UNMET", message, { ...(hint && { hint }) });

/** Returns a check for the files of one program's packages. It refuses native code, and more than 200 MiB in all. */
export function fileChecker(): (owner: string, name: string, bytes: number) => void {
  let size = 0;
  return (owner, name, bytes) => {
    if (NATIVE.test(name)) throw refusal(`${owner} contains native code: ${name}.`);
    if (name.split("/").some((part) => /^\.{0,2}$/.test(part))) throw refusal(`${owner} has an invalid path: ${name}.`);
    size += bytes;
    if (size > MAX_BYTES) throw refusal(`The requirements have more than ${MAX_BYTES / 2 ** 20} MiB.`, "List fewer.");
  };
}

/**
 * The files of wheels, by their paths below a folder on the import path.
 *
 * @throws ConunError `REQUIREMENTS_UNMET` for native code, a wrong hash, or more than 200 MiB.
 */
export async function unpackWheels(
  wheels: ReadonlyMap<string, Uint8Array>,
  listed: readonly Requirement[],
): Promise<Map<string, Uint8Array>> {
  const { unzipSync } = await import("fflate");
  const files = new Map<string, Uint8Array>();
  const check = fileChecker();
  for (const [wheel, bytes] of wheels) {
    const hashes = listed.flatMap(({ name, hashes }) => (name === distributionOf(wheel) ? hashes : []));
    if (hashes.length > 0 && !hashes.some((hash) => hasHash(bytes, hash))) {
      throw refusal(`${wheel} has none of the hashes that its requirement lists.`, "Check the index and the hashes.");
    }
    const filter = ({ name, originalSize }: { name: string; originalSize: number }): boolean => {
      if (name.endsWith("/") || NOT_IMPORTED.test(name)) return false;
      check(wheel, name, originalSize);
      return true;
    };
    for (const [name, content] of Object.entries(unzipSync(bytes, { filter })))
      files.set(name.replace(/^[^/]+\.data\/\w+\//, ""), content);
  }
  return files;
}

function hasHash(bytes: Uint8Array, hash: string): boolean {
  const [, algorithm, digest = ""] = /^(sha256|sha384|sha512):(.+)$/.exec(hash) ?? [];
  return algorithm !== undefined && createHash(algorithm).update(bytes).digest("hex") === digest.toLowerCase();
}
