/** Finds what the inputs of a job would publish unintentionally. */
import { open, realpath } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { isInside } from "@conun/sdk/internal/node";
import { SCANNED_BYTES, SecretScan, secretsWarning } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import type { Listing } from "./listing.ts";
import { placeOf, unreadable } from "./place.ts";
import { excerpt, LISTED, listed } from "./reading.ts";

/** Files of a folder whose content is searched for secrets, apart from links out of it. All names are checked. */
const SEARCHED_FILES = 10_000;
const OPEN_AT_ONCE = 32;
/** Binary input in JSON Lines. `conun.map` sends small functions there, with the values that they use. */
const BASE64_STDIN = /"stdinBase64":\s*"([A-Za-z0-9+/]+)/g;

/**
 * Warnings about likely secrets in a folder of inputs, and about its links to files outside it.
 *
 * @throws CliError USAGE if such a link leads to a likely secret; INPUTS_UNREADABLE; the signal's reason.
 */
export async function folderWarnings(
  folder: string,
  { names, outside }: Listing,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const place = await placeOf(folder);
  const scan = new SecretScan();
  const check = async (name: string, index: number): Promise<void> => {
    const [path, target] = [join(folder, name), outside.get(name)];
    const head = index < SEARCHED_FILES || target !== undefined ? await headOf(join(place, name)) : undefined;
    const kind = target && new SecretScan().check(target, head);
    if (kind !== undefined) {
      throw cliError("USAGE", `${path} is a link out of the folder to a possible secret: ${target} (${kind}).`, {
        hint: "Inputs are public, or with --private readable by the pool. Remove the link, or replace it with a copy if you mean to send the file.",
      });
    }
    scan.check(path, head);
  };
  for (let from = 0; from < names.length; from += OPEN_AT_ONCE) {
    signal?.throwIfAborted();
    await Promise.all(names.slice(from, from + OPEN_AT_ONCE).map((name, i) => check(name, from + i)));
  }
  return [...(outside.size === 0 ? [] : [linksWarning(folder, outside)]), ...[scan.warning ?? []].flat()];
}

/** Beyond the first links it names the folders of their targets. */
function linksWarning(folder: string, outside: Listing["outside"]): string {
  const links = listed([...outside].map(([name, target]) => `${join(folder, name)} -> ${target}`));
  const others = new Set([...outside.values()].slice(LISTED).map((target) => dirname(target)));
  const where = others.size === 0 ? "" : `, which lead into ${listed([...others])}`;
  return `warning: files outside ${folder} are uploaded through links: ${links}${where}`;
}

/**
 * Warnings about the files that a table or a list names. It may be a stranger's.
 *
 * @throws CliError USAGE for a likely secret in a folder such as .ssh, or outside both `folder` and the current one.
 */
export async function namedFileWarnings(
  paths: readonly string[],
  folder: string,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const roots = await Promise.all([folder, "."].map((root) => realpath(root)));
  const scan = new SecretScan();
  const outside = new Set<string>();
  for (const [index, path] of paths.entries()) {
    signal?.throwIfAborted();
    const target = await realpath(path);
    const root = roots.find((one) => isInside(one, target));
    if (root === undefined) outside.add(dirname(target));
    const head = index < SEARCHED_FILES || root === undefined ? await headOf(path) : undefined;
    const kind = scan.check(root === undefined ? target : relative(root, target), head);
    if (kind === "credentials folder" || (root === undefined && kind !== undefined && kind !== "version history")) {
      throw cliError("USAGE", `The inputs name a possible secret: ${excerpt(target)} (${kind}).`, {
        hint: "Inputs are public, or with --private readable by the pool. If you mean to send the file, name a copy in the current folder.",
      });
    }
  }
  const elsewhere = `warning: the inputs name files in other folders, which are uploaded: ${listed([...outside])}`;
  return [...(outside.size === 0 ? [] : [elsewhere]), ...[scan.warning ?? []].flat()];
}

/** The warning about a likely secret in a file of inputs, if there is one. @param name What the user calls it. */
export async function fileWarnings(name: string, path: string): Promise<readonly string[]> {
  const head = await headOf(path, name);
  const encoded = [...Buffer.from(head).toString("latin1").matchAll(BASE64_STDIN)];
  const contents = [head, ...encoded.map(([, text = ""]) => Buffer.from(text, "base64"))];
  return [secretsWarning(contents.map((content) => [name, content])) ?? []].flat();
}

export async function headOf(path: string, name = path): Promise<Uint8Array> {
  try {
    await using file = await open(path);
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(SCANNED_BYTES));
    return buffer.subarray(0, bytesRead);
  } catch (cause) {
    throw unreadable("file", name, cause);
  }
}
